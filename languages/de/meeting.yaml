# German: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: [
  '[öffentliche|öffentliches|vorläufiges|genehmigtes] (protokoll|niederschrift|sitzungsprotokoll|sitzungsniederschrift)',
  niederschrift*, protokoll*, '*protokoll', sitzungsbericht, verhandlungsschrift, auszug, protokollauszug, kurzbericht,
  gedächtnisprotokoll, tagesordnung*, einladung*, traktandenliste, beschlüsse (des|der),
  veröffentlichung der beschlüsse, bekanntmachung, ergebnisse, über die, importierte]
meetings: [sitzung, sitzungen, treffen, besprechung,
  (öffentliche|öffentlichen|nichtöffentliche|ordentliche|ordentlichen|außerordentliche|außerordentlichen|ausserordentliche|ausserordentlichen|konstituierende|konstituierenden|gemeinsame|gemeinsamen) (sitzung|versammlung|sitzungen),
  ordentliche, ordentlichen, öffentliche, öffentlichen, nichtöffentlichen, '#. sitzung', tagung]
stamps:
  - provisional: [(nicht genehmigt|ungenehmigt)]
  - approved: [genehmigt]
status:
  - corrected: [berichtigtes protokoll, korrigiertes protokoll, überarbeitetes protokoll, berichtigte niederschrift,
      korrigierte fassung]
  - provisional: [vorläufig, vorläufiges protokoll, nicht genehmigt, noch nicht genehmigt, ungenehmigt,
      vorbehaltlich der genehmigung, unter vorbehalt]
  - draft: [entwurf, protokollentwurf, rohfassung]
  - approved: [genehmigt am, genehmigtes protokoll, genehmigt in der sitzung, protokoll genehmigt,
      verabschiedetes protokoll, endfassung]
classification:
  - extraordinary: [außerordentlich*, ausserordentlich*, sondersitzung, dringlichkeitssitzung, dringlichkeit*]
  - constitutive: [konstituierend*, gründungsversammlung, gründungssitzung, konstituierung]
  - joint: [gemeinsame sitzung, gemeinsamen sitzung, gemeinsame*]
  - ordinary: [ordentlich*]
labels:
  - date: [datum, sitzungstag, sitzungsdatum, sitzungstermin, tag der sitzung, datum der sitzung, am, tag, termin,
      datum und uhrzeit, 'datum, uhrzeit', datum/uhrzeit, datum / zeit, datum/zeit, versammlungsdatum, wann,
      tag und zeit]
  - time: [beginn (/|und) ende, beginn/ende, zeit, uhrzeit, sitzungszeit, dauer, sitzungsdauer, uhr, zeitraum]
  - start: [beginn, beginn der sitzung, sitzungsbeginn, beginn der versammlung, start, anfang,
      beginn der öffentlichen sitzung, von, eröffnung der sitzung, eröffnet um, sitzungsbeginn um]
  - end: [ende, ende der sitzung, sitzungsende, ende der *versammlung, ende des öffentlichen (teils|teiles), schluss,
      schluss der sitzung, schluß, sitzungsschluss, ende der öffentlichen sitzung, bis, ende um, sitzung geschlossen,
      beendet um]
  - place: [ort, sitzungsort, tagungsort, versammlungsort, ort der sitzung, lokal, raum, sitzungsraum, wo,
      tagungsstätte, sitzungslokal, ort der versammlung, veranstaltungsort, versammlungslokal, sitzungssaal,
      örtlichkeit]
  - time-and-place: [ort und zeit, zeit und ort, 'ort, datum', ort und datum, datum und ort, 'ort, zeit', zeit/ort,
      ort/datum, ort und tag, 'datum, ort', ort / datum, ort/zeit]
  - body: [gremium, ausschuss, organ, sitzung des, sitzung der, rat, kommission, arbeitsgruppe, arbeitskreis,
      art der sitzung, veranstaltung, behörde]
  - organization: [verein, organisation, gemeinde, stadt, firma, gesellschaft, weg, verband]
  - number: [sitzung nr., sitzung nr, sitzungsnummer, protokoll nr., protokoll-nr., protokoll nr, protokollnummer,
      lfd. nr., lfd. nummer, nr., sitzungs-nr., sitzung-nr., sitzungsnr., protokoll nummer, niederschrift nr.]
  - next: [nächste sitzung, nächstes treffen, nächster termin, nächste versammlung, termin der nächsten sitzung,
      nächster sitzungstermin, datum der nächsten sitzung, nächste mitgliederversammlung]
  - previous: [letzte sitzung, vorherige sitzung, letztes treffen]
  - other-date: [genehmigt, genehmigt am, erstellt, erstellt am, erstelldatum, ausdruck, gedruckt am, druckdatum, stand,
      versandt, versendet, versand, einladung vom, eingeladen am, veröffentlicht, veröffentlicht am, ausgefertigt,
      ausgefertigt am, unterschrieben, unterzeichnet, aktualisiert, letzte änderung, version, fassung vom, frist,
      aushang, ausgehängt, abgenommen, amtsperiode, wahlperiode, geändert am, verteilt am]
  - other: [anwesend, anwesende, anwesende mitglieder, anw. mitglieder, teilnehmer, teilnehmende, teilnehmerinnen,
      teilnehmer*innen, teilnehmerinnen und teilnehmer, anwesend sind, anwesend waren, abwesend, entschuldigt,
      unentschuldigt, es fehlen, es fehlten, gäste, gast, anw. gäste, verwaltung, mitglieder, stimmberechtigt,
      nicht stimmberechtigt, beratende mitglieder, ferner anwesend, weiterhin anwesend, vorsitz, vorsitzender,
      vorsitzende, vorsitzende/r, leitung, sitzungsleitung, versammlungsleitung, versammlungsleiter, protokoll,
      protokollführer, protokollführerin, protokollführung, protokollant, schriftführer, schriftführerin,
      schriftführung, tagesordnung, traktanden, beschlussfähigkeit, bemerkungen, verteiler, aktenzeichen, az., telefon,
      tel., e-mail, kontakt, betreff, von, an, seite, top, thema, moderation, anlagen, adresse, status, vorstand,
      sachbearbeiter, erledigte traktanden, vorzeitig weggegangen, zuhörer, einladung, öffentlichkeit, presse,
      wahlleitung]
