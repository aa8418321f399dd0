# Danish: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1960
markers: [paa, saa, aar, ogsaa, maa]
spellings: {aa: å, ee: e, ii: i, uu: u, kj: k, gj: g, ei: ej, øi: øj, ö: ø, ä: æ, ph: f, c: k}
words: {bleve: blev, vare: var, ere: er, paa: på, skulde: skulle, vilde: ville, kunde: kunne}
days: [første, anden, tredje|tredie, fjerde, femte, sjette, syvende, ottende, niende, tiende, ellevte, tolvte,
  trettende, fjortende, femtende, sekstende|sextende, syttende, attende, nittende, tyvende, enogtyvende|en og tyvende,
  toogtyvende|to og tyvende, treogtyvende|tre og tyvende, fireogtyvende|fire og tyvende, femogtyvende|fem og tyvende,
  seksogtyvende|seks og tyvende, syvogtyvende|syv og tyvende, otteogtyvende|otte og tyvende, niogtyvende|ni og tyvende,
  tredivte, enogtredivte|en og tredivte]
dateFillers: [aar, år, anno, den, d., dag, i]
