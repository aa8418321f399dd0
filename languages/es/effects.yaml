# Spanish: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (aprobar|conceder|otorgar|autorizar|aceptar|admitir|estimar|acceder|apoyar|ratificar|adherirse|renovar|prorrogar|subvencionar|tomar en consideración)
  grants: (aprueba|aprueban|apruebe|concede|conceden|conceda|otorga|otorgue|autoriza|autorice|acepta|acepte|admite|admita|estima|accede|apoya|ratifica)
refusing: [denegar, denegarle, deniega, deniegan, deniegue, denegó, desestimar, desestima, desestiman, desestime,
  desestimó, rechazar, rechaza, rechace, inadmitir, inadmite, declinar, oponerse, se opone, desaprobar,
  (informar|informa|dictaminar|dictamina|informado|dictaminado) … desfavorablemente,
  (emitir|emite|emitió) … (desfavorable|negativo),
  (propone*|acuerda|acordó|procede|confirma*) la (denegación|desestimación|inadmisión),
  declara* … (improcedente|inadmisible|sin lugar), 'no [se|le|procede] (<grant>|<grants>)', no (ha|haber) lugar,
  no dar lugar]
verdicts: [denegación, desfavorable]
granting: [aprobar, aprueba, aprueban, aprobó, aprobada, aprobado, conceder, concede, otorgar, otorga, aceptar,
  acepta, estimar, estima, adjudicar, adjudica, adquirir, ratificar, (informar|dictaminar) favorablemente]
acting: [autorizar, autoriza, facultar, faculta, delegar, delega, encargar, instar, solicitar, aplazar, recurrir,
  revocar, modificar, dar cuenta, toma conocimiento, quedar enterad*]
asides: [considerando, visto, vista, vistos, resultando, porque, ya que, dado que, aunque, a pesar de, tras, cuyo,
  cuya, en caso]
lookAlikes: [(derecho|faculta*|potestad|autoriza*) … (a|de|para) (rechazar|denegar),
  (conceder|aceptar|estimar) o (denegar|rechazar|desestimar), no se opone]
lapsed: [falta de tiempo, nada que informar]
contrary: [(en contra|a pesar|contra|pese) … (dictamen|informe|propuesta|recomendación)]
subordinates: [junta directiva]
forwarding: [(elevar|eleva|elevará|elevándose|remitir|remite|someter|somete|someterá|pasa) … … (al|a la),
  (sujeto|sujeta|condicionad*|pendiente|a reserva) … (aprobación|ratificación),
  para su (aprobación|ratificación|resolución), (proponer|propone|recomendar|recomienda) (al|a la),
  (deberá|debe) ser (ratificad*|aprobad*)]
competence: ['(órgano competente|órgano decisorio|órgano resolutorio|competencia|resuelve):']
informing: [para su (conocimiento|información), (dar|dará|dando) cuenta]
