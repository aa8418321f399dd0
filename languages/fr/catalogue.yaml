# French: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [séance, réunion, procès, verbal, ordre, jour, point, annexe, délibération, délibéré, décide, décision,
  approuve, approbation, adopté, unanimité, proposition, propose, vote, voix, contre, abstention, présente,
  présentation, informe, rappelle, indique, demande, question, réponse, divers, diverses, président, maire, conseil,
  municipal, membre, assemblée, générale, association, commune, monsieur, madame, mme, être, avoir, faire, fait, faut,
  peut, doit, mettre, mise, prendre, donne, autorise, plus, moins, tout, tous, toute, autre, nouveau, nouvelle, premier,
  dernier, prochain, suivant, concernant, ainsi, aussi, donc, après, avant, entre, depuis, comme, dont, afin, très,
  bien, année, heure, euros, deux, trois, quatre, cinq, élu, suite, lors]
meetings: [réunion, séance]
assemblies: [assemblée]
qualifiers: [ordinaire, extraordinaire, annuelle, constitutive]
annual: [annuelle]
drafts: [projet, brouillon, provisoire, ébauche, non-approuvé, version-de-travail]
revisions: [corrigé, rectifié, modifié, définitif, signé, approuvé]
redactions: [anonymisé]
negations: [non]
documents: [pv, cr]
placeholders: [mois, année, jour, nom, titre, insérer, ici, modèle, jj, aaaa, ordre, procès, verbal, compte, rendu,
  définitif, approuvé, copie]
attachments: [annexe, appendice, pj, pièce-jointe]
agendaItems: [point]
folders: [documents, dossiers, fichiers, pièces, jointes, rapports, convocations]
titles: [mme, mmes, mlle, mr, monsieur, madame, messieurs, mesdames, dr, maire, conseiller, conseillère]
particles: [de, du, des, le, la]
offices:
  - president=président=présidente
  - mayor=maire
  - vice-chair=vice-président=vice-présidente
  - treasurer=trésorier=trésorière
  - secretary=secrétaire=secrétaire-de-séance
  - meeting-chair=président-de-séance=présidente-de-séance
presiding: [sous-la-présidence-name, présidée-par-name, name-ouvre-la-séance]
fillers: [le, la, les, de, du, des, et, sarl, asbl]
neutral: [générale, municipal]
bodies: [commission, comité, conseil, groupe, bureau]
boards: [bureau, conseil, administration]
councils: [conseil, municipal, communal, communautaire]
joint: [conjointe, conjoint]
conjunctions: [et, avec, entre]
organizations: [association, commune, ville]
municipalities: [commune, ville, mairie]
jurisdictions: [département, arrondissement, canton, commune, ville, mairie]
questions: [quand, comment, pourquoi, combien, où, quoi, lequel, laquelle, lesquels, lesquelles, dont, passé, décide,
  décidé, décidée, décidés, décidées, que, qui, quel, quelle, quels, quelles]
derivations: [age]
compoundParts: []
inflections: [vail=vaux, bail=baux]
resumed: [suite, reprise, reporté, reportée, réexamen, ajourné, ajournée, renvoyé, renvoyée, différé,
  différée, page]
procedural: [approbation, approuver, adoption, adopter, décision, délibération, discussion, examen, vote, proposition,
  modifié, modifiée, révisé, révisée, concernant, relatif, relative, objet, point]
verbalEndings: [e, er, ir, re, ire, ation, ition, tion, ction, ion, ement, issement, age, ure, ication, ier]
itemParts: [débat, débats, discussion, interventions, (commentaires|questions) du public, vote, décision]
measures: [règlement, projet de loi, ordonnance]
bodyMeasures: [résolution]
measureLeads: ['(adoption|approbation|dépôt|présentation|lecture|projet|report|motion) (de la|du|de)',
  '(adopte*|approuve*|reporte*|d''adopter|d''approuver|que) (le|la)']
measureChanges: [modifier, modifiant, modification (de|du), abrog*]
firstReading: ['(première|1re|1ère|1ere) lecture', (premier|1er) débat]
secondReading: ['[première et] (deuxième|seconde|2e|2ème|2nde) lecture', (deuxième|second|2e) débat]
lastReading: ['(troisième|3e|3ème|dernière|unique) lecture', lecture (définitive|unique)]
parties: [parti-socialiste=ps, les-républicains=lr, rassemblement-national=rn, parti-communiste-français=pcf]
spellings: [oit=ait, oient=aient, sç=s]
minutes: [verbal, verbaux, pv, rendu]
approving: [procès, compte, comptes, approuvé, adopté, approuve, adopte, tenue, date, dernière, dernier, précédente,
  précédent]
otherMinutes: [huis, communautaire, syndicat, annulée, reportée]
