# Norwegian: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (godkjen*|signer*|underskr*|vedta*|fastsett*)
  approved: (godkjen*|signer*|underskr*|vedtatt|vedteke*|vedtas)
  minutes: (protokoll|protokollen|protokoller|protokollar|protokollene|møteprotokoll*|referat|referatet|møtereferat*|møtebok|møteboka|møteboken|styreprotokoll*)
  agenda: (agenda|agendaen|dagsorden|dagsordenen|sak*liste|sak*lista|sak*listen|innkalling|innkallinga|innkallingen|møteinnkalling*|sakskart*)
  officer: (møteleder*|møteleiar*|ordstyrer*|ordstyrar*|dirigent*|referent*|protokollfører*|protokollførar*|tellekorps*|teljekorps*|protokollunderskriver*|protokollvitne*|møtesekretær*)
conduct: ['møtet [ble|er|vart] (hevet|heva|avsluttet|avslutta|lukket|lukka|åpnet igjen)',
  (heve|lukke|lukking av|gjenåpne) møtet, møtet (lukkes|lukkast|heves), (sette|satt|settes) strek,
  om (gruppemøte|pause|navneopprop), gyldig forfall, (permisjon*|forfall) … (resten av møtet|fra møtet),
  (erklært|erklæres|kjent|kjennes|funnet) (inhabil|habil|ugild|gild), (gis|gitt|fikk) (talerett|tale- og forslagsrett),
  å (behandle|handsame) … (for|bak) (lukkede|lukka|åpne) dører]
besides: [innstilling* … (vedtatt|vedteke*|tiltr*)]
formalities: ['<approve> [av] [*] [*] <minutes>', '<minutes> [ble|er|vart|blir|vert] [enstemmig|samrøystes] <approved>',
  <minutes> (fra|frå|av|for) … <approved>, <minutes> (fra|frå) (forrige|siste|sist|førre),
  '<approve> [av] [*] <agenda>', '<agenda> [ble|er|vart|blir|vert] [enstemmig|samrøystes] <approved>',
  <agenda> (og|til|for) … <approved>, (merknader|innvendinger|bemerkninger) til <agenda>,
  '(valg|val) av [*] [og] <officer>', (som|til) <officer>, <officer> (er|ble|vart),
  (lovlig|lovleg) (innkalt|innkalla|satt|sett), (er|var) (vedtaksfør*|beslutningsdyktig*),
  '(skrive under|underteikne|undertegne|medundertegne) [på] <minutes>',
  konstituering av (møtet|årsmøtet|generalforsamlingen), (settes|satt|føres|ført|tas) … på <agenda>,
  (møteplan*|møtekalender*|møtedato*), neste *møte (er|blir|holdes|avholdes|settes|fastsatt|ble|flyttes|vert),
  dato for neste *møte, å (lede|leie) møtet, (styre|styra|styrer) ordet, (velge|velje) <officer>, blir <officer>,
  endring av <agenda>, til å (underskrive|signere|undertegne|skrive under|medundertegne)]
business: [vedtekt*,
  '*regnskap*', '*rekneskap*', '*budsjett*', årsmelding*, årsberetning*, <agenda> (til|for) … (neste|kommende),
  (til|på|i) neste *møte, drøftingsprotokoll*, (til|i) <minutes>, agenda (21|2030), fullmakt*, avtale*, kontrakt*]
topics: [<minutes>, <agenda>, <officer>, forretningsorden*, stemmeberettig*, neste *møte, forfall, åpning, opning,
  navneopprop, opprop]
fillers: [<approve>, '*møte*', valg, val, forrige, førre, siste, sist, tidligere, ordinær*, ekstraordinær*,
  generalforsamling*, dato*, tid, sted, dagens, gjennomgang, merknader, konstituering, samt, '*utvalg*', '*utval*',
  '*styre*', formannskap*, '*rådet*']
lists: [(alle|samtlige|følgende) (saker|sakene|punkter)]
amendments: [endringsforslag*, tilleggsforslag*, motforslag*, endringsframlegg*, tilleggsframlegg*, alternativt forslag,
  alternative forslag*]
amended: [(med|inkludert|inkl.) … (endringsforslag*|tilleggsforslag*|tilleggsframlegg*),
  (innstilling*|tilråding*) … (vedtatt|vedteke*|tiltr*), endringsforslag* til (vedtekt*|lov*|§)]
statutes: [vedtekt*, lovendring*]
readings:
  - final: [(endelig|endeleg) (vedtak|behandling), sluttbehandling*]
  - first: [(til|før) (andre|annen|2.) (gangs|gongs) (behandling|handsaming)]
