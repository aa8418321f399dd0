# Danish: decisions and outcomes. Keys: extractors/languages/word-lists/decision-words.ts.
parts:
  body: (generalforsamlingen|forsamlingen|bestyrelsen|byrådet|kommunalbestyrelsen|borgerrepræsentationen|regionsrådet|*udvalget|udvalget|rådet|direktionen|menighedsrådet|repræsentantskabet|ledelsen|*rådet|mødet|*mødet|*bestyrelsen|medlemmerne|beboerne|deltagerne|ejerne|grundejerne|andelshaverne|kongressen|hb|fu|foreningen|hovedbestyrelsen|magistraten|vi)
  done: (antaget|imødekommet|afslået|trukket tilbage|taget af dagsordenen|fulgt|godkendt|vedtaget|forkastet|tiltrådt|besluttet|nedstemt|udsat|valgt|genvalgt|nyvalgt|fastsat|fastlagt|fastholdt|bemyndiget|udpeget|afvist|henvist|oversendt|stadfæstet|bevilget|konstitueret|udskudt|accepteret|hævet|ændret|indvalgt)
  settled: (imødekommet|afslået|bortfaldet|trukket tilbage|godkendt|vedtaget|forkastet|tiltrådt|besluttet|valgt|genvalgt|nyvalgt|udsat|udpeget)
  acted: (vedtog|godkendte|besluttede|tiltrådte|forkastede|valgte|genvalgte|udpegede|bemyndigede|udsatte|afviste|anbefalede|indstillede|bevilgede|bevilliger|vedtager|beslutter|godkender|tiltræder|henviste|oversendte|fastsatte|fastholder|fastholdt|tildelte|tildeler|afsætter|afsatte|accepterer|accepterede|ansætter|ansatte|antog|tilsluttede sig|tilslutter sig|imødekom|afslog|udnævnte|stadfæstede|pålagde|pålægger)
