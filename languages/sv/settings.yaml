# Swedish. Keys: extractors/languages/settings.ts.
name: Swedish
rank: 4
iso6392: swe
omissionLabel: Utelämnat
ocr:
  model: swe
  fraktur: true
search:
  stemmer: swedish
  openSearchAnalyzer: swedish
  meilisearchLocale: swe
  groupsDigitsWithSpaces: true
  linkingElements: [s, e, o, u]
  folding:
    letters: {}
    digraphs: {aa: a, ae: a, oe: o}
