# Spanish. Keys: extractors/languages/settings.ts.
name: Spanish
rank: 9
iso6392: spa
omissionLabel: Omitido
ocr:
  model: spa
  fraktur: false
search:
  stemmer: spanish
  openSearchAnalyzer: spanish
  meilisearchLocale: spa
  groupsDigitsWithSpaces: false
