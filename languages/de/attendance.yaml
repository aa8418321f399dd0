# German: attendance, offices and substitutes. Keys: extractors/languages/word-lists/attendance-words.ts.
parts:
  also: (ferner|weiterhin|außerdem|ausserdem|zudem|darüber hinaus|des weiteren|desweiteren|zusätzlich|weiters|sonst)
  was: (ist|sind|war|waren)
labels:
  - remote people: ['online [anwesend|teilnehmend|teilnehmer*]',
      'per (videokonferenz|video|zoom|telefon|teams) [anwesend|zugeschaltet]', 'virtuell [anwesend|teilnehmend]',
      digital (anwesend|teilnehmend|zugeschaltet), zugeschaltet, via (zoom|teams|video), remote, teilnehmer* online]
  - excused members: [entschuldigt*, abwesend entschuldigt, abwesend - entschuldigt, abwesend und entschuldigt,
      entschuldigt (abwesend|fehlend|waren|sind|fehlten|fehlen),
      '[es] [fehlen|fehlten|fehlt|fehlte|fehlend] entschuldigt [(die|der|folgende) …]', verhindert,
      verhindert (sind|waren), beurlaubt, entschuldigungen, 'nicht anwesend, entschuldigt', entschuldigt haben sich,
      entschuldigte mitglieder, fehlend entschuldigt, mit entschuldigung]
  - absent members: ['namen der abwesenden [mitglieder]', abwesend*, unentschuldigt*, abwesend - unentschuldigt,
      'nicht entschuldigt [(war|waren|ist|sind|fehlt|fehlten|abwesend)]', es (fehlen|fehlten|fehlt|fehlte),
      '[es] (fehlen|fehlten) unentschuldigt', nicht (anwesend|erschienen|teilgenommen), nicht anwesende *, fehlend*,
      abwesende mitglieder, nicht anwesend*, unentschuldigt (fehlend|abwesend)]
  - present staff: ['[von der|aus der|seitens der] verwaltung', verwaltung, vertreter der verwaltung,
      für die verwaltung, '(von|seitens) der (verwaltung|stadtverwaltung|gemeindeverwaltung|amtsverwaltung) [anwesend]',
      mitarbeiter*, amtsverwaltung, geschäftsstelle, geschäftsführung, dezernenten, fachbereichsleiter*,
      gemeindeverwaltung, hauptamt, angestellte, beamte, von der amtsverwaltung]
  - present guests: [gast, gäste, als gäste, als gast, '[anw.|anwesende] gäste', gäste (waren|sind),
      als gäste (waren|sind) anwesend, '<also> [sind|waren] (anwesend|zugegen|teilgenommen|nahmen teil)',
      '(sonstige|weitere|andere|übrige) [anwesende|teilnehmer*|teilnehmende|personen]', zuhörer*, presse, besucher*,
      einwohner, einwohnerin*, nicht stimmberechtigt*, nichtstimmberechtigt*, beratende mitglieder, beratend,
      mit beratender stimme, referenten, sachverständige, eingeladene, eingeladen, externe, beisitzende, seniorenbeirat,
      auskunftspersonen]
  - present substitutes: [stellvertreter, vertreter, als vertreter, in vertretung, ersatzmitglieder,
      stellvertretende mitglieder, vertretung]
  - present members: ['namen der anwesenden [mitglieder]',
      '[anwesende|anw.] stimmberechtigte [mitglieder|anwesende|ausschussmitglieder|teilnehmer]', stimmberechtigt*,
      '(anwesende|anw.|teilnehmende) [rats|vorstands|gemeinderats|ausschuss|vereins] (mitglieder|vorstandsmitglieder|gemeinderäte|gemeindevertreter|ratsmitglieder|ausschussmitglieder|vereinsmitglieder)',
      anwesende mitglieder, mitglieder anwesend, anwesend vom vorstand, anwesend (vorstand|mitglieder),
      anwesende mitglieder des *, vom vorstand, gewählte mitglieder,
      'vom (gemeinderat|rat|ausschuss|vorstand) [sind|waren] [anwesend]', mitglieder mit stimmrecht,
      anwesende vorstandsmitglieder, vorstand anwesend]
  - present people: [anwesend*, anwesenheit, anwesenheitsliste, teilnehmer*, teilnehmend*, teilnahme,
      'teilgenommen [haben|hat]',
      teilnehmerinnen und teilnehmer, es waren anwesend, es sind anwesend, sitzungsteilnehmer*,
      'erschienen [sind|waren]', präsenz, präsent, zugegen, namensaufruf, anwesend sind, anwesend waren, dabei, tn,
      anwesenheitskontrolle]
  - present roster: ['(entsandt|benannt|gewählt|bestellt) (von|vom|durch) […]', mitglieder, mitglieder des *, vorstand,
      vorstandsmitglieder, gemeinderäte, gemeinderat, gemeindevertreter, ratsmitglieder, ausschussmitglieder,
      die mitglieder, stadträte, gemeinderatsmitglieder, vorstandsteam, kreisräte]
  - same staff: [schulleitung, geschäftsleitung]
  - same members: ['*-fraktion', fraktion *, für die *, '*fraktion', elternvertreter, schülervertreter, lehrervertreter,
      vertreter der *, bürgerliche mitglieder, sachkundige bürger, sachkundige einwohner]
