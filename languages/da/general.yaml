# Danish: general words. Keys: extractors/languages/word-lists/general-words.ts.
functionWords: [og, at, det, er, til, en, af, på, der, med, for, som, den, ikke, de, har, blev, fra, om, et, var, vil,
  være, kan, efter, bliver, også, eller, ved, samt, skal, kl, møde, mødet, hvor, herunder, godkendt, punkt, nye, ingen]
abbreviations: [alb, andr, edv, ferd, frd, henr, johs, laur, ludv, nic, rasm, soph, theod, vald, wilh,
  chr, joh, th, vilh, fr, kristj, adm, afd, ang, bl.a, ca, co, d, d.d, dir, dok, dr, evt, f, f.eks, fa,
  gdr, murerm, fx, ff, hhv, hr, incl, inkl, ekskl, jf, jr, jnr, j.nr, kap, kl, kr, lign, lejl, m, m.fl, m.m, m.v, matr,
  max, maks, mht, mia, mio, min, nr, nuv, o, o.a, o.l, omk, p.g.a, pct, pga, pkt, pr, ref, s, sagsnr, sek, sml, st, stk,
  suppl, tlf, vedr, v, vs, årg, ad, alm, aug, dec, feb, jan, okt, sept, nov, apr, t.o.m, ift, iht]
leadingWords: [nr., Nr., jf., kl., kr., ca., pkt., pr., vedr., bl.a., f.eks., inkl., ekskl., hr., d., af, samt]
dateOrder: dmy
extraMonths: {jan: 1, feb: 2, febr: 2, mai: 5, septbr: 9, october: 10, octbr: 10, oktbr: 10, novbr: 11, decbr: 12,
  mar: 3, apr: 4, jun: 6, jul: 7, aug: 8, sep: 9, sept: 9, okt: 10, nov: 11, dec: 12}
numberWords: {nul: 0, en: 1, et: 1, én: 1, ét: 1, to: 2, tre: 3, fire: 4, fem: 5, seks: 6, syv: 7, otte: 8, ni: 9,
  ti: 10, elleve: 11, tolv: 12, tretten: 13, fjorten: 14, femten: 15, seksten: 16, sytten: 17, atten: 18, nitten: 19,
  tyve: 20, tredive: 30, fyrre: 40, halvtreds: 50}
hours: []
hourParts: {}
and: [og, samt]
neither: [hverken]
denials: [ingen, intet, ej]
nor: [eller]
that: [at]
none: [ingen, intet, '-', ikke registreret, n/a]
page: [side, s.]
continued: [fortsat, forts.]
trackedChanges: [slettet, formateret]
otherWords: [sagsinitialer, kompetence, kompetenceudvalg, beslutningskompetence, behandlingsform]
