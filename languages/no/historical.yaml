# Norwegian: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1945
markers: [paa, saa, aar, ogsaa]
spellings: {aa: å, ee: e, æ: e, øi: øy, ld: ll, nd: nn, d: t, g: k, b: p, af: av}
words: {blev: ble, paa: på, af: av, efter: etter, mod: mot}
days: [første, andre|annen|anden, tredje|tredie, fjerde, femte, sjette, sjuende|syvende, åttende|ottende, niende,
  tiende, ellevte, tolvte, trettende, fjortende, femtende, sekstende, syttende, attende, nittende, tjuende|tyvende,
  enogtyvende|en og tyvende, toogtyvende|to og tyvende, treogtyvende|tre og tyvende, fireogtyvende|fire og tyvende,
  femogtyvende|fem og tyvende, seksogtyvende|seks og tyvende, syvogtyvende|syv og tyvende,
  åtteogtyvende|åtte og tyvende, niogtyvende|ni og tyvende, trettiende|tredevte, enogtredevte|en og tredevte]
dateFillers: [aar, år, anno, den, d., dag, i]