notAttendance: [verteiler, kopie an, kopie, geladen, eingeladen waren, einladung, an, cc, zur wahl, zur wahl stehen,
  kandidaten, kandidierende, gewählt, gewählt wurden, vorschläge, sachbearbeiter*, kontakt*, unterschrift*,
  tagesordnung, nächste sitzung, dafür, dagegen, ja-stimmen, nein-stimmen, enthaltungen, zuständig, verantwortlich,
  to do*, abstimmung*, wahlergebnis*, stimmen, erledigte traktanden, stimmen für, auszug an, mitteilung an,
  vorzeitig weggegangen, amtsgericht, registergericht]
columns:
  - name: [name, nachname, familienname, zuname, 'name[,] vorname', vor- und (nachname|zuname)]
  - given: [vorname*]
  - party: [partei, fraktion, partei/fraktion, fraktion/partei]
  - proxy: [vollmacht an, stimme übertragen an]
  - detail: [funktion, amt, rolle, status, bemerkung*, anmerkung*, ort, wohnort, ortsteil, stadtteil, ortschaft,
      bezirk, wahlbezirk, wahlkreis]
parties: [die (grünen|linke|partei), bündnis 90/die grünen, bündnis 90 / die grünen, parteilos*, fraktionslos*,
  '* *partei', freie *liste, '*wählergemeinschaft', bsw, ödp, fw, fwg, uwg]
items: [begrüßung*, begrüssung*, eröffnung*, formalien*, formalia, formalitäten*, regularien, anwesenheit*,
  feststellung der (beschlussfähigkeit|beschlußfähigkeit|anwesenheit|ordnungs*|ordentlichen*|form*)*,
  wahl (des|der|eines|einer) (versammlungsleit*|protokollführ*|schriftführ*|tagespräsident*|stimmenzähl*|wahlleit*|protokollant*|sitzungsleit*)*,
  wahl von (stimmenzähl*|versammlungsleit*|protokollführ*), wahl der stimmenzähler*,
  bestellung (eines|des|der) (schriftführ*|protokollführ*)*, bestimmung (des|der|eines|einer) *, feststellungen *,
  beschlussfähigkeit*, befangenheit*, verpflichtung *, appell, entschuldigungen, unterzeichner *]
