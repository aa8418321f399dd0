# French: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 1850
markers: [étoient, étoit]
spellings: {oi: ai}
words: {}
days: [premier]
dateFillers: [l'an, le, jour, du, mois, de]