outcomes:
  - adopted: [(vælger|valgte|valgt) … (tilbud*|leverandør*), tilbud* … (vælges|valgt), har (vedtaget|godkendt|tiltrådt),
      vedtaget … indstilling, godkendt … indstilling]
  - adopted-amended: [
      '(godkendt|vedtaget|tiltrådt|godkendes|vedtages|tiltrædes|godkendte|vedtog|tiltrådte) … med (den|de|disse|følgende) [*] (rettelse*|ændring*|tilføjelse*|præcisering*|korrektion*)',
      '(godkendt|vedtaget|tiltrådt|godkendes|vedtages|tiltrædes) [som|efter] [indstillet|indstilling|indstillingen|anbefalet|foreslået] [,] dog (således|sådan|med|at|skal|ændres)',
      '(godkendt|vedtaget|tiltrådt|godkendes|vedtages|tiltrædes) [som|efter] [indstillet|indstilling|indstillingen|anbefalet|foreslået] [,] (således|sådan) [,] at',
      i en (ændret|revideret|tilrettet) (udgave|form|version|udformning)]
  - postponed: [sat på pause, lagt på is,
      '(behandle*|tages op|drøftes|afgøres|vedtages|fremlægges|findes|besluttes) … på en [ny] ekstraordinær generalforsamling',
      'indkalder … til en ekstraordinær generalforsamling, hvor', ekstraordinær generalforsamling … skal* behandle,
      (udsættelsesforslaget|forslaget om udsættelse|udsættelsen) … (vedtaget|godkendt|tiltrådt|vedtages|vedtoges)]
  - rejected: [(godkendes|vedtages|tiltrædes) ikke, skrinlagt, skrinlægges, droppet, droppes, opgives,
      (bestyrelsen|udvalget|rådet|menighedsrådet|forsamlingen|generalforsamlingen|byrådet|vi|man) (afviste|afviser|afslog|afslår|afvist),
      '(besluttet|besluttede|vedtaget|vedtog|beslutter) [at] ikke at']
  - adopted: [det indstillede … (godkendt|vedtaget|tiltrådt)]
  - recommended: [
      (anbefales|anbefalet|anbefaler|indstilles|indstiller) … (godkendt|vedtaget|tiltrådt|godkendes|vedtages|tiltrædes),
      'med [udvalgets|en|sin] anbefaling']
  - adopted: [
      (godkendt|vedtaget|tiltrådt) (som|efter|i henhold til|jf.) (indstillet|anbefalet|indstillingen|indstilling),
      som (indstillet|anbefalet), (scenarie*|model*|løsning*|tilbud*|alternativ*|variant*) … (vælges|valgt|valgtes),
      '(blev|er) … (vedtaget|godkendt)[,] og',
      '(godkendt|vedtaget|tiltrådt|anbefalet) [,] idet … (stemmer|stemte) (imod|mod)',
      '(godkendt|vedtaget|tiltrådt|anbefalet) [,] idet … (tager|tog) forbehold',
      '(godkendt|vedtaget|tiltrådt|anbefalet) [,] idet … (undlader|undlod) at stemme']
  - rejected: [der (var|er) ikke (flertal|stemning|opbakning|tilslutning) (for|til), ingen stemte for, forkastet,
      forkastes, forkastede, forkastedes, (afsloges|nægtedes), (gives|giver|gav|gives der|meddeles|meddelt) afslag,
      '(gives|meddeles|bevilges|ydes) [der] ikke', nedstemt, stemt ned,
      (udvalget|*udvalget|byrådet|kommunalbestyrelsen|regionsrådet|bestyrelsen|rådet|*rådet|direktionen|forsamlingen|generalforsamlingen|flertal|flertallet|vi) (kan|kunne) ikke (tiltræde|godkende|imødekomme|anbefale|støtte),
      (give|meddele|meddeler|meddelte) afslag, afvise (klagen|ansøgningen|forslaget|henvendelsen),
      (godkendte|vedtog|tiltrådte|imødekom|anbefalede) ikke, afvist, afvises, afslået, afslås, afslag,
      ønsker ikke at (imødekomme|godkende|støtte|give|yde|bevilge),
      ikke (godkendt|vedtaget|tiltrådt|anbefalet|imødekommet|støttes), der kunne ikke opnås enighed,
      '(kunne|kan) [derfor] ikke [at] (imødekommes|godkendes|tiltrædes|anbefales|bevilges)', kom ikke til afstemning,
      bortfaldet, bortfaldt, bortfalder, forslaget faldt, (dermed|derfor|herefter|hermed) (faldt|bortfaldt),
      '(opnåede|opnår|fik|får) ikke [det|et] [nødvendige|fornødne|tilstrækkeligt] flertal',
      '(faldt|falder) med (#|stemmerne|[stort|klart] flertal)', 'takker [vi] nej', besluttet ikke at,
      besluttede ikke at, imødekommes ikke, 'ikke [at] gå videre',
      '(udvalget|*udvalget|byrådet|kommunalbestyrelsen|regionsrådet|bestyrelsen|*bestyrelsen|rådet|*rådet|direktionen|forsamlingen|generalforsamlingen|flertallet|vi) (ønsker|ønskede|vil|ville|agter) ikke [at]',
      nej til, (sagde|siger) nej]
  - adopted-amended: [
      '(godkendt|vedtaget|tiltrådt|godkendes|vedtages) med [følgende|de|den|disse|enkelte|mindre|få|minimale|små|en|nogle|ovenstående|flere] [mindre|foreslåede|nævnte] (rettelse*|ændring*|tilføjelse*|bemærkning*|korrektion*|præcisering*)',
      '(godkendt|vedtaget|tiltrådt), idet', (godkendt|vedtaget|tiltrådt) idet, omformuleret og,
      med den (ændring|tilføjelse|bemærkning), i (ændret|revideret|tilrettet) form,
      med (denne|disse) (rettelse*|ændring*|tilføjelse*|bemærkning*|præcisering*),
      'med (de|den) [på mødet|i udvalget] faldne bemærkning*',
      '(godkendt|vedtaget) m. (#|to|tre|tilføjelse*|rettelse*|ændring*|bemærkning*)',
      med ændret (rækkefølge|dagsorden|ordlyd),
      'med (en|et|nogle|få|enkelte|små|mindre) [enkelt|enkelte|mindre|lille|små] (rettelse*|ændring*|tilføjelse*|præcisering*|korrektion*|tilretning*)',
      det ændrede (forslag|udkast|budget), den ændrede (indstilling|dagsorden|plan), som ændret,
      med (følgende|de|disse) (ændringer|tilføjelser|rettelser), med ændringsforslag* vedtaget, med de ændringer]
  - elected: [påtog sig (hvervet|opgaven|rollen) som, valgt, genvalgt, nyvalgt, indvalgt, genvalg, valgtes, udpegedes,
      genvalgtes, nyvalgtes, valgte, vælges, udpeget, udnævnt, udnævnes, udnævnte, udpeges, udpegede, konstituere*,
      genopstiller og, (derved|dermed|derfor|herefter|hermed) genvalg, genvalg (af|til), 'modtog [begge|alle] genvalg',
      ingen modkandidater, '#. suppleant', (suppleant|næstformand|kasserer|sekretær) blev,
      som (dirigent|referent|formand|kasserer|revisor*|suppleant*|stemmetæller*|ordstyrer) … (godkendte|godkendt),
      (kom til at bestå|består|bestod) af, '(fortsætter|forsætter) [begge|alle] som', indtræder, indtrådte]
  - withdrawn: [(forslaget|punktet|sagen) trækkes, trukket af (forslagsstiller*|bestyrelsen), udgår, udgik, udgået,
      trukket tilbage, trukket fra, trækkes tilbage,
      'trak [*] [på den baggrund|herefter|derfor] [sit] (forslag|forslaget)',
      '(trak|trækker) … (sit|deres|sine) (forslag|ændringsforslag) [tilbage]', taget af dagsordenen,
      tages af dagsordenen, aflyst, (trækkes|trukket) af dagsordenen, trak (forslaget|ændringsforslaget|punktet|sagen),
      '(forslaget|sagen|punktet) [blev|er] trukket']
  - postponed: [udsat, i bero, venter med, '(tages|tage) med (på|til) [det] næste', udsættes, udsattes,
      (*udvalget|*rådet|*bestyrelsen|*forsamlingen|man|og) udsatte, udsatte (sagen|punktet|behandlingen|beslutningen),
      udskydes, udskudt, 'tages op [igen]', tages på næste, genoptages, afventer,
      ønsker at (genoptage|udskyde|udsætte) (sagen|punktet), udsættelse, på næste møde,
      til næste (møde|generalforsamling|bestyrelsesmøde), behandles igen, til en ny generalforsamling,
      '(før|inden) [der|*udvalget|udvalget|bestyrelsen|rådet|byrådet|vi] [endeligt] (tager|tages|kan tage|kan tages) [endelig] stilling',
      (henlægges|henlagt|henlagde),
      '(venter|vente|ventes|skubbes|skubbet|rykkes|rykket) til [det|den|*] (næste|#|januar|februar|marts|april|maj|juni|juli|august|september|oktober|november|december|foråret|efteråret|sommeren)',
      (sættes|stilles|sat|stillet) i bero]
  - referred: [(tilbage|retur) til (forvaltningen|administrationen|sekretariatet), tilbagesendes til forvaltningen,
      til fornyet (behandling|overvejelse)]
  - returned: [sendes tilbage, sendt tilbage, tilbagesendes, tilbagesendt, sendes retur, sendt retur, returneres]
  - referred: [fremsendes, fremsendt, henvises, henvist, henviste, henvistes, oversendtes, oversendes, oversendt,
      oversendte, videresendes, 'overgår til # behandling', 'overgår til #. behandling', til urafstemning,
      (pålagde|pålægger|pålagt|pålægges|bad|anmodede|opfordrede) … (undersøge|fremlægge|forelægge|udarbejde|vende tilbage|komme med),
      (overlades|overladt) til, sendes til, med henblik på udarbejdelse, til behandling i,
      (bad|beder|anmoder|anmodede) om (yderligere|nærmere|supplerende|flere)]
  - recommended: [anbefales, anbefalet, anbefaler, anbefalede, anbefaledes, indstilles, indstillet, indstiller,
      indstillede]
  - adopted: [ingen (indvendinger|indsigelser), afsætter, fastsattes,
      '(ydes|ydedes|ydede|yder|gives|gaves) [et|en] (tilskud|støtte|bidrag|*tilskud|*støtte)', tilsagn,
      '(tog|tager) [imod] tilbuddet', afsatte, afsættes, accepterer, accepterede, køber, indkøber, ansætter, ansatte,
      bidrager med, siger vi ja, nød fremme, decharge, grønt lys, godkendt, godkendes, godkendte, godkender, godkendtes,
      (bifaldtes|vedtagen), 'blev [enstemmigt] vedtagne', vedtaget, vedtages, vedtog, vedtoges, vedtager, tiltrådt,
      tiltrædes, tiltrådte, tiltrådtes, tiltræder, besluttet, besluttedes, bevilgedes,
      '(indstillingen|indstillinger|indstillingerne) [blev|er] (fulgt|følges)', besluttes, besluttede, beslutter,
      bemyndige*, bevilges, bevilget, bevilgede, fastsat, fastsættes, fastholdt, fastholdes, fastholde, fastlagt,
      accepteret, imødekommes, imødekom, antaget, antages, antog, (gav|giver) … (bemyndigelse|mandat|fuldmagt) til,
      tildelte, tildeler, tilsluttede sig, tilslutter sig, tilslutning til, enedes om, enige om, opbakning til,
      (alle|samtlige) … stemte for, bakkede op, bakker op, enighed om, imødekommet, i overensstemmelse med, god for,
      (sagde|siger) ja, stemt igennem, uændret, fortsætter, gentages, gentaget, rettes til, vedtagelse, meddelt,
      meddeles, hævede, stadfæst*]
  - noted: [taget til efterretning, tages til efterretning,
      (orientering|orienteringen|redegørelsen) (givet|blev givet|er givet|gives), tog … til efterretning,
      toges til efterretning, til efterretning, taget til orientering, tages til orientering, til orientering,
      orientering givet, (orientering|orienteringen|temadrøftelse|drøftelse|gennemgang) (foretaget|gennemført|afholdt),
      orienteret, orienterede, drøftet, drøftede, drøftedes, behandlet, gennemgået, noteret, noteres, taget til referat,
      ad notam, efterretning]
  - referred: [(vender|vende) tilbage (til|med|på), (yderligere|nærmere) (belyst|undersøgt),
      (forelægges|fremlægges|forelægger|fremlægger) … (udvalget|bestyrelsen|rådet|byrådet|godkendelse|møde|mødet)]
  - no-decision: [blev besvaret, ingen, intet, der var ingen, der er ikke, intet nyt, ingen bemærkninger,
      ikke taget stilling, lukket (punkt|sag|dagsordenspunkt)]
