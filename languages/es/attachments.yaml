# Spanish: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [anexo, anexo nº, anexo n.º, apéndice, adjunto, documento anexo, documento nº]
open: [público, pública]
closed: [confidencial, reservado, reservada, no público]
items: ['[al|del] punto [nº|n.º] #']
files: [archivo, documento]
dated: [fechado, fecha]
titleHeads: [título, nombre, descripción, documento]
columnHeads: [material, materiales]
notListed: [ninguno, no hay, sin anexos, no procede, ver todos los anexos, verbal]
attached: [(se|que se) (adjunta|adjuntan|acompaña|acompañan|anexa|anexan|une|unen|incorpora como anexo),
  (adjunto|adjunta|adjuntos|adjuntas|anexo|anexa|anexos) (a la presente|al presente|al acta|a esta acta|a este acta|como anexo),
  (figura|figuran|consta|constan|queda|quedan|recoge|recogen) (como anexo|en el anexo|unido* como anexo|anexo),
  como (anexo|documento adjunto), '(está|están|queda|quedan) [unido*|incorporado*] (adjunto*|anexo*|anexado*)']
bracketed: [adjunto, adjunta, se adjunta, 'anexo [nº] [#]', anexo i, anexo ii, ver anexo, 'ver anexo [#]', véase anexo,
  según anexo, se acompaña]
attachedBefore: [
  'se (adjunta|adjuntan|acompaña|acompañan|anexa|anexan) [a la presente|al acta|al presente|como anexo|a este acta]',
  adjunto se remite, como anexo (figura|se incluye|se incorpora|consta)]
pointers: [ver (documento|informe|tabla) (adjunto|anexo), véase el]
mentions: ['(ver|véase|según|conforme al) anexo [nº] #', 'anexo [nº] #', 'anexo [nº] (a|b|c|d|e|f|i|ii|iii|iv|v|vi)']
elsewhere: ['como anexo (al|del|a los|a la) (contrato|convenio|estatutos|reglamento|ordenanza)']
negations: ['no', sin, deberá, deberán]
verbs: [es, son, era, fue, fueron, ha, han, sido, se, que, cual, cuales, será, serán, adjunta, adjunto, adjuntan,
  acompaña, figura, consta, queda, ver, según, cuyo, cuya, está, están, como]
actives: [se (presenta|expone|conoce|distribuye|entrega|remite), presenta, presentó, expone, lee, leyó, da lectura a,
  aprueba, aprobar, aprobó, entrega, entregó, explica, somete, remite, distribuye, informa de, muestra, adopta, acepta,
  firmar, suscribir]
stops: [para, sobre, relativo, relativa, relativos, con, en, correspondiente, donde]
makers: [por, de parte de, elaborado por, redactado por, presentado por]
lead: [copia de, una copia de, copia del, el, la, los, las, un, una, lectura de, texto de, del, de la]
articles: [el, la, los, las, un, una, su, sus]
joining: [de, para, sobre, con, 'y', por]
pronouns: [éste, este, esta, esto, estos, ello, ellos, él, ella, lo, la, los, las, que, cual, quien, nosotros, le, se,
  aquí, misma, mismo, los mismos]
pages: ['{number} (páginas|página|págs.|folios|hojas)']
