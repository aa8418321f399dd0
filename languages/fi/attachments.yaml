# Finnish: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [liite, liite nro, 'liite n:o', liitteet, liitteenä, liitteessä, oheismateriaali, oheisliite, liite §]
open: [julkinen, julk.]
closed: [salainen, salassa pidettävä, salassapidettävä, ei julkinen, ei-julkinen, luottamuksellinen]
items: ['(§|pykälä|pykälään|asia|asiaan|kohta|kohtaan) #', '# §']
files: [tiedosto, dokumentti]
dated: [päivätty]
titleHeads: [otsikko, nimi, kuvaus, asiakirja]
columnHeads: [aineisto, materiaali]
notListed: [ei liitteitä, ei ole, ei, kaikki liitteet, näytä liitteet, ei oheismateriaalia, suullinen]
attached: [liitteen (mukaisesti|mukaiseksi|mukaisena),
  '(on|ovat|oli) [esityslistan|pöytäkirjan|oheisena] (liitteenä|liitteinä|oheismateriaalina|liitteessä|oheisena)',
  liitetään pöytäkirjaan, liitettiin pöytäkirjaan, liitetään (pöytäkirjan|esityslistan) *,
  (otetaan|otettiin) pöytäkirjan liitteeksi, pöytäkirjan liitteenä, esityslistan liitteenä, pöytäkirjan liitteeksi,
  oheismateriaalina]
bracketed: [liite, liitteenä, 'liite [nro] [#]', 'liite nro #', 'liite n:o #', oheismateriaali, oheismateriaalina,
  'liitteet #-#']
attachedBefore: [liitteenä (on|ovat), oheismateriaalina (on|ovat), 'liitteenä:', oheisena]
pointers: [ks. oheinen, katso oheinen,
  (oheisen|oheisessa|oheisesta|liitteenä olevan|liitteenä olevassa|liitteenä olevasta)]
mentions: ['(ks.|katso|kts.) liite [nro] #', 'liite [nro] #', 'liite n:o #', 'liitteessä #', 'liitteen # mukai*',
  liite (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['(*sopimuksen|*säännön|sääntöjen) (liitteeksi|liitteenä)']
negations: [ei, eivät, ilman]
verbs: ['on', ovat, oli, olivat, joka, jotka, liitetään, liitettiin, hyväksyttiin, esitetään, esitettiin, sekä, myös,
  käy, ilmenee]
actives: [vahvistettiin, esitteli, esittelee, esitti, jakoi, luki, kävi läpi, käytiin läpi, toimitti, laati]
stops: [koskien, varten, mukaan]
makers: [laatinut, laatija, tekijä]
lead: [kopio, luonnos]
articles: []
joining: []
pronouns: [se, tämä, ne, nämä, hän, he, joka, jotka, mikä, seuraava, seuraavat, minä, me]
pages: ['{number} (sivua|sivu|s.)']
