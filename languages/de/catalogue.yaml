# German: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [sitzung, protokoll, niederschrift, tagesordnung, top, punkt, anlage, vorlage, beschluss, beschließt,
  beschlossen, genehmigung, genehmigt, angenommen, einstimmig, antrag, beantragt, vorschlag, stimme, abstimmung,
  abstimmungsergebnis, enthaltung, gegenstimme, nein, kenntnis, bericht, berichtet, informiert, erläutert, frage,
  antwort, sonstiges, verschiedenes, vorsitzende, vorstand, ausschuss, verwaltung, mitglied, mitgliederversammlung,
  versammlung, verein, gemeinde, herr, herrn, frau, wurde, wurden, worden, gibt, geben, stellt, gestellt, erfolgt,
  liegt, möglich, sowie, bzw, neu, weitere, mehr, erste, letzte, nächste, folgende, bereits, daher, dafür, dagegen,
  groß, gut, teil, jahr, tag, zeit, uhr, euro, zwei, drei, vier, fünf, gewählt, anwesend, dass, beim]
meetings: [sitzung, treffen]
assemblies: [versammlung]
qualifiers: [ordentliche, ordentlichen, außerordentliche, außerordentlichen, öffentliche, öffentlichen, konstituierende,
  jährliche]
annual: [jährliche]
drafts: [entwurf, rohfassung, vorläufig, ungenehmigt, nicht-genehmigt, vorabfassung, arbeitsfassung]
revisions: [korrigiert, berichtigt, geändert, überarbeitet, aktualisiert, endfassung, unterschrieben, genehmigt]
redactions: [anonymisiert, geschwärzt]
negations: [nicht]
documents: [protokoll, niederschrift, tagesordnung, beschluss, haushalt, fassung, version]
placeholders: [monat, jahr, tag, datum, titel, einfügen, eingeben, hier, vorlage, tt, jjjj, tagesordnung, protokoll,
  niederschrift, sitzungsprotokoll, ergebnisprotokoll, einladung, endgültige, genehmigte, genehmigtes, endfassung,
  kopie, seite]
attachments: [anlage, anhang, beilage, anl]
agendaItems: [top, punkt, tagesordnungspunkt, traktandum]
folders: [unterlagen, sitzungsunterlagen, vorlagen, dokumente, dateien, einladungen, berichte, tagesordnungen]
titles: [herr, herrn, frau, dr, prof, stadtrat, stadträtin, gemeinderat, gemeinderätin, ratsherr, ratsfrau, bürgermeister,
  bürgermeisterin, bgm, str, gr]
particles: [von, v, zu, der]
offices:
  - chair=vorsitzender=vorsitzende=vorsitzenden=vorsitz=1-vorsitzender=1-vorsitzende=ortsvorsteher=ortsvorsteherin=präsident=präsidentin
  - vice-chair=stellvertretender-vorsitzender=stellvertretende-vorsitzende=2-vorsitzender=2-vorsitzende=vizepräsident=vizepräsidentin
  - treasurer=kassenwart=kassenwartin=schatzmeister=schatzmeisterin=kassierer=kassiererin
  - secretary=schriftführer=schriftführerin=protokollführer=protokollführerin
  - meeting-chair=versammlungsleiter=versammlungsleiterin
presiding: [name-eröffnet-any-sitzung, name-eröffnete-any-sitzung, name-leitet-die-sitzung, vorsitz-von-name,
  sitzungsleitung-name]
fillers: [der, die, das, des, für, und, ev, gmbh]
neutral: []
bodies: [ausschuss, ausschusses, rat, stadtrates, gemeinderates, kommission, gruppe, vorstand]
boards: [vorstand, vorstands, vorstandes]
councils: [rat, stadtrat, gemeinderat, marktgemeinderat, kreistag, gemeindevertretung, stadtverordnetenversammlung]
joint: [gemeinsame, gemeinsamen]
conjunctions: [und, sowie, mit]
organizations: [verein, gemeinde, stadt, landkreis, verbandsgemeinde, samtgemeinde, zweckverband, schulverband]
questions: [wer, wen, wem, wessen, wann, warum, weshalb, wieso, wieviel, viele, wofür, woher, wohin, womit, worüber,
  worum, wozu, wurde, wurden, worden, gab, gibt, dass, beim, jemals, passiert, geschah, geschehen, beschloss,
  beschlossen, entschied, entschieden, was, wie, wo, welche, welcher, welches, sie, ihnen, ihr, ihre]
derivations: [isierung, isation, ierung, ieren, ung]
compoundParts: [weg, bad, hof, bau, haus, dach, zaun, park, plan, halle, platz, schule, straße, brücke]
inflections: [bus=buss, eum=e, rium=ri, mium=mi, eln=el, rin=rinn, tin=tinn]
resumed: [wiedervorlage, erneut, erneute, fortsetzung, vertagt, beratung, vertagung, vertagte, vertagter,
  zurückgestellt, verschoben, fortgesetzt, wiederaufnahme, zurückverwiesen, seite]
procedural: [beschluss, beschlussfassung, genehmigung, zustimmung, entscheidung, diskussion, vorschlag, entwurf,
  neufassung, geänderte, geänderter, überarbeitete, überarbeiteter, betreffend, betr, top]
verbalEndings: [e, en, n, ung, ungen, ation, ieren, ierung, eln, lung, ern, erung]
itemParts: [aussprache, beratung, diskussion, wortmeldungen, wortbeiträge, abstimmung, beschluss, beschlussfassung]
measures: [bebauungsplan=bebauungsplans=bebauungsplanes=b-plan, satzung, verordnung]
bodyMeasures: [antrag=antrags=antrages, resolution]
measureLeads: ['(beschluss|beratung|lesung|aufstellung|erlass|entwurf|auslegung|satzungsbeschluss) [über|zum|zur] [der|des|die|den]',
  (beschließt|vertagt) (die|den), vorhabenbezogene*]
measureChanges: [änderung, ändern, aufhebung, aufheben, aufgehoben]
firstReading: ['(erste|erster|ersten|1.) lesung']
secondReading: ['[(erste|erster|ersten|1.) und] (zweite|zweiter|zweiten|2.) lesung']
lastReading: ['[(zweite|zweiter|zweiten|2.) und] (dritte|dritter|dritten|3.|letzte|letzter|einzige|einziger) lesung',
  'verzicht* … (zweite|2.) lesung']
parties: [grüne=die-grünen=grünen=bündnis-90-die-grünen=b90-grüne, linke=die-linke, fdp=freie-demokraten,
  freie-wähler=fw]
spellings: [th=t, ey=ei, ay=ai, c=k, ce=ze, ci=zi, iren=ieren, irt=iert, irung=ierung, niss=nis, ph=f]
minutes: [niederschrift, protokoll]
approving: [genehmigt, bestätigung, bestätigt, feststellung, letzte, letzten, vorigen, kontrolle]
otherMinutes: [nichtöffentliche, nichtöffentlichen, nicht, kenntnis, kenntnisnahme, klausur, abgesagt, fortsetzung]
