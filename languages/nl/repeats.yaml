# Dutch: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [offerte*, gunning*, gegund, opdracht*, contract*, subsidie*, toelage*, donatie*]
instalments: [aanbetaling*, voorschot*, termijn, deelbetaling*, restbedrag*, restant*, saldo, vorderingsstaat]
confirming: [bekrachtig*, ratific*, bevestig*, onderteken*]
completing: [oplevering*, eindafrekening*]
recurring: [salaris*, loon, lonen, huur, '*huur', abonnement*, maandelijks*]
purposes: [voor]
