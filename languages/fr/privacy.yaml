# French: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [omis, omise, retiré*, supprimé*, occulté*, masqué*, exclu, exclue, ne figure* pas, n'apparaît pas,
  ne pas (inclure|mettre|reprendre), non (repris*|inclus*|destiné*|reproduit*), pas pour, (uniquement|seulement) dans]
copies: [version*, copie*, exemplaire*,
  (compte rendu|procès-verbal|pv) (diffusé|envoyé|affiché|publié|public|transmis), site, affichage, publication,
  diffusion]
subjects:
  - arrears: [impayé*, arriéré*, dette* de, retard* de (paiement|loyer*), recouvrement*, huissier*, surendett*,
      échéancier*, non-valeur, endetté*, ses dettes, redevable, n'a pas (payé|réglé), faillite personnelle,
      saisie (sur salaire|immobilière), vente forcée, hypothèque légale,
      difficultés financières, doit … (loyer*|euros)]
  - health: [arrêt* (maladie|de travail), 'congé* [de] [longue] maladie', maladie, malade, hospitalis*, diagnostiqu*,
      cancer, dépression, invalidité, inaptitude, certificat médical, enceinte,
      (souffre|souffrait|souffrant) (de|des|du|d'*), (atteint|atteinte) (de|du|d'*), asthm*, allergi*, diabèt*,
      diabétique, épilep*, sclérose, parkinson, alzheimer, démence, autis*, vih, sida, leucémie, tumeur, chimio*,
      dialyse, avc, infarctus, crise cardiaque, pneumonie, dépressi*, burn-out, troubles (psych*|bipolaires),
      schizophr*, suicide, alcoolique, alcoolisme, toxicoman*, est (handicapé*|aveugle|sourd*|paralysé*), son handicap,
      fauteuil roulant, (son état|raisons|problèmes) de santé, (soigné*|traité*) pour, été opéré*, à l'hôpital,
      son accident]
  - relief: [aide* (sociale|financière|alimentaire), secours (exceptionnel*|d'urgence), indigent*, rsa, nécessiteu*,
      assistance médicale gratuite, aah, allocation adulte*, minima sociaux, au chômage, sans (abri|domicile),
      curatelle]
  - children: [famille d'accueil, placement de l'enfant, autorité parentale, tutelle*, pension alimentaire, paternité,
      (son|sa|ses|leur|leurs) (enfant*|fils|fille)]
  - discipline: [avertissement*, blâme*, disciplinaire*, radiation*, mise à pied, plainte* contre, vol de, harcèlement*,
      expulsion*, condamné*, condamnation, mis* en examen, (poursuivi|poursuivie) pour, garde à vue, incarcéré*,
      en prison, écroué*, casier judiciaire, verbalisé*, une amende, escroquerie, fraude, état d'ivresse, a volé,
      agression]
  - employment: [licenci*, rupture conventionnelle, révocation*, augmentation de salaire, période d'essai,
      entretien préalable, 'congé [de] maternité']
  - belief: [musulman, musulmane, juif, juive, est (catholique|protestant*|chrétien*|athée), bouddhiste,
      témoin* de jéhovah, converti* (à|au), (sa|ses) (foi|religion|confession|convictions), (raisons|motifs) religieu*,
      de confession, syndiqué*, (membre|adhérent*) du parti]
  - private-life: [homosexuel*, lesbienne, bisexuel*, transgenre, est (réfugié*|rom), demand* d'asile, titre de séjour,
      sans papiers, origine ethnique, divorc*, violences conjugales, viol]
pronouns: [il, elle, lui, son, sa, ses, l'intéressé*, celui-ci, celle-ci, ce dernier, cette dernière]
residents: [voisin, voisine, locataire, habitant, habitante, riverain, riveraine, occupant, occupante, propriétaire,
  administré, administrée, demandeur, demandeuse, la famille, le couple, époux, veuve, l'élève]
speech: [inform*, expliqu*, indiqu*, présent*, propos*, rappel*, précis*, demande (si|au|quel*), expos*, soulign*,
  ajout*, répond*, signal*, évoqu*, dit, estime, fait part, rend compte, interroge, remercie]
policy: [politique, stratégie*, campagne*, prévention, sensibilisation, dépistage, statistique*, association, ligue,
  lutte contre, recherche, conférence, règlement,
  (personnes|enfants|habitants|patients|agents) (atteint*|souffrant|en|qui), nombre de,
  aide financière (du|de la|de l'*), les familles]
streets: [rue, avenue, av., boulevard, bd, chemin, impasse, allée, place, route, quai, cours, square, lotissement,
  résidence]
dwellings: ['(appartement[s]|logement[s]|lot[s]) [n°|no] #']
beforePlaces: [au, aux, du, en, dans]
placeWords: [rue, avenue, école, centre, saint, sainte, sarl, sas]
