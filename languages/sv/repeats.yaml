# Swedish: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [offert*, anbud*, kontrakt*, bidrag*, donation*, bevilj*]
instalments: [handpenning*, a conto, delbetalning*, restbelopp*, slutbetalning*, slutfaktura*, förskott*]
confirming: [ratific*, stadfäst*, bekräft*, underteckn*, signer*]
completing: [slutbesiktning*, slutredovisning*]
recurring: [lön, löner, hyra, '*hyra', abonnemang*, månatlig*]
purposes: [till, för]
