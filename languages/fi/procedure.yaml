# Finnish: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (hyväksy*|vahvist*|tarkast*|tarkist*)
  agenda: (esityslist*|työjärjesty*|asialist*)
  officer: (pöytäkirjantarkastaj*|pöytäkirjan tarkastaj*|pöytäkirjantarkistaj*|ääntenlaskij*|ääntenlaskija*)
conduct: [(päätti|päätettiin|keskeytti|keskeytettiin|avasi|avattiin) (kokouksen|kokous),
  kokous (päättyi|päätettiin|keskeytettiin|avattiin), kokoustau*, neuvottelutau*, suljetuin ovin, keskustelun päättämi*,
  menettelytapaehdotu*, (läsnäolo-|läsnäolo|puheoikeu*|läsnäolo-oikeu*) (ja|myönnettiin)]
besides: [(esitys|päätösehdotus|ehdotus) hyväksyttiin, hyväksyttiin (esitys|päätösehdotus)]
formalities: ['edellis* [kokouksen|kokousten] pöytäkirj*', '<approve> [*] [*] pöytäkirja', pöytäkirjan <approve>,
  'pöytäkirja [*] <approve>', '<approve> [*] [*] <agenda>', '<agenda> [*] [*] <approve>', <officer>,
  kokouksen (puheenjohtaj*|sihteer*|järjestäytymi*|laillisuu*),
  (laillisesti|sääntöjen mukaisesti) (koolle|koollekutsu*|kokoon), päätösvaltai*,
  (ottaa|otettiin|lisättiin|poistettiin|poistaa) … (esityslistalle|esityslistalta|lisäasiana), seuraava kokous,
  seuraavan kokouksen (aika|ajankoh*), (kokousaikataulu*|kokousajat|kokouspäivät), laillisuus, laillisuuden,
  (kokous|kokouksen) lailliseksi, edellinen pöytäkirja]
business: [talousarvio*, tilinpäätö*, vastuuvapau*, (seuraavaan|seuraavassa) kokoukse*, pöytäkirjan liitte*,
  pykälän osalta]
topics: [<agenda>, kokouksen (avaus|avaaminen|päättäminen|päätös), järjestäytyminen kokoukseen, nimenhuuto]
fillers: [<approve>, kokou*, toteaminen, valinta]
lists: [kaikki (asiat|kohdat)]
amendments: [muutosehdotu*, vastaehdotu*, muutosesity*, vastaesity*, lisäysehdotu*, lisäysesity*]
amended: [muutettuna, (muutosehdotuksen|muutosesityksen|vastaehdotuksen|vastaesityksen) mukai*,
  (pohjaehdotu*|pohjaesity*|päätösehdotu*) … (hyväksy*|voitti)]
statutes: [sääntömuuto*, sääntöjen]
readings:
  - final: [lopullis*]
  - second: [(toinen|toisessa) käsittely*]
  - first: [(ensimmäinen|ensimmäisessä) käsittely*]
