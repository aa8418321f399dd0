# French. Keys: extractors/languages/settings.ts.
name: French
rank: 7
iso6392: fra
omissionLabel: Passage omis
ocr:
  model: fra
  fraktur: false
search:
  stemmer: french
  openSearchAnalyzer: french
  meilisearchLocale: fra
  groupsDigitsWithSpaces: true