headEnds: [anwesend, 'anwesend:', anwesende, anwesende mitglieder, anw. mitglieder, anwesend sind, anwesend waren,
  teilnehmer, teilnehmende, teilnehmer*innen, teilnehmerinnen, mitglieder, entschuldigt, abwesend, es fehlten, gäste,
  tagesordnung, 'tagesordnung:', traktanden, traktandenliste, stimmberechtigt, vorsitz, vorsitzender, vorsitzende,
  schriftführer, protokollführer, 'protokoll:', versammlungsleit*, folgende punkte, verhandelt]
rescheduledFrom: [(verschoben|verlegt|vertagt|vorverlegt) (vom|von),
  'ursprünglich* [geplant|vorgesehen|angesetzt|anberaumt|termin]', (anstatt|anstelle|ersatztermin für), '\(statt']
rescheduledTo: ['\((abgesagt|ausgefallen) [… *]\)', (verschoben|verlegt) auf, abgehalten]
filing: [genehmigt, bestätigt, angenommen, unterzeichnet, unterschrieben, eingegangen, eingang, veröffentlicht,
  ausgehängt, versandt, gedruckt]
otherDates: [nächste*, nächsten, kommenden, versandt, versendet, veröffentlicht, gedruckt, aktualisiert, genehmigt,
  unterschrieben, unterzeichnet, einladung vom, eingeladen am, bis zum, frist, spätestens, per, erstellt, stand,
  version, fassung, geändert, in kraft, gültig ab, geboren, eingetragen, letzte, letzten, vorigen, vom vorstand,
  schreiben vom, antrag vom, protokoll der, protokolls vom, protokoll vom, niederschrift vom, niederschrift der sitzung,
  satzung vom, beschluss vom, seit, ab dem, zum 31, eingang, motion, interpellation, amtsperiode, wahlperiode,
  eingereicht, termin, treffen am, 'vom # bis', datiert, dessen]
next: [nächste (sitzung|versammlung|mitgliederversammlung|vorstandssitzung|*sitzung|treffen|gemeindeversammlung),
  nächstes treffen, nächster termin, nächsten (sitzung|treffen|versammlung), beim nächsten, termin der nächsten,
  die nächste, das nächste, nächster sitzungstermin]
previous: [(protokoll|niederschrift|protokolls) (der|des|vom|über),
  (letzte|letzten|vorigen|vorherigen) (sitzung|versammlung|mitgliederversammlung|treffen),
  genehmigung (des|der) (protokoll*|niederschrift*)]
