# French: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(version|copie|exemplaire) (affichée|diffusée|publiée|publique|envoyée|transmise|diffusé|affiché)'
ambiguous: [privé]
itemMarkers: [point confidentiel, (affaire|délibération) confidentielle]
markers: [strictement confidentiel, diffusion restreinte, non publique]
closedParts: [(séance|partie|session|réunion) (à huis clos|non publique|confidentielle|privée|secrète), huis clos,
  huis-clos, points (confidentiels|à huis clos), (procès-verbal|compte rendu|compte-rendu) confidentiel]
openParts: [(séance|partie|session) publique]
mentions: [usage interne uniquement, (point|délibération) (n'est|ne sera) pas publié*, (absence|exclusion) du public,
  portes (closes|fermées), fermée au public, huis clos, huis-clos, comité secret, 'hors [de] la présence du public',
  séance (non publique|privée|secrète), (est|sont|reste|titre) confidentiel*, ne pas (publier|diffuser),
  (délib*|discut*|examin*|trait*|entretien*|entretenu*|concert*|consult*) … (en privé|confidentiellement|(de manière|de façon) confidentielle|sans public),
  non (communicable*|publiable*), couvert* par le secret, '(l.|l)[ ]311-6']
restrictions: [(ne figure pas|n'apparaît pas|retiré*|supprimé*|omis*|occulté*) (dans|de) (la|l'|cette) <copy>,
  (passage|point) non (publié|diffusé), hors (pv|procès-verbal|compte rendu),
  (séance|formation) restreinte … (ne|non|pas), (procès-verbal|compte rendu) (séparé|distinct) … (réservé|seuls),
  (détail|débat|discussion) n'est pas (reproduit*|retranscrit*), ne pas afficher, reste entre nous,
  pas de notes publiques, public est prié de (quitter|sortir)]
recesses: [(se retire*|se sont retiré*|s'est retiré*) … (en privé|confidentiel*|avocat*|en aparté),
  (suspend*|suspension) … (en privé|confidentiellement|entretien confidentiel|en aparté)]
returns: [revient, revenu*, reprend*, repris*, retour]
wholeDocument: [(ce|le présent) (procès-verbal|compte rendu|document) est confidentiel]
closing: [public (se retire|est invité à (sortir|se retirer)), (poursui*|continue*) … (présence|absence) du public,
  (prononce*|prononcé|décide*|décidé|passe*|passage|poursui*|continue*|ordonne*) … (huis clos|huis-clos),
  (huis clos|huis-clos) est (prononcé|décidé|voté|ordonné|adopté), public … (quitte*|quitté) la salle,
  fin de la séance publique]
reopening: [(huis clos|huis-clos) est levé, (levée|fin) du (huis clos|huis-clos),
  (reprise de la|retour en|reprend en) séance publique, séance publique (reprend|est reprise|est rouverte),
  séance (redevient|est de nouveau|est à nouveau) publique, public est réadmis]
hypothetical: [pas, sera, avant, lorsque]
following: [(point|points|questions|affaires) (suivant*|restant*), (reste|suite) de]
thisItem: [ce point, cette (question|affaire|délibération)]
exceptions: [(pas de|aucun) huis clos]
denials: [aucune demande de (huis clos|huis-clos), 'partie privée (de|du) [la] (rue|route|chemin|voie)']
everyday: [privé]
classified: [accès, diffusion, annexe*, rapport*, dossier*, objet, séance*]
intended: [propos*, décid*, demand*, sera, seront]
later: [plus tard, ultérieurement, en fin de séance]
immediate: [maintenant, immédiatement, aussitôt, quitte*]
onwards: [à partir d*, après, avant]
resumptions: [(reprend|reprenons|reprendre|reprennent|rouvre|réouverture de|rouvrir) (la|sa) (séance|réunion) publique,
  '(séance|réunion|conseil) (reprend|a repris|se poursuit|est reprise|est rouverte) [à {time}] (en public|publiquement|au public|en séance publique)',
  (revient|revenir|revenons|retourne|repasse|retour) (en|à la) (séance|réunion) publique,
  (séance|réunion) publique (a repris|a été reprise|reprend|est reprise),
  '(lève|lever|levé|met fin au|mettre fin au|sort du|sortie du) [le] (huis clos|huis-clos)',
  (huis clos|huis-clos) (prend fin|a pris fin|a été levé|est terminé),
  public (est (de nouveau|à nouveau) admis|a été réadmis|regagne la salle|revient dans la salle|est invité à (revenir|rentrer)),
  portes sont rouvertes]
expected: [prévu*, pourra, devrait]
requests: [demand*, souhait*, réclam*, exige*, suggèr*, suggéré, veut, voulait, voudrait, refus*, doit, devait,
  (levée|fin|reprise) (du|de la) … (refusée|rejetée|demandée|prévue)]
granted: [(à la|sur) demande]
reservations: [mais, après, dès que, "à l'issue", 'dans # minutes']
closedWords: ['[à] (huis clos|huis-clos)', confidenti*, privé, privée, non publi*, secret, secrète]
publicWords: ['[séance] (public|publique)']
negatives: ['non']
publicVersions: [
  '[ceci est la] (version|édition|copie|procès-verbal|compte rendu) (publique|public|publiée|expurgée|non confidentielle|pour publication|destinée au public)']
removals: [retiré*, supprimé*, occulté*, omis*, sans]
legends: [légende]
marked: [marqué*, signalé*, astérisque, signifie]
beforehand: ['(avant|préalablement à|en amont de) [l''ouverture de] la (séance|réunion)', au préalable, auparavant,
  précédée (d'une|par)]
ownMeeting: [(cette|ceci|ce) (séance|réunion|est|document), procès-verbal, compte rendu, suivant*, ci-dessous, tenir]
minutesApproved: [
  '(procès-verbal|compte rendu) (de la [dernière] (séance|réunion) à|du) (huis clos|huis-clos) … (est|a été|soit) (approuvé|adopté)',
  '(approbation du|adoption du|approuve le|adopte le) (procès-verbal|compte rendu) (de la [dernière] (séance|réunion) à|du) (huis clos|huis-clos)']
minutesImplied: []
itemWords: [point, points]
rangeWords: [à]
idLabels: [(numéro|n°|no) de sécurité sociale, 'sécurité sociale :', sécurité sociale n°, nir, niss, n° ss,
  numéro insee, registre national, numéro (national|avs|fiscal), assurance sociale, carte d'identité, passeport]
phoneLabels: [tél, téléphone, portable]
codeLabels: [siret, siren, compte, facture, dossier, parcelle, parcelles, cadastre, délibération, police, assurance, sinistre,
  contrat, marché, permis, référence, réf, tva, iban]
phoneCountries: [fr, be, ch, ca]
genitives: []
starts: ['début [à]']
ends: ['[et] fin [à]']
