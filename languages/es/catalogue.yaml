# Spanish: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [sesión, reunión, acta, orden, día, punto, anexo, acuerdo, acuerda, aprobar, aprueba, aprobación, unanimidad,
  propuesta, propone, voto, votación, favor, abstención, presenta, presente, informa, comenta, manifiesta, pregunta,
  ruegos, asunto, varios, presidente, secretario, alcalde, consejo, consejero, junta, miembro, asamblea, asociación,
  señor, señora, don, doña, ser, hacer, puede, debe, dar, nuevo, primero, segundo, último, siguiente, anterior, mismo,
  cada, así, parte, año, hora, euros, dos, tres, cuatro, cinco, respecto]
meetings: [reunión, sesión]
assemblies: [asamblea, junta, pleno]
qualifiers: [ordinaria, ordinario, extraordinaria, extraordinario, anual, constitutiva]
annual: [anual]
drafts: [borrador, proyecto, provisional, preliminar]
revisions: [corregido, corregida, rectificada, revisada, definitiva, firmada, aprobada]
redactions: [anonimizada, anonimizado]
negations: ["no"]
documents: [acta]
placeholders: [mes, año, día, fecha, nombre, título, insertar, aquí, plantilla, orden, acta, minuta, definitiva,
  definitivo, aprobada, copia, página]
attachments: [anexo, apéndice, adjunto]
agendaItems: [punto]
folders: [documentos, documentación, archivos, informes, convocatorias]
titles: [sr, sra, señor, señora, doña, dña, dª, concejal, concejala, alcalde, alcaldesa]
particles: [de, del, la, los]
offices:
  - chair=presidente=presidenta=alcalde-presidente=alcaldesa-presidenta
  - mayor=alcalde=alcaldesa
  - vice-chair=vicepresidente=vicepresidenta
  - treasurer=tesorero=tesorera
  - secretary=secretario=secretaria
presiding: [bajo-la-presidencia-name, presidida-por-name, name-abre-la-sesión]
fillers: [el, la, los, las, de, del, sl]
neutral: [general, municipal]
bodies: [comisión, comité, consejo, grupo]
boards: [directiva, junta]
councils: [pleno, concejo, municipal]
joint: [conjunta]
conjunctions: ['y', e, con, entre]
organizations: [asociación, ayuntamiento, comunidad, diputación, mancomunidad]
municipalities: [ayuntamiento, municipio, municipalidad]
jurisdictions: [provincia, municipio, ayuntamiento, municipalidad]
questions: [adónde, pasó, ocurrió, sucedió, decide, decidió, decidieron, decidido, acordó, qué, cuándo, cómo, dónde,
  quién, cuál, cuánto]
derivations: [ado]
compoundParts: []
inflections: [z=ces]
resumed: [continuación, aplazado, aplazada, reanudación, pospuesto, pospuesta, retomado, diferido, diferida,
  devuelto, página]
procedural: [aprobación, aprobar, adopción, acuerdo, decisión, debate, discusión, examen, propuesta, procede,
  revisado, revisada, modificado, modificada, definitiva, relativo, relativa, asunto, punto]
verbalEndings: [a, o, e, ar, er, ir, ación, ición, ción, cción, ión, amiento, imiento, ado, ada, aje]
itemParts: [debate, deliberación, intervenciones, (comentarios|intervenciones) del público, votación, acuerdo]
measures: [ordenanza, proyecto de ley, proyecto de acuerdo]
bodyMeasures: [resolución]
measureLeads: ['(aprobación|debate|lectura|discusión|proyecto) [inicial|definitiva] (de la|del|de)',
  '(aprobar|aprueba|aplazar|posponer|rechazar) (el|la)']
measureChanges: [modifica, modificar, modificación de, deroga*, revoca*]
firstReading: ['(primera|1ª|1.ª) (lectura|discusión)', primer debate]
secondReading: ['[primera y] (segunda|2ª|2.ª) (lectura|discusión)', segundo debate]
lastReading: ['(tercera|3ª|3.ª|última|única) (lectura|discusión)', lectura única, (tercer|último|único) debate]
parties: [partido-popular=popular=pp, partido-socialista-obrero-español=socialista=psoe, izquierda-unida=iu]
spellings: [qua=cua, ph=f, ss=s, xe=je, xi=ji]
minutes: [acta]
approving: [aprobada, aprueba, borrador, celebrada, anterior, anteriores, fecha, día, pasado]
otherMinutes: [secreta, enterado, enterada, conocimiento, suspendida]