sentences:
  - remote people: [
      '{names} (nahm|nahmen|nimmt|nehmen) (online|virtuell|digital|per (video*|zoom|telefon|teams)|via …) teil',
      '{names} <was> (online|per (video*|zoom|telefon)|virtuell) (zugeschaltet|anwesend|dabei)']
  - present guests: ['<also> <was> [als gäste|als gast] [anwesend] {names}',
      '<also> (nahm|nahmen|nehmen|nimmt) {names} (teil|an der)', 'als (gast|gäste) <was> [anwesend] {names}',
      'als gäste (nahmen|nehmen) {names} teil', 'als gäste {names}', 'begrüßt … als (gast|gäste) {names}',
      '{names} <was> als (gast|gäste|zuhörer*) anwesend']
  - present staff: ['(von|seitens|für) (der|die) verwaltung <was> [anwesend] {names}',
      'vertreter der verwaltung <was> {names}']
  - present people: ['anwesend <was> {names}', 'es <was> anwesend {names}',
      '{names} <was> (anwesend|zugegen|erschienen)', '<was> {names} (anwesend|zugegen|erschienen)',
      '{names} (nahm|nahmen|nimmt|nehmen) an der (sitzung|versammlung) teil',
      'an der (sitzung|versammlung) (nahmen|nehmen) teil {names}',
      'an der (sitzung|versammlung) (nahmen|nehmen) {names} teil', 'teilnehmer (sind|waren) {names}']
otherMeetings: [(letzten|vorigen|vergangenen|vorherigen|damaligen|jener) (*sitzung|*versammlung), damals]
singleVotes: [(der|dieser|zur) (abstimmung|beschlussfassung)]
exceptions: [
  '(alle|sämtliche) [mitglieder|gemeinderäte|ausschussmitglieder|vorstandsmitglieder] [sind|waren] [anwesend] (außer|ausser|mit ausnahme von|bis auf|ausgenommen) {names}',
  '(vollzählig|anwesend) (außer|bis auf|mit ausnahme von) {names}']