formal: ['(betragtes|anses) [herefter|hermed|derfor] (som|for) (godkendt|vedtaget)',
  '(besluttede|vedtog) (generalforsamlingen|bestyrelsen|*udvalget|*rådet|forsamlingen) [,] at',
  '(bevilges|bevilgedes|bevilliges) [op til|i alt|yderligere] (kr|kr.|#)', (bemyndiges|bemyndigedes) til at,
  (opgaven|ordren|kontrakten|entreprisen) (tildeles|gives til|overdrages til),
  <body> (støtter|bakker op om) (forslaget|ansøgningen|henvendelsen|projektet|initiativet),
  der (nedsættes|nedsattes|blev nedsat|bliver nedsat) (en|et) (*gruppe|*udvalg|udvalg),
  (generalforsamlingen|bestyrelsen|udvalget|rådet|*udvalget|*rådet|*bestyrelsen) (har|havde) ingen (indvendinger|indsigelser),
  (blev|er) (begge|alle) (valgt|genvalgt), (udpeges|udnævnes|udnævnt) (som|til), (stillet|stilles|sat|sættes) i bero,
  '(referatet|protokollen|protokollatet|beslutningsprotokollen) [blev] [godkendt og] underskrevet', der var genvalg,
  (emnet|punktet|sagen|forslaget|beslutningen|spørgsmålet) (udskydes|udsættes|udgik|udgår|bortfalder),
  '(tages med|tages op|behandles) (på|til) [det] næste (møde|bestyrelsesmøde|generalforsamling)',
  <body> (afviste|afviser|ønsker ikke|ønskede ikke) at,
  'der (ydes|ydedes|bevilges|bevilgedes|gives|gaves|tildeles) [et|en] (tilskud|støtte|bidrag|legat*|*tilskud|*støtte|*garanti)',
  (gav|giver|gives|givet) tilsagn om,
  '(bestyrelsen|udvalget|rådet|vi|man|*rådet|*udvalget) (tog|tager) [imod] tilbuddet',
  (udsatte|udskød|udskyder|udsætter) (stillingtagen|beslutningen|afgørelsen|behandlingen|sagen|punktet|emnet),
  (honorar*|kontingent*|gebyr*|takst*|husleje*|indskud*|diæter*|vederlag*|*bidrag|*bidraget) … (fastsættes|fastsattes|bibeholdes|fastholdes),
  trukket af forslagsstiller*, et enigt (udvalg|råd|byråd|*udvalg|*råd) <acted>,
  '(referat*|dagsorden*|protokol*|regnskab*|årsregnskab*|budget*|beretning*) [fra …|for …] [enstemmigt|hermed] (godkendt|vedtaget) (uden|med|som|efter|og|i)',
  (meddelt|meddelte|givet|gav) … decharge, nød fremme,
  der (var|er) ikke (flertal|stemning|opbakning|tilslutning) (for|til), ingen stemte for,
  <body> (kunne|kan) ikke (godkende|imødekomme|tiltræde|anbefale|støtte), (forslaget|punktet|sagen) trækkes,
  '(punktet|sagen|emnet|forslaget) tages op [igen] på', '(valgt|genvalgt|nyvalgt) for (#|en|et|to|tre) *(år|årig)',
  påtog sig (hvervet|opgaven|rollen) som, (gav|giver) grønt lys,
  '(optagelsen|ansøgningen|punktet|sagen|forslaget|indstillingen|referatet|budgettet|regnskabet|dagsordenen|beretningen) [enstemmigt] (godkendt|vedtaget|udsat|udskudt|forkastet|afvist|imødekommet)',
  'trak [derefter|herefter|derfor|så] (forslaget|ændringsforslaget|sit forslag)',
  (vi|bestyrelsen|udvalget|rådet|mødet) (udskyder|udskød|udskydte) (punktet|sagen|emnet|det|beslutningen),
  '(referat*|dagsorden*|regnskab*|budget*|beretning*|indstilling*|forslag*) [enstemmigt] (godkendt|vedtaget|tiltrådt|taget til efterretning) (uden|med|som|efter|af)',
  (tilbuddet|tilbud) … antages, '(gav|giver) … (bemyndigelse|mandat|fuldmagt) til [at]', genvalg til,
  toges til (efterretning|orientering),
  '(opnåede|opnår|fik|får) ikke [det|et] [nødvendige|fornødne|tilstrækkeligt] flertal',
  (dermed|derfor|herefter|hermed) (faldt|bortfaldt|bortfalder), '(#. suppleant|næstformand|kasserer|sekretær) blev',
  '(begge|alle) [tre|fire] (referater|forslag|indstillinger|regnskaber) godkendes', trak (forslaget|ændringsforslaget),
  (og|punktet|sagen|forslaget) udsættes til, (forslaget|ændringsforslaget) blev trukket, blev sendt (tilbage|retur) til,
  (besluttede|vedtog) at, (blev|bliver|er blevet) … <done>,
  'er [hermed|dermed|derfor|alle|begge|således|enstemmigt] <settled>',
  (blev|bliver|er) … taget til (efterretning|orientering), (tog|tager) … til (efterretning|orientering),
  tages til (efterretning|orientering), (det|der) (vedtages|besluttes|vedtoges|besluttedes),
  (forslaget|budgettet|regnskabet|kontingentet|referatet|dagsordenen|indstillingen|sagen|punktet|ændringsforslaget) (vedtages|godkendes|forkastes|tiltrædes|udsættes|fastsættes|fastholdes),
  (valgtes|genvalgtes|nyvalgtes|vedtoges|godkendtes), '<body> [har|enstemmigt|herefter|derfor] <acted>', <acted> <body>,
  <body> siger god for, siger (generalforsamlingen|bestyrelsen) god for,
  '(var|er) (det|den|forslaget|ændringsforslaget|indstillingen) [hermed|dermed|derfor|således|herefter] <settled>',
  (tiltrådtes|forkastedes|bevilgedes|udsattes|henvistes|oversendtes|anbefaledes|udpegedes), (afsloges|bifaldtes),
  (andragendet|ansøgningen) (nægtedes|kunne ikke bevilges), 'blev [enstemmigt] (godkendte|vedtagne|vedtagen)',
  '<body> har [enstemmigt|derfor] <settled>', vi vedtager, (betragtes|anses) (som|for) (godkendt|vedtaget|valgt),
  (ansås|betragtedes|anset|betragtet) (som|for) (godkendt|vedtaget|valgt),
  '(kontingentet|honoraret|gebyret|huslejen|indskuddet) (er|blev|bliver|forbliver) [derfor|fortsat|således|dermed] uændret',
  (kontingentet|honoraret|gebyret|huslejen|taksten|taksterne) (forhøjes|nedsættes|hæves|sænkes) (med|til|fra),
  kontingentet stiger (med|til|fra), '(faldt|falder) med (#|stemmerne|[stort|klart] flertal)',
  (fik|får) (mandat|bemyndigelse|fuldmagt) til, (derved|dermed|derfor|herefter|hermed) genvalg (af|til),
  'modtog [begge|alle] genvalg',
  (ansøgningen|ansøgningerne|dispensationen|klagen) (afslås|imødekommes|bevilges|godkendes|afvises),
  '(forslaget|ændringsforslaget) [*] bortfaldt', konstituerede sig,
  (sagen|punktet|forslaget|emnet) (genoptages|tages op igen|tages op til næste),
  'der (gives|meddeles|bevilges) [ikke] (dispensation|tilladelse|afslag|tilskud|støtte)',
  (et|udvalgets|bestyrelsens|rådets|byrådets) flertal … (godkendte|vedtog|tiltrådte|anbefalede|besluttede|forkastede),
  (sagen|punktet|forslaget|ansøgningen|henvendelsen) (oversendes|fremsendes|henvises|sendes) til, 'der bevilges #',
  '(bestyrelsen|foreningen|rådet|udvalget|klubben|menighedsrådet) (giver|gav|yder|ydede) [et] tilskud på',
  '(gav|giver) [sin|deres] tilslutning til', '(genopstiller|genopstillede|opstillede) [og|, og] (bliver|blev) valgt',
  hvorefter … (blev|er) … (godkendt|vedtaget), 'og blev [enstemmig*|begge|alle] [og] [med akklamation] valgt',
  dermed … vedtaget,
  (forslaget|punktet|sagen|behandlingen|dagsordenspunktet|beslutningen|spørgsmålet) … (udskydes|udsættes|udgår|bortfalder|trækkes),
  har (vedtaget|tiltrådt|godkendt) … (indstilling*|forslag*|erklæring*),
  (fremsendes|oversendes|henvises) til … til behandling, tilbagesendes … med bemærkning,
  enstemmigt (vedtaget|godkendt|valgt|genvalgt), vedtaget enstemmigt, fastholdes og … godkendt, nyvalgt (som|til),
  genvalgt (som|til), (valgt|genvalgt) uden modkandidater, kontingentet … fastsat til, kontingent … fastsat til,
  'forslag [enstemmigt] (vedtaget|forkastet|godkendt)', '(blev|bliver) [det] [derfor|herefter] [aftalt] … udskydes',
  blev valgt, (blev|bliver) gennemgået og godkendt, er gennemgået og godkendt,
  (indstillingen|forslaget|sagen|punktet) blev … (anbefalet|indstillet), (indtræder|indtrådte) i bestyrelsen,
  '(fortsætter|forsætter) [begge|alle] som (suppleant*|revisor*|formand|kasserer|bestyrelsesmedlem*|næstformand)',
  '(valgt|udpeget) som [*] (formand|kasserer|kassér|referent|dirigent|revisor*|bestyrelsesmedlem*|suppleant*|næstformand)',
  (forslaget|ændringsforslaget|indstillingen|medlemsforslaget) (faldt|falder),
  (trak|trækker) … (sit|deres|sine) (forslag|ændringsforslag),
  '(vedtaget|forkastet|nedstemt|godkendt) med (#|[det|et|stort] [nødvendige|stort|klart|fornødne|overvældende] flertal)',
  (bestyrelsen|formanden|direktøren|administrationen|sekretariatet) bemyndiges,
  '(blev|bliver) [det] [enstemmigt] stemt (ned|igennem)', (bestyrelsen|udvalget|rådet|vi|man) (sagde|siger) (ja|nej),
  '(blev|bliver|er) [herefter|derfor] overladt til', stemmeudvalg* (kom til at bestå|består|bestod) af,
  '(sendes|sendt|tilbagesendes) [tilbage|retur] til *udvalg*']
