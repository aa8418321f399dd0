# German: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [ergebnisvermerk, besprechungsnotiz*, sitzungsnotiz*, mitschrift]
notes: [notizen]
notices: [einladung, '*einladung', einberufung, ladung]
papers: [jahresbericht, kassenbericht, rechenschaftsbericht, tätigkeitsbericht, prüfbericht, geschäftsbericht,
  bericht (des|der), jahresabschluss, jahresrechnung, haushaltsplan, wirtschaftsplan, budget, newsletter,
  rundschreiben, rundbrief, mitteilungsblatt, '*information', '*satzung', statuten, geschäftsordnung, hausordnung,
  '*vorlage', antrag, anfrage, anlage, stellungnahme, pressemitteilung, angebot, vollmacht, richtlinie*, präsentation,
  sitzungskalender, sitzungstermine, terminplan]
business: [genehmigung, bestätigung, feststellung, verlesung, abnahme, annahme, kontrolle, letzte*, vorige*,
  vorherige*, ordnungsgemäß*]
tasks: []
summons: [(lade|laden) … ein, (lade|laden) (ich|wir), '(wird|werden|sind) [hiermit|herzlich] eingeladen',
  hiermit … (eingeladen|einberufen), lädt … ein, einzuladen, findet … statt]
letters: [sehr geehrte*, liebe (mitglieder|eltern|nachbarn|freunde), mit freundlichen (grüßen|grüssen),
  (herzliche|freundliche|viele) (grüße|grüsse), 'betreff:', 'gesendet:']
drafts: [beschlussvorschlag, beschlussvorschläge, beschlussentwurf, beschlussentwürfe,
  beschlussempfehlung, beschlussantrag, möge beschließen, wird empfohlen]
presence: [anwesend, anwesende, 'anwesenheit:', entschuldigt, abwesend, 'teilnehmer:', teilnehmende, erschienen]
proceedings: [(eröffnet|eröffnete|schließt|schloss|schliesst|beendet|beendete) … (*sitzung|*versammlung),
  (*sitzung|*versammlung) (wird|wurde) … (eröffnet|geschlossen), (begrüßt|begrüßte|begrüsst) … anwesenden,
  sitzungsende, ende der (sitzung|versammlung), versammelten sich]
reported: [(wurde|wurden) … (beschlossen|genehmigt|gewählt|angenommen|abgelehnt|vertagt|entlastet|besprochen),
  einstimmig, mehrheitlich, beschloss, stimmte* zu, zugestimmt, zur kenntnis genommen, ja-stimmen, gegenstimme*,
  enthaltung*]
cancelled: [abgesagt, entfällt, entfiel, entfallen, ausgefallen, (fällt|fiel) … aus, (findet|fand) … nicht statt,
  nicht stattgefunden]
signatures: [für das protokoll, für die richtigkeit, protokollführ*, protokollant*, schriftführer*, v.g.u.,
  'vorgelesen, genehmigt']
abbreviations: [prot]
archives: [archiv*, '*archiv', ältere*, frühere*, vorherige*, vergangene*, vorjahr*]
more: ['(mehr|weitere|alle) [ergebnisse|einträge|sitzungen] (laden|anzeigen)',
  'ältere [beiträge|einträge|sitzungen]', 'nächste [seite]', weiter]
