# Portuguese: general words. Keys: extractors/languages/word-lists/general-words.ts.
functionWords: [que, não, em, para, com, uma, um, ao, aos, na, 'no', nas, nos, pela, pelo, pelos, pelas, foi, se, sua,
  seu, mais, como, à, às, também, são, ser, num, numa, esta, este, por, os, as, foram, sendo, mesmo, reunião, ou, até,
  já, há, isso, isto, ele, ainda, quando, sobre, entre, sem, nesta, neste, desta, deste, está, tem, havia, seus, suas,
  lhe, eu, muito, e, o, unanimidade, deliberou, deliberação, votos, senhor, proposta, ata, sessão, horas, ordem,
  trabalhos, municipal, nem, era, ter, qual, pois, depois, seguinte, dia]
abbreviations: [a.c, al, art, arts, av, avª, c, cap, cfr, cf, cód, d, dª, dep, deps, dir, doc, dr, dra, drª, dr.ª, dto,
  ed, eng, eng.º, engª, engº, eng.ª, esq, etc, ex, exa, exas, ex.ª, exma, exmo, exmos, exmas, fl, fls, fr, h, i.e, ilm,
  ilmo, inc, lda, ldª, ltda, lic, m, máx, mín, min, 'n', n.º, nº, n.ºs, nºs, nr, obs, p, p.ex, pág, págs, pag, par, pç,
  prof, profª, prof.ª, pres, proc, r, ref, refª, reg, s, s.a, sa, séc, sr, sra, sres, srs, srª, srªs, sr.ª, sto, sta,
  tel, telef, tlf, ten, v, v.exa, v.g, vol, vs, arq, arqt, jan, fev, mar, abr, mai, jun, jul, ago, set, out, nov, dez,
  estr, urb, lt, bl, apto, apt, qd, ver, vers, verª, vereª, proc.º, procº, req, freg, conc, mun, cont, matr, mat, insc, of, dec,
  desp]
leadingWords: [Sr., Sra., Dra., nº, n.º, art., dos, uma, ao, pelo, pela, por, R$]
dateOrder: dmy
extraMonths: {jan: 1, fev: 2, mar: 3, marco: 3, abr: 4, mai: 5, jun: 6, jul: 7, ago: 8, set: 9, out: 10, nov: 11,
  dez: 12}
numberWords: {zero: 0, nenhum: 0, nenhuma: 0, um: 1, uma: 1, dois: 2, duas: 2, três: 3, tres: 3, quatro: 4, cinco: 5,
  seis: 6, sete: 7, oito: 8, nove: 9, dez: 10, onze: 11, doze: 12, treze: 13, catorze: 14, quatorze: 14, quinze: 15,
  dezasseis: 16, dezesseis: 16, dezassete: 17, dezessete: 17, dezoito: 18, dezanove: 19, dezenove: 19, vinte: 20,
  trinta: 30, quarenta: 40, cinquenta: 50, mil: 1000, cem: 100, cento: 100, duzentos: 200, trezentos: 300,
  quatrocentos: 400, quinhentos: 500, seiscentos: 600, setecentos: 700, oitocentos: 800, novecentos: 900, sessenta: 60,
  setenta: 70, oitenta: 80, noventa: 90, primeiro: 1}
hours: [horas, hora]
hourParts: {meia: 30, quarto: 15}
and: [e, '&', bem como]
neither: [nem]
denials: [nenhum*, ninguém, jamais]
nor: [nem]
that: [que]
none: [nenhum, nenhuma, ninguém, não houve, nada, não há, n/a, '-', '/', sem faltas, nada a registar]
page: [página, pág., pag., fls., folha]
continued: [continuação, continua, cont.]
trackedChanges: [excluído, eliminado, eliminou, formatado, formatou]
otherWords: [proponente, requerente, pelouro, autor, orgânica, morada]