soft: ['der (er|var|foreligger|hersker|herskede) [også] [en|fuld|stor|bred|generel] enighed om',
  '(der|det) (var|er) [stor|bred|fuld|generel] (opbakning|tilslutning|stemning) (til|for) [,] [at]',
  (bakker|bakkede) op om (forslaget|indstillingen|ansøgningen|initiativet|planen),
  '(alle|samtlige) [fremmødte|medlemmer] stemte for',
  (vi|bestyrelsen|man) (venter|ventede) med (beslutningen|afgørelsen|forslaget|punktet),
  vi (køber|indkøber|vælger|afsætter|hæver|opsiger|bidrager med|går med til|skifter til|fastholder), siger vi ja,
  '(man|generalforsamlingen|forsamlingen|bestyrelsen|byrådet|kommunalbestyrelsen|borgerrepræsentationen|regionsrådet|*udvalget|udvalget|rådet|direktionen|menighedsrådet|repræsentantskabet|ledelsen|*rådet|mødet|*mødet|*bestyrelsen|medlemmerne|beboerne|deltagerne|ejerne|grundejerne|andelshaverne|kongressen|hb|fu|foreningen|hovedbestyrelsen|magistraten|vi) (blev|er|var|bliver) [alle|derfor] enige om',
  'blev [alle|derfor|hurtigt|dermed] enige om [, ] at',
  blev (bestyrelsen|forsamlingen|generalforsamlingen|man|udvalget|rådet|vi) enige om, 'vi er [også|derfor] enige om',
  (bestyrelsen|forsamlingen|generalforsamlingen|man|udvalget|rådet|vi|mødet) enedes om, 'der var enighed om [, ] at',
  'det (blev|er) [derfor] aftalt', det aftaltes, 'der (var|er) [et] [stort|klart|overvældende] flertal for',
  (stort|klart|overvældende) flertal for, 'aftalt[,] at', 'blev [derfor] aftalt', 'takker [vi] nej',
  ingen modkandidater, 'enighed om [, ] at (ændre|købe|indkøbe|fastholde|søge|give|fortsætte|afholde|betale|nedsætte)',
  bliver gentaget, rettes til at, enighed om fri*]