offices:
  - vice-chair: [vzbgm., vzbgm, vizebgm., vizebgm, vbgm., vbgm,
      
      (stellv.|stellvertretende|stellvertretender|stv.|stellvertr.) (vorsitzende|vorsitzender|vors.|bürgermeister*|präsident*),
      (2.|3.|zweite|zweiter|dritte|dritter) (vorsitzende|vorsitzender|vors.|bürgermeister*), vizepräsident*,
      vizebürgermeister*, vizegemeindepräsident*, vizeammann, stellvertretende*r vorsitzende*r,
      stellvertreter des vorsitzenden, vize, '1. stellvertreter', stellvertretender *vorsteher,
      stellv. bezirksbürgermeister*]
  - chair: [(vorsitz|vorsitzende|vorsitzender|vorsitzenden),
      '[1.|erste|erster|ersten] (vorsitzende|vorsitzender|vorsitzenden|vors.)', '*vorsitzende', '*vorsitzender',
      vorsitzende/r, vorsitzende*r, versammlungsleiter*, versammlungsleitung, sitzungsleiter*, sitzungsleitung,
      sitzungspräsident*, tagungsleiter*, tagungsleitung, tagungspräsident*, tagespräsident*, präsident, präsidentin,
      '*präsident', '*präsidentin', leitung, leitung der (sitzung|versammlung), sitzungsvorsitz, moderation, moderator*,
      diskussionsleitung, leiter der (versammlung|sitzung), wahlleiter*, versammlungsvorsitz*, ausschussvorsitz*,
      vorsitzende des *, vorsitzender des *, vorsteher, stadtverordnetenvorsteher*, bürgervorsteher*,
      bezirksbürgermeister*, gesprächsleitung]
  - presiding: [(erster|erste) bürgermeister*,
      bürgermeister*, oberbürgermeister*, bgm., bgm, ortsvorsteher*, ortsbürgermeister*, stadtpräsident*,
      gemeindepräsident*, landrat, landrätin, gemeindeammann, stadtammann, samtgemeindebürgermeister*]
  - secretary: [niederschriftführer*, schriftführer*, schriftführung, protokollführer*, protokollführung, protokoll,
      protokollant*, protokollverantwortlich*, schriftwart*, protokoll (führte|führt|geführt von|von|durch),
      ratsschreiber*, gemeindeschreiber*, stadtschreiber*, aktuar*, ratssekretär*, sekretär*, für das protokoll,
      niederschrift, verfasser*, protokollaufnahme, verhandlungsschriftführer*, schriftleitung, parlamentsdienste,
      protokollschreiber*]
  - keeper-of-minutes: [protokollprüfer*, protokollbeglaubiger*, unterzeichner*, mitunterzeichner*,
      protokollunterzeichner*, protokollfertiger*, urkundsperson*]
  - teller: [stimmenzähler*, stimmzähler*, wahlhelfer*, wahlprüfer*, zählkommission, wahlausschuss, wahlkommission,
      stimmzählkommission]
  - substitute: [stellvertreter*, stellvertretendes mitglied, vertreter*, ersatzmitglied*, ersatz, nachrücker*,
      'vertretung [für …|von …]', '(i.v.|in vertretung|vertreter) [für …|von …]', ersatz für …]
  - member: ['*räte', '*rätinnen', mitglied, mitglieder, '*mitglied', '*mitglieder', vorstandsmitglied*, gemeinderat,
      gemeinderätin, gemeinderäte, rm, gr, ggr, gv, gvin, stadtrat, stadträtin, str, strin, grin, krin, kantonsrat, kantonsrätin, kreisrat,
      kreisrätin, nationalrat, ratsherr, ratsfrau, ratsherr/-frau, bezirksratsherr, bezirksratsfrau, gemeindevertreter*,
      stadtvertreter*, stadtverordnete*, ratsmitglied*, abgeordnete*, delegierte*, beisitzer*, beisitz, kassenwart*,
      kassier*, kassierer*, schatzmeister*, kassenprüfer*, rechnungsprüfer*, revisor*, '*revisor', '*revisorin',
      jugendwart*, sportwart*, gerätewart*, pressewart*, bürgerliches mitglied, sachkundiger (bürger|einwohner),
      sachkundige (bürgerin|einwohnerin), fraktionsvorsitzende*, fraktionssprecher*, vereinsmitglied, verwaltungsrat,
      elternvertreter*, schülervertreter*, vollmitglied, gründungsmitglied, obmann, obfrau, obmann-stellvertreter,
      umweltbeauftragte*, gfgr, geschäftsführender gemeinderat, stadtverordneter, bezirksrat, beirat]
  - guest: [gast, gäste, zuhörer*, besucher*, presse, referent*, sachverständige*, beobachter*, seniorenbeirat,
      architekt, architektin, berater*, interessent*]
  - staff: [verwaltung, lvb, ltd. verwaltungsbeamter, leitender verwaltungsbeamter, kämmerer, kämmerin, stadtkämmerer,
      amtsleiter*, amtsvorsteher*, fachbereichsleiter*, dezernent*, beigeordnete*, stadtbaurat, hauptamtsleiter*,
      bauamtsleiter*, geschäftsführer*, geschäftsleiter*, geschäftsstellenleiter*, amtfrau, amtmann, oberamtsrat,
      schulleiter*, hausmeister*, hausverwalter*, verwalter*, verwalterin, erster stadtrat, stadtamtsdirektor*,
      amtsleiter, hausverwaltung]
