# Portuguese: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1950
markers: [anno, approvada]
spellings: {pp: p, ll: l, nn: 'n', mm: m, ff: f, cc: c, tt: t, ph: f, th: t, y: i}
words: {mez: mês}
days: [primeiro]
dateFillers: [ano, anno, de, do, aos, dias, dia, mês, mez]
