# Spanish: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (aprobación|aprobar|aprueba|aprueban|aprobó|aprobad*|ratifica*)
  approved: (aprobad*|aprueba|aprueban|aprobó)
  meeting: (sesión|sesiones|reunión|asamblea|junta|pleno)
conduct: [(levanta|levantó|levantar|suspende|suspender|reanuda|reanudar|cierra|clausura) la (sesión|reunión|asamblea),
  receso, cuarto intermedio, a puerta cerrada, sesión (secreta|reservada), cierre del debate,
  (cuestión|moción) de orden,
  '(declaración|ratificación|ratificar|apreciación|declarar|aprobar|aprobada|aprueba|ratifica) [de] [la] urgencia',
  pronunciamiento … urgencia, (justificar|excusar|justifica*) (la|las|su) (ausencia*|inasistencia*),
  'dispensa* [de] la lectura']
besides: [y (aprobar|autorizar|adjudicar|conceder)]
formalities: [(acta|actas) … <approved>, (acta|actas) de … <meeting> … <approved>,
  '(acta|actas) [de la|de las] [<meeting>] (anterior|anteriores)', '<approve> [del|el] orden del día',
  orden del día … <approved>, '<approve> [de] la agenda',
  (president*|secretari*|moderador*) de (la|esta) (sesión|asamblea|reunión|mesa),
  (escrutador*|mesa de edad|interventores del acta), '(firmar|firma del) [el] acta',
  (existe|hay|verificación del|comprobación del|constatación del) (quórum|cuórum), válidamente constituida,
  (inclu*|retira*|incorpora*) … (en el|del|al) orden del día,
  '(alterar|modificar|alteración del|modificación del) [el] orden del día',
  (próxima|siguiente) <meeting> (será|se celebrará|tendrá|se fija|el), fecha de la (próxima|siguiente) <meeting>,
  calendario de (sesiones|reuniones), '<approve> [*] [*] [*] (del|el|las) (acta|actas)', '<approve> [de] (acta|actas)',
  'aprobación, … (acta|actas)']
business: [presupuest*, cuentas, factura*,
  acta de (recepción|replanteo|deslinde|inspección|arqueo|entrega|precios|ocupación|cesión|la mesa),
  agenda (21|2030|urbana), (a|en|para) la (próxima|siguiente), (en|al|en el) acta]
topics: [acta, actas, orden del día, quórum, (próxima|siguiente) <meeting>, apertura,
  (pase|lista) de (lista|asistencia)]
fillers: [<approve>, <meeting>, lectura, borrador*, anterior*, última, ordinaria*, extraordinaria*, general, celebrada*,
  fecha, día, procede, caso, firma, pasado]
lists: [todos los (puntos|asuntos)]
amendments: [enmienda*, contrapropuesta*]
amended: [(con|incluida|incorporada|incorporando|incluyendo) … enmienda*, (enmendad*)]
statutes: [estatuto*, estatutaria*]
readings:
  - later: [(fija*|señala*|convoca*|pasa*) … (segundo|segunda) (debate|lectura), (segundo|segunda) (debate|lectura) (tendrá|será|se celebrará)]
  - final: [definitiv*]
  - third: [(tercer|tercera) (debate|lectura)]
  - second: [(segundo|segunda) (debate|lectura)]
  - first: [(primer|primera) (debate|lectura)]