titleWords:
  - staff: ['*leiter', '*leiterin', '*leitung', '*direktor*', '*referent', '*referentin', '*beamte*', '*angestellte*',
      '*sachbearbeiter*', '*mitarbeiter*', '*ingenieur', '*ingenieurin', '*architekt*', '*planer*', '*jurist*',
      '*inspektor*', '*verwalter*', '*assistent*', '*koordinator*', '*beauftragte*', '*manager*', '*amt', '*amts*',
      verwaltung*, kämmer*, dezernent*, fachbereich*, abteilung*, beigeordnete*, geschäftsführ*, sekretariat*, bauhof*,
      werkleiter*, controller*, bibliothekar*, hausmeister*, '*anwalt', '*anwältin', steuerberater*, stab*]
  - guest: [gast, gäste, zuhörer*, besucher*, presse*, journalist*, bürger, bürgerin, einwohner, einwohnerin*,
      anwohner*, sachverständige*, gutachter*, interessent*, eigentümer*, antragsteller*, vertreter der *, polizei,
      feuerwehr]
  - member: ['*mitglied', '*mitglieder', '*vorsitz*', '*präsident*', '*vorstand*', '*rat', '*rätin', '*wart', '*wartin',
      '*prüfer*', '*beisitzer*', schatzmeister*, '*kassier*', schriftführer*, '*vertreter*', ratsherr*, ratsfrau*,
      abgeordnete*, delegierte*, '*fraktion', obmann, obfrau, bürgermeister*]
notNames: ['*grund', abwesenheits*, keine, alle, niemand, vakant, sitzung, versammlung, mitgliederversammlung,
  jahreshauptversammlung, generalversammlung, tagesordnung, tagesordnungspunkt, top, protokoll, niederschrift, punkt,
  seite, datum, ort, zeit, uhr, uhrzeit, beginn, ende, anlage, anlagen, anhang, beschluss, beschlüsse, antrag, anträge,
  abstimmung, abstimmungsergebnis, genehmigung, bericht, berichte, mitteilungen, anfragen, verschiedenes, sonstiges,
  begrüßung, eröffnung, wahl, wahlen, haushalt, kassenbericht, entlastung, satzung, vorschlag, nächste, nächster,
  nächstes, stadt, gemeinde, '*gemeinde', kreis, landkreis, kanton, amt, rat, stadtrat, gemeinderat, ausschuss,
  bauausschuss, hauptausschuss, verein, vereins, verband, fraktion, verwaltung, vorstand, vorstands, mitglieder,
  mitgliedern, teilnehmer, teilnehmende, anwesend, anwesende, abwesend, entschuldigt, gäste, schriftführer,
  protokollführer, versammlungsleiter, vorsitzende, vorsitzender, teams, zoom, rathaus, sitzungssaal, saal, raum,
  bürgerhaus, gmbh, e.v., e.v, ag, montag, dienstag, mittwoch, donnerstag, freitag, samstag, sonnabend, sonntag, name,
  namen, partei, funktion, bemerkung, bemerkungen, unterschrift, unterschriften, ja, nein, enthaltung, enthaltungen,
  ich, wir, er, sie, es, der, die, das, den, dem, nach, vor, während, außerdem, folgende, mehrere, andere, beide,
  sämtliche, eigentümer, bewohner, wohnung, wohnungen, personen, stimmen, vollmacht, vollmachten, stimmberechtigte, als,
  wenn, mit, von, für, gegen, um, im, in, an, auf, aus, bei, zu, zum, zur, über, einstimmig, diskussion, beratung,
  ergebnis, danke, dank, treffen, einladung, hinweis, amtsgericht, projekt, projekte, arbeitsgruppe, traktanden,
  traktandum]
