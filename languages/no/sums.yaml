# Norwegian: the words that place a sum of money. Keys: extractors/languages/word-lists/sum-words.ts.
recitals: []
changes: [endringsordre*, tilleggsavtale*, tilleggsarbeid*, tillegg til *kontrakten]
wholes: [(ny|nye|samlet|samlede|opprinnelig|opprinnelige) (kontraktssum*|kontraktsum*|pris)]
fromTo: [fra til]
decreases: [fradrag*, reduser*]
payments: [betalinger, betalingene, regninger, regningene, fakturaer, fakturaene, utbetalinger, utbetalingene,
  til (betaling|utbetaling)]
receipts: [inntekter, innbetalinger, mottatte betalinger, saldo, '*beholdning*', overføringer]
offers: [tilbud, tilbudene, tilbyder*, anbud]
spending: [betale, betales]
bids: [bud, budet, '*tilbud*', kjøpesum*]
sales: [salg av, selge, selges, høyeste bud]
unpaid: ['*garanti*']
