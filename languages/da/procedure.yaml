# Danish: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (godkend*|underskr*|vedtag*|vedtog|fastsæt*|fastlæg*|oplæs*|konstater*)
  approved: (godkend*|underskr*|vedtaget|vedtoges|fastsat)
  minutes: (referat|referatet|referater|referaterne|*mødereferat*|beslutningsreferat*|protokol|protokollen|beslutningsprotokol*|forhandlingsprotokol*|mødeprotokol*)
  agenda: (dagsorden|dagsordenen|dagsordnen|dagsordensforslag*|tillægsdagsorden*)
  officer: (dirigent|dirigenter|ordstyrer|ordstyrere|mødeleder|referent|referenter|stemmetæller|stemmetællere|stemmeudvalg|protokolfører|dirigentvalg)
conduct: ['(mødet|generalforsamlingen) [blev|er] (hævet|hævedes|afsluttet|suspenderet|afbrudt|genoptaget)',
  (hæve|afbryde|suspendere|lukke) (mødet|dørene|debatten), 'dørene [blev] lukke*', 'afslut* [af] debatten',
  '(om|holde|holdt) [en] [kort] pause', (om|ved) (skriftlig afstemning|navneopråb) (blev|faldt), procedureforslag*,
  lovligt forfald, (afbud*|fravær*) … godkend*, at behandle … for (lukkede|åbne) døre]
besides: [indstilling* … (godkend*|tiltr*|vedtag*|anbefal*)]
formalities: ['<approve> [af] [*] [*] <minutes>', '<minutes> [blev|er] [enstemmigt|herefter] <approved>',
  <minutes> (fra|af|for) … <approved>, <minutes> fra (sidst|sidste|forrige|seneste), '<approve> [af] [*] <agenda>',
  '<agenda> [blev|er] [enstemmigt|herefter] <approved>', '(valg|valget|udpegning) af [*] [og] <officer>',
  (som|til) <officer>, <officer> (er|blev|valgtes), (lovlig*|rettidig*) (indvarsl*|indkald*|varsl*),
  (er|var) beslutningsdygtig*, konstatering af, (optage|optages|optaget|tilføjet|tilføjes) … (på|til) <agenda>,
  (mødeplan*|mødekalender*|mødedato*),
  'næste [ordinære] *møde (er|bliver|afholdes|holdes|fastsat|fastsættes|fastlagt|blev|flyttes|aftalt)',
  (dato|datoen|tidspunkt) for næste *møde, 'fastsæt* [af] næste *møde',
  <approve> af (forslag til|indkaldelse og) <agenda>, beslutning om <agenda>, (styre|styrer) ordet]
business: [regnskab*, årsregnskab*, '*budget*', beretning*, revisionsprotokol*, revision*, agenda 21,
  <agenda> (til|for) … (generalforsamling*|repræsentantskab*|årsmøde*|næste|kommende|seminar*|tema*|dialogmøde*),
  <agenda> (til|på) næste, næste <agenda>, på næste *møde, til næste *møde, forretningsorden*,
  (til|i|ført til) <minutes>, næstformand, (valgt|genvalgt) (som|til) (formand|kasserer)]
topics: [<minutes>, <agenda>, <officer>, formalia, beslutningsdygtighed*, næste *møde, næste *møder, kommende *møde*,
  afbud, mødets åbning, underskriftside, underskriftsside, underskriftsark, underskrift, formaliteter]
fillers: [<approve>, '*møde*', valg, sidst, sidste, forrige, seneste, tidligere, ordinær*, ekstraordinær*,
  generalforsamling*, dato*, tid, sted, dagens, afholdt, gennemgang, bemærkninger, velkomst, beslutning, evt, samt,
  '*udvalget*', '*rådet*', bestyrelsen*, indkaldelse, valgt, blev]
lists: [(alle|samtlige|følgende|ovenstående) (punkter|sager)]
amendments: ['*ændringsforslag*', modforslag*, tillægsforslag*]
amended: [(med|inkl.|inklusive|herunder) … *ændringsforslag*,
  (indstillingen|indstillingerne|hovedforslaget) … (godkend*|vedtag*|tiltr*|anbefal*),
  ændringsforslag* til (vedtægt*|lovene|§), '(godkendte|tiltrådte|vedtog|anbefalede) [herefter] indstillingen']
statutes: [vedtægt*, lovændring*]
readings:
  - later: ['(2.|anden|3.|tredje) behandling (finder sted|sker|foregår|følger|fastsættes|berammes)', 'andenbehandling* (finder sted|sker|følger|fastsættes)',
      '(overg*|oversend*|send*|videresend*|fremsend*|henvis*|overført*|går) … til (2.|anden) behandling']
  - final: [(eneste|endelig) (behandling|vedtagelse), endeligt (vedtaget|godkendt), 1. og 2. behandling]
  - third: [(3.|tredje) behandling]
  - second: [(2.|anden) behandling, andenbehandling*]
  - first: [(1.|første) behandling*, 1.behandling, førstebehandl*,
      (overg*|oversend*|send*|videresend*|henvis*) … til andenbehandling*]
