# French: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [avec, auprès (de|du|d')]
    after: ['*contrat*', convention*, marché*, avenant*, achat*, achet*, acqu*, command*]
  - words: [à, au, aux, (en faveur|au profit) (de|du|des|d')]
    after: ['*subvention*', '*attribu*', '*accord*', '*allou*', '*octro*', vers(e|er|é|ée|ement), pay*, paiement*,
      rembours*, régler, confi*, '*adjug*', don, contribution*, cotisation*, participation*, '*adhér*', aide, dues, dus]
purposeLinks: [pour]
organisations: [association, amicale, club, fondation]
offers: []
agreements: []
notLinks: [(conformément|relatif|relative|relatifs|situé|située|sis|sise|inscrits|inscrit|inscrire|prévus|imputée|pouvoir|autorisation|donner|travaux|suite) (à|au|aux)]
leads: [(société|entreprise|cabinet|ets|établissements|firme), l'entreprise, (mandater|embaucher|engager),
  '(titulaire|attributaire|bénéficiaire|fournisseur) :',
  (devis|offre|proposition|soumission|facture) (de|du|des|d'|établi par|présenté par|présentée par)]
follows: [(est|a été) retenue]
applying: [demande (de|du), sollicite]
payers: [(reçu|reçue|versé|versée) (de|par), (vente|vendre|cession|céder) … à]
fillers: [la, le, les, l', société, entreprise, cabinet, association, 'exploitation [agricole]', compagnie]
articles: [le, la, les, société, entreprise]
connectors: [de, du, des, la, le, les, et, en, sur]
forms: [scp, sasu, earl, gaec, selarl, ste, cie]
notPayees: [rue, rue *, avenue, place, route, chemin, salle, projet, budget, compte, article, chapitre, section,
  annexe, lot, total, montant, tva, ht, h.t., ttc, t.t.c., maire, président*, trésorier*, préfet*, unanimité, état, etat,
  'subvention* [*]']
subjects: []
ownNames: [commune, ville, mairie, municipalité, conseil, municipal, association, la, le]
grants: [subvention*, dons, participations]
columns: [tiers, bénéficiaire*, association*, fournisseur*, entreprise*, nom, organisme*]
purposes: [objet, désignation, libellé, nature]
monthly: [(par|/) mois, mensuel*]
yearly: [(par|/) (an|année), annuel*]