elections: [
  'als {office} (fungieren|fungiert|fungierten|fungierte|amten|amtet|amteten|amtete|amtieren|amtierten|walten|walteten|wirken|wirkten) {name}',
  '{name} (fungieren|fungierten|amten|amteten|amtieren|amtierten) als {office}',
  '(als|zum|zur) {office} (wurde|wird|wurden|werden) [einstimmig|einvernehmlich] {name}',
  '(als|zum|zur) {office} (wurde|wird|wurden|werden) [auf vorschlag|einstimmig|einvernehmlich|in stiller wahl|stillschweigend] (gewählt|bestimmt|ernannt|vorgeschlagen)[:] {name}',
  '{name} (wurde|wird|ist|wurden) [einstimmig|einvernehmlich|per akklamation] (als|zum|zur) {office} (gewählt|bestimmt|bestellt|vorgeschlagen|ernannt|benannt)',
  '(als|zum|zur) {office} (wurden|werden|wurde|wird) vorgeschlagen und [einstimmig] (gewählt|bestätigt)[:] {name}',
  '{name} (als|zum|zur) {office}', '(übernahm|übernimmt|übernahmen) {name} [die|das|den] {office}',
  '{name} (übernahm|übernimmt|übernehmen) [die|das|den] {office}', '{name} (führt|führte) [das] {office}',
  '{name} (ist|war) {office}', '{office} (ist|war|wird|wurde) {name}',
  '{name} (fungierte|fungiert|amtet|amtete) als {office}',
  '{name} (erklärt|erklärte) sich bereit [,] (als|das|die) {office}', '{name} (stellt|stellte) sich als {office}']
electing: ['(neu|ergänzungs|ersatz|bestätigungs|vorstands|wieder)wahl[en]', wahlen, wahl, wahl des, wahl der,
  wahl eines, wahl einer, bestellung, bestimmung, ernennung, wahl von]
elected: [wurde gewählt, wird gewählt, wurde einstimmig gewählt, gewählt, wurde bestimmt, bestimmt, übernahm, übernimmt,
  stellt sich zur verfügung, wird einstimmig gewählt, wurde vorgeschlagen, wird vorgeschlagen, meldet sich,
  meldete sich, nimmt die wahl an, nahm die wahl an]
meetingOffices:
  - chair: [versammlungsleiter*, versammlungsleitung, sitzungsleiter*, sitzungsleitung, tagungsleiter*, tagungsleitung,
      tagespräsident*, diskussionsleitung, moderation, leitung der versammlung, leitung der sitzung, vorsitz,
      versammlungsvorsitz*]
  - secretary: [niederschriftführer*, protokollführer*, protokollführung, schriftführer*, schriftführung, protokollant*,
      protokoll, protokollschreiber*, aktuar*]
  - teller: [stimmenzähler*, stimmzähler*, wahlhelfer*, wahlausschuss]
  - keeper-of-minutes: [protokollunterzeichner*, protokollbeglaubiger*, urkundsperson*, mitunterzeichner*]
tasks:
  - teller: ['die stimmen (zählten|zählen|wurden gezählt von|werden gezählt von) {name}',
      '{name} (zählten|zählen|zählt|zählte) die stimmen [aus]']
  - chair: [
      '{name} (leitete|leitet|eröffnete|eröffnet) die (sitzung|versammlung|mitgliederversammlung|jahreshauptversammlung|generalversammlung)',
      'unter (leitung|vorsitz) von {name}', 'unter dem vorsitz von {name}',
      '{name} (übernimmt|übernahm) (die (versammlungsleitung|sitzungsleitung|leitung der (sitzung|versammlung))|den vorsitz)',
      '(übernimmt|übernahm) {name} (die (versammlungsleitung|sitzungsleitung|leitung der (sitzung|versammlung))|den vorsitz)',
      'die (sitzung|versammlung) (wurde|wird) (geleitet|eröffnet) von {name}',
      '(die|der) (vorsitzende|bürgermeister|bürgermeisterin|präsident|präsidentin) {name} (eröffnet|eröffnete|begrüßt|begrüßte)',
      '{name} (schließt|schloss) die (sitzung|versammlung)']
  - secretary: ['{name} (führte|führt|schrieb|schreibt) [das] protokoll', 'das protokoll (führte|führt|führten) {name}',
      'protokoll (führt|führte) {name}',
      '{name} [übernimmt|übernahm] (die (protokollführung|protokollierung|schriftführung)|das protokoll)',
      '(übernimmt|übernahm) {name} (die (protokollführung|protokollierung|schriftführung)|das protokoll)',
      'protokoll geführt von {name}', 'protokoll (von|durch) {name}']
