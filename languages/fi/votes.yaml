# Finnish: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  adopted: (hyväksyttiin|hyväksyi|päätettiin|päätti|valittiin|voitti|vahvistettiin|tuli valituksi|tuli *n päätökseksi)
  rejected: (hylättiin|hylkäsi|hävisi|raukesi)
motions: []
moving: []
dropped: [ehdotusta ei kannatettu, veti pois ehdotuksensa, peruutti ehdotuksensa]
unvoted: [äänestyksettä, ilman äänestystä, ei äänestetty]
noMotions: []
moverBefore: [ehdotti, esitti, teki ehdotuksen, teki vastaehdotuksen, teki muutosehdotuksen, ehdotti asian,
  teki seuraavan ehdotuksen, teki esityksen, teki muutosesityksen]
moverAfter: [ehdotuksen teki, ehdotuksen tekijä, esityksen teki, aloitteen teki, vastaehdotuksen teki]
seconderBefore: [kannatti, kannattamana, kannatti ehdotusta, kannattivat, kannatti esitystä, kannattivat ehdotusta]
seconderAfter: [ehdotusta kannatti, esitystä kannatti, kannattajana, kannattajina, jota kannatti, ehdotusta kannattivat]
proposals: [ehdotus, vastaehdotus, muutosehdotus, tehty ehdotus]
agents: []
pairAfter: []
firstPerson: []
results: []
carried: []
verdicts: []
beside:
  - fail: ['<rejected> äänin #', 'äänin # … <rejected>', äänestyksessä hylättiin, hylättiin äänestyksessä,
      hylättiin äänestyksen jälkeen, yksimielisesti (hylättiin|hylkäsi), hävisi äänestyksen]
  - tied: [äänet tasan, äänten mennessä tasan, äänet menivät tasan, tasaäänet, arpa ratkaisi, arvalla]
  - pass: [yksimielisesti, yksimielinen, '<adopted> äänin #', 'äänin # … <adopted>',
      (hyväksyttiin|hyväksytty) … (äänestyksen jälkeen|äänestyksessä),
      äänestyksen jälkeen … (hyväksyttiin|päätettiin|päätti|hyväksyi), äänestyksin, äänestyksen jälkeen,
      äänten enemmistöllä, yhteen ääneen, tulee *n päätökseksi, tuli *n päätökseksi]
held: [äänestettiin, äänesti (jaa|ei|vastaan|puolesta|tyhjää), äänestivät (jaa|ei|vastaan|puolesta|tyhjää),
  äänestyksessä, äänestyksen tulos, jaa-ääni*, ei-ääni*, jaa-ääntä, ei-ääntä, 'äänin #', toimitettiin äänestys,
  suoritettiin äänestys, suljettu lippuäänestys, suljetuin lipuin, nimenhuutoäänestys*, '# ääntä', 'annettiin # ääntä']
tallyLeads: [äänestys, äänestykset, äänestyksen tulos, äänestystulos, äänestystulokset, äänestyksessä annettiin,
  äänestyksessä, jaa-äänen antoivat, ei-äänen antoivat, äänet jakautuivat, jaa =, jaa, annettiin yhteensä]
majorities:
  - casting-vote: [puheenjohtajan ääni ratkaisi, puheenjohtajan äänen ratkaistessa, puheenjohtajan äänellä]
  - qualified: [määräenemmistö*, '2/3 enemmistö*', kahden kolmasosan enemmistö*, kolmen neljäsosan enemmistö*,
      '3/4 enemmistö*']
  - unanimous: [yksimielisesti, yksimielinen, yhteen ääneen]
  - majority: [äänten enemmistö*, yksinkertainen enemmistö, ehdoton enemmistö, enemmistö*]
methods:
  - secret-ballot: [suljettu lippuäänestys, suljetuin lipuin, suljettu äänestys, suljetulla lippuäänestyksellä,
      salainen äänestys, lippuäänestys*]
  - written: [kirjallinen äänestys, postiäänestys, ennakkoäänestys]
  - show-of-hands: [kädennosto*, kättennosto*, käsiäänestys, kättä nostamalla, kädennostolla]
  - electronic: [sähköinen äänestys, koneäänestys, äänestyskone*, äänestyslaitte*, sähköisesti äänestettiin]
  - roll-call: [nimenhuuto, nimenhuutoäänestys*, nimenhuudolla, nimenhuudossa]
