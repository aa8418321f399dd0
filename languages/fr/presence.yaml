# French: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(point|points|délibération|délibérations|question|questions) [n°] #'
absences:
  - other: [(s'excuse|s'excusent) (pour|de|du|auprès)]
  - partial: [(s'excuse|s'excusent|excusé*) (pour|de) (son|leur) retard]
  - excused: [excusé*, excuser, excuses, s'excuse*, 'absent* [et] excusé*', excuse* (l'absence|les absences), empêché*,
      '(n''a|n''ont) [pas] pu (être présent*|assister|venir|participer)',
      'ne (peut|peuvent|pouvait|pouvaient|put|purent) [pas] (être présent*|assister|venir|participer)']
  - absent: [absent*, '[absent*] non excusé*', (n'était|n'étaient|n'est|ne sont) pas présent*, en l'absence,
      parmi les (absent*|absences)]
attending: [assist*, particip*, venu*, venir, là, pris part, siég*, répondu]
away: [manquai*, manque, manquent, malade*, souffrant*, en (congé*|vacances|déplacement|voyage), retenu* (par|ailleurs)]
absence: []
absentee: ["l'absence"]
displaced: [à la place, en remplacement, remplace, remplaçait, supplée, suppléait]
auxiliaries: [a, avait, avaient, était, étaient, pu, peuvent, pouvait, pouvaient, la, le, les, de, l, d, malheureusement, deux, soir]
without: [sans, sauf, hormis, excepté, l'exception (de|des|du), aucun de*]
alongWith: [ainsi que, de même que, ou, ni]
but: [mais, tandis]
besides: [avec, sans]
likewise: [de même, tout comme, à savoir, non plus]
representedBy: [(représenté*|remplacé*|suppléé*) par]
onBehalf: [de, des, du]
insteadOf: []
proxies: [mandataire, représenté* par]
visitors: [sous-préf*, gendarmerie]
titles: []
couples: ['(m|m.|mr|mr.|monsieur) (et|&) (mme|mme.|madame)']
sentBy: [représentant]
councillors: []
singleItems: ['(pour|pendant|sur|durant) les (points|délibérations) [n°] #', '(au|aux) (point|points) #',
  "(pour|pendant|sur|lors de|durant) [l'examen de] (ce|cette) (point|délibération|question|dossier|affaire)",
  '(pour|pendant|sur|durant) (le point|la délibération) [n°] #', une partie de la séance]
resumed: ['reprise de [la] séance', séance … (reprise|reprend|rouverte), (deuxième|seconde|second) (jour|journée)]
changes:
  - departure: ['{name} (quitte|a quitté) la séance (pendant|durant|lors|avant) (le|du|la) <item>',
      '{name} (quitte|quittent|a quitté|ont quitté) la salle (à|définitivement)']
  - absence: ['{name} (est|était|sont|étaient) (absent*|excusé*) (pour|pendant|lors|durant|au|aux) [le|les|la|du|des] (<item>|ce point)']
  - attended: ["{name} (n'assiste|n'a assisté|n'est présent*|n'était présent*) (qu'au|qu'aux|que pour) [le|les] <item>"]
  - missed: ["{name} (ne prend|ne prennent|n'a pas pris|ne participe) [pas] [part] (au|aux) [vote du|vote des|votes des] <item>",
      '{name} (quitte|quittent|a quitté|ont quitté) la salle']
turns:
  - recusal: [conflit d'intérêt*, déport*, intéressé*]
  - arrival: ['depuis le point #']
returns: [réintègre, regagne, revient, reviennent, '[est|sont] revenu*', rentre, '[est de|sont de] retour', reprend sa place]
attendedFor: ['[présent*] [uniquement|seulement] (pour|du|au|aux|des) [le|les|la]', uniquement, seulement]
itemWords: ['(délibération|question|questions) [n°]']
inPerson: [en personne, en présentiel]
sitting: [se compose, est … composé*]
interests: [récus*, concerné*]
standingOffices: [président*, secrétaire]
