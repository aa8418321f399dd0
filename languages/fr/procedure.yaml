# French: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (approbation|approuv*|adopt*|valid*|arrêt|arrête|ratifi*|accept*)
  approved: (approuv*|adopté*|validé*|accepté*|arrêté*|approbation)
  minutes: (procès-verbal|procès verbal|procès-verbaux|procès verbaux|compte rendu|compte-rendu|comptes rendus|comptes-rendus|pv)
  meeting: (séance|séances|réunion|assemblée|conseil)
  officer: (scrutateur*|scrutatrice*|assesseur*)
conduct: [(séance|assemblée|réunion) (est|soit|fut) (levée|close|suspendue|ajournée|ouverte),
  '(lever|lève|levée de|clore|clôture de|suspendre|suspension de|ajourner|ajournement de|ouvrir|ouverture de) [la] (séance|réunion)',
  (lever|levée de|clôture de) l'assemblée, clôture (du débat|des débats), motion d'ordre, (motiver|excuser) l'absence,
  (voter|vote|procéder) (à|au) (bulletin secret|scrutin secret) (est|a été),
  (siéger|réunir|délibérer|passer|poursuivre|prononce*|demande*|décide*|vote*) … (huis clos|huis-clos),
  (ouvre|l'ouverture de) l'assemblée]
besides: [(et|puis) (d'approuver|d'adopter|d'autoriser|d'attribuer|approuve|autorise)]
formalities: ['secrétaire pour (la|cette) [présente] <meeting>',
  '<approve> [du|des|le|les] [*] <minutes>', <approve> … le <minutes>,
  '<minutes> [est|a été|sont] [*] <approved>', <minutes> (de|du|des) … <approved>,
  '<minutes> (de la|du) [*] <meeting> … <approved>', <minutes> (de la|du) (dernière|dernier|précédent*),
  '<approve> [de] l''ordre du jour', ordre du jour … <approved>, '(secrétaire*|président*|bureau) de [la] séance',
  (secrétaire*|président*) d'assemblée, présider (la séance|l'assemblée), <officer>, quorum (est|étant) atteint,
  (ajout*|rajout*|inscri*|retir*|retrait) … (à|de) l'ordre du jour, (modifi*|modification de) l'ordre du jour,
  '(prochaine|prochain) <meeting> [*] (aura lieu|se tiendra|est fixé*|sera|le)', date (de la|du) (prochaine|prochain),
  calendrier des (séances|réunions), <minutes> de l'assemblée … <approved>,
  l'adoption (de l'ordre du jour|du <minutes>|des <minutes>)]
business: [budget*, compte administratif, comptes (annuels|de l'exercice),
  <minutes> (de|d') (mise à disposition|transfert|bornage|réception|restitution|constat|rétrocession),
  <minutes> des (décisions|délégations), <minutes> (annuel|d'activité*|financier|moral), crac,
  ordre du jour de (l'assemblée générale|la prochaine), intercommunale, (à la|au|lors de la|lors du) prochain*,
  (au|présent) <minutes>, <minutes> (de vérification|du trimestre), délégation*]
topics: [<minutes>, ordre du jour, quorum, prochain* <meeting>, appel, ouverture]
fillers: [<approve>, <meeting>, lecture, dernier, dernière, précédent*, ordinaire, extraordinaire, générale, municipal,
  communautaire, communal, publique, date, tenue, vérification, constatation, objet, er, administration, l'assemblée]
lists: [(l'ensemble des|tous les|toutes les) (points|délibérations)]
amendments: [amendement*, l'amendement, sous-amendement*, contre-proposition*]
amended: [(avec|intégrant|compris|tenu) … (amendement*|l'amendement), (amendé|amendée|amendés|amendées)]
statutes: [statuts, statutaire*, règlements généraux]
readings:
  - later: [(fixe*|fixé*|renvo*) … (deuxième|seconde|2e|2ème) lecture, (deuxième|seconde|2e|2ème) lecture (aura|sera|est fixée|est prévue)]
  - final: [définiti*, vote final]
  - third: [(troisième|3e|3ème) (lecture|débat)]
  - second: [(deuxième|seconde|2e|2ème) lecture]
  - first: [(première|1re|1ère) lecture, avis de motion, (premier|second) projet de règlement]
