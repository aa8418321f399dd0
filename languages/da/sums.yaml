# Danish: the words that place a sum of money. Keys: extractors/languages/word-lists/sum-words.ts.
recitals: []
changes: [tillægsaftale*, tillægskontrakt*, kontrakttillæg*, tillæg til *kontrakten, ekstraarbejde*, aftaleseddel*,
  allonge*]
wholes: [(ny|nye|samlet|samlede|oprindelig|oprindelige) (kontraktsum*|entreprisesum*|kontrakt*|pris),
  (herefter|dermed) (er|udgør|bliver)]
fromTo: [fra til]
decreases: [fradrag*, reducer*, nedsæt*]
cuts: ['(reducer*|nedsæt*|nedsat*|beskær*|beskåret|sænk*|nedskriv*|nedjuster*) [*] [*] [*] [*] [*] [*] med', (reduceres|nedsættes|sænkes) til,
  '(*reduktion*|nedsættelse*|*besparelse*|nedskæring*) … på', '(*reduktion*|*besparelse*) på', spares]
contingencies: [uforudse*, '*reserve']
costs: [koste*, '(samlet|samlede) (*udgift*|*pris*|*budget*|*sum*|omkostning*)', 'samlet set', totalbudget*, projektsum*, beløber sig]
shares: [medfinansier*, delvis*, andel, andelen]
payments: [betalinger*, regninger*, fakturaer*, udbetalinger*, til (betaling|udbetaling)]
receipts: [indtægter*, indbetalinger*, modtagne betalinger, saldo, saldi, '*beholdning*', overførsler, tilgodehavender]
offers: [tilbud, tilbuddene, tilbudsgiver*, licitation*]
spending: [betale, betales]
bids: [bud, buddet, '*tilbud*', købesum*, købsaftale*]
sales: [salg af, til salg, sælge, sælges, højeste bud, højstbydende]
unpaid: ['*byttepris*', '*garanti*', købstilbud* fra]
tariffs: ['*honorar*', '*vederlag*', diæter*, '*godtgørelse*', '*gebyr*', '*takst*', '*sats', '*satsen', '*satser*']
setting: [hæve*, forhøje*, nedsætte*, fastsætte*, fastsat, regulere*, stiger]
replacing: [i stedet, annullere*, ophæve*, omgøre*, tidligere godkendt* … *køb*, tidligere bestilt*]
further: [yderligere, ekstra, endnu (en|et), tillæg*, resterende, etape*]
limits: [(mere|større|mindre) end, overstiger, '*grænse[n] (på|til)', '(indkøb|udgifter|beløb) (over|under)', '(kan|må) (disponere|bevilge|godkende) … (op til|indtil)']
ceilings: [ikke (mere|overstiger)]
budgeting: ['(godkend*|vedtag*|vedtog) … (budget|budgettet|årsbudget*|driftsbudget*|budgetforslag*)', '(budget|budgettet|årsbudget*|driftsbudget*) [for] #',
  'budgettet … (godkendt|vedtaget|godkendes|vedtages)']
budgetSources: [fra, i, inden for, indenfor, over, ud af, på … budget*, til … budget*, et budget, projekt*]
