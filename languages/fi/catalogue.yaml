# Finnish: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [kokous, kokouksen, pöytäkirja, esityslista, asia, asiat, liite, päätös, päätettiin, päättää, päättäminen,
  päätösehdotus, päätösesitys, hyväksyä, hyväksyttiin, hyväksytään, hyväksyminen, yksimielisesti, ehdotus, ehdotuksen,
  esitys, esityksen, esittää, esitteli, äänestys, todettiin, todetaan, toteaminen, merkittiin, merkitään, tiedoksi,
  puheenjohtaja, hallitus, hallituksen, lautakunta, jäsen, yhdistys, yhtiökokous, kunta, tehdä, antaa, voidaan, tulee,
  uusi, muut, seuraava, mukaisesti, myös, sekä, osa, vuosi, vuoden, päivä, aika, klo, euroa, kaksi, kolme, neljä, viisi,
  valittiin, valitaan]
meetings: [kokous]
assemblies: []
qualifiers: [varsinainen, ylimääräinen, sääntömääräinen]
annual: []
drafts: [luonnos, alustava, tarkastamaton, tarkistamaton]
revisions: [korjattu, oikaistu, päivitetty, lopullinen, allekirjoitettu, tarkastettu]
redactions: [anonymisoitu]
negations: [ei]
documents: [pöytäkirja, esityslista, muistio, versio]
placeholders: [kuukausi, vuosi, päivä, päivämäärä, pvm, nimi, otsikko, lisää, pp, kk, vvvv, esityslista, asialista,
  pöytäkirja, kokouspöytäkirja, muistio, lopullinen, tarkastettu, sivu]
attachments: [liite, oheismateriaali, oheisliite]
agendaItems: [asia, pykälä, kohta]
folders: [asiakirjat, aineisto, liitteet, esityslistat, kutsut, raportit]
titles: [valtuutettu, jäsen, puheenjohtaja]
particles: []
offices:
  - chair=puheenjohtaja=puheenjohtajaksi=pj
  - vice-chair=varapuheenjohtaja=varapuheenjohtajaksi=vpj
  - treasurer=rahastonhoitaja=rahastonhoitajaksi
  - secretary=sihteeri=sihteeriksi
presiding: [name-avasi-kokouksen, puhetta-johti-name]
fillers: [ja, oy, oyj, ry]
neutral: []
bodies: [kunta, jaosto, ryhmä, hallitus]
boards: [hallitus, hallituksen]
councils: [valtuusto, kunnanvaltuusto, kaupunginvaltuusto]
joint: [yhteiskokous, yhteinen]
conjunctions: [ja, sekä]
organizations: [yhdistys, kunta, kaupunki, seurakunta]
questions: [milloin, miten, kuinka, kumpi, millainen, millaisia, paljonko, montako, monta, paljon, onko, oliko, ovatko,
  olivatko, eikö, tapahtui, päätti, päättivät, päätettiin, päätettiinkö, päätetty, mikä, mitä, kuka, missä, miksi]
derivations: [ointi, öinti, minen]
compoundParts: [tie, katu, talo, silta, halli, koulu, kaava, puisto]
resumed: [jatkokäsittely, uudelleenkäsittely, uudelleen, jatkoa, pöydälle, pöydältä, siirretty, palautettu, jatkuu,
  jatko, sivu]
procedural: [hyväksyminen, hyväksyntä, päätös, päättäminen, käsittely, keskustelu, ehdotus, esitys, tarkistettu,
  muutettu, päivitetty, koskeva, asia, jätetty]
verbalEndings: [a, ä, aa, ää, minen, misen, mista, mistä, misesta, misestä, aminen, äminen, us, ys, u, y, o, ö, nta,
  ntä, nti, kiminen, kinta, taminen, tus, nus]
itemParts: [keskustelu, käsittely, puheenvuorot, äänestys, päätös, päätösehdotus]
measures: [asemakaava, lakiehdotus]
bodyMeasures: [päätöslauselma]
measureLeads: [(hyväksyä|hyväksyi|hyväksyttiin), ehdotus]
measureChanges: [muuttaminen, muuttaa, muutos, kumo*]
firstReading: ['(ensimmäinen|1.) (käsittely|lukeminen)', '(ensimmäisessä|1.) käsittelyssä']
secondReading: ['(toinen|2.) (käsittely|lukeminen)', '(toisessa|2.) käsittelyssä']
lastReading: ['(kolmas|3.|ainoa) käsittely', '(kolmannessa|ainoassa) käsittelyssä']
parties: [kokoomus=kok, keskusta=kesk, perussuomalaiset=ps, vihreät=vihr, vasemmistoliitto=vas,
  kristillisdemokraatit=kd, sosialidemokraatit=sdp=sd]
spellings: [w=v]
minutes: [pöytäkirja]
approving: [hyväksyttiin, tarkastaminen, edellisen, kokouksen, pidetyn]
otherMinutes: [suljetun, tiedoksi, peruttu]