bare: [genvalg, udgik, stillet i bero, sendes til høring, bevilget, bevilges, imødekommes, afslås, afslag, støttes,
  accepteret, henlagt, indstilles, '[stor|bred|fuld|generel|almindelig] enighed om',
  '[stort|klart|overvældende] flertal for', enige om, trukket af, udskydes, udskudt, udsættes, godkendt, vedtaget,
  forkastet, tiltrådt, udsat, udgår, anbefales, anbefalet, taget til efterretning, tages til efterretning,
  til efterretning, taget til orientering, godkendes, uændret, enstemmigt vedtaget, enstemmigt godkendt, besluttet,
  henvist, oversendes, fremsendes, drøftet, valgt, genvalgt, nyvalgt, afvist, genvalg (af|til), 'aftalt[,] at', ok,
  nedstemt, sendes tilbage, sendes retur, tilbagesendes, bortfalder, bortfaldet, imødekommet, afslået,
  (kunne|kan) ikke imødekommes, 'overgår til # behandling', indstillingen (følges|fulgt|tiltrådt|godkendt|vedtaget),
  trukket tilbage, tages af dagsordenen, taget af dagsordenen]
openings: ['(besluttet|vedtaget|aftalt) [enstemmigt|også|desuden] [,] at']
fragments: [godkendt, vedtaget, forkastet, tiltrådt, udsat, taget til efterretning, taget til orientering,
  enstemmigt vedtaget, enstemmigt godkendt, nedstemt, valgt, genvalgt, nyvalgt]
