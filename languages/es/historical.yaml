# Spanish: old spellings and date forms. Keys: extractors/languages/historical-words.ts.
until: 0
markers: []
spellings: {}
words: {}
days: [primero]
dateFillers: [año, de, del, a, á, los, días, día, mes]
