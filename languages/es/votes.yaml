# Spanish: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  voices: (voto|votos|sufragios|papeletas)
motions: [(mociona|mocionó|moción de|hace la moción|presenta moción), '{names} propone[,] (secunda|secundad*)',
  'a propuesta de {names}[,] secundad*']
moving: ['propone y {names} secunda']
dropped: [(retira|retiran) (su|la) (moción|propuesta)]
unvoted: ['sin [necesidad de] votación', no se (somete|sometió) a votación, no (hubo|hay|procede) votación, no se (vota|votó)]
noMotions: []
moverBefore: [propone, mociona, mocionó, presenta la moción, hace la moción]
moverAfter: [a propuesta de, propuesto por, propuesta por, presentada por, moción de, moción presentada por,
  mocionado por, moción presentada por el grupo,
  propuesta (de|del) (d.|d|dª|dña.|dña|don|doña|sr.|sr|sra.|sra|señor|señora|grupo|concejal|concejala)]
seconderBefore: [secunda, secundó, apoya]
seconderAfter: [secundado por, secundada por, apoyada por, apoyado por]
proposals: [(la|esta|dicha) (propuesta|moción|enmienda)]
agents: [por, de]
pairAfter: []
firstPerson: [propongo, mociono]
results: []
carried: []
verdicts: []
beside:
  - fail: [(rechazad*|desestimad*) por, (propuesta|moción|enmienda) … rechazad*, no prospera, queda rechazad*,
      se rechaza]
  - tied: [empate, empatada, empatado]
  - pass: [unanimidad, unánimemente, unánime, '(por|con) [la] mayoría [absoluta|simple|de votos|de los *|cualificada]',
      por mayoria, por aclamación, (aprobad*|aprueba|aprobó) (con|por) …, 'con # votos', 'por # votos',
      con los votos (a favor|favorables), con el voto (favorable|a favor) de, '* votos (a favor|favorables)',
      con * votos a favor]
held: [votos (a favor|favorables|en contra), voto (a favor|en contra|favorable),
  (vota|votan|votó|votaron) (a favor|en contra|sí|no), sometid* … votación, abstencion*, abstención,
  resultado de la votación, votación (nominal|secreta|ordinaria|a mano alzada), se somete a votación,
  se procede a la votación, efectuada la votación, se abstiene*]
tallyLeads: [votación, resultado de la votación, resultado, votos emitidos, con el siguiente resultado, el resultado,
  sentido del voto, escrutinio, arroja el siguiente, votan a favor, votan en contra, se abstienen,
  el resultado es el siguiente, votaciones]
majorities:
  - casting-vote: [voto de calidad, voto dirimente, voto de desempate]
  - qualified: [mayoría absoluta, mayoria absoluta, mayoría cualificada, mayoría calificada, dos tercios, '2/3',
      tres quintos, tres quintas partes, mayoría reforzada]
  - unanimous: [unanimidad, unánimemente, unánime, aclamación]
  - majority: ['mayoría [simple|de votos|de los presentes|de los asistentes]', mayoria, por mayoría]
methods:
  - secret-ballot: [votación secreta, voto secreto, papeleta*, urna]
  - roll-call: [votación nominal, nominalmente, llamamiento público, voto nominal]
  - show-of-hands: [mano alzada, a mano alzada, levantando la mano, votación ordinaria]
  - electronic: [votación electrónica, voto electrónico, voto telemático, votación telemática]
  - voice: [aclamación, viva voz]
  - consent: [asentimiento]
  - written: [por escrito, voto por correo]