clocks: ['{time} uhr', 'um {time} uhr', 'um {time}', 'ab {time} uhr', 'gegen {time} uhr', '{time} h']
opened: [
  '(eröffnet|eröffnete|eröffneten) [um # uhr|gegen # uhr] [die|den] (sitzung|versammlung|mitgliederversammlung|jahreshauptversammlung|generalversammlung|öffentliche)',
  (eröffnet|eröffnete) … (sitzung|versammlung|mitgliederversammlung),
  (sitzung|versammlung|mitgliederversammlung) (wird|wurde) … eröffnet, beginn der (sitzung|versammlung), sitzungsbeginn,
  begrüßte … anwesenden, begrüßt … anwesenden, es versammelten sich, versammelten sich, beginnt um, begann um,
  eröffnung der (sitzung|versammlung), (eröffnet|eröffnete|begrüßt|begrüßte|begrüsst|begrüsste) … uhr,
  (vorsitzende|vorsitzender|bürgermeister|bürgermeisterin|präsident|präsidentin|vorsteher) eröffnet*, 'beginn: {time}',
  (sitzung|versammlung) (beginnt|begann|eröffnet)]
closed: [(ende|schluss) der *versammlung,
  '(schließt|schliesst|schloss|schloß|beendet|beendete|schliessen) [um # uhr|gegen # uhr|sodann|daraufhin] [die|den] (sitzung|versammlung|mitgliederversammlung|jahreshauptversammlung|öffentliche)',
  (schließt|schliesst|schloss|schloß|beendet|beendete) … (sitzung|versammlung|mitgliederversammlung),
  (sitzung|versammlung|mitgliederversammlung|treffen) (wird|wurde|war|ist|endet|endete) … (geschlossen|beendet),
  ende der (sitzung|versammlung|mitgliederversammlung|veranstaltung), sitzungsende, schluss der (sitzung|versammlung),
  (um|gegen) … (uhr) (geschlossen|beendet), uhr (geschlossen|beendet), endet um, endete um, endet gegen, geschlossen um,
  'ende:', ende um, sitzungsschluss, versammlung (wurde|wird) … geschlossen,
  (schließt|schliesst|schloss|beendet|beendete) … uhr,
  (sitzung|versammlung) (schließt|schliesst|schloss|endet|endete|geschlossen|beendet),
  schluss der (sitzung|versammlung|gemeindeversammlung)]
pauses: [pause, unterbrech*, unterbrochen, mittagspause, nichtöffentlich*, verlässt, verließ, betritt, betrat,
  nächste sitzung, nächstes treffen, vorzeitig, sitzungsunterbrechung, fortgesetzt, erscheint, kommt hinzu,
  öffnungszeiten]
held: [fand statt, fand * statt, findet statt, statt, abgehalten, abgehaltene, stattgefunden, versammelten sich,
  es versammelten sich, tagte, tagten, trafen sich, durchgeführt]
placeLinks: [in, im, auf, bei, an, am]
places: [rathaus*, '*saal', '*zimmer', '*raum', '*räume', sitzungssaal, sitzungszimmer, ratssaal, bürgerhaus*,
  gemeindehaus*, gemeindezentrum, dorfgemeinschaftshaus*, feuerwehr*, '*haus', '*heim', vereinsheim, sportheim,
  gasthaus*, gasthof*, gaststätte*, restaurant*, hotel*, '*schule', aula, turnhalle, '*halle', mehrzweckhalle, kirche,
  pfarrheim, pfarrsaal, bibliothek*, stadtbibliothek, '*straße #', '*strasse #', '*platz #', '*weg #', '*gasse #',
  kulturhaus, '*zentrum', '*büro', werkstatt, universität, kanzlei, amt, schloss, hof, keller, café, '*stube', clubhaus,
  klubhaus, vereinsräume, kantine, museum]
media: [videokonferenz, video-konferenz, telefonkonferenz, '[microsoft|ms] teams', teams, zoom, skype, online, virtuell,
  digital, webkonferenz, online-sitzung, onlinesitzung, hybrid, hybridsitzung, jitsi, bigbluebutton, big blue button,
  senfcall, webex, mumble, discord, videositzung]
numbers: [
  '{number}. (öffentliche|öffentlichen|ordentliche|ordentlichen|außerordentliche|gemeinsame|nichtöffentliche|nichtöffentlichen) [sitzung|mitgliederversammlung]',
  '{number}. (sitzung|mitgliederversammlung|versammlung|tagung|plenarsitzung|*sitzung|*versammlung)',
  'sitzung (nr.|nr|nummer) {number}', 'protokoll (nr.|nr|nummer) {number}', 'protokoll-nr. {number}', 'nr. {number}',
  'sitzung {number}', '{number}. [*] [*] (sitzung|versammlung|*sitzung|*versammlung|tagung)', 'sitzungs-nr. {number}',
  'sitzung-nr. {number}']