elected: [genvalgt, nyvalgt, valgt, valgt ind, '#. suppleant']
resolutions: []
clauses: []
void: ['(enighed|enige) om [,] at … (burde|bør)',
  (hvis|såfremt|om) der (er|bliver|findes) (stemning|enighed|flertal|opbakning|tilslutning), skal godkendes af,
  (hvis|såfremt|når|inden|om) vi *,
  '(foreslog|foreslår|foreslås|ønskede|ønsker|håber) [,] at [*] [*] (blev|bliver) (udsat|udskudt|vedtaget|godkendt|trukket|afvist|forkastet|valgt)',
  '(det|der) (indstilles|foreslås|anbefales) [,] at [*] [*] <acted>',
  (hvis|såfremt|når|inden|indtil|medmindre|ønske om) … (bliver|blev|er|kan|skal) … <done>,
  '(skal|skulle|kan|kunne|vil|ville|må|måtte|bør|burde|ønskes|ønskede|forventes) [ikke|først|således|derfor|også|endeligt] [blive|være|*] [endeligt|endelig|også|først] <done>',
  (vil|ville|skal|skulle|kan|kunne|må|bør|forventes) … (blive|være) … <done>,
  (vil|ville|skal|skulle|kan|kunne|må|bør) … (vedtages|godkendes|forkastes|tiltrædes|besluttes|udsættes|fastsættes|fastholdes|vælges),
  '(godkendt|vedtaget|afvist|udsat|bevilget|besluttet) af [den|de|vores|foreningens|*] (revisor*|revisoren|kommunen|*styrelsen for|banken|folketinget|regeringen|myndighed*|politiet|kommune)',
  ikke (modtog|modtager|ønskede|ønsker) genvalg,
  '(modtager|modtog|ønsker|ønskede) [derfor|dog|desværre] ikke (genvalg|valg)', på valg, det (godkendte|vedtagne),
  'indstiller [til] [at]', nåede … ikke, er blevet (rettet|sat|lavet|bygget),
  som blev (vedtaget|besluttet|valgt) (i|på|sidste),
  valgt at (stille|gøre|lade|indbringe|bruge|købe|sætte|opsætte|lave), har (bestyrelsen|vi|man) (valgt|besluttet),
  har valgt, frit valgt, fritvalgt, er forsinket, indkaldt, hævet,
  '(hvis|såfremt|når|om) (vi|man|bestyrelsen|generalforsamlingen|det|den|forslaget) [så] (beslutter|vedtager|godkender|vedtages|godkendes|vedtog|besluttes)']
