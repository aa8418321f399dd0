# Norwegian: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [vedlegg, vedlegg nr., vedlegg nr, bilag, appendiks, saksdokument]
open: [offentlig, offentleg, åpen, åpent, open]
closed: [unntatt offentlighet, unnateke offentlegheit, u.off., u.off, unntatt, lukket, ikke offentlig, ikkje offentleg,
  fortrolig, gradert, konfidensielt]
items: ['[til|ad] (sak|punkt|pkt.) [nr.] #']
files: [fil, dokument]
dated: [datert, dato]
titleHeads: [tittel, dokumenttittel, navn, beskrivelse, dokument]
columnHeads: [underlag, sakspapirer, materiell]
notListed: [ingen, ingen vedlegg, ikkje vedlegg, se alle vedlegg, vis vedlegg, vedleggsliste, saksdokumentene er utlagt,
  saksdokumentene ligger *, se vedlegg, muntlig*]
attached: [
  '(er|var|ble|vart|blir|følger|fylgjer|ligger|ligg) [også] (vedlagt|vedlagte|ved|som vedlegg|vedlagt protokollen|vedlagt saken)',
  vedlegges, leggast ved, legges ved, vert lagt ved, (følger|fylgjer|følgjer) (vedlagt|som vedlegg),
  vedlagt (protokollen|referatet|møteboka|saken|saka|innkallingen)]
bracketed: [vedlagt, vedlegg, se vedlegg, sjå vedlegg, vedlagte, følger vedlagt, 'vedlegg [nr.] [#]',
  'se vedlegg [nr.] [#]']
attachedBefore: [vedlagt (er|følger|ligger|fylgjer), 'vedlagt:', som vedlegg (følger|er|ligger)]
pointers: [se (vedlagte|vedlagt), sjå vedlagte, jf. vedlagte, jfr. vedlagte, i (henhold til|hht) vedlagte,
  viser til vedlagte, '(i|på|av|med|ifølge) [den|det|de|dei] (vedlagte|vedlagde)']
mentions: ['(se|sjå|jf.|jfr.|jamfør|ref.) vedlegg [nr.] #', 'vedlegg [nr.] #',
  (vedlegg|bilag) (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['(vedlegg til|vedlegges|vedlagt) (*kontrakten|*avtalen|*vedtektene|*forskriften|*reglementet|*håndboken)']
negations: [ikke, ikkje, uten, utan, vil bli]
verbs: [er, var, ble, blei, vart, blir, vert, har, hadde, vil, skal, kan, som, der, vedlegges, vedlagt, følger, fylgjer,
  følgjer, ligger, ligg, godkjent, fremgår, framgår, foreligger, også, legges]
actives: [la fram, la frem, legger fram, legger frem, gjennomgikk, gjennomgår, gikk gjennom, presenterte, presenterer,
  delte ut, fremla, framla, fremlegger, leste opp, viser til, viste til, sendte, utarbeidet]
stops: [for, om, vedrørende, til, med, angående]
makers: [av, ved, v/, fra, frå]
lead: [drøfting av, kopi av, gjennomgang av, et, en, ei, eit, ein, utkast til, forslag til]
articles: [en, et, ei, ein, eit, sin, sitt, sine, den, det, de, dei]
joining: [av, for, til, om, fra, frå, med, og]
pronouns: [den, det, de, dei, denne, dette, disse, desse, jeg, eg, han, hun, ho, vi, som, der, ovenstående, følgende]
pages: ['{number} (sider|side)']
