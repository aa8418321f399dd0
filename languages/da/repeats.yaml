# Danish: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [tilbud*, licitation*, kontrakt*, entreprise*, tilskud*, donation*, bevil*]
instalments: [depositum, aconto*, a conto, à conto, rate, '*rate', delbetaling*, restbeløb*, restbetaling*, slutbetaling*, slutfaktura*, forudbetaling*]
confirming: [ratific*, stadfæst*, efterretningsvis, bekræft*, underskr*, undertegn*]
completing: [afleveringsforretning*, '*anlægsregnskab*', byggeregnskab*, slutregnskab*]
recurring: [løn, '*løn', lønninger, husleje*, leje, abonnement*, kontingent*, månedlig*]
purposes: [til, for]
