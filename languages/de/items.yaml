# German: item headings and contents. Keys: extractors/languages/word-lists/item-words.ts.
words: [top, top ö, top n, top nr., zu top, zu tagesordnungspunkt, tagesordnungspunkt, zu punkt, punkt, pkt., pkt,
  zu pkt., zu, traktandum, trakt., traktandum nr., ö, 'n', nr., ziffer, '§', ad, ad., gegenstand, geschäft,
  geschäft nr., antrag, tops]
ordinals: []
contents: [inhalt, inhaltsverzeichnis, inhaltsübersicht, tagesordnung seite, traktandenliste, traktanden,
  verhandlungsgegenstände, erledigte traktanden, übersicht]
agenda: [tagesordnung, die tagesordnung, vorläufige tagesordnung, traktanden, traktandenliste, folgende tagesordnung,
  tagesordnung vor, tagesordnungspunkte, tagesordnung gemäß einladung, öffentlich zu behandelnde tagesordnungspunkte,
  programm, tops, voraussichtliche agenda, agenda, besprochene punkte, geschäftsliste]
ritual:
  - approval: [genehmigung …, genehmigung der (niederschrift*|tagesordnung*|protokoll*), genehmigung des protokolls,
      protokoll der (letzten|vorigen), feststellung der tagesordnung, einwände gegen die niederschrift,
      einwendungen gegen die niederschrift*, protokollgenehmigung, annahme der tagesordnung,
      verabschiedung des protokolls, genehmigung des letzten protokolls, beschluss* über die tagesordnung,
      änderungsanträge zur tagesordnung, beschlussfassung über die tagesordnung, protokoll vom]
  - election: [wahl, wahl des, wahl der, wahl eines, wahl einer, wahl von, wahlen, neuwahl*, nachwahl*, ergänzungswahl*,
      vorstandswahl*, bestellung, ernennung, abwahl, berufung von, amtsgelübde*, verpflichtung, besetzung]
  - report: [bericht, bericht des, bericht der, '*bericht', '*berichte', berichte, kassenprüfung*, jahresrechnung,
      jahresabschluss*, rechnungsabschluss*, rechenschaftsbericht*, statusbericht*, finanzen, sachstand*,
      aktueller stand, protokollkontrolle, rückblick*]
  - information: [mitteilungen*, mitteilung*, bekanntgaben*, bekanntmachungen, informationen*, information*,
      kenntnisnahme*, eilentscheidungen, vorstellung*, präsentation*, ausblick*, bekanntgabe *]
  - question: [einwohnerfragestunde*, fragestunde*, bürgerfragestunde*, bürgerinnenfragestunde*, anfragen*, anfrage,
      interpellation*, fragen, einwohnerinnen- und *, einwohneranfragen, fragen und anregungen, anregungen*,
      kleine anfrage*]
  - decision: [beschluss*, beschlussfassung*, antrag, anträge, antrag auf, antrag der, haushalt*, budget*, entlastung*,
      satzung*, satzungsänderung*, änderung der, änderung des, bebauungsplan*, bauleitplanung*, flächennutzungsplan*,
      vergabe*, aufstellung, motion, motion von, postulat*, festsetzung*, festlegung, festlegen, mitgliedsbeiträge,
      beitrag*, entwurf, erlass, bauantrag*, bauanträge, zustimmung, stellungnahme, änderungsantrag*]
  - formal: [begrüßung*, begrüssung*, eröffnung*, formalien, formalia, formalitäten, feststellung*, regularien,
      verschiedenes, sonstiges, diverses, varia, allfälliges, umfrage, termine, nächste sitzung, nächster termin,
      schließung*, schliessung, schluss*, ende der *, verabschiedung, terminfindung, termin der nächsten *, appell,
      totengedenken, öffentlicher teil, nichtöffentlicher teil, unvorhergesehenes, sitzungsende, ordnungsmäßigkeit*,
      beschlussfähigkeit*, eintreten, anwesenheit*]
never: [unterschrift*, unterschriften, anwesend, anwesende, anwesende mitglieder, anwesenheit, anwesenheitsliste,
  anwesend sind, anwesend waren, abwesend, entschuldigt, unentschuldigt, es fehlen, es fehlten, gäste, gast, teilnehmer,
  teilnehmende, teilnehmerinnen, teilnehmerinnen und teilnehmer, teilnehmer*innen, teilnehmerliste, protokoll,
  niederschrift, sitzungsprotokoll, tagesordnung, inhalt, inhaltsverzeichnis, verteiler, anlagen, anlage,
  rechtsmittelbelehrung, verhandelt, mitglieder, verwaltung, ort, datum, vorsitz, vorsitzender, schriftführer,
  schriftführerin, protokollführer, protokollführerin, versammlungsleitung, protokollführung, beginn, ende,
  stimmberechtigte mitglieder, beratende mitglieder, weiterhin anwesend, ferner anwesend, kurzprotokoll,
  ergebnisprotokoll, einladung, traktanden]
