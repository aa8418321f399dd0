# French: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: '(accorder|attribuer|verser|allouer|octroyer|subventionner|approuver|adopter|accepter|retenir|valider|autoriser|adhérer|participer|soutenir|financer|renouveler|reconduire|exercer|préempter|acquérir|donner [une] suite|faire droit|accéder|donner son accord|répondre favorablement)'
  grants: (accorde*|attribue*|octroie*|approuve*|adopte*|accepte*|retient|valide*|autorise*|adhère*|soutient|donne*)
refusing: [refuser, refuse, refusent, rejeter, rejette, rejettent, décliner, décline, repousser, repousse,
  désapprouve*, s'opposer, s'oppose, s'opposent, (est|sont|soit|soient) (refusé*|rejeté*),
  '(avis|suite|réponse) [très] (défavorable|négatif|négative)',
  (se prononce*|répond*) … (contre|défavorablement|négativement),
  (décide|propose|prononce|confirme*) le (rejet|refus), 'ne pas [lui|leur|y] <grant>', (n'|ne )<grants> pas,
  ne (souhaite*|peut|peuvent|veut) pas <grant>, ne (sera|seront|soit|soient) pas (accordé*|attribué*|versé*|retenu*),
  (n'accorder|n'attribuer|ne verser) aucune]
verdicts: [refus, rejet, défavorable]
granting: [accorder, accorde, attribuer, attribue, verser, allouer, alloue, octroyer, octroie, approuver, approuve,
  approuvent, adopter, adopte, adoptent, accepter, accepte, acceptent, retenir, retient, valider, valide, acquérir,
  acheter, fixer, fixe, avis favorable]
acting: [autoriser, autorise, charger, charge, mandater, mandate, déléguer, délègue, reporter, reporte, prend acte,
  prendre acte, contester, annuler, annule, modifier, modifie]
asides: [considérant, vu, attendu, puisque, parce, car, malgré, qui, dont, suite à, compte tenu, après, en cas]
lookAlikes: [(reporter|reporte|reportent) (le|les|ce|ces) (reliquat*|excédent*|déficit*|solde*|résultat*|crédit*),
  (reporter|reporte|reportent) l'excédent,
  (reliquat*|excédent*|déficit*|solde*|résultat*) … reporté*, report à nouveau,
  (droit|pouvoir|possibilité|faculté) de (refuser|rejeter|s'opposer),
  (autorise*|habilite*) … à (refuser|rejeter), '(accepter|accorder) ou [de] (refuser|rejeter)', ne s'oppose* pas,
  refuse de prendre part, (en|la|à la|prise en) charge]
lapsed: [(faute|manque) de temps, rien à signaler]
contrary: [(contrairement|malgré|contre) … (avis|recommandation*|proposition*)]
subordinates: [bureau]
forwarding: [sous réserve … (approbation|validation|ratification|accord|vote|décision),
  "sous réserve (de l'approbation|de l'accord|d'approbation)",
  (soumis*|soumettre|transmis*|transmettre|présenté*|renvoyé*) … (au|à),
  pour (approbation|décision|validation|ratification|adoption) (au|par|du), (recommande*|propose*) au,
  décision (finale|définitive)]
competence: ['(décision|instance décisionnelle|organe compétent|compétence|décision finale) :',
  '(instance décisionnelle|organe compétent|compétence|décision finale):']
informing: [pour information]
