# Finnish: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [kokousmuistiinpanot, palaverimuistio]
notes: [muistiinpanot]
notices: [kutsu, '*kutsu']
papers: ['*kertomus', '*raportti', talousarvio*, tilinpäätös, '*suunnitelma', '*tiedote', '*kirje', säännöt,
  '*sääntö', '*ehdotus', aloite, liite, lausunto, selvitys, tarjous, valtakirja, hakemus, '*ohje']
business: [hyväksyminen, tarkastaminen, tarkastus, tarkastaj*, edellisen, edellinen, viime, valinta, laillisuus]
tasks: []
summons: [kutsutaan, kutsuu, kutsumme, tervetuloa, kokous pidetään, '*kokous järjestetään', kokoontuu]
letters: [hyvä (jäsen|osakas|asukas), hyvät, arvoisa*, ystävällisin terveisin, terveisin, 'aihe:', 'lähetetty:']
drafts: [päätösehdotu*, päätösesity*, 'ehdotus:', 'esitys:', hallitus (esittää|ehdottaa)]
presence: [läsnä, läsnäolijat, poissa, saapuvilla, osallistujat, paikalla, osallistui]
proceedings: [(avasi|päätti) kokouksen, kokous (päättyi|päätettiin|avattiin), pidettiin]
reported: [hyväksyttiin, päätettiin, päätti, merkittiin, valittiin, todettiin, hylättiin, myönnettiin, vahvistettiin,
  keskusteltiin, jätettiin pöydälle, yksimielisesti]
cancelled: [peruttu, peruttiin, peruutettu, peruutettiin, ei pidetty]
signatures: [pöytäkirjan vakuudeksi, vakuudeksi, 'pöytäkirja [on] tarkastettu', otteen oikeaksi,
  tarkastettu ja hyväksytty]
abbreviations: [ptk, pk]
archives: [arkisto*, '*arkisto', vanhemm*, vanhat, aiemm*, aikaisemm*, edellis*]
more: ['(näytä|lataa) (lisää|kaikki)',
  'seuraava [sivu]']