names:
  - organ: [
      '[ordentliche|ordentlichen|außerordentliche|außerordentlichen|ausserordentliche|ausserordentlichen|konstituierende|konstituierenden] (mitgliederversammlung|generalversammlung|jahreshauptversammlung|hauptversammlung|vollversammlung|vereinsversammlung|delegiertenversammlung|vertreterversammlung|eigentümerversammlung|gründungsversammlung|gesellschafterversammlung|stockwerkeigentümerversammlung|jahresversammlung|wohnungseigentümerversammlung)',
      eigentümerversammlung, vorstandssitzung, vorstand, geschäftsführung, hauptvorstand, gesamtvorstand,
      erweiterter vorstand, aufsichtsrat, verwaltungsrat, beirat, kuratorium, lenkungsausschuss, mitgliedertreffen,
      planungstreffen, orgatreffen, teamsitzung, elternversammlung, lenkungsgruppe, präsidium, '*treffen',
      bürgerversammlung, einwohnerversammlung]
  - body: ['gemeinderat[s|es]', 'stadtrat[s|es]', gemeindevertretung, stadtvertretung, stadtverordnetenversammlung,
      'kreistag[s|es]', kreisausschuss*, bezirksversammlung, 'bezirksrat[s|es]', 'stadtbezirksrat[s|es]',
      bezirksvertretung, 'ortsrat[s|es]', 'ortsbeirat[s|es]', 'ortschaftsrat[s|es]', 'samtgemeinderat[s|es]',
      'verbandsgemeinderat[s|es]', bürgerschaft, '*ausschuss', '*ssitzung', '*ausschusses', '*ausschuß', '*kommission',
      '*beirat[s|es]', '*rat[s|es]', grosser rat, 'grossen rat[s|es]', grossen rates, grosse rat, 'kantonsrat[s|es]',
      'landtag[s|es]', landrat, 'einwohnerrat[s|es]', gemeindeversammlung, 'gemeindevorstand[s|es]',
      verbandsversammlung, zweckverbandsversammlung, 'studierendenparlament[s|es]', 'studierendenrat[s|es]',
      'fachschaftsrat[s|es]', 'senat[s|es]', '*konferenz', schulkonferenz, '*parlament', '*gremium', arbeitskreis*,
      arbeitsgruppe*, '*versammlung', 'magistrat[s|es]', amtsausschuss*, 'kirchengemeinderat[s|es]', 'presbyterium[s]',
      plenum, bundestag, fraktion*]
  - opens: [gemeinde, stadt, landkreis, kreis, kanton, amt, samtgemeinde, verbandsgemeinde, marktgemeinde,
      stadtgemeinde, ortsgemeinde, einwohnergemeinde, politische gemeinde, landeshauptstadt, hansestadt,
      freie und hansestadt, bezirk, bezirksamt, verein, verband, zweckverband, förderverein, sportverein, universität,
      hochschule, stiftung, genossenschaft, kirchengemeinde, pfarrgemeinde, wohnungseigentümergemeinschaft, weg,
      eigentümergemeinschaft, freiwillige feuerwehr, bundesverband, landesverband, region, fachschaft,
      interessengemeinschaft, bürgerinitiative, kleingartenverein, schützenverein, turnverein, musikverein,
      heimatverein, klinikum, gemeindeverwaltung, evangelische kirchgemeinde, kirchgemeinde, schulgemeinde,
      bürgergemeinde, ortsbürgergemeinde, burgergemeinde, schulverband, abwasserverband, wasserverband, regionalverband,
      verwaltungsgemeinschaft, verwaltungsverband, große kreisstadt, markt]
  - closes: [e.v., e. v., e.v, ev, verein, '*verein', '*verband', '*gesellschaft', '*stiftung', '*bund', '*klub',
      '*club', gmbh, ggmbh, ag, eg, e.g., ug, gbr, '*genossenschaft', '*gemeinschaft', '*vereinigung', universität,
      '*schule', '*museum', '*zentrum', union, '*kreis', initiative, eingetragener verein, '*kirchengemeinde', kg]
topics: []
complements: [für, zur, zum, über]
owners: [der, des, von, vom, in, im, bei]
links: [der, des, die, das, den, dem, von, vom, in, im, am, an, für, zu, zum, zur, mit, über, auf, bei, um, uhr, eine,
  einer, ein, betr., nr., aus]
dayRanges: [bis]
joins: [und, '&', '-', '/', '+', u.]
forms: [e.v., e. v., e.v, ev, gmbh, ggmbh, ag, eg, ug, gbr, kg, mbh, ohg]
articles: [der, die, das, den, dem, ein, eine]
genitives: [[es, ''], [s, '']]
attributes: [mitglied*, vorsitz*, beschluss*, sitzungssaal, protokoll*, wahl*, antrag*, saal, beschlüsse, raum,
  schriftführ*]
