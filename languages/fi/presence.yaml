# Finnish: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(§|§§|§:n|§:ien|§:t|pykäl*|kohdan|kohtien|asian|asioiden) #'
absences:
  - partial: [ilmoitt* myöhästyvänsä]
  - excused: [estynyt, estyneet, estyneitä, estyneenä, estyneinä, esteen, esteestä*,
      ilmoitt* (poissaolosta*|poissaolonsa), (ei|eivät) (päässyt|päässeet) (paikalle|kokoukseen|osallistumaan),
      (ei|eivät) (voinut|voineet) (olla läsnä|olla paikalla|osallistua|saapua)]
  - absent: [poissa, poissaolijoi*, poissaolijat,
      (ei|eivät) (ollut|olleet) (läsnä|paikalla), (ei|eivät) (osallistunut|osallistuneet) kokoukseen,
      ei (ollut|ole) (läsnä|paikalla|saapuvilla)]
attending: [osallistu*, saapu*, mukana, paikalle, tullut, tulleet]
away: [puuttui*, sairaana, sairaina, matkalla, matkoilla, sairauslomalla]
absence: []
absentee: []
displaced: []
auxiliaries: [eivät, voinut, voineet, päässyt, päässeet, olleet, valitettavasti, kumpikaan, tänään, kokoukseen, kokouksesta]
without: [ilman, paitsi, lukuun ottamatta]
alongWith: [tai, eikä, että]
but: [mutta]
besides: []
likewise: [samoin, kuten myös, eikä myöskään]
representedBy: [häntä edusti, 'hänen (tilallaan|sijastaan) [oli]']
onBehalf: [seuraavilta]
insteadOf: []
proxies: [valtuutettu, asiamies]
visitors: [poliisi*]
titles: []
couples: ['herra (ja|&) rouva']
sentBy: []
councillors: []
singleItems: ['(§:n|§:ien|pykälän|pykälien|kohdan|kohtien|asian|asioiden) #',
  (tämän|tässä) (asian|asiassa|pykälän|pykälässä|kohdan|kohdassa),
  (asian|pykälän) käsittelyn (ajan|aikana), osan kokouksesta]
resumed: ['kokousta jatket*', kokous jatku*, jatkokokou*, toinen kokouspäivä]
changes:
  - absence: ['{name} (oli|olivat) poissa (<item>|tämän asian)',
      '{name} (ei ollut|eivät olleet) (läsnä|paikalla) (<item>|tämän asian)']
  - attended: ['{name} (oli|olivat) (läsnä|paikalla) vain <item>']
  - missed: ['{name} ei osallistunut <item>',
      '{name} (ilmoitti|totesi) … (esteellinen|esteelliseksi|esteellisyyde*) … ja poistui']
turns:
  - recusal: [esteelli*, jäävi*]
returns: [palasi, palasivat, (saapui|tuli) takaisin]
attendedFor: ['[läsnä|paikalla] vain']
itemWords: ['§:(n|t|ien|ssä|stä|ään|iin)', pykäl*, kohda*, kohtien, kohtaan, asian, asioiden]
inPerson: [paikan päällä]
sitting: []
interests: [jääv*]
standingOffices: [puheenjohtaja*, sihteeri*]
