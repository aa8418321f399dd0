# Danish. Keys: extractors/languages/settings.ts.
name: Danish
rank: 1
iso6392: dan
omissionLabel: Udeladt
ocr:
  model: dan
  fraktur: true
search:
  stemmer: danish
  openSearchAnalyzer: danish
  meilisearchLocale: dan
  groupsDigitsWithSpaces: false
  linkingElements: [s, e, n]
  folding:
    letters: {ä: ae}
    digraphs: {aa: a, oe: o}
