# Finnish: item headings and contents. Keys: extractors/languages/word-lists/item-words.ts.
words: ['§', '§§', pykälä, asia, asia nro, asianro, kohta, kh §, kv §, khall §, kvalt §, kh, kv, khall, kvalt, ltk §,
  nro, asiakohta]
ordinals: []
contents: [sisällys, sisällysluettelo, käsitellyt asiat, käsiteltävät asiat, asialista, asialuettelo, otsikko sivu,
  asia sivu, käsitellyt asiat otsikko sivu, pykäläluettelo, asiat]
agenda: [esityslista, asialista, työjärjestys, kokouksen esityslista, käsiteltävät asiat, kokouskutsu,
  kokouksen työjärjestys, päiväjärjestys, seuraavat asiat]
ritual:
  - approval: ['*pöytäkirjan hyväksyminen', pöytäkirjan (hyväksyminen|tarkastaminen), edellisen kokouksen pöytäkirja*,
      edellisen pöytäkirjan *, (esityslistan|työjärjestyksen|asialistan) hyväksyminen,
      kokouksen (työjärjestys|esityslista|työjärjestyksen hyväksyminen), '* hyväksyminen', hyväksyminen, työjärjestys,
      työjärjestyksen *]
  - election: ['* valinta', '* valitseminen', valinta, pöytäkirjantarkastajien valinta,
      pöytäkirjan tarkastajien valinta, puheenjohtajan valinta, sihteerin valinta, toimihenkilöiden valinta,
      ääntenlaskijoiden valinta, '* vaali', '* nimeäminen', ero *, eroanomus*, '* täyttäminen', hallituksen valinta,
      tilintarkastajien valinta, kokouksen järjestäytyminen, järjestäytyminen]
  - report: ['*kertomus*', tilinpäätös*, '*katsaus*', '*raportti', talousraportti*, taloustilanne, talouden seuranta*,
      talouden toteutuma*, osavuosikatsaus*, toimintakertomus*, tilintarkastuskertomus*, arviointikertomus*, selvitys,
      '*selvitys*', vuosikertomus]
  - information: [ilmoitusasiat*, tiedoksi*, tiedotusasiat, ilmoitukset, ajankohtaiset asiat, ajankohtaista,
      viranhaltijapäätökset*, viranhaltijapäätösten *, tiedoksi merkittävät asiat, kirjeet, saapuneet kirjeet,
      selostukset, informaatioasiat, tiedoksisaatettavat asiat, puheenjohtajan katsaus]
  - question: [kyselytunti, kysymykset, valtuutettujen kysymykset, valtuustokysymys*, valtuustoaloite*, aloitteet,
      '*aloite', kuntalaisaloite*, kyselyt]
  - decision: [talousarvio*, talousarvion *, budjetti, toimintasuunnitelma*, asemakaava*, poikkeamislupa*, lausunto*,
      oikaisuvaatimus*, vastuuvapaus*, vastuuvapauden *, avustus*, '* myyminen', '* ostaminen', '* vahvistaminen',
      '* muuttaminen', '* myöntäminen', '*maksut', jäsenmaksu*, hankinta*, sopimus*, kaavoitus*, tuloveroprosentti*,
      veroprosentit, tilikauden *, sääntömuutos*, sääntöjen *, ehdotus*]
  - formal: [kokouksen avaus, avaus, kokouksen avaaminen, kokouksen (laillisuus|päätösvaltaisuus|järjestäytyminen)*,
      kokouksen laillisuus ja päätösvaltaisuus, laillisuus ja päätösvaltaisuus, päätösvaltaisuus, läsnäolijat,
      läsnäolijoiden toteaminen, nimenhuuto, muut asiat, muut esille tulevat asiat, muut mahdolliset asiat,
      muut esille tulleet asiat, seuraava kokous, seuraavat kokoukset, kokouksen päättäminen, kokouksen päätös,
      päätös ja *, kokouksen lopettaminen, ilmoitus *, meta, lisäpykälä, esteellisyys*]
