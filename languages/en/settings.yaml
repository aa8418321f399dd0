# English. Keys: extractors/languages/settings.ts.
name: English
rank: 2
iso6392: eng
omissionLabel: Omitted
ocr:
  model: eng
  fraktur: false
search:
  stemmer: english
  openSearchAnalyzer: english
  meilisearchLocale: eng
  groupsDigitsWithSpaces: false
