# Swedish: general words. Keys: extractors/languages/word-lists/general-words.ts.
# Listed twice, and so counted twice in language detection: enligt, att.
functionWords: [och, att, det, är, som, för, på, med, av, till, den, inte, har, om, ett, en, var, från, kan, ska, skall,
  vid, eller, också, även, efter, blir, blev, blivit, sig, när, enligt, genom, samt, dessa, detta, finns, skulle, mötet,
  möte, beslutar, ordförande, protokoll, protokollet, nästa, inga, ingen, vara, varit, hade, mellan, där, kl, beslut,
  enligt, någon, inom, att]
abbreviations: [chr, joh, th, vilh, kristj, ang, avd, bif, bil, bl.a, ca, dir, dnr, d.v.s, dvs, dr, e.d, e.dyl, eg,
  ekon, el, em, enl, ers, etc, ev, exkl, f, f.d, f.k, f.m, f.n, f.ö, f.v.t, fm, ff, fr, fr.o.m, forts, försl, h, incl,
  inkl, jfr, jr, kap, kkr, kl, kr, kv, led, m, m.a.o, m.fl, m.m, m.h.t, max, mån, med, milj, min, mkr, mom, mrd, nr,
  nästk, o, o.d, o.dyl, o.s.v, obs, osv, ordf, p, p.g.a, pga, prel, prof, prot, proc, ref, resp, s, s.k, sek, sekr,
  sign, sid, sms, st, stf, s.t.f, t, t.ex, t.f, t.h, t.o.m, t.v, tel, tf, tfn, tjg, tkr, tr, u.a, uppl, v, v.ordf, vd,
  vice ordf, vpl, å, åk, årg, öv, jan, feb, febr, mars, apr, aug, sept, sep, okt, nov, dec]
leadingWords: [nr., kl., ca., enl., bl.a., t.ex., inkl., exkl., av, från, enligt, samt]
dateOrder: ymd
extraMonths: {jan: 1, feb: 2, febr: 2, mar: 3, apr: 4, jun: 6, jul: 7, aug: 8, sep: 9, sept: 9, okt: 10, nov: 11,
  dec: 12}
numberWords: {noll: 0, ingen: 0, inga: 0, en: 1, ett: 1, två: 2, tre: 3, fyra: 4, fem: 5, sex: 6, sju: 7, åtta: 8,
  nio: 9, tio: 10, elva: 11, tolv: 12, tretton: 13, fjorton: 14, femton: 15, sexton: 16, sjutton: 17, arton: 18,
  nitton: 19, tjugo: 20, trettio: 30, fyrtio: 40, femtio: 50}
hours: []
hourParts: {}
and: [och, samt, o]
neither: [varken]
denials: [ingen, inget, inga, icke]
nor: [eller]
that: [att]
none: [ingen, inga, inget, ingenting, '-', '---', saknas, vakant, n/a]
page: [sida, sid, sid., blad, s.]
continued: [forts., fortsättning]
trackedChanges: [borttaget, tog bort, formaterat, formaterade]
otherWords: [kontaktperson, sökande, anmälare, motionär, ärendetyp]
