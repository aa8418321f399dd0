# English: general words. Keys: extractors/languages/word-lists/general-words.ts.
functionWords: [the, of, and, to, in, that, was, for, be, 'on', is, by, with, at, as, were, this, a, an, are, from, not,
  it, will, has, have, which, or, been, would, they, he, she, their, meeting, motion, approved]
abbreviations: [re, a.k.a, al, approx, apt, asst, atty, ave, bldg, blvd, capt, ald, com, comm, commr, supv, sgt, lt,
  cllr, cllrs, co, corp, cr, crs, ct, dept, dir, dr, e.g, est, esq, etc, ext, fig, ft, gov, hon, hrs, hwy, i.e, inc, jr,
  ltd, m, messrs, min, mr, mrs, ms, mt, 'no', nos, op, p, para, pp, prof, r, rd, ref, rep, res, rev, rm, s, sec, sq, sr,
  st, supt, treas, u.s, v, vs, vol, jan, feb, mar, apr, aug, sept, oct, nov, dec, a.m, p.m]
leadingWords: [the, The, of, by, from, with, a, No., Nos., Mr., Mrs., Ms., Cllr, Cllr., Messrs., approx., e.g., i.e., $,
  £]
dateOrder: null
extraMonths: {jan: 1, feb: 2, mar: 3, apr: 4, jun: 6, jul: 7, aug: 8, sep: 9, sept: 9, oct: 10, nov: 11, dec: 12}
numberWords: {zero: 0, none: 0, no: 0, nil: 0, one: 1, two: 2, three: 3, four: 4, five: 5, six: 6, seven: 7, eight: 8,
  nine: 9, ten: 10, eleven: 11, twelve: 12, thirteen: 13, fourteen: 14, fifteen: 15, sixteen: 16, seventeen: 17,
  eighteen: 18, nineteen: 19, twenty: 20, thirty: 30, forty: 40, fifty: 50}
hours: []
hourParts: {}
and: [and, '&']
neither: [neither]
denials: ['no', none, nor, '*n''t']
nor: [nor]
that: [that]
none: [none, nil, n/a, no one, '-', none.]
page: [page, p.]
continued: [continued, cont., cont'd, cont’d, contd.]
trackedChanges: [deleted, formatted]
otherWords: [presenter, wards, affected, author]
