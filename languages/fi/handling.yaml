# Finnish: earlier handling, referrals and tasks. Keys: extractors/languages/word-lists/handling-words.ts.
history:
  - body: [toimielin, käsittelijä, päättäjä, lautakunta]
  - date: [päivämäärä, kokouspäivä, kokouspäivämäärä, päätöspäivä]
  - number: [pykälä, '§', asianro, asia]
referred: [
  '(lähetetään|lähetettiin|siirretään|siirrettiin|palautetaan|palautettiin|saatetaan|saatettiin) [asia] [edelleen|uudelleen]',
  (esittää|esitetään|esitti), '(lähettää|lähetti|siirtää|siirsi) [asian]', asia tiedoksi, valmisteltavaksi,
  pyydetään lausunto, '(viedään|vietiin) [asia]']
dateLinks: [kokoukseen, kokouksessa, kokouksessaan, pidettävään kokoukseen, pidettävässä kokouksessa, viimeistään]
actions:
  - text: [tehtävä, toimenpide, toimenpiteet, tehtävät, mitä, asia, toimi, jatkotoimenpide]
  - responsible: [vastuuhenkilö, vastuu, vastuutaho, vastaa, kuka, vastuussa, tekijä, vastuuhlö, vastuuhenkilöt]
  - deadline: [määräaika, aikataulu, milloin, takaraja, dl, deadline, mennessä, valmis, ajankohta]
tasked: [velvoitettiin, velvoitetaan, valtuutettiin, valtuutetaan, pyydettiin, pyydetään, sai tehtäväksi,
  saa tehtäväksi, lupasi, lupautui, sitoutui, annettiin tehtäväksi, annetaan tehtäväksi, kehotettiin, kehotetaan]
taken: [selvittää, hoitaa, ottaa yhteyttä, tekee, laatii, kysyy, valmistelee, lähettää, varaa, kutsuu, tarkistaa,
  ottaa selvää, huolehtii, vastaa, pyytää tarjouksen, pyytää tarjoukset, kokoaa, päivittää, järjestää]
assigning: []
nobody: [päätettiin, päätetään, sovittiin, sovitaan, asia, se, tämä, joka, jotka, ne, me, hän, kaikki, jos, kun, esitys,
  ehdotus, päätös, kokous]
deadlines: [mennessä, viimeistään, ennen, määräaika, asti, saakka]
