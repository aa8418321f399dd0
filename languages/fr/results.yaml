# French: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (proposition|motion|résolution|délibération|amendement)
  thus: '[donc|ainsi|par conséquent]'
rulings:
  - unseconded: [(faute|pas) d'appuyeur, <motion> (n'est pas|n'a pas été|non) (appuyé*|secondé*),
      "(faute|absence|manque) (d'appui|de secondeur|d'un appuyeur)"]
  - short: [pas (obtenu|atteint|recueilli|réuni) … majorité, (n'obtient|n'atteint|recueille) pas … majorité,
      'majorité … pas [été] (atteinte|obtenue|réunie)', 'faute de [la] majorité']
  - casting-against: [prépondérant* … contre (la|le|.)]
  - lost: [majorité (vote|a voté) contre, <motion> (est|a été) <thus> (rejeté*|repoussé*|battu*),
      <motion> (a échoué|échoue|est tombé*),
      "<motion> (n'est|n'a) <thus> pas [été] (adopté*|retenu*)"]
  - withdrawn: [<motion> (est|a été) retiré*]
  - casting-for: [prépondérant* … (en faveur|pour (la|le|.))]
thresholds:
  - 2/3: [(requiert les|exige les) (deux tiers|2/3), majorité des (deux tiers|2/3)]
  - 3/4: [(requiert les|exige les) (trois quarts|3/4), majorité des (trois quarts|3/4)]
amendments: [amendement*, contre-proposition]
substitutes: [contre-proposition, (motion|proposition) (de remplacement|de substitution|alternative)]
mainMotions: [(proposition|motion|résolution|délibération) (principale|initiale|amendée|ainsi amendée)]
reconsidering: [réexam*, reconsidér*, (seconde|nouvelle) délibération]
shortSubject: la proposition
longSubjects: ['(la|une|sa|cette) [*] (proposition|motion|résolution) (de|d''*|du|visant|tendant|pour)']
carriedVerbs: ['(est|a été) (adopté*|approuvé*)']
clauses: [parce que, car, puisque, lorsque, où, (et|mais) (le|la|les|elle|il)]
conditions: [si, à moins]
negations: [pas, jamais]
operative: [sera, seront, '*era', '*eront', doit, devra, (est|sont) (*é|*ée|*és|*ées),
  (conseil|municipal|bureau|comité|assemblée) *e]
operativeOpenings: [que, de, d'*, '*er', '*e (le|la|les|de|à|que|un|une)', oui, ok, 'article #']
itemWords: ['(point|points|délibérations) [n°]']
through: [au, jusqu'au, à]
except: [sauf, à l'exception, hormis, excepté]
consentLists: [vote (groupé|bloqué|unique), en bloc, points sans débat]
pulled: [séparé*, retiré*]
disagreement: [partagés, aucun accord]
addressed: [(commission|comité) recommande (au conseil|à l'assemblée)]
past: [été]
grounds:
  - rejected: [rejet*, refus*, repouss*, défavorable*, écart*, battu*, défait*, non, pas, aucun*, contre, oppos*,
      renonc*, sans]
  - withdrawn: [retir*, retrait*, annul*, supprim*, abandon*, renonc*, ordre du jour]
  - postponed: [report*, ajourn*, différ*, surs*, remis*, renvo*, prochain*, ultérieur*, attend*, attente, dépôt, suspen*,
      tard]
  - elected: [élu*, éli*, réél*, élect*, nomm*, nomin*, désign*, recond*, proclam*, '*président*', secrétaire*,
      trésori*, délégu*, membre*, représent*]
procedural: [motion d'ordre, question préalable, clôture (du débat|des débats), suspension de séance, sous-amendement*]
effects:
  - postponed: [de reporter, d'ajourner]
  - rejected: [de (rejeter|refuser)]
  - recommended: [de recommander]
  - referred: [de renvoyer]
unopposed: [(aucune|pas d'|sans) (objection*|opposition)]
