# Spanish: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: [dictamen, recomendación, recomendaciones, propuesta de (acuerdo|resolución|alcaldía|la alcaldía),
  (conforme a|de acuerdo con|según) (la propuesta|lo propuesto)]
motions: [propuesta, moción, proposición, enmienda]
following: [siguiente*]
preceding: [anteriores, arriba]
demonstratives: [este, esta, estos, estas, dicho, dicha]
moving: [propone, proponen, propuso, mociona, 'propuesta [#] :',
  '(presenta|presentó|hizo|hace) (la|una) [siguiente] (moción|propuesta)']
substance: [que, para, sobre, de (*ar|*er|*ir)]
points: [punto, puntos, apartado, apartados]
citing: [véase, cf.]
ranges: [al]
rest: ['(demás|restantes) (puntos|apartados)', el resto]
remarks: [con, por]
readings: ['en (primera|segunda|tercera) lectura']
reasons: [exposición de motivos, justificación]
amounts:
  expenditure: [gasto*, subvenci*, conced*, conces*, otorg*, adjudic*, compra*, adqui*, pagar, abonar, destin*, asign*,
    donar, ayuda*, coste*, costo*, contrat*, crédito*, aportaci*, erogaci*]
  income: [ingreso*, venta*, vender, enajen*, préstamo*, recaud*, solicitar (una|la) (subvención|ayuda)]
  fee: [cuota*, tasa*, tarifa*, precio* público*, canon, alquiler*, impuesto*, matrícula*, multa*, fianza*]
  other: [saldo*, superávit, déficit, resultado*, remanente*, balance*, patrimonio, capital, transferencia*,
    presupuesto general, supera*]
payments: [factura*, pago, pagos]
transfers: [transferencia* (de crédito*|entre|interna*), traspas*]
unspent: [(suprimir|revocar|anular) … (subvención|ayuda), (línea|póliza) de crédito,
  (aceptar|aceptación de) (la|una|el) (subvención|ayuda|donación|donativo),
  reclamar, (cantidad|suma|importe) (ofrecida|ofrecido), prórroga del presupuesto]
budgets: [modificaci(ón|ones) (presupuestaria*|de crédito*|del presupuesto), prórroga del presupuesto]
penalties: [multa, multas, sanción, sanciones, penalidad*]
imposing: [impon*, impuest(a|as), sancionar, infracci*, 'deberá (pagar|abonar)']
refusing: [deneg*, deniega*, desestim*, rechaz*, 'no [se] (conceder|concede|otorgar|otorga|aprobar)']
asked: ['(solicita|solicitó|solicitan|solicitud de) [una] [subvención|ayuda] [de]']
contracts: [contrato, adjudic*]
cover: [suplemento de crédito]
accounts: [cuenta general, cuentas anuales, presupuesto general]
tax: [iva, neto, bruto]
totals: [total, subtotal, suma]
offers: [(la|dicha) (oferta|factura), el gasto]
breakdown: [de los cuales, de los que, desglos*, distribuid*, financiad*, con cargo a]
rates: [(por|/) (persona|socio|miembro|hora|vivienda|alumno|habitante)]
former: [en lugar de, en vez de, más de, menos de]
committees: [comisión, comité, junta de gobierno]
superiors: [pleno, asamblea]
cents: [céntimos, centavos]
magnitudeLinks: [de]
repetitions: []
sharedSigns: ['$', pesos]
regions:
  MXN: [méxico, mexican*, jalisco, aguascalientes, puebla, nuevo león, oaxaca, veracruz]
  ARS: [argentin*, buenos aires]
  CLP: [chile, chilen*]
  COP: [colombia*, bogotá, medellín]
  UYU: [uruguay*, montevideo]
opposing: [(vota|votan|votó|votaron|votando) en contra, (se opone|se oponen|se opuso|se opusieron),
  '(formula|formulan|emite|emitió|formuló) [un] voto particular',
  (manifiesta|manifestó) su (desacuerdo|oposición|disconformidad), (salva|salvó) su voto]
opposedBy: ['voto* en contra [:] [#] (de|del|\(|:)', 'en contra [:] [#] (\(|:)',
  '(vota|votan|votó|votaron) en contra [:]', voto particular (de|del)]
groups: [grupo, grupos, partido, bancada, bloque]
parties: [psoe, pp, vox, iu, podemos, ciudadanos, sumar, pnv, erc, bng, popular, socialista, izquierda unida]
genitive: null
electing: ['[re]elegid*', '[re]elect(o|a|os|as)', '[re]elegir', elige, eligió, eligen,
  nombr(a|ar|ó|ado|ada|ados|adas|amiento), design(a|ar|ó|an|ado|ada|ados|adas|ación), ratific*, proclamad*]
nominating: [propon*, propuso, propuest*, candidat*, se presenta*, postul*]
notElected: ['no [fue|es|resulta|resultó] [re](elegid*|elect*)', renunci*, dimi(te|sión|tió), saliente*, cesa*,
  agradec*]
defeated: ['no (fue|es|resulta|resultó|fueron) [re]elegid*', 'no (obtuvo|obtiene|alcanzó|alcanza) la mayoría']
offices: [
  '[primer|primera|segundo|segunda] (*president(e|a)|*secretari(o|a)|tesorer*|vocal*|alcalde*|teniente de alcalde|representante*|delegad*|consejer*|director*|escrutador*|interventor*|suplente*|titular*|coordinador*|miembro*) [titular*|suplente*|general|accidental|interin*|en funciones]',
  junta directiva]
occupations: [licenciado, presbítero, labrador]
respectively: [respectivamente]
prepositions: [de, del, para, en]
othersAfter: [(propuesto|propuesta|secundado|secundada) por, (propuesta|sustitución|lugar|reemplazo) (de|del),
  sustituye a]
othersBefore: [(propone|propuso|secunda|agradece), '(obtiene|obtuvo) # voto*']
unvoted: [no (llegó|llega) a (votarse|someterse), 'no (se|fue|es) (somet*|proced*|pas*) a [la] votación',
  'no se (realiz*|celebr*|efect*|produ*) [la|ninguna] votación', no (hubo|hay) votación, no se (vota|votó)]
undecided: ['no se (adopt*|tom*) [ningún|ninguna] (acuerdo|decisión)', 'sin adoptar* [ningún] acuerdo']
nothing: [no (hay|hubo|existen), ningún, ninguna, nada]
awaiting: [(que|para|por) aprobar, '(para|de) [su] aprobación']
undoing: [reconsider*, (revocar|anular|dejar sin efecto) (el|la) (acuerdo|votación|decisión), repetir la votación]
things: [ubicación, emplazamiento, parcela, opción, alternativa, modelo, oferta, trazado]
places: [calle, en]
objections: [objeci*, observaci*, inconveniente*]
withholding: [no (acceder a lo|ha lugar)]
deciding: [acuerda, acord*, decid*, resuelve]
