# Finnish: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [tarjou*, urak*, sopimu*, avustu*, lahjoitu*]
instalments: [ennakko*, käsiraha*, osamaksu*, maksuerä*, loppuerä*, loppulasku*]
confirming: [ratifio*, vahvist*, allekirjoit*]
completing: [vastaanottotarkastu*, loppuselvity*]
recurring: [palkka*, palkat, vuokra*, jäsenmaksu*, kuukausittai*]
purposes: []
