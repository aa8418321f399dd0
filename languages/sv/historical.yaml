# Swedish: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1955
markers: [blef, öfver, hvilket, äfven, voro]
spellings: {fv: v, hv: v, af: av, dt: t, qv: kv, w: v, f: v}
words: {af: av, blef: blev, blefvo: blev, blevo: blev, voro: var, äro: är, beslöto: beslöt, biföllo: biföll,
  afslogo: avslog, avslogo: avslog}
days: [första, andra, tredje, fjärde, femte, sjätte, sjunde, åttonde, nionde, tionde, elfte, tolfte, trettonde,
  fjortonde, femtonde, sextonde, sjuttonde, artonde|adertonde, nittonde, tjugonde, tjugoförsta, tjugoandra, tjugotredje,
  tjugofjärde, tjugofemte, tjugosjätte, tjugosjunde, tjugoåttonde, tjugonionde, trettionde, trettioförsta]
dateFillers: [år, anno, den, d., dagen, i]
