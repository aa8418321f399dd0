# Finnish: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (myönnä|myönnetä|hyväksy|hyväksytä|puolla|puolleta|suostu|suostuta|osallistu|osallistuta|tue|tueta|ryhdytä|lähde|lähdetä|käytä etuosto*)
refusing: [hylätä, hylkäämään, hylkää, hylätään, hylkäsi, hylättäväksi, hylättävä, hylkäämistä, evätä, epää, evätään,
  epäsi, kieltäytyä, kieltäytyy, vastustaa, myöntämättä, hyväksymättä, puoltamatta, osallistumatta, tutkimatta,
  hankkimatta, käyttämättä etuosto*, kielteisen (lausunnon|päätöksen|kannan), (suhtautuu|suhtautua) … kielteisesti,
  (ei|ettei|eivät) <grant>, (ei|ettei) (*usta|*ystä|*lle|*lupaa|*ta|se|*kunta|*hallitus|*kaupunki) <grant>,
  ei (anna aihetta|johda toimenpiteisiin)]
verdicts: [hylkäys]
granting: [hyväksyä, hyväksyy, hyväksyi, hyväksytään, hyväksyttiin, myöntää, myönsi, myönnetään, myönnettiin, valita,
  valitsee, ostaa, hankkia, puoltaa]
acting: [valtuuttaa, valtuutti, oikeuttaa, velvoittaa, kehottaa, pyytää, palauttaa, kumota, kumoaa, valittaa, muuttaa,
  merkitä, merkitsee, merkitsi, merkitään]
asides: [koska, sillä, vaikka, joka, jotka, jonka, kun]
lookAlikes: [(oikeus|oikeuden|valtuutt*) … (hylätä|hylkäämään), hyväksyä tai hylätä, muut … (hylätään|hylätä)]
lapsed: [ajanpuut*, ajan puut*, ei ilmoitettavaa]
contrary: [(*ehdotuksesta|*esityksestä) poiketen, vastoin (*ehdotusta|*esitystä)]
subordinates: [kirkkoneuvosto, aluehallitus]
forwarding: [hyväksyttäväksi, päätettäväksi, vahvistettavaksi, ratkaistavaksi, käsiteltäväksi,
  '(esittää|esitetään|ehdottaa|lähettää|lähetetään|siirtyy|etenee) [*] [edelleen] (*valtuustolle|*hallitukselle|*valtuustoon)',
  '(edellyttäen|ehdolla)[,] että … hyväksyy', lopullisen päätöksen]
competence: [päätösvalta, toimivalta, päättävä toimielin, päätöksentekijä, asian ratkaisee, asiasta päättää]
informing: [tiedoksi]
