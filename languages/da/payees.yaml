# Danish: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [med]
    after: ['*kontrakt*', '*aftale*']
  - words: [fra, hos]
    after: ['*tilbud*', '*køb*', bestil*, faktura*, regning*, ansøgning*]
  - words: [til]
    after: ['*tilskud*', '*støtte*', betal*, udbetal*, bevilg*, tildel*, doner*, donation*, bidrag*, yde*, give*,
      overdrage*, '*entreprise*']
  - words: [af]
    after: [udføres, leveres, udført]
purposeLinks: []
organisations: ['*forening', '*klub', '*laug', '*korps', lokalråd]
offers: []
agreements: []
notLinks: [(henhold|forhold|videre|sendes|indstilles|anbefales|overføres) til,
  (forbindelse|overensstemmelse|samråd) med, (finansieres|midler|tages|overføres) fra]
leads: [firmaet, entreprenøren, '(leverandør|modtager) :', (tildele|tildeles|bevilge|bevilges|antage|hyre|vælge|valgte)]
follows: [bevilges, bevilgedes, tildeles, skal modtage,
  '(får|modtager) [et] (tilskud|opgaven)', 'har (givet|afgivet) [et] tilbud']
applying: [(ansøgning*|andragende*) fra, (søger|ansøger|andrager) om, har (søgt|ansøgt)]
payers: [fra, (salg|sælge*) … til]
fillers: [firmaet, foreningen, virksomheden]
articles: []
connectors: [og, for]
forms: []
notPayees: ['*vej', '*gade', '*allé', '*stræde', '*ordningen', '*parken', '*projekt', '*projektet', '*pulje', '*puljen', '*budget', '*konto', '*kassen',
  '*udvalget', '*forvaltningen', '*planen', bilag, punkt, i alt, total, løn, moms, formanden, kassereren, borgmesteren]
subjects: []
ownNames: [kommune, kommunen, byrådet, kommunalbestyrelsen, bestyrelsen, foreningen, udvalget, regionen, regionsrådet,
  menighedsrådet]
grants: ['*tilskud*', '*støtte', donation*, bidrag]
columns: [modtager, leverandør, ansøger, forening, navn]
purposes: [formål, beskrivelse, tekst, projekt]
monthly: [(pr.|pr|per|om|/) (måned|måneden|md|md.), månedlig*]
yearly: [(pr.|pr|per|om|/) (år|året), årlig*]
