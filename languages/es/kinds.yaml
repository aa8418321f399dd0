# Spanish: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [minuta, resumen de la reunión, notas de la reunión]
notes: [notas]
notices: [convocatoria, citación, invitación]
papers: [informe, memoria, presupuesto*, cuentas anuales, balance, boletín, circular, carta, estatutos, reglamento,
  ordenanza, propuesta, moción, anexo, nota de prensa, comunicado, bando, solicitud, presentación, plan]
business: [aprobación, aprobar, lectura, ratificación, anterior, anteriores, última,
  '(fecha|tipo) [de] [la] convocatoria']
tasks: []
summons: [se (convoca|le convoca|les convoca|cita), (le|les|os) (convoco|convocamos|invitamos), queda* convocad*,
  se celebrará, tendrá lugar, ruega su asistencia]
letters: [estimad*, querid*, atentamente, 'un [cordial] saludo', saludos cordiales, 'asunto:', 'enviado:']
drafts: [(propuesta|propuestas) de (acuerdo*|resolución), proyecto* de acuerdo*, se propone]
presence: [asistentes, asisten, asistieron, ausentes, 'presentes:', excusa* su, no asiste*, concurren]
proceedings: [(se levanta|se levantó|levantó|levanta) la (sesión|reunión), se (reúne|reúnen|reunió|reunieron),
  (abrió|abre|declara abierta) la sesión, no habiendo más asuntos, sin más asuntos,
  da por (terminada|finalizada|concluida)]
reported: [por unanimidad, por mayoría, (se acordó|se aprobó|acordó|aprobó|acordaron|se acuerda|se aprueba),
  (queda|quedó|fue|es) (aprobad*|elegid*|rechazad*), sometid* … votación, votos a favor]
cancelled: [cancelada, cancelado, desconvocada, no se celebró, no se celebra]
signatures: [doy fe, vº bº, v.º b.º, visto bueno, certifico, la presente acta]
abbreviations: []
archives: [archivo, histórico*, anterior*, antiguo*, antigua*]
more: ['(ver|mostrar|cargar) más [resultados]',
  entradas anteriores, '[página] siguiente']
