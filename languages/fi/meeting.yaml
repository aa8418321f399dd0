# Finnish: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: ['[tarkastettu|tarkastamaton] pöytäkirja*', '*pöytäkirja', kokouspöytäkirja*, esityslista*, kokouskutsu*,
  muistio*, kokousmuistio*, pöytäkirjanote, ote pöytäkirjasta, asialista, päätösluettelo, päätöstiedote, kokoustiedot,
  sivu]
meetings: [kokous, kokouksen, kokoukset, istunto, (varsinainen|ylimääräinen|sähköinen|järjestäytymis) kokous,
  kokouksesta]
stamps:
  - provisional: [ei hyväksytty]
  - approved: [hyväksytty]
status:
  - corrected: [korjattu pöytäkirja, oikaistu pöytäkirja, korjattu]
  - provisional: [tarkastamaton, tarkastamatta, alustava]
  - draft: [luonnos, pöytäkirjaluonnos]
  - approved: [tarkastettu, pöytäkirja on tarkastettu, tarkastettu ja hyväksytty, tarkastettu pöytäkirja,
      pöytäkirja tarkastettu]
classification:
  - extraordinary: [ylimääräi*, ylimääräinen kokous]
  - constitutive: [järjestäytymiskokous, perustamiskokous, perustava kokous]
  - joint: [yhteiskokous, yhteinen kokous]
  - ordinary: [varsinainen, sääntömääräi*, varsinaisen]
labels:
  - date: [päivämäärä, pvm, kokouspäivä, kokouspäivämäärä, kokouksen päivämäärä, aika ja päivämäärä]
  - time: [alkoi (/|ja) päättyi, alkoi/päättyi, aika, kokousaika, kokouksen aika, ajankohta, kellonaika, klo, kello]
  - start: [alkamisaika, kokous alkoi, kokous alkaa, alkoi, aloitus, alkaa, kokous avattiin]
  - end: [päättymisaika, kokous päättyi, päättyi, lopetus, kokous päättyy, päättyy, kokous päätettiin]
  - place: [paikka, kokouspaikka, kokouksen paikka, kokoushuone, pitopaikka, tila]
  - time-and-place: [aika ja paikka, paikka ja aika, kokousaika ja paikka, kokousaika ja -paikka,
      kokouksen aika ja paikka, aika/paikka, 'aika, paikka']
  - body: [toimielin, kokouksen nimi, lautakunta, ryhmä, toimikunta, kokous]
  - organization: [organisaatio, yhdistys, kunta, yhtiö, kaupunki, yhtiön nimi, taloyhtiö]
  - number: [kokous nro, pöytäkirja nro, kokouksen numero, kokousnumero, nro, numero]
  - next: [seuraava kokous, seuraavat kokoukset, seuraavan kokouksen ajankohta, seuraava kokousaika]
  - previous: [edellinen kokous]
  - other-date: [tarkastettu, tarkastuspäivä, pöytäkirjan tarkastus, pöytäkirja tarkastettu, yleisesti nähtävillä,
      nähtävänä, nähtävillä, pöytäkirja yleisesti nähtävillä, pöytäkirja yleisesti nähtävänä, tulostettu, tulostuspäivä,
      laadittu, julkaistu, julkaisupäivä, päivitetty, annettu tiedoksi, lähetetty, kokouskutsu lähetetty,
      allekirjoitettu, voimassa, tiedoksianto, valitusaika, määräaika, pöytäkirja julkaistu]
  - other: [läsnä, läsnäolijat, läsnä olleet, paikalla, saapuvilla, saapuvilla olleet, saapuvilla olleet jäsenet,
      osallistujat, poissa, poissa olleet, muut, muut läsnäolijat, muut saapuvilla olleet, muut osallistujat, jäsenet,
      varajäsenet, puheenjohtaja, sihteeri, pöytäkirjanpitäjä, esittelijä, pöytäkirjantarkastajat, asiat,
      käsitellyt asiat, esityslista, laillisuus ja päätösvaltaisuus, allekirjoitukset, liitteet, lisätietoja,
      lisätiedot, valmistelija, puhelin, puh., sähköposti, jakelu, otsikko, sivu, nimi, tehtävä, osoite, asialista, dno,
      diaarinumero, päätösvaltaisuus, päätöshistoria, todistaa, virka-asema, kokouskutsu, tiivistelmä, esittelyteksti]
headEnds: [läsnä, läsnäolijat, läsnä olleet, paikalla, saapuvilla, saapuvilla olleet, saapuvilla olleet jäsenet,
  osallistujat, poissa, jäsenet, asialista, käsitellyt asiat, käsiteltävät asiat, 'esityslista:', puheenjohtaja,
  otsikko sivu, päätöshistoria, tiivistelmä]
rescheduledFrom: [siirretty (päivältä|päivästä), (alun perin|alunperin), alkuperäinen (aika|ajankohta|kokouspäivä)]
rescheduledTo: ['\(peruttu [… *]\)', 'siirretty [pidettäväksi|päivälle]', sijaan]
filing: [tarkastettu, hyväksytty, allekirjoitettu, saapunut, vastaanotettu, julkaistu, nähtävillä, tulostettu]
otherDates: [seuraava*, tarkastettu, tarkastetaan, nähtävä*, nähtävillä, julkaistu, julkaistaan, tulostettu,
  allekirjoitettu, laadittu, päivitetty, viimeistään, mennessä, ennen, määräaika, voimassa, alkaen, lähetetty, tiedoksi,
  edelli*, syntynyt, kokouskutsu, päivätty, saapunut, ajalla, kokouksessaan, valitus*, tilikau*]
