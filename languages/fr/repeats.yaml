# French: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [devis, offre, offres, marché, contrat*, attribu*, subvention*, don]
instalments: [acompte*, solde, arrhes, (premier|deuxième|second|dernier) (versement|paiement), paiement partiel]
confirming: [ratifi*, entérin*, confirm*, signer, signature]
completing: [réception (définitive|des travaux), décompte (général|définitif)]
recurring: [salaire*, loyer*, abonnement*, cotisation*, mensuel*]
purposes: [pour]
