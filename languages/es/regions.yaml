# Spanish: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: [informe, memoria, boletín]
inquorate: ['no (existir|haber|había|existía|alcanzarse|haberse alcanzado) [el] (quórum|quorum)',
  'no se (reúne|logra|logró) [el] (quórum|quorum)']
otherQuorums: [(sesión|reunión|junta) anterior, segunda convocatoria]
laterQuorums: [(celebra|celebró|comienza|comenzó|inicia|inició|constituye|abre) … segunda convocatoria]
nobody: [ningún, nadie, 'no']
noBusiness: ['no se (adopta*|adoptó|toma*|tomó) [ningún] acuerdo*', ningún acuerdo, sin adoptar acuerdo*,
  no (puede|pudo) celebrarse, se suspende la sesión,
  no se celebra la sesión]
adjourning: [(nueva|próxima) (sesión|reunión|convocatoria), convocar, aplaz*]
drafts: [acuerda, aprueba, resuelve, autoriza]
submitted: ['siguientes … (presenta*|somete*) (para|a) [su] (aprobación|consideración)']
minutes: [acta, actas]
corrections: [(debe|debería|debía) (decir|leerse|constar|figurar), queda* redactad*,
  (corregid*|rectificad*) (como sigue|así)]
announced: ['(dación de cuenta*|dar cuenta) de [los|las] (decretos|resoluciones|acuerdos)']
annualReports: [memoria (anual|de actividades)]
committees: ['comisión [informativa] [de] [*]', 'comité [de] [*]']
authorities: ['diputación [provincial]', 'junta de gobierno [local]']
deciding: [(ha|había) (aprobado|acordado|concedido|denegado|rechazado), aprobó, acordó, concedió, denegó, rechazó]
advising: [(ha|había) (recomendado|dictaminado), recomendó, dictaminó]
rulings: [resuelto, resolvió, resolución, resoluciones, sentencia*]
agents: [(aprobad*|concedid*|denegad*|rechazad*) por]
allDecisions: [(todos los acuerdos|todas las decisiones)]
