# Dutch: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [aantekeningen van …]
notes: [aantekeningen]
notices: [uitnodiging, oproep, oproeping, convocatie, bijeenroeping]
papers: [jaarverslag, financieel verslag, '*rapport', '*rapportage', jaarrekening, '*begroting', nieuwsbrief,
  '*brief', statuten, '*reglement', '*voorstel', bijlage, notitie, nota, memo, toelichting, persbericht, offerte,
  volmacht, '*plan', motie, presentatie,
  'verslag [van] [de] (kascommissie|kascontrolecommissie|penningmeester)', vergaderschema]
business: [goedkeuring, goedkeuren, vaststelling, vaststellen, vorige, voorgaande, laatste, naar aanleiding van]
tasks: []
summons: [(nodigt|nodigen|nodig) … uit, (wordt|worden|bent) … uitgenodigd, uit te nodigen,
  (zal|zullen) … (plaatsvinden|worden gehouden|gehouden worden), vindt plaats op]
letters: [geachte, beste (leden|bewoners|ouders), met vriendelijke groet*, hoogachtend, 'betreft:', 'verzonden:']
drafts: [ontwerpbesluit*, conceptbesluit*, voorgesteld* besluit*, gevraagd besluit, 'voorstel:', (stelt|stellen) voor,
  wordt gevraagd]
presence: ['aanwezig:', aanwezigen, (waren|zijn) aanwezig, afwezig*, verontschuldigd, afgemeld, met kennisgeving]
proceedings: [(opent|opende|sluit|sloot) … (vergadering|zitting),
  (vergadering|zitting) (wordt|werd|is) … (geopend|gesloten), heet … welkom]
reported: [
  '(wordt|worden|werd|werden|is|zijn) [unaniem|ongewijzigd] (vastgesteld|aangenomen|verworpen|goedgekeurd|besloten|gekozen|herkozen|benoemd|besproken)',
  met algemene stemmen, unaniem, eenparig*, stemt in met, gaat akkoord, kennis genomen, stemmen voor, besloot]
cancelled: [geannuleerd, afgelast, vervallen, vervalt, (gaat|ging) … niet door, niet doorgegaan]
signatures: [aldus (vastgesteld|opgemaakt|goedgekeurd), notulist*, voor eensluidend, verslaglegging]
abbreviations: [pv]
archives: [archief*, '*archief', oudere, eerdere, vorige, voorgaande]
more: ['(toon|laad) (meer|alles)',
  'meer [resultaten] (laden|tonen)', 'oudere [berichten|vergaderingen]', 'volgende [pagina]']
