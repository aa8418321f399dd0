# Spanish: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(copia|versión)'
ambiguous: [reservado, reservada, secreto]
itemMarkers: [(punto|asunto) (reservado|confidencial|secreto)]
markers: [estrictamente confidencial, no pública]
closedParts: [(sesión|parte|acta) (secreta|reservada|no pública|privada|confidencial|cerrada|a puerta cerrada),
  (asuntos|puntos) (reservados|confidenciales)]
openParts: [(sesión|parte) pública]
mentions: [(solo|sólo) para uso interno, (punto|acuerdo) no se publica*, (sesión|reunión|debate) … cerrad* al público,
  puerta cerrada, puertas cerradas, sesión (secreta|reservada|no pública|privada|cerrada),
  carácter (reservado|confidencial|secreto), 'sin [la] [presencia de|presencia del] público', (es|son) confidencial*,
  declara* secreto,
  (deliber*|debat*|trat*|consult*|discut*|reún*|reun*) … (en privado|reservadamente|confidencialmente|de (forma|manera) (reservada|confidencial|privada)),
  (exent*|excluid*) de (publicidad|publicación), '(debate|deliberación) [y votación] (secret*|reservad*)',
  '(art|artículo)[.] 18.1 de la (constitución|ce)', (clasificad*|declarad*) como (reservad*|confidencial*)]
restrictions: [
  (punto|contenido|texto|apartado) … (omite|omitido|suprime|suprimido|eliminado|excluido) (en|de) la <copy>,
  se (omite|suprime) … (en|de) la <copy>, acta (separada|aparte) … (exclusivo|restringido|solo|sólo),
  no se (reproduce|transcribe) el (contenido|debate), (trata|trató|tratado) en forma reservada,
  (invitados|asistentes) que abandonen la sala]
recesses: [(se retira*|se retiró) … (en privado|reservadamente|confidencial*|abogad*|letrad*),
  (receso|suspende|suspendió|cuarto intermedio) … (en privado|reservadamente|confidencialmente)]
returns: [regres*, reanud*, vuelve*, volvió, volvieron]
wholeDocument: [(esta|la presente) acta es (confidencial|reservada|secreta)]
closing: [público que (abandone|salga), (continúa|continuó|prosigue) sin … público,
  (continúa|continuó|continuar|pasa|pasó|pasar|prosigue|constituye) … (puerta cerrada|sesión secreta|sesión reservada),
  declara* secreta la sesión, desaloj* (la sala|al público|el salón), público (abandona|abandonó)]
reopening: ['(reanuda|reanudó|reabre|reanudación de|vuelve a) [la] sesión pública', sesión vuelve a ser pública,
  readmite al público]
hypothetical: [no se, cuando, antes]
following: [(siguiente*|restantes|demás) (punto*|asunto*), (punto*|asunto*) (siguiente*|restantes), 'resto de[l]']
thisItem: [este (punto|asunto)]
exceptions: [no hubo sesión (secreta|reservada)]
denials: [(mantener|mantengan|dejar|dejen) (la puerta cerrada|las puertas cerradas),
  'parte (cerrada|privada|reservada) (de|del) [la] (calle|camino|carretera|vía)']
everyday: [reservado, reservada]
classified: [acceso, carácter, anexo*, informe*, expediente*, asunto*, sesión]
intended: [propon*, propuesta, acuerda, acordó, será]
later: [más (tarde|adelante), al final de la sesión]
immediate: [ahora, inmediatamente, seguidamente, abandon*]
onwards: [a partir de*, desde, tras, después, antes]
resumptions: [
  '(reanuda|reanudó|reanudar|reanudamos|retoma|retomó|reabrió|restablece|vuelve a|volver a|volvió a|regresa a) [la] (sesión|reunión) (pública|abierta)',
  '(reanuda|reanudó|continúa|continuó|prosigue) [la sesión|la reunión] (en público|en sesión pública|con carácter público|a puerta abierta|de forma pública)',
  (sesión|reunión) pública se (reanuda|reanudó|reabre),
  (levanta|levantó) el (secreto de la sesión|carácter (secreto|reservado) de la sesión),
  (finaliza|finalizó|concluye|concluyó|termina|terminó|fin de) la sesión (secreta|reservada|a puerta cerrada) y se (reanuda|reanudó),
  público (vuelve a entrar|volvió a entrar|regresa a la sala|es readmitido|fue readmitido),
  (reabren|reabrieron|abren de nuevo) las puertas]
expected: [previst*, podrá, prevé]
requests: [pide, pidió, piden, solicit*, sugiere, sugirió, exige, exigió, quiere, quería, desea, debería, se niega]
granted: [a solicitud]
reservations: [pero, después, tras, en cuanto, una vez]
closedWords: [confidencial*, reservad*, secret*, privad*, cerrad*, '[a] puerta cerrada', no públic*]
publicWords: ['[sesión] (público|pública|abierta|abierto)']
negatives: ['no']
publicVersions: ['[esta es la] (versión|edición|copia|acta) (pública|publicada|no confidencial|para [su] publicación)']
removals: [omitid*, suprimid*, eliminad*, sin]
legends: [leyenda]
marked: [marcad*, señalad*, asterisco, significa]
beforehand: ['(antes de|previamente a|previo a|con anterioridad a) [la|iniciar la] (sesión|reunión)', antes del pleno,
  previamente, con carácter previo, precedida (de|por)]
ownMeeting: [(esta|este) (sesión|reunión|es|documento), acta, siguiente*, celebrar]
minutesApproved: [acta de la (sesión|reunión) (secreta|reservada|a puerta cerrada) … (es|fue|queda) aprobada,
  (aprobación del|aprueba el|aprobó el|aprobar el) acta de la (sesión|reunión) (secreta|reservada|a puerta cerrada)]
minutesImplied: []
itemWords: [punto, puntos]
rangeWords: [a, al]
idLabels: [dni, d.n.i, n.i.e, nie, nif, n.i.f, 'documento [nacional] de identidad', cédula, curp, pasaporte,
  'número de [la] seguridad social']
phoneLabels: [tel, tfno, teléfono*, móvil, celular]
codeLabels: [cif, nif, cuenta, factura, expediente, expte, partida, póliza, siniestro, contrato, parcela, finca, catastral,
  referencia, registro, iban]
phoneCountries: [es, mx]
genitives: []
starts: ['inicio [a las]']
ends: ['[y] (fin|finalizada) [a las]']
