# German: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: ['*bericht', vermerk, rundschreiben, mitteilung (des|der)]
inquorate: [nicht mehr (beschlussfähig*|beschlußfähig*),
  '(beschlussfähigkeit|beschlußfähigkeit) … nicht [mehr] (gegeben|vor|vorliegt|festgestellt|erreicht|hergestellt|besteht)',
  (fehlende*|mangelnde*|mangels) (beschlussfähigkeit|beschlußfähigkeit), beschlußunfähig*, 'beschlussfähig* : nein']
otherQuorums: [(letzte*|vorige*|erste*) (sitzung|*versammlung), satzungsänderung*, ohne rücksicht, unabhängig von,
  solange]
laterQuorums: [(zunächst|anfangs) (nicht beschlussfähig|beschlussunfähig)]
nobody: [kein*, niemand, nicht]
noBusiness: [keine (beschlüsse|beschlussfassung*|abstimmung*), beschlüsse … nicht gefasst,
  '*punkte … nicht (behandelt|beraten)', sitzung … (aufgehoben|abgebrochen|abgesagt),
  (kann|konnte) … nicht … (beschließen|beschlossen)]
adjourning: [(neue*|erneute*|nächste*|weitere*) (sitzung|*versammlung), einberuf*, einzuberufen, vertag*]
drafts: [beschließt, beschliesst, genehmigt, stimmt, bewilligt, wird]
submitted: [folgende* … zur (genehmigung|beschlussfassung) vorgelegt]
minutes: ['*niederschrift*', niederschrift*, '*protokoll*', protokoll*]
corrections: [(muss|muß|müsse|soll|sollte|müsste) … (lauten|heißen|heissen), lautet (richtig|korrekt|nun|nunmehr),
  wie folgt (berichtigt|geändert|korrigiert|gefasst), (richtige|korrekte|berichtigte) (fassung|wortlaut)]
announced: [(bekanntgabe*|mitteilung*) … (eilentscheidung*|entscheidungen), (gefassten|gefasster) beschlüsse]
annualReports: [jahresbericht*, rechenschaftsbericht*, tätigkeitsbericht*]
committees: [ausschuss, '*ausschuss', '*ausschuß', '*kommission', '*beirat']
authorities: [kreistag, landratsamt*, verwaltungsgericht*, kommunalaufsicht]
deciding: ['(hat|hatte) … [*] [*] [*] (zugestimmt|beschlossen|genehmigt|abgelehnt|bewilligt|erteilt)', stimmte,
  beschloss, genehmigte, lehnte, bewilligte]
advising: ['(hat|hatte) … [*] [*] [*] (empfohlen|befürwortet)', empfahl]
rulings: [entschieden, entschied, entscheidung*, urteil*]
agents: [(wurde|wurden) … (vom|von der|im)]
allDecisions: [(alle|sämtliche) (beschlüsse|abstimmungen|entscheidungen)]
