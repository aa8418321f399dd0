# Dutch. Keys: extractors/languages/settings.ts.
name: Dutch
rank: 8
iso6392: nld
omissionLabel: Weggelaten
ocr:
  model: nld
  fraktur: false
search:
  stemmer: dutch
  openSearchAnalyzer: dutch
  meilisearchLocale: nld
  groupsDigitsWithSpaces: false
  linkingElements: [s, e, en, n]
