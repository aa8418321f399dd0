# German. Keys: extractors/languages/settings.ts.
# It covers Germany, Austria and Switzerland.
name: German
rank: 5
iso6392: deu
omissionLabel: Ausgelassen
ocr:
  model: deu
  fraktur: true
search:
  stemmer: german
  openSearchAnalyzer: german
  meilisearchLocale: deu
  groupsDigitsWithSpaces: false
  linkingElements: [s, es, n, en, e, er]
  folding:
    letters: {}
    digraphs: {ae: a, oe: o, ue: u}
