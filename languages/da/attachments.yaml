# Danish: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [bilag, bilag nr., appendiks, vedlæg]
open: [åben, åbent, åbent bilag, offentlig, offentligt, ligger i sagen, ligger på sagen, findes i sagen]
closed: [lukket, lukkede, lukket bilag, fortrolig, fortroligt, ikke offentlig, ikke offentligt,
  tavshedspligt ikke (fraveget|ophævet), omfattet af tavshedspligt]
items: ['[til|ad|vedr.] (punkt|pkt.|dagsordenspunkt|dagsordenens punkt) [nr.] #', '(til|ad) sag [nr.] #']
files: [fil, dokument]
dated: [dateret, dato]
titleHeads: [titel, dokumenttitel, navn, beskrivelse, dokument]
columnHeads: [materiale, materialer, dokumenter]
notListed: [se alle bilag, '[der er] ingen bilag [til (sagen|punktet)]', ingen, bilagsliste, vis bilag,
  bilag til sagen ligger i sagen, application/pdf icon, 'side (i|ii|iii|iv|v|vi|vii|viii|ix|x|#)', mundtlig*]
attached: ['(er|var|blev|bliver|vil blive) [også|ligeledes|særskilt] (vedlagt|vedhæftet|vedføjet)', vedlægges,
  vedhæftes, særskilt vedlagt, '(vedlagt|vedhæftet) [som] (bilag|referatet|dette referat|nærværende referat)',
  følger som bilag]
bracketed: [vedlagt, vedhæftet, vedlægges, er vedlagt, vedlagt referatet, bilag vedlagt, 'vedlagt som bilag [nr.] [#]',
  'vedhæftet som bilag [nr.] [#]']
attachedBefore: [(vedlagt|vedhæftet) (er|findes|følger), 'som bilag [til referatet] (vedlægges|er|følger)']
pointers: [se (vedlagte|vedhæftede), jf. (vedlagte|vedhæftede),
  '(i|på|af|med|jævnfør|ifølge) [den|det|de] (vedlagte|vedhæftede)']
mentions: ['(se|jf.|jfr.|jævnfør|iflg.) bilag [nr.] #', 'bilag [nr.] #',
  (bilag|appendiks) (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['(bilag til|vedlægges|vedlagt) (*kontrakten|*aftalen|*vedtægterne|*regulativet|*reglementet|*håndbogen)']
negations: [ikke, ej, uden]
verbs: [er, var, blev, bliver, blevet, har, havde, vil, skal, kan, som, der, vedlægges, vedhæftes, særskilt, vedlagt,
  vedhæftet, godkendt, fremgår, foreligger, også, ligeledes, henvises, følger]
actives: [fremlagde, fremlægger, gennemgik, gennemgår, forelagde, forelægger, omdelte, udleverede, uddelte,
  præsenterede, oplæste, læste, aflagde, fremlagt, henviser til, henviste til, sendte, udarbejdede]
stops: [for, om, vedrørende, til]
makers: [af, ved, v/, v., fra]
lead: [drøftelse af, kopi af, gennemgang af, forelæggelse af, et, en, udkast til]
articles: [en, et, sin, sit, sine, den, det, de]
joining: [af, for, til, om, fra, med, og]
pronouns: [den, det, de, denne, dette, disse, jeg, han, hun, vi, som, der, ovenstående]
pages: ['{number} (sider|side)']
