# Finnish: general words. Keys: extractors/languages/word-lists/general-words.ts.
# Listed twice, and so counted twice in language detection: sekä.
functionWords: [ja, 'on', ei, se, että, oli, ovat, olivat, myös, sekä, tai, kun, joka, jotka, jonka, mukaan, kanssa,
  asia, asian, asiaa, kokous, kokouksen, päätös, päätti, päättää, päätettiin, hyväksyttiin, hallitus, olla, ollut,
  mutta, niin, hän, tämä, tämän, voi, sen, ole, mitä, vuoden, vuonna, esittää, kunnan, kaupungin, kaupunginhallitus,
  klo, puheenjohtaja, jäsen, joita, sitä, siitä, jälkeen, ennen, sekä, merkittiin, todettiin, pöytäkirja, pöytäkirjan,
  esitys, euroa, eli, joiden, ollaan, olevan, kuin, vain, ettei, eikä, koska]
abbreviations: [alk, as, ao, em, ent, esim, et, henk, hlö, huom, ilm, ins, inv, jne, joht, jr, kl, klo, ko, kok, krs,
  ks, kpl, l, lk, ltk, m, max, milj, min, mm, mrd, muut, 'n', nk, 'no', nro, ns, os, oto, p, pj, po, pros, puh,
  puh.joht, puheenjoht, pvm, ref, s, siht, so, st, sv, t, tark, tms, tri, ts, ty, v, va, vara, vars, vast, vp, vpj, vrt,
  vs, vt, yht, ym, yms, yo, kh, kv, khall, kvalt, eur, snt, dipl, fil, kaup]
leadingWords: [nro, klo, esim., ns., sekä, että]
dateOrder: dmy
extraMonths: {tammikuun: 1, helmikuun: 2, maaliskuun: 3, huhtikuun: 4, toukokuun: 5, kesäkuun: 6, heinäkuun: 7,
  elokuun: 8, syyskuun: 9, lokakuun: 10, marraskuun: 11, joulukuun: 12, tammik: 1, helmik: 2, maalisk: 3, huhtik: 4,
  toukok: 5, kesäk: 6, heinäk: 7, elok: 8, syysk: 9, lokak: 10, marrask: 11, jouluk: 12}
numberWords: {nolla: 0, yksi: 1, yhden: 1, kaksi: 2, kahden: 2, kolme: 3, kolmen: 3, neljä: 4, neljän: 4, viisi: 5,
  viiden: 5, kuusi: 6, kuuden: 6, seitsemän: 7, kahdeksan: 8, yhdeksän: 9, kymmenen: 10, yksitoista: 11,
  kaksitoista: 12, kolmetoista: 13, neljätoista: 14, viisitoista: 15, kuusitoista: 16, seitsemäntoista: 17,
  kahdeksantoista: 18, yhdeksäntoista: 19, kaksikymmentä: 20, kolmekymmentä: 30, neljäkymmentä: 40, viisikymmentä: 50,
  yhdellä: 1, yhtä: 1, kahdella: 2, kahta: 2, kolmella: 3, kolmea: 3, neljällä: 4, neljää: 4, viidellä: 5, viittä: 5,
  kuudella: 6, kuutta: 6, seitsemällä: 7, seitsemää: 7, kahdeksalla: 8, kahdeksaa: 8, yhdeksällä: 9, yhdeksää: 9,
  kymmenellä: 10, kymmentä: 10}
hours: []
hourParts: {}
and: [ja, sekä]
neither: [kumpikaan]
denials: [eikä, ettei, emme]
nor: [eikä]
that: [että]
none: [ei, ei ole, ei ketään, ei poissaolijoita, ei ollut, '-', ei liitteitä]
page: [sivu, s., sivunro]
continued: [jatkuu, jatkoa]
trackedChanges: [poistettu, poisti, muotoiltu, muotoili]
otherWords: [toimeksianto, yhteyshenkilö, hanke]