never: [allekirjoitukset, allekirjoitus, pöytäkirja, kokouspöytäkirja, esityslista, asialista, läsnä, poissa, paikalla,
  saapuvilla, saapuvilla olleet jäsenet, läsnä olleet, läsnäolijat, muut läsnäolijat, muut saapuvilla olleet, jäsenet,
  varajäsenet, osallistujat, poissaolijat, aika, paikka, kokousaika, kokouspaikka, kokoustiedot, sisällysluettelo,
  käsitellyt asiat, pöytäkirjan tarkastus, pöytäkirja yleisesti nähtävillä, muutoksenhaku, muutoksenhakuohje,
  muutoksenhakuohjeet, oikaisuvaatimusohje, oikaisuvaatimusohjeet, valitusosoitus, valitusosoitukset, liitteet, liite,
  oheismateriaali, lisätiedot, jakelu, tiedoksianto, muutoksenhakukielto, muutoksenhakukiellot,
  laillisuus ja päätösvaltaisuus todetaan, tarkastus, valmistelija, valmistelijat, esittelijä, puheenjohtaja, sihteeri,
  kokouskutsu, otteen oikeaksi todistaa, otsikko]
closings: [allekirjoitukset, allekirjoitus, pöytäkirjan tarkastus, pöytäkirjan allekirjoitus, pöytäkirja tarkastettu,
  pöytäkirja on tarkastettu*, pöytäkirja yleisesti *, pöytäkirja on (ollut|pidetty) *, pöytäkirjan vakuudeksi,
  vakuudeksi, otteen oikeaksi todistaa, oikaisuvaatimusohje*, muutoksenhakuohje*, muutoksenhakukielto*, valitusosoitus*,
  muutoksenhaku, 'asiakirja on [sähköisesti] allekirjoitettu', sähköisesti allekirjoitettu, tarkastettu ja hyväksytty,
  pöytäkirjantarkastajat, nähtävilläolo]
kinds:
  - decision-list: [päätösluettelo, päätöstiedote, päätöslista]
  - minutes: [pöytäkirja, pöytäkirja …, kokouspöytäkirja, pöytäkirjanote, ote pöytäkirjasta, '*pöytäkirja',
      kokousmuistio, muistio, muistio …, vuosikokouksen pöytäkirja, yhtiökokouspöytäkirja, esityslista/kokouspöytäkirja,
      esityslista/pöytäkirja]
  - agenda: [esityslista, kokouskutsu, asialista, kutsu]
  - other: [toimintakertomus, säännöt, hallintosääntö, lausunto, tiedote, selvitys]
held: [hyväksyttiin, päätettiin, päätti, merkittiin, valittiin, todettiin, hylättiin, läsnä, poissa, saapuvilla,
  avasi kokouksen, kokous (päättyi|päätettiin|avattiin), päätti kokouksen, jätettiin pöydälle, yksimielisesti,
  tarkastettu]
closed: [salainen, salassa pidettävä, ei julkinen, ei-julkinen, luottamuksellinen, julkl *, salassapidettävä,
  suljettu kokous, khalls]
open: [julkinen, julkiset asiat, julkinen kokous, avoin]
offAgenda: [lisäpykälä, lisäpykälät, lisäasia, lisälista, esityslistan ulkopuol*, listan ulkopuol*, ylimääräinen asia,
  kiireellinen asia, kiireellisenä käsiteltävä*, lisäesityslista]
caseLabels: [dno, dnro, diaarinro, diaarinumero, diaari nro, asianumero, asianro, asiatunnus, asian numero]
referenceLabels: [viite, tehtäväluokka, kiinteistötunnus, asiakirja nro, liite nro, kaavatunnus, tilaaja]
sponsorLabels: [hakija, esittelijä, valmistelija*, lisätiedot]
