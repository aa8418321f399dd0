# French: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [notes de réunion, résumé de la réunion, extrait des délibérations]
notes: [notes]
notices: [convocation, avis de convocation, invitation, avis de (réunion|séance), avis public]
papers: [rapport, bilan, budget, comptes annuels, compte de résultat, bulletin, lettre, infolettre, newsletter, note,
  statuts, règlement, projet* de (délibération*|résolution*|décision*), proposition, annexe, communiqué, devis, formulaire,
  présentation, courrier, (compte rendu|compte-rendu) (d'activité*|financier|moral), calendrier des réunions]
business: [approbation, adoption, approuver, validation, lecture, précédent*, dernier, dernière,
  'date de [la] convocation']
tasks: []
summons: [(êtes|sont) (convoqué*|invité*|prié*|convié*),
  vous (convoquer|inviter|convier|convie|invite|invitons|prie d'assister), se (tiendra|réunira), aura lieu]
letters: ['madame, monsieur', (cher|chère|chers|chères), veuillez agréer, (prie|prions) d'agréer, cordialement,
  salutations distinguées, 'envoyé :']
drafts: [projet de (délibération|résolution*), il est (proposé|demandé), il vous est (proposé|demandé),
  proposition* de (décision*|résolution*)]
presence: [présents, présentes, absents, excusé*, (pouvoir|procuration) à, participants, ont participé]
proceedings: [(s'est|se sont) réuni*, '(séance|réunion|assemblée) [est|a été|fut] (levée|ouverte|close|clôturée)',
  (ouvre|lève|a ouvert|a levé) la séance, ordre du jour étant épuisé, s'est tenue]
reported: [à l'unanimité, à la majorité, après en avoir délibéré, après avoir délibéré,
  (est|sont|a été|ont été) (approuvé*|adopté*|élu*|réélu*|rejeté*|décidé|voté*), (a|ont) (décidé|approuvé|adopté),
  voix pour, abstention*]
cancelled: [annulée, annulé, annulation, (n'a pas eu|n'aura pas) lieu]
signatures: [secrétaire de séance, 'pour extrait [certifié] conforme', fait et délibéré, ont signé]
abbreviations: [pv, cr]
archives: [archive*, ancien*, précédent*, antérieur*]
more: ['(voir|afficher|charger) plus [de résultats]',
  plus de résultats, tout afficher, suivant, '[page] suivante']