counts: ['(votan|votaron) a favor (los|las) {yes}', '(votan|votaron) en contra (los|las) {no}',
  'la abstención de {abstain}', 'el voto (en contra|negativo|desfavorable) de {no}',
  'el voto (a favor|afirmativo|favorable) de [los|las] {yes}',
  '(aprobad*|rechazad*|votación) (por|:) {tally}', '(por|con) {won} (voto|votos) (a|frente a) {lost}',
  '{yes} (síes|sí|votos sí) [,|y|;] {no} (noes|no|votos no) [[,|y|;] {abstain} abst*]',
  '{yes} <voices> (a favor|favorables|afirmativos|sí) [*|de los *|del *|de *] [*] [*] [,|y|;] {no} [<voices>] (en contra|negativos|contrarios|no) [[,|y|;] {abstain} abst*]',
  '{yes} <voices> (a favor|favorables|favorable|afirmativos)',
  '{no} <voices> (en contra|negativos|contrarios|desfavorables)',
  'unanimidad de [los|las] {yes} [*] [*] (presentes|asistentes|miembros|votantes|concejales|ediles)',
  '{abstain} abstencion*', '{abstain} abstención', '{abstain} <voices> en blanco', '[votos] a favor [:] {yes}',
  '[votos] en contra [:] {no}', '(abstenciones|abstención) [:] {abstain}', '{yes} a favor [,|y|;|/] {no} en contra',
  '{yes} a favor', '{no} en contra', 'sí : {yes}', 'votos afirmativos [:] {yes}', 'votos negativos [:] {no}',
  'por {yes} <voices> (contra|frente a) {no}']
counters: [voto, votos, concejales, concejal, miembros, votan, votaron]
versus: [a, contra]
subjectLeads: [a, al]
unlisted: [(asamblea|junta) general, junta de propietarios, congreso, representados, voto (delegado|ponderado|por correo),
  votos (delegados|ponderados|por correo), 'coeficiente*', 'accionista*', compromisarios, lista de asistentes, y otros,
  '{number} [*] (miembros|socios|asistentes|presentes|personas|vecinos|propietarios|delegados|votos)']
proxies: [representados, 'voto* delegado*', 'delegación de voto*']
totals: [presentes, asistentes, votantes, total, votos emitidos]
noCounts: ['{yes} votos (necesarios|requeridos|válidos|emitidos)', '{no} en contra de', 'la {abstain} abst*',
  'con {yes} voto* particular']
shares: ['(obtiene|obtienen|obtuvo|obtuvieron|recibe|recibió) [*] # voto*', '(elegido|elegida) (con|por) # voto*']
headings: [votación*, votaciones, resultado de la votación, 'resultado [votación]']
voterLeads:
  - no: [(votan|votaron|vota|votó) en contra, '(voto|votos) en contra[,] (de|del)', han votado en contra,
      (voto|votos) (contrario|contrarios|negativo|negativos|desfavorable|desfavorables) (de|del),
      con la oposición (de|del)]
  - yes: [(votan|votaron|vota|votó) a favor, '(voto|votos) (a favor|favorable|favorables)[,] (de|del)',
      han votado a favor]
  - abstain: [(se abstienen|se abstuvieron|se abstiene|se abstuvo), '(abstenciones|abstención)[,] (de|del)']
others: [resto, restantes, demás]
groupLeads: [el grupo, los grupos, el grupo municipal, los grupos municipales, grupo municipal]
options:
  - yes: [a favor, votos a favor, voto a favor, votan a favor, votos favorables, votos afirmativos, sí, afirmativos,
      favorables, votaron a favor, a favor de la propuesta, votos sí, síes, votan sí]
  - no: [en contra, votos en contra, voto en contra, votan en contra, votos negativos, votos desfavorables, 'no',
      negativos, votaron en contra, contra, votos no, noes, votan no]
  - abstain: [abstenciones, abstención, abstencion, se abstienen, se abstiene, se abstuvieron, se abstuvo]
  - blank: [en blanco, votos en blanco, votos nulos, nulos, blancos]
  - absent: [ausentes, ausente, no asisten]
  - not-voting: [no votan, no vota, no participan en la votación, no participa en la votación]
letters:
  - yes: ['s']
  - no: ['n']
spoken:
  - abstain: [(se abstiene|se abstienen|se abstuvo|se abstuvieron|absteniéndose)]
  - no: [(vota|votan|votó|votaron|votando) en contra,
      '[que|quien|quienes] (vota|votan|votó|votaron|ha votado|han votado) (en contra|negativamente)']
  - yes: [(vota|votan|votó|votaron|votando) a favor]
titles: [reg, regidor, regidora, d, dª, dña, don, doña, sr, sra, sres, señor, señora, señores, concejal, concejala,
  concejales, concejalas, grupo, grupos, municipal, municipales, partido, los, las, el, la, del, alcalde, alcaldesa,
  portavoz, y, miembros, por, teniente, corporación, voto, votos, cjal, cjales, ediles, edil, regidores, regidoras,
  sras, dres]
consent: [conjuntamente, en bloque, votación conjunta]