remarks:
  - excused: [entschuldigt*, krank*, erkrankt, urlaub, '[beruflich|dienstlich|privat] verhindert', beurlaubt, entsch.]
  - absent: [abwesend, nicht anwesend, fehlt, unentschuldigt, fehlte, unentsch.]
  - remote: [online, remote, virtuell, digital, video,
      (per|via|über) (zoom|teams|video*|telefon|skype|konferenz|link|jitsi|bbb|senfcall), zugeschaltet, telefonisch]
  - departure: ['bis # uhr', 'bis {time}', 'bis {time} uhr', bis top *, 'bis (punkt|pkt.|traktandum) #',
      bis einschließlich *, ging um *, verlässt *, verließ *, verliess *, geht um *, vorzeitig *]
  - arrival: ['ab # uhr', 'ab {time}', 'ab {time} uhr', ab top *, 'ab (punkt|pkt.|traktandum) #', kam um *, kommt um *,
      betritt *, betrat *, erscheint *, erschien *, später, verspätet, trifft um *]
  - partial: [zeitweise, teilweise, (zu|nur) (top|punkt|pkt.|tagesordnungspunkt)*, 'top #',
      'von (pkt.|punkt|top) # - # abwesend', 'von {time} bis {time2}', bei (top|punkt|pkt.|traktandum) *,
      (ohne|außer|ausser) (top|punkt|pkt.|traktandum) *, 'von # bis # uhr', '(tagesordnungspunkte|punkte|traktanden) #',
      für (top|punkt|pkt.) *]
  - substitute: [
      '[als] (vertreter*|vertretung|stellvertreter*|ersatz|vertritt|i.v.|in vertretung) (für|von|des|der) …', für …,
      '(vertreter*|vertretung) für:',
      vertritt *, als vertreter, in vertretung, i.v., stellvertreter, vertreten durch …]
  - present: [anwesend, da, nimmt teil, teilgenommen, präsent, vor ort]
marks:
  - present: [x, '✓', '✔', '√', '☒', '☑', ja, anwesend, a, '•', '●', '1', da, j]
  - absent: [nein, abwesend, '-', '–', '☐', '0', f, fehlt, u, unentschuldigt, nicht anwesend]
  - excused: [entschuldigt, e, entsch., ent., krank, urlaub, verhindert]
  - remote: [online, virtuell, digital, v, o, zoom, telefon, remote]
substitutions: ['{substitute} (vertritt|vertrat|vertreten) {absent}',
  '{substitute} (in vertretung|als vertreter*|als vertretung|als stellvertreter*|als ersatz) (für|von) {absent}',
  '{substitute} (für|i.v. für|i.v. von|anstelle von|an stelle von|statt) {absent}',
  '{absent} (wird|wurde|ist) vertreten durch {substitute}', '{absent} (wird|wurde) (von|durch) {substitute} vertreten',
  '{absent} (ist|war|fehlt|fehlte) … und (wird|wurde) (von|durch) {substitute} vertreten',
  'für {absent} (nahm|nimmt|ist|kam) {substitute}', '{absent} vertreten durch {substitute}',
  '{substitute} (vertreter|vertreterin|stellvertreter) (für|von) {absent}', '{absent} vertreter {substitute}']
representing: ['*büro', firma, kanzlei, '*kanzlei', vertreter*, von, vom, von der, für, für die, für den, vertreter der,
  in vertretung für, aus, bei, von den]