reported: [spurgt (til|om|ind),
  (oplyste|oplyser|mente|mener|spurgte|spørger|nævnte|fortalte|fortæller|svarede|udtrykte|orienterede|redegjorde|forklarede|anførte|bemærkede|gjorde opmærksom|efterspurgte|ønskede|kommenterede|sagde|påpegede)]
proposing: [blev foreslået, (foreslog|foreslår|foreslås|foreslåes),
  (stillede|stiller|stillet|fremsatte|fremsætter|fremsat) … (forslag|ændringsforslag), (nyt|følgende|et) forslag om]
proposed: [(forslaget|foreslaget|ændringsforslaget|dette)]
papers: [referat*, protokol*, beslutningsprotokol*, beslutningsreferat*, regnskab*, årsrapport*, beretning*]
otherTimes: [
  '<acted> (i|den #.) (januar|februar|marts|april|maj|juni|juli|august|september|oktober|november|december)',
  sidste år*, tidligere (besluttet|vedtaget|godkendt|generalforsamling|møde), (fra|et) tidligere år, en tidligere,
  første gang (den|i|på), ved (1.|første) behandling*,
  på (sidste|forrige|seneste) (møde|generalforsamling|bestyrelsesmøde), dengang, 'i 20## blev',
  '<acted> i (19##|20##) [,] at', 'i 19## blev', 'for (# år|mange år|nogle år|flere år) siden', i sin tid]
