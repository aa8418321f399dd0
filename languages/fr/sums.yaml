# French: the words that place a sum of money. Keys: extractors/languages/word-lists/sum-words.ts.
recitals: [vu, considérant, attendu]
changes: [avenant*, travaux supplémentaires, (ordre|directive) de changement]
wholes: [nouveau montant, montant (initial|global|du marché), montant total du (marché|contrat|lot), marché initial,
  (portant|porte|porté) … (marché|contrat|lot)]
fromTo: [de à]
decreases: [moins-value*, diminu*, réduction]
payments: [paiements, factures, comptes à payer, liste des (comptes|chèques|dépenses), déboursés]
receipts: [recettes, encaissements, paiements reçus, solde, soldes, trésorerie, virements]
offers: [offres, devis, candidat*]
spending: [(renouveler|souscrire|signer) (le|un) contrat, confier, contribution de la commune]
bids: [offre]
sales: [vente, cession, vendre, plus offrant, net vendeur]
unpaid: [garantie, sollicite]