closings: [unterschrift*, für die richtigkeit, die richtigkeit des protokolls, für das protokoll, protokollführer …,
  versammlungsleiter …, versammlungsleitung …, vorsitzende*, der vorsitzende, die vorsitzende, schriftführer*,
  der schriftführer, die schriftführerin, der protokollführer, die protokollführerin, protokollant*, gez.,
  'vorgelesen, genehmigt *', v.g.u., genehmigt und unterschrieben, geschlossen und unterschrieben,
  rechtsmittelbelehrung, verteiler, das protokoll wird * genehmigt, für den vorstand, die ratsschreiberin,
  der ratsschreiber, namens des *]
kinds:
  - decision-list: [beschlüsse des *, beschlüsse der *, beschlussliste, veröffentlichung der beschlüsse,
      beschlussprotokoll kurz, beschlussübersicht]
  - minutes: [niederschrift, niederschrift über …, protokoll, protokoll …, protokoll (der|des|über|zur|vom|nr.) …,
      sitzungsprotokoll, sitzungsniederschrift, sitzungsbericht, kurzprotokoll, kurzprotokoll …, ergebnisprotokoll,
      ergebnisprotokoll …, beschlussprotokoll, verlaufsprotokoll, wortprotokoll, verhandlungsschrift,
      verhandlungsprotokoll, gedächtnisprotokoll, '*protokoll', auszug, protokollauszug, sitzungsprotokoll …,
      besprechungsprotokoll]
  - agenda: [tagesordnung, einladung, einladung …, traktandenliste, beratungsvorlage, einberufung]
  - other: [satzung, beschlussvorlage, tischvorlage, vorbericht, geschäftsordnung, pressemitteilung, vorlage,
      jahresbericht]
held: [(wurde|wurden|wird) … (beschlossen|genehmigt|gewählt|angenommen|abgelehnt|vertagt|eröffnet|festgestellt),
  anwesend, einstimmig, beschlossen, eröffnete die, eröffnet die, schließt die, schloss die, geschlossen, stimmt zu,
  zugestimmt, abstimmung, entschuldigt, ja-stimmen, enthaltung*, begrüßte, begrüßt, zur kenntnis, entlastung,
  stellte fest, stellt fest]
closed: [nichtöffentlich, nicht öffentlich, nicht-öffentlich, nichtöffentlicher teil, nicht öffentlicher teil,
  nichtöffentliche sitzung, in nichtöffentlicher sitzung, vertraulich, gesperrte information,
  unter ausschluss der öffentlichkeit, geschlossene sitzung, nö, nichtöffentlich zu behandelnde *]
open: [öffentlich, öffentlicher teil, öffentliche sitzung, in öffentlicher sitzung, öffentlich zu behandelnde *]
offAgenda: [dringlichkeitsantrag*, dringlichkeitsantr*, nachtrag zur tagesordnung, nachtragstagesordnung,
  erweiterung der tagesordnung, zusätzlicher tagesordnungspunkt, außerhalb der tagesordnung,
  ausserhalb der tagesordnung, ergänzung der tagesordnung, tischvorlage, eilantrag, nicht auf der tagesordnung]
caseLabels: [drucksache, drucksachen-nr., drucksachennummer, drucks. nr., drucks.-nr., drs., ds-nr., ds, gr-drucks.,
  vorlage, vorlage nr., vorlagen-nr., vorlagennummer, beschlussvorlage, beschlussvorlage nr., beschlussdrucksache,
  aktenzeichen, az., az, geschäftsnr., geschäft nr., geschäftsnummer, sitzungsvorlage, sitzungsvorlage nr.,
  mitteilungsvorlage, registratur, zahl, gz., vorl.nr., dokument-nr., gz, drucksache nr.]
referenceLabels: [beschluss nr., beschluss-nr., beschlussnummer, beschluss, dokument, flurstück, flst., archiv-nr.,
  bezug, ref.]
sponsorLabels: [antragsteller*, einreicher*, berichterstatt*, bauherr*]
