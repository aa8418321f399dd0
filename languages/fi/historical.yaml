# Finnish: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1930
markers: [owat, wuonna]
spellings: {w: v}
words: {}
days: [ensimmäisenä]
dateFillers: [vuonna, wuonna, v., päivänä, päiwänä, 'p:nä', pnä, p.]
