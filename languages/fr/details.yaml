# French: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: [recommandation*, avis de la commission, comme (proposé|recommandé),
  projet de (délibération|résolution),
  '(adopte|adoptent|approuve|approuvent|accepte|acceptent) … (la présente délibération|cette proposition|ces propositions|cette demande)']
motions: [proposition*, motion, résolution, l'amendement]
following: [suivant*, ci-dessous]
preceding: [ci-dessus, susmentionné*]
demonstratives: [ce, cet, cette, ces]
moving: [propose, proposent, a proposé, il est proposé, 'proposition [#] :', soumet, proposons,
  '(est|sera) demandé (au|aux)', "sollicite l'autorisation"]
substance: [que, qu', pour, visant, de (*er|*ir), d'*er]
points: [point, points, article, articles]
citing: [voir, cf.]
ranges: [à]
rest: ['autres (points|articles)', le reste]
remarks: [avec, à, par]
readings: ['en (première|deuxième|seconde|troisième) lecture']
reasons: [motifs, exposé des motifs]
amounts:
  expenditure: ['*subvention*', attribu*, accord(e|er|é|ée), allou*, octro*, vers(e|er|ement), achat*, achet*,
    acqu(érir|isition), dépense*, devis, coût*, marché, travaux, don de, financer, abonder, participation*, payer,
    rembours*, indemnité*, crédit*, budget de, offre, enveloppe, prise en charge, aide, dotation communale,
    'revers(e|er)', régler, acquière, retenir la société]
  income: [recette*, vente*, vendre, cession*, céder, emprunt*,
    sollicit* (une|la|des) (subvention*|aide*) (auprès|de l'état|du département|de la région), demande* de subvention*,
    dotation*]
  fee: [fixer, '(est|sont) fixé*', cotisation*, tarif*, redevance*, loyer*, taxe*, adhésion*, droit* d'(entrée|inscription), location*, caution]
  other: [excédent*, déficit*, résultat*, solde*, bénéfice*, perte*, capital, réserve*, report*, trésorerie, bilan,
    compte administratif, budget primitif, virement*, section (de|d')*]
payments: [facture*, paiement*, comptes à payer]
transfers: [virement* (de crédit*|interne*), transfert* de (crédit*|fonds), transférer, virement* (vers|sur) le livret]
unspent: [solliciter, prélever, (supprim*|suppression|annul*) … subvention*, ligne de (crédit|trésorerie),
  accept* (un|une|le|la|les|ce|cette) (don|dons|legs|donation*|subvention*),
  (réclamer|recouvrer), (somme|montant) (offert|offerte), avant (le vote|l'adoption) du budget, quart des crédits]
budgets: [décision* modificative*, budget (supplémentaire|rectificatif), avant (le vote|l'adoption) du budget,
  quart des crédits, ouverture anticipée]
penalties: [amende, amendes, pénalité*, astreinte*]
imposing: [inflig*, impos(e|er|ée|ées), appliqu*, '(devra|devront) (payer|verser)', à la commune]
refusing: [refus(e|er|é|ée|ent), rejet(te|er|é|ée),
  'ne pas (accorder|attribuer|verser|allouer|octroyer|donner suite|subventionner)', "n'(accorde|attribue|octroie) pas"]
asked: ['(sollicite|sollicité|demande|demandé|demandée) [de|une] [subvention|aide] [de]']
contracts: [marché, devis]
cover: [décision modificative]
accounts: [compte* (administratif*|de gestion|financier*), (vote*|adopt*|approuve*) … budget* primitif*, affect* (le|les|du|des) résultat*,
  modifier les crédits, plan de financement]
tax: [ht, h.t*, ttc, t.t.c*, tva, hors taxe*, toutes taxes]
totals: [total, totaux]
offers: [(le|ce) devis, (cette|l') (offre|dépense|subvention)]
breakdown: [dont, réparti*, financé*, soit, sur les]
rates: [(par|/) (personne|membre|adhérent|élève|enfant|heure|habitant|repas|jour|m2)]
former: [au lieu de, plus de, moins de]
committees: [commission, comité]
superiors: [conseil, assemblée générale]
cents: [centimes, cts]
magnitudeLinks: [de, "d'"]
repetitions: []
sharedSigns: ['$', dollars, francs]
regions:
  CAD: [québec, québécois*, canada, montréal, ontario, nouveau-brunswick, tps, tvq, cégep, mrc]
  CHF: [suisse, canton de (vaud|genève|fribourg|neuchâtel|berne), genève, lausanne, valais, préavis municipal]
opposing: [(vote|votent|a voté|ont voté|votant|ayant voté) contre, (s'oppose|s'opposent|s'est opposé*|se sont opposé*),
  (inscrit|inscrivent|enregistre|exprime|note) (sa|leur|son) (dissidence|désaccord), (est|sont) dissident*,
  'qui (vote|votent|a voté|ont voté) contre']
opposedBy: ['contre [:] [#] (\(|:)', '# [voix|vote|votes] contre [:|-|de]', '(vote|votent|a voté|ont voté) contre [:]',
  (dissidence|opposition) de]
groups: [groupe, groupes, liste, parti]
parties: [ps, lr, rn, pcf, eelv, lfi, udi, modem]
genitive: null
electing: ['[ré]élu', '[ré]élue', '[ré]élus', '[ré]élues', '[ré]élit', '[ré]élire', nomm(e|é|ée|és|ées|er),
  désign(e|é|ée|és|ées|er), reconduit*, renouvel(é|ée|és|er), coopté*, proclamé*]
nominating: [propos*, candidat*, se présent*]
notElected: ['(pas|non) [été] [ré]élu*', ne se représente*, démission*, sortant*, remerci*, refus*, se retire*,
  'élu* en (19##|20##)']
defeated: ['(pas|non) [été] [ré]élu*', pas obtenu la majorité, "personne n'(est|a été) élu*"]
offices: [
  "[#er|#e|#ème|premier|première|deuxième|vice|co] [-] (président*|secrétaire*|trésori*|administrat(eur|eurs|rice|rices)|maire|adjoint*|délégué*|représentant*|scrutat*|vérificat*|réviseur*|commissaire*|gérant*|suppléant*|titulaire*|responsable*|membre*) [adjoint*|général*|titulaire*|suppléant*|par intérim|d'honneur|de séance|d'assemblée]",
  bureau, conseil d'administration, comité]
occupations: [sieur, sieurs, citoyen, citoyens, cultivateur, instituteur, abbé]
respectively: [respectivement]
prepositions: [de, du, des, pour, à, au, en, chez, société]
othersAfter: [(proposé|proposée|appuyé|appuyée|secondé|secondée) par,
  (proposition|remplacement|place|démission) (de|d'), remplace, remplacer]
othersBefore: [(propose|appuie|seconde|remercie|demande|ouvre), '(obtient|a obtenu) # voix']
unvoted: ['pas (l''objet d''un|l''objet de|lieu à [un]|procédé (au|à un)|[eu] de) vote(.|,| sur)',
  'pas [été] (mis*|soumis*) (aux voix|au vote)', aucun vote n'*, 'vote n''a pas [eu] lieu']
undecided: [(aucune|pas de|pas pris de) (décision|délibération)]
nothing: [aucun, aucune, rien, pas de]
awaiting: [à (approuver|adopter|valider|voter|l'approbation)]
undoing: [réexam*, reconsidér*, (seconde|nouvelle) délibération,
  (annuler|abroger|rapporter|revenir sur) (la|le|cette|ce) (décision|délibération|vote)]
things: [site, l'emplacement, emplacement, terrain, variante, scénario, l'option, l'offre, devis, tracé]
places: [rue, à]
objections: [objection*, observation*, remarque*, opposition, s'oppose]
withholding: ['pas (donner [une] suite|accéder à (la|cette) demande)']
deciding: [décid*]
