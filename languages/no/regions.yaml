# Norwegian: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: ['*beretning', '*rapport', årsmelding, notat, nyhetsbrev, orientering fra]
inquorate: ['ikke (lenger|var|er) [lenger] (beslutningsdyktig*|vedtaksfør*)',
  manglende (beslutningsdyktighet|vedtaksførhet)]
otherQuorums: [(forrige|siste|første) (møte|*møte), vedtektsendring*, uansett]
laterQuorums: [(beslutningsdyktig*|vedtaksfør*) (før|inntil)]
nobody: [ingen, ikke]
noBusiness: [ingen (vedtak|beslutninger), 'ikke (fattet|fattes|fatte|gjort) [noen] vedtak',
  ingen (av sakene|saker) … behandlet, møtet (ble avlyst|avlyses),
  '(kan|kunne) [derfor] ikke (fatte|behandle|vedta)']
adjourning: [(nytt|ekstraordinært|neste) (møte|årsmøte), innkall*]
drafts: [godkjenner, vedtar, beslutter, bevilger, godkjennes]
submitted: [følgende … (lagt fram|lagt frem|fremlagt) til (godkjenning|behandling)]
minutes: [referat*, '*referat*', protokoll*, '*protokoll*', møtebok*]
corrections: ['(skal|skulle|bør|burde) [i stedet] (lyde|stå|ha stått)', (rettes|rettet|endres|endret) til,
  (korrekt|riktig) (ordlyd|tekst)]
announced: [delegerte (vedtak|saker), (vedtak|avgjørelser) (fattet|truffet) (av|etter delegert|siden)]
annualReports: ['*beretning', årsmelding*]
committees: ['*utvalg', '*utvalget', '*utvalet', '*nemnda', '*komiteen']
authorities: [statsforvalteren*, fylkesmannen*, departementet*]
deciding: [(har|hadde) … (godkjent|vedtatt|besluttet|avvist|bevilget|avslått), godkjente, vedtok, besluttet, avviste,
  avslo]
advising: [(har|hadde) … (anbefalt|innstilt), anbefalte, innstilte]
rulings: [avgjørelse*, avgjort, avgjorde, vedtak]
agents: [(godkjent|vedtatt|besluttet|avvist|avslått) (av|i)]
allDecisions: ['(alle|samtlige) [møtets] (beslutninger|beslutningene|vedtak|vedtakene|avstemninger|valg og vedtak)']
