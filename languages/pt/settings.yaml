# Portuguese. Keys: extractors/languages/settings.ts.
name: Portuguese
rank: 10
iso6392: por
omissionLabel: Omitido
ocr:
  model: por
  fraktur: false
search:
  stemmer: portuguese
  openSearchAnalyzer: portuguese
  meilisearchLocale: por
  groupsDigitsWithSpaces: false