announcing: []
standing: []
closings: []
everybody: [begge, alle, samtlige]
leaning: ['(begge|de tre|de to|de fire|de fem|de #) [ovenstående] [kandidater|personer] (blev|er|bliver)',
  'alle [tre|fire|fem|#] (blev|er|bliver) [enstemmigt] (valgt|genvalgt|godkendt|vedtaget)', begge … (blev|er),
  'dette (blev|bliver|er) [ikke|dermed|enstemmigt|derfor|herefter] [ikke|enstemmigt] (vedtaget|godkendt|forkastet|besluttet|nedstemt)',
  ovenstående, valgt ved akklamation, hun blev, han blev, de blev]
dissent: [kunne ikke (tiltræde|godkende|støtte|anbefale|tilslutte),
  kan ikke (tiltræde|godkende|støtte|anbefale|tilslutte|gå ind for), tog forbehold, tager forbehold, stemte imod,
  stemte mod, stemmer imod, undlod at stemme, henholdt sig til,
  'ønskede … (tilført|ført til) [beslutningsprotokollen|protokol*|referat]', mindretal*, var imod,
  kunne ikke gå ind for]
assemblies: [
  (byrådet|kommunalbestyrelsen|regionsrådet|borgerrepræsentationen|repræsentantskabet|generalforsamlingen|provstiudvalget) (godkender|vedtager|tiltræder|beslutter|bevilger|meddeler)]
numberLabels: [beslutning nr., beslutningsnr., beslutning nr]
currencies:
  - DKK: [kr., kr, kroner, dkk, t.kr., tkr., tkr, mio. kr., mio. kr, mio.kr., mia. kr., mkr., mkr]
  - EUR: ['€', eur, euro]
  - USD: [usd, us$]
  - SEK: [sek]
  - NOK: [nok]
magnitudes: {t.kr.: 1000, mio.: 1000000, mio: 1000000, million: 1000000, millioner: 1000000, mia.: 1000000000,
  mia: 1000000000, milliard: 1000000000, milliarder: 1000000000, tusind: 1000, t.: 1000, tkr.: 1000, tkr: 1000,
  mill.: 1000000, mill: 1000000, mrd.: 1000000000, tusinde: 1000, mkr: 1000000, mkr.: 1000000, k: 1000}
decimal: ','
