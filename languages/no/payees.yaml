# Norwegian: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [med]
    after: ['*kontrakt*', '*avtale*']
  - words: [fra, frå, hos]
    after: ['*tilbud*', '*tilbod*', anbud*, '*kjøp*', bestill*, faktura*, søknad*]
  - words: [til]
    after: ['*tilskudd*', '*tilskot*', '*støtte*', betal*, utbetal*, bevilg*, innvilg*, løyv*, tildel*, doner*,
      bidrag*, gis, gi, gir]
  - words: [av]
    after: [utføres, leveres, utført]
purposeLinks: []
organisations: ['*forening', '*klubb', '*idrettslag', '*korps', vel, stiftelsen]
offers: []
agreements: []
notLinks: [(henhold|forhold|videre|sendes|overføres) til, (forbindelse|samsvar|samråd) med,
  (finansieres|midler|tas|dekkes|overføres) fra]
leads: [firmaet, entreprenøren, '(leverandør|mottaker) :',
  (tildele|tildeles|tildeler|innvilge|innvilges|innvilger|engasjere|velge|valgte)]
follows: [bevilges, innvilges, tildeles, '(får|gis|mottar) [et] (tilskudd|støtte|oppdraget)', velges som leverandør]
applying: [søknad* (fra|frå), søker om, har søkt, søknad om]
payers: [fra, frå, (salg|selge*) … til]
fillers: [firmaet, foreningen, selskapet]
articles: []
connectors: [og]
forms: [da]
notPayees: ['*veien', '*vegen', '*gata', '*gate', '*parken', '*prosjekt', '*prosjektet', '*fond', '*fondet',
  '*budsjett', '*konto', '*utvalget', '*planen', vedlegg, sak, sum, totalt, lønn, mva, ordfører*, kommunedirektør*,
  rådmann*]
subjects: []
ownNames: [kommunen, kommunestyret, formannskapet, styret, foreningen, utvalget, bystyret]
grants: ['*tilskudd*', '*tilskot*', '*støtte', '*midler', bidrag]
columns: [mottaker, leverandør, søker, forening, navn]
purposes: [formål, beskrivelse, tekst, tiltak]
monthly: [(pr.|pr|per|i|/) (måned|måneden|mnd|mnd.), månedlig*]
yearly: [(pr.|pr|per|i|/) (år|året), årlig*, årleg*]
