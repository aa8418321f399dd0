# Finnish. Keys: extractors/languages/settings.ts.
name: Finnish
rank: 6
iso6392: fin
omissionLabel: Jätetty pois
ocr:
  model: fin
  fraktur: true
search:
  stemmer: finnish
  openSearchAnalyzer: finnish
  meilisearchLocale: fin
  groupsDigitsWithSpaces: true
  linkingElements: [n]