relatives: [der, die, das, welche, welcher, dessen, deren]
changes:
  - missed: [
      '{name} (nimmt|nahm|nehmen|nahmen) (nicht|weder) an der (abstimmung|beratung|beschlussfassung|diskussion) …',
      '{name} (nimmt|nahm) an (abstimmung|beratung|der beratung|der abstimmung) … nicht teil',
      '{name} (verlässt|verließ|verliess|verlassen) [wegen befangenheit] (den raum|den saal|den sitzungssaal|das zimmer|den sitzungsraum|den sitzungstisch)',
      '{name} (tritt|trat) in (den ausstand|ausstand)',
      '{name} (ist|war) (bei|während|zu) (diesem|diesem tagesordnungspunkt|der abstimmung|top|der beratung) (abwesend|nicht anwesend)',
      '{name} (begibt|begab) sich in den zuhörer*']
  - recusal: [
      '{name} (ist|war|erklärt sich|erklärte sich|erklärt sich für|erklärte sich für|meldet|gilt als|sind) befangen*',
      '{name} (zeigt|zeigte) befangenheit an', 'wegen befangenheit (nimmt|nahm|verlässt|verließ) {name}',
      '{name} (ist|war) im ausstand']
  - arrival: [
      '{name} (betritt|betrat|erscheint|erschien|kommt|kam|trifft|traf|stößt|stieß|nimmt|tritt) [ab|um|gegen|während|zur|zu|später] (# uhr|die sitzung|die versammlung|hinzu|dazu|ein|verspätet|an der sitzung)',
      '{name} (betritt|betrat) (die versammlung|die sitzung|den raum|den saal)',
      '{name} (kommt|kam|trifft|erscheint) (um|gegen|ab|während|zu)', '{name} (ist|war) ab (# uhr|top|punkt) anwesend',
      'uhr {name} (betritt|kommt)']
  - departure: [
      '{name} (verlässt|verließ|verliess|verlassen) [um|gegen|vorzeitig|nach|vor] [# uhr] (die sitzung|die versammlung|die veranstaltung)',
      '{name} (verlässt|verließ|geht|ging) (um|gegen|nach|vor|vorzeitig|während)',
      '{name} (ist|war) bis (# uhr|top|punkt) anwesend', '{name} verabschiedet sich', 'uhr {name} (verlässt|geht)']
timing:
  - after: [bis einschließlich, bis einschl.,
      nach, nach top, im anschluss]
  - before: [vor, vor der]
  - during: [während, bei, zu top, im verlauf, ab top, unter top, zu tagesordnungspunkt]
quorum:
  - not-met: [nicht (beschlussfähig*|beschlußfähig*), (beschlussfähig*|beschlußfähig*) (ist|war) nicht,
      keine beschlussfähigkeit, beschlussunfähig*]
  - met: [beschlussfähig*, beschlußfähig*, beschlussfähigkeit*, vollzählig*, satzungsgemäß einberufen]
honorifics: [mag., mag.a, mmag., bakk., di, osr, ökr, vb, herr, hr., hr, herrn, frau, fr., fr, frl., dr, dr., prof,
  prof., professor, dipl.-ing., dipl.ing., ing., mag, pfarrer, pastor, pastorin, ra, dr.-ing., kr]
postNominals: [ba, ma, msc, bsc, mba, m.a., b.a., ll.m., phd, ph.d., bakk., u.a., m.sc., b.sc.]
participated: [
  '{names} (nahm|nahmen|war|waren) (an|zu|bei) (diesem (punkt|top|tagesordnungspunkt)|(top|punkt) #) (teil|anwesend)',
  '(zu|an|bei) diesem (punkt|top|tagesordnungspunkt) (nahm|nahmen|war|waren) {names} (teil|anwesend)']
participates: ['{names} (nimmt|nehmen|ist|sind) (an|zu|bei) diesem (punkt|top|tagesordnungspunkt) (teil|anwesend)',
  '(zu|an|bei) diesem (punkt|top|tagesordnungspunkt) (nimmt|nehmen|ist|sind) {names} (teil|anwesend)']
