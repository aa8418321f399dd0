# Spanish: closed business and personal data. Keys: extractors/languages/access-words.ts.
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
denials: [(mantener|mantengan|dejar|dejen) (la puerta cerrada|las puertas cerradas)]
everyday: [reservado, reservada]
classified: [acceso, carácter, anexo*, informe*, expediente*, asunto*, sesión]
intended: [propon*, propuesta, acuerda, acordó, será]
later: [más (tarde|adelante), al final de la sesión]
immediate: [ahora, inmediatamente, seguidamente, abandon*]
onwards: [a partir de*, desde, tras, después, antes]
itemWords: [punto, puntos]
rangeWords: [a, al]
idLabels: [dni, d.n.i, n.i.e, nie, nif, n.i.f, 'documento [nacional] de identidad', cédula, curp, pasaporte,
  'número de [la] seguridad social']
phoneLabels: [tel, tfno, teléfono*, móvil, celular]
phoneCountries: [es, mx]
genitives: []
