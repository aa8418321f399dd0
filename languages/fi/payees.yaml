# Finnish: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links: []
purposeLinks: []
organisations: ['*yhdistys', '*yhdistykselle', '*seura', '*seuralle', '*kerho', '*kerholle', '*säätiö', '*säätiölle']
offers: []
notLinks: []
leads: ['(toimittajaksi|urakoitsijaksi|palveluntuottajaksi|toteuttajaksi) [valitaan|valittiin]',
  '(toimittaja|saaja|urakoitsija) :', (yritykseltä|yritykselle|yhdistykselle), (myöntää|myönnetään|avustuksen|avustusta)]
follows: [kanssa, tarjouksen, tarjous, (toimittajaksi|urakoitsijaksi)]
payers: []
fillers: []
articles: []
connectors: [ja]
forms: [tmi]
notPayees: ['*tie', '*katu', '*puisto', '*hanke', '*rahasto', talousarvio*, '*tili', '*lautakunta', '*suunnitelma',
  liite, yhteensä, alv, puheenjohtaja*, '*johtaja', '*johtajan']
subjects: []
ownNames: [kunta, kunnan, kaupunki, kaupungin, hallitus, hallituksen, kunnanhallitus, kaupunginhallitus, valtuusto,
  yhdistys]
grants: ['*avustu*', lahjoitu*]
columns: [saaja, toimittaja, hakija, yhdistys, nimi]
purposes: [tarkoitus, selite, kohde]
monthly: [(/|per) (kk|kuukausi), kuukaudessa, kuukausittain]
yearly: [(/|per) (v|vuosi), vuodessa, vuosittain]
