# French: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [omis, omise, retiré*, supprimé*, occulté*, masqué*, exclu, exclue, ne figure* pas, n'apparaît pas,
  ne pas (inclure|mettre|reprendre), non (repris*|inclus*|destiné*|reproduit*), pas pour, (uniquement|seulement) dans]
copies: [version*, copie*, exemplaire*,
  (compte rendu|procès-verbal|pv) (diffusé|envoyé|affiché|publié|public|transmis), site, affichage, publication,
  diffusion]
subjects:
  - arrears: [impayé*, arriéré*, dette* de, retard* de (paiement|loyer*), recouvrement*, huissier*, surendett*,
      échéancier*, non-valeur]
  - health: [arrêt* (maladie|de travail), 'congé* [de] [longue] maladie', maladie, malade, hospitalis*, diagnostiqu*,
      cancer, dépression, invalidité, inaptitude, certificat médical, enceinte]
  - relief: [aide* (sociale|financière|alimentaire), secours (exceptionnel*|d'urgence), indigent*, rsa, nécessiteu*,
      assistance médicale gratuite]
  - children: [famille d'accueil, placement de l'enfant, autorité parentale, tutelle*, pension alimentaire, paternité,
      (son|sa|ses|leur|leurs) (enfant*|fils|fille)]
  - discipline: [avertissement*, blâme*, disciplinaire*, radiation*, mise à pied, plainte* contre, vol de,
      harcèlement*, expulsion*, condamné*]
  - employment: [licenci*, rupture conventionnelle, révocation*, augmentation de salaire, période d'essai,
      entretien préalable, 'congé [de] maternité']
