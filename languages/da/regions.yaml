# Danish: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: ['*beretning', '*rapport', '*redegørelse', notat, nyhedsbrev, orientering fra]
inquorate: ['ikke (længere|mere|er|var|blev) [længere] beslutningsdygtig*', manglende beslutningsdygtighed]
otherQuorums: [(sidste|forrige|første) (møde|*møde|generalforsamling), vedtægtsændring*, uanset]
laterQuorums: [beslutningsdygtig* (før|indtil)]
nobody: [ingen, ikke]
noBusiness: [ingen (beslutninger|afgørelser), 'ikke (truffet|træffes|træffe|taget) [nogen] beslutning*',
  ingen (af punkterne|punkter|sager) … behandlet, mødet (blev aflyst|aflyses|aflyst),
  '(kan|kunne) [derfor] ikke (træffe|behandle|beslutte)']
adjourning: [(nyt|ekstraordinært|næste) møde, (ny|ekstraordinær) generalforsamling, indkald*]
drafts: [godkender, vedtager, beslutter, bevilger, godkendes]
submitted: [følgende … (forelagt|forelægges|fremlagt) til (godkendelse|behandling)]
minutes: [referat*, '*referat*', protokol*, '*protokol*']
corrections: ['(skal|skulle|bør|burde) [rettelig|i stedet] (lyde|stå|have stået)', (rettes|rettet|ændres|ændret) til,
  (korrekte|rigtige) (ordlyd|tekst|formulering)]
announced: [(afgørelser|beslutninger) truffet (af|siden|mellem|administrativt), administrative afgørelser,
  (meddelelse*|orientering) om (afgørelser|beslutninger)]
annualReports: ['*beretning']
committees: ['*udvalg', '*udvalget', '*nævnet']
authorities: ['*klagenævnet*', ankestyrelsen*, ministeriet*]
deciding: [(har|havde) … (godkendt|vedtaget|besluttet|afvist|bevilget|afslået), godkendte, vedtog, besluttede,
  afviste, bevilgede, afslog]
advising: [(har|havde) … (anbefalet|indstillet), anbefalede, indstillede]
rulings: [afgørelse*, afgjort, afgjorde, kendelse*]
agents: [(godkendt|vedtaget|besluttet|afvist|bevilget) (af|i)]
allDecisions: ['(alle|samtlige) [mødets|dagens|ovenstående] (beslutninger|beslutningerne|afstemninger|vedtagelser)']