next: [seuraava (kokous|hallituksen kokous|*kokous), seuraavan kokouksen, seuraavat kokoukset, seuraava kokousaika]
previous: [edellisen kokouksen, (pöytäkirja|pöytäkirjan) (kokouksesta|hyväksyminen), viime kokouksen, edellinen kokous]
clocks: ['klo {time}', 'klo. {time}', 'kello {time}', 'klo: {time}', 'kl. {time}', 'kl {time}']
opened: [avasi kokouksen, avaa kokouksen, kokous (avattiin|alkoi|alkaa|avataan), avattiin kokous, kokouksen avaus,
  puheenjohtaja avasi, toivotti … tervetulleeksi, toivotti … tervetulleiksi,
  (puheenjohtaja|pj|*johtaja) (avasi|avaa) … (kokouksen|klo), kokous (julistettiin|todettiin) avatuksi]
closed: [päätti kokouksen, päättää kokouksen, kokous (päättyi|päätettiin|päättyy|suljettiin|lopetettiin),
  päätettiin kokous, kokouksen päättäminen, lopetti kokouksen,
  (puheenjohtaja|pj|*johtaja) (päätti|päättää|sulki) … (kokouksen|klo), kokous (julistettiin|todettiin) päättyneeksi]
pauses: [tauko, tauolle, tauolla, kokoustauko, keskeytettiin, jatkettiin, neuvottelutauko, poistui, saapui,
  seuraava kokous, lounas]
held: [pidettiin, pidetty, pidetyn, pidetystä, järjestettiin, kokoontui, kokoontuivat, pidettävä, pidetyssä]
placeLinks: []
places: [kaupungintalo*, kunnantalo*, virastotalo*, '*talo', '*talolla', '*sali', '*salissa', '*huone', '*huoneessa',
  kokoushuone*, kokoustila*, valtuustosali, '*koulu', '*koululla', kirjasto*, '*toimisto', '*toimistolla',
  seurakuntatalo*, seurantalo*, kerhohuone*, kerhotila*, hotelli*, ravintola*, '*katu #', '*tie #', '*kuja #',
  '*keskus', auditorio*, luokka*, '*halli', kabinetti*, neuvotteluhuone*, kunnanvirasto*, monitoimitalo*]
media: [teams, '[microsoft|ms] teams', teams-kokous, teamsin, etäkokous, etänä, etäyhteys, etäyhteydellä,
  sähköinen kokous, sähköinen, sähköpostikokous, sähköpostitse, zoom, skype, verkkokokous, puhelinkokous, videokokous,
  hybridikokous, google meet, discord]
numbers: ['pöytäkirja {number}', 'kokouspöytäkirja {number}', 'kokous (nro|nr|n:o) {number}', 'pöytäkirja nro {number}',
  'kokous {number}', 'esityslista {number}', 'pöytäkirja (nro|nr|n:o) {number}',
  '(kokous|hallituksen kokous|vuosikokous) {number}', 'pöytäkirjan numero {number}']
names:
  - organ: [
      '[sääntömääräinen|ylimääräinen|varsinainen] (vuosikokous|yhtiökokous|syyskokous|kevätkokous|yleiskokous|yhdistyksen kokous|jäsenkokous|liittokokous|yleinen kokous)',
      vuosikokouksen, yhtiökokouksen, hallituksen kokous, hallituksen kokouksen, hallitus, 'johtoryhmä[n]',
      'ohjausryhmä[n]', työvaliokunta, asukaskokous, osakaskokous, asukaskokouksen, vanhempainilta, edustajisto,
      edustajiston kokous, toimikunnan kokous]
  - body: [kaupunginhallitus, kaupunginhallituksen *jaosto, kunnanhallitus, yhtymähallitus, aluehallitus, '*hallitus',
      kaupunginvaltuusto, kunnanvaltuusto, aluevaltuusto, yhtymävaltuusto, '*valtuusto', '*lautakunta',
      '*lautakunnan *jaosto', '*jaosto', '*toimikunta', '*johtokunta', '*neuvosto', '*raati', '*työryhmä',
      '*valiokunta', kirkkovaltuusto, kirkkoneuvosto, '*toimielin', '*jaos', tarkastuslautakunta, nuorisovaltuusto,
      vanhusneuvosto, vammaisneuvosto]
  - opens: [asunto oy, asunto-osakeyhtiö, as oy, as. oy, as.oy, taloyhtiö, kiinteistö oy, tiekunta, kuntayhtymä,
      yhdistys]
  - closes: [kaupunki, kunta, kuntayhtymä, '*kuntayhtymä', seurakunta, hyvinvointialue, ry, r.y., oy, oyj, ab,
      osuuskunta, '*seura', '*yhdistys', '*liitto', '*säätiö', säätiö, sr, tiekunta, '*tiekunta', yliopisto, koulu,
      ylioppilaskunta, '*kerho', '*kilta', hoitokunta, osakaskunta, kalatalousalue, maakuntaliitto, kaupungin, kunnan,
      seurakuntayhtymä]
topics: []
complements: []
owners: []
links: [klo, kello, ja, nro, 'n:o', sekä]
dayRanges: []
joins: [ja, '&', '-', '/', '+', sekä]
forms: [ry, r.y., rf, oy, oyj, ab, osk, ky, sr]
articles: []
genitives: [[kunnan, kunta], [kaupungin, kaupunki], [tuksen, tus], [valtuuston, valtuusto], [jaoston, jaosto]]
attributes: [puheenjohtaj*, jäsen*, varajäsen*, sihteer*, valinta, päätös*, ehdotus*, kertomus*, pöytäkirj*, esity*,
  talo, sali]