counts: ['ei {no} kpl',
  'kannatti {yes} [*] [,|ja] vastusti {no}',
  'äänin {yes} jaa [,|ja] {no} ei [[,|ja] {abstain} tyhjä*]',
  '{yes} jaa [,|ja|-ääntä] {no} ei [[,|ja] {abstain} (tyhjä|tyhjää)]',
  '{yes} jaa-ääntä [,|ja] {no} ei-ääntä [[,|ja] {abstain} (tyhjä|tyhjää)*]',
  'jaa-ääniä [annettiin] {yes} [,|ja] ei-ääniä [annettiin] {no}', 'äänin {won} - {lost} [- {abstain}]', 'äänin {tally}',
  'äänin {yes} puolesta [,|ja] {no} vastaan', '{yes} ääntä (puolesta|jaa) [,|ja] {no} [ääntä] (vastaan|ei)',
  'puolesta [annettiin|oli] {yes} ääntä [,|ja] vastaan {no} ääntä', 'tyhjiä [ääniä] oli {abstain}',
  '{yes} puolesta [,|ja] {no} vastaan', 'jaa {yes} [kpl] [,|;] ei {no} [kpl]', 'jaa[-ääniä|-ääntä][:] {yes}',
  'ei[-ääniä|-ääntä]: {no}', 'tyhjiä[:] {abstain}', 'ei-ääniä [annettiin][:] {no}', 'kyllä {yes} kpl',
  '{yes} jaa-ääntä', '{no} ei-ääntä', '{abstain} tyhjää', '{abstain} tyhjä', 'tyhjiä [ääniä][:] {abstain}',
  '{absent} poissa', 'poissa {absent}', '{won} ääntä vastaan {lost}', '{yes} äänellä {no} vastaan',
  '{yes} äänellä {no} ääntä vastaan', 'äänin {yes} puolesta[,] {no} vastaan',
  '{yes} ääntä puolesta [ja|,] {no} vastaan', '{no} ääntä vastaan [ja|,] {yes} puolesta']
counters: [ääni, ääntä, ääniä, äänellä, kpl, jäsentä, valtuutettua, äänesti, annettiin, oli]
versus: [vastaan]
subjectLeads: ['*lle']
unlisted: ['yhtiökokou*', 'vuosikokou*', 'jäsenkokou*', 'yleiskokou*', 'kevätkokou*', 'syyskokou*', 'liittokokou*', 'valtakirj*',
  'postiään*', 'jäsenäänesty*', 'ääniluettelo*', 'osakka*', 'osallistujalista*', ym.,
  '{number} [*] (jäsentä|äänioikeutettua|osallistujaa|henkilöä|asukasta|edustajaa|ääntä)']
proxies: ['valtakirj*']
totals: [läsnä, yhteensä, äänestäjiä]
noCounts: ['kyllä [ ] ei [ ]', '{yes} ääntä edustaen', '{yes} osakasta', 'jaa = ', jaa on]
shares: ['(sai|saivat|saa) # ääntä', 'valittiin … # äänellä']
headings: [äänesty*, äänestykset, äänestystulos, äänestyksen tulos]
voterLeads:
  - no: [ei-äänen antoivat, ei-äänestivät, ei äänestivät, ei-äänen antoi, vastaan äänestivät,
      (ehdotusta|esitystä) vastaan (äänesti|äänestivät), vastaan äänesti]
  - yes: [jaa-äänen antoivat, jaa-äänestivät, jaa äänestivät, jaa-äänen antoi, puolesta äänestivät]
  - abstain: [tyhjää äänestivät, tyhjän äänen antoivat, äänestämästä pidättäytyivät]
others: [muut, loput]
groupLeads: []
options:
  - yes: [jaa, kyllä, jaa-ääntä, jaa-ääni, jaa-äänen antoivat, jaa-äänet, jaa-äänestäneet, puolesta, jaa äänestivät]
  - no: [ei, ei-ääntä, ei-ääni, ei-äänen antoivat, ei-äänet, ei-äänestäneet, vastaan, ei äänestivät]
  - blank: [tyhjä, tyhjää, tyhjiä, tyhjät, tyhjän antoivat, tyhjää äänestivät]
  - abstain: [pidättyi, pidättäytyi, pidättyivät]
  - absent: [poissa, poissa olivat, ei läsnä, ei paikalla]
letters: []
spoken:
  - no: [äänesti vastaan, äänestivät vastaan, äänesti ei, äänestivät ei,
      (äänesti|äänestivät) (ehdotusta|esitystä) vastaan]
  - blank: [äänesti tyhjää, äänestivät tyhjää]
  - abstain: [pidättäytyi äänestämästä, pidättyi äänestämästä]
  - yes: [äänesti jaa, äänestivät jaa, äänesti puolesta, äänestivät puolesta]
titles: [jäsen, valtuutettu, puheenjohtaja, pj, varajäsen, kaupunginhallituksen, ryhmä, ja, sekä, valtuutetut, jäsenet,
  vpj, ääni, ääntä, valt, kaupunginvaltuutetut, kunnanvaltuutetut]
consent: [yhdellä (päätöksellä|kertaa), yhtenä kokonaisuutena]
