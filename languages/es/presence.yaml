# Spanish: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(punto|puntos|asunto|asuntos) [nº|n.º] #'
absences:
  - other: [se disculp* por]
  - partial: [disculp* (su|el) retraso]
  - excused: [excusa*, excusó,
      '(excus*|justific*|disculp*) [su|la|sus|las] (asistencia|ausencia*|inasistencia*|no asistencia)',
      (ausencia*|inasistencia*) (justificad*|excusad*),
      no (pudo|pudieron|puede|pueden|ha podido|han podido) (asistir|acudir|estar presente*),
      se (excusa|excusan|excusó|excusaron),
      (excusándose|excusando)]
  - absent: [ausente*, con la* ausencia*, entre las ausencias, las ausencias (incluyeron|fueron),
      'no (asiste|asisten|asistió|asistieron|acude|acuden|acudió|acudieron) [sin excusa*]', sin (excusa*|justificar),
      no (concurre|concurren|comparece|comparecen)]
attending: [asist*, acud*, particip*, presentes, comparec*, concurr*, vino, vinieron]
away: [falt(a|an|ó|aron|ando), enferm*, de (viaje|vacaciones|baja), con licencia]
absence: []
absentee: [ausencia (de|del)]
displaced: [en (sustitución|lugar) (de|del), suplente (de|del), sustituye (a|al)]
auxiliaries: [ha, han, pudo, pudieron, podido, puede, pueden, estuvo, estuvieron, estaba, estaban, está, están, estar, a, ambos, hoy]
without: [sin, salvo, excepto, excepción (de|del), ninguno de]
alongWith: [junto (con|a), al igual que, o, ni]
but: [pero, aunque]
besides: [con, sin]
likewise: [al igual que, igualmente, tampoco, a saber]
representedBy: [(representad*|sustituid*|reemplazad*) por]
onBehalf: [de, del]
insteadOf: []
proxies: [apoderado, representado por]
visitors: [guardia civil]
titles: []
couples: ['(sr|sr.|señor) (y|&) (sra|sra.|señora)']
sentBy: [representando]
councillors: []
singleItems: ['(en|durante|para) los puntos #', '(en|durante|para) [el debate de|el tratamiento de] (este|esta) (punto|asunto|cuestión)',
  '(en|durante|para) el punto #', parte de la sesión]
resumed: [reanud*, continuación de la sesión, (segundo día|segunda jornada)]
changes:
  - departure: ['{name} (abandona|abandonó|se ausenta de|se ausentó de) la sesión (durante|en) el <item>']
  - absence: ['{name} (está|estuvo|estaba|están|estuvieron) ausente* (en|durante|para) [el|los] (<item>|este punto)',
      '{name} no (está|estuvo|estaba|estuvieron) presente* (en|durante) [el|los] (<item>|este punto)']
  - attended: ['{name} (solo|sólo|únicamente) (asiste|asistió) (al|a los) <item>']
  - missed: ['{name} no (participa|participan|participó|interviene|toma parte) en los <item>']
turns:
  - recusal: [inhib*, causa de abstención, por tener interés, conflicto de interes*]
  - arrival: ['(desde el|a partir del) punto #']
returns: [reincorpor*, regres*, vuelve, volvió]
attendedFor: ['[presente|asiste] [solo|sólo] (en|para|durante|a|de|del) [el|los]', solo, sólo]
itemWords: [(asunto|asuntos), (punto|puntos) (nº|n.º)]
inPerson: [en persona, presencial]
sitting: [(está|queda) (compuest*|formad*|integrad*)]
interests: [recus*, interés (directo|personal)]
standingOffices: [president*, secretari*]
