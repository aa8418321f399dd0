# Norwegian. Keys: extractors/languages/settings.ts.
# Bokmål and Nynorsk share this folder, because minutes mix them and their words seldom conflict.
name: Norwegian
rank: 3
iso6392: nor
omissionLabel: Utelatt
ocr:
  model: nor
  fraktur: true
search:
  stemmer: norwegian
  openSearchAnalyzer: norwegian
  meilisearchLocale: nob
  groupsDigitsWithSpaces: true
  linkingElements: [s, e, n]
  folding:
    letters: {ä: ae}
    digraphs: {aa: a, oe: o}
