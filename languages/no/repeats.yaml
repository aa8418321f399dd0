# Norwegian: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [tilbud*, anbud*, kontrakt*, tilskudd*, donasjon*, bevilg*]
instalments: [depositum, akonto*, a konto, delbetaling*, restbeløp*, sluttbetaling*, sluttfaktura*, forskudd*]
confirming: [ratifis*, stadfest*, bekreft*, signer*, underteg*, underskr*]
completing: [overtakelsesforretning*, sluttregnskap*, byggeregnskap*]
recurring: [lønn, '*lønn', husleie*, leie, abonnement*, kontingent*, månedlig*]
purposes: [til, for]
