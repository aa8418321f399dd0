# Danish: section labels. Keys: extractors/languages/word-lists/section-words.ts.
labels:
  - background: ['[#.] sagsfremstilling', supplerende sagsfremstilling, sagsbeskrivelse, beskrivelse af sagen,
      sagens indhold, redegørelse, sagsfremstilling og økonomi, sagsbehandling, resume, resumé, sagsresumé, sagsresume,
      sagens kerne, præsentation, sagstema, beslutningstema, anledning, formål, indledning, indledning/baggrund,
      problemstilling, baggrund, løsning, videre proces, begrundelse, motivation, vurdering, overvejelser, beskrivelse,
      emne, opgave, sagens baggrund, uddybning, baggrund for sagen, forvaltningens vurdering,
      administrationens vurdering, tidsplan, gennemgang af sagen]
  - recommendation: [indstilling, indstillinger, '* indstilling', administrationens indstilling,
      administrativ indstilling, forvaltningens indstilling, direktionens indstilling, hovedindstilling,
      alternativ indstilling, beslutningspunkter, indstilling fra …,
      indstilling til *(råd|rådet|bestyrelsen|udvalget|udvalg|nævnet|styrelsen|repræsentantskabet|generalforsamlingen),
      '* indstilling til …', '* * indstilling [til …]', '*- og * indstilling [til …]', '*, *- og * indstilling [til …]',
      indstilling om, det indstilles, det indstilles at, forslag til beslutning, administrationen indstiller,
      forvaltningen indstiller, '* [*] [*] [*] [*] indstiller', '* [*] [*] [*] [*] indstiller [,] at',
      bestyrelsens indstilling]
  - proposal: [beslutningsforslag, beslutningsforslag fra …, forslag, motivering, stillet af]
  - legal: [lovgrundlag, retsgrundlag, retsregler, retsregler og andre forskrifter, lovgrundlag - link, hjemmel,
      juridiske konsekvenser]
  - finance: [økonomi, økonomiske konsekvenser, bevilling, bevillinger, økonomi og organisatoriske konsekvenser,
      vurdering i forhold til økonomi, økonomi og personale, finansiering, bevillingsmæssige konsekvenser]
  - consultation: [høring, høring og sagsgang, høringssvar, inddragelse, borgerinddragelse, kommunikation,
      høring og inddragelse]
  - history: ['(beslutnings|behandlings)(historik|forløb)', sagens historik, tidligere besluttet,
      '[sagens] tidligere [politisk|politiske] (behandling|behandlinger|beslutning|beslutninger) [i sagen|af sagen]',
      '(forudgående|hidtidig|relateret) (behandling|behandlinger)', 'tidligere behandlet [i]',
      sagsforløb, sagens forløb, sagshistorik, historik, tidligere behandling, tidligere politisk behandling,
      sagsprocedure, forhistorie, sagen tidligere behandlet]
  - discussion: [drøftelse, behandling, drøftelser, behandling i (udvalget|rådet|bestyrelsen),
      '*s (behandling|drøftelse|drøftelser) [af sagen|af punktet]', punktets behandling, orientering, debat,
      bemærkninger, diskussion, kommentarer, referat]
  - decision: ['*- og * beslutning (i|på|den) …', '*-, *- og * beslutning (i|på|den) …',
      beslutning, beslutninger, beslutning …, beslutninger …,
      '* beslutning', '*- og * beslutning', '* udvalgs beslutning', '* beslutning …', konklusion, afgørelse, vedtagelse,
      indstilling og beslutning, beslutning/kommentarer, det blev besluttet]
  - dissent: [protokolbemærkning, protokolbemærkninger, mindretalsudtalelse, forbehold, protokollat,
      mindretalsindstilling]
  - attachments: ['bilag \(#\)', bilag, bilag -, vedlagt, bilagsliste, bilagsfortegnelse, bilagsoversigt,
      (fortegnelse|oversigt|liste) over bilag, bilag i sagen, bilag til referatet, bilag til dagsordenspunktet,
      vedhæftede filer, vedhæftede bilag, vedlagte bilag, bilag til sagen, bilag til punktet,
      'bilag til (punkt|pkt.) #', bilag vedlagt,
      vedhæftninger, (udvalgte|relevante|tilhørende|sagens|åbne|offentlige) bilag]
  - next-steps: [to do, aktion, opgaver, kommende punkter, opfølgning, det videre forløb, aktionspunkter, handlinger,
      to-do]
  - other: [personale, personalemæssige konsekvenser, andre konsekvenser, øvrige konsekvenser, tværgående konsekvenser,
      effekt, miljø, miljømæssige konsekvenser, sundhedsmæssige konsekvenser, klimamæssige konsekvenser, '* påtegning',
      forvaltningens bemærkninger, '* bemærkninger', lukket punkt, meddelelser, konsekvenser, sagsgang,
      forventet sagsgang, sagsgang og sagstype, afstemning, afstemningsresultat, fraværende, afbud, deltagere,
      planstrategi, beslutningskompetence, kompetence]
