# French: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: [rapport, bilan, note (de|du|d'information), bulletin]
inquorate: [quorum (n'est|n'étant|n'était) plus (atteint|réuni), quorum n'ayant pas été (atteint|réuni),
  absence du quorum, 'ne (peut|pouvant) [donc] (pas|plus) [valablement] délibérer']
otherQuorums: [(dernière|précédente|première) (séance|réunion|assemblée|convocation), (seconde|deuxième) convocation,
  sans condition de quorum, à nouveau convoqué*, lors de la (séance|réunion) du]
laterQuorums: [(ouverte|ouvre|débute|commence) … (seconde|deuxième) convocation]
nobody: [aucun*, personne]
noBusiness: [aucune (délibération|décision), aucun (vote|point),
  'ne (peut|pouvant) [donc] (pas|plus) [valablement] délibérer', séance est (annulée|reportée)]
adjourning: [(nouvelle|prochaine) (séance|réunion|convocation), ajourn*, reconvoqu*]
drafts: [décide, approuve, adopte, autorise, accorde]
submitted: [suivant* … (soumis*|présenté*) (pour|à) (approbation|l'approbation)]
minutes: [procès-verbal, procès-verbaux, pv, compte rendu, compte-rendu]
corrections: [(faut|fallait|convient de|lieu de) lire, (doit|devrait|aurait dû) (se lire|être lu*),
  (corrigé*|rectifié*|modifié*) (comme suit|ainsi), remplacé* par]
announced: [décisions (du maire|du président|prises par le maire|prises par délégation|prises en vertu|prises dans le cadre),
  (compte rendu|compte-rendu|communication) des décisions]
annualReports: [rapport (moral|annuel|d'activité*)]
committees: ['commission [de|des|du|de la] [*]', 'comité consultatif [*]']
authorities: [conseil (départemental|régional|communautaire), préfet, tribunal administratif]
deciding: ['(a|avait) [déjà] (approuvé|adopté|décidé|accordé|refusé|rejeté|validé|voté)']
advising: [(a|avait) (recommandé|émis un avis|donné un avis|rendu un avis)]
rulings: [statué, décision*, jugement*]
agents: [(approuvé*|adopté*|accordé*|refusé*|rejeté*|validé*) par]
allDecisions: [(toutes les|l'ensemble des) (décisions|délibérations)]
