# Swedish: decisions and outcomes. Keys: extractors/languages/word-lists/decision-words.ts.
parts:
  body: (stämman|föreningsstämman|årsstämman|årsmötet|mötet|styrelsen|*styrelsen|nämnden|*nämnden|utskottet|*utskottet|kommunfullmäktige|regionfullmäktige|stadsfullmäktige|fullmäktige|*fullmäktige|kommunstyrelsen|stadsstyrelsen|regionstyrelsen|rådet|*rådet|*sektionen|sektionen|kommittén|*kommittén|direktionen|beredningen|gruppen|*gruppen|kongressen|medlemmarna|föreningen|vi|man|samfälligheten|*förbundet|delegationen)
  decides: (beslutar|beslutade|beslöt|besluta|har beslutat)
  done: (godkänd|godkänt|godkända|antagen|antaget|antagna|fastställd|fastställt|fastställda|beviljad|beviljat|beviljades|vald|valda|omvald|omvalda|nyvald|nyvalda|utsedd|utsedda|avslagen|avslaget|avslagna|bordlagd|bordlagt|bordlagda|återremitterad|återremitterat|beslutad|beslutat|bifallen|bifallet|entledigad|befriad)
  settled: (godkänns|godkännes|godkändes|fastställs|fastställes|fastställdes|antas|antages|antogs|bifalls|bifölls|beviljas|beviljades|avslås|avslogs|bordläggs|bordlägges|bordlades|återremitteras|återremitterades|väljs|väljes|valdes|omväljs|omvaldes|nyvaldes|utses|utsågs|noteras|noterades|antecknas|antecknades|beslutades|beslutas|beslöts|fastslås|fastslogs|remitteras|remitterades|överlämnas|överlämnades|hänskjuts|hänskjutes|hänsköts|entledigas|entledigades|skjuts upp|sköts upp|utgår|utgick|konstateras|konstaterades|förkastas|förkastades|läggs till handlingarna|lades till handlingarna|tillstyrks|tillstyrktes|uppdras|uppdrogs)
  matter: (förslaget|*förslaget|protokollet|*protokollet|dagordningen|*dagordning|föredragningslistan|röstlängden|*längden|balansräkningen|resultaträkningen|*räkningen|*räkningarna|budgeten|*budget|årsredovisningen|*redovisningen|*berättelsen|motionen|motionerna|medborgarförslaget|ärendet|*ärendet|ärendena|punkten|frågan|yrkandet|informationen|presentationen|rapporten|rapporterna|*rapporten|årsavgiften|avgiften|arvodet|arvodena|*arvode|ansvarsfrihet|ansökan|planen|*planen|taxan|kallelsen|delegationsbesluten|anmälningsärendena|skrivelsen|offerten|valet|avtalet|mötesdatumen|*tiderna)
outcomes:
  - recommended: ['(föreslå|hemställa|rekommendera) [hos|att|till|för|inför] *(fullmäktige|styrelsen|stämman|mötet)',
      förslag till (kommunfullmäktige|stadsfullmäktige|regionfullmäktige|fullmäktige), förslag till kommunstyrelsen,
      'föreslår (kommunfullmäktige|stadsfullmäktige|regionfullmäktige|fullmäktige|kommunstyrelsen|stadsstyrelsen) [att] [besluta]',
      föreslås för (stadsstyrelsen|stadsfullmäktige|kommunstyrelsen),
      '(föreslår|föreslog|hemställer|rekommenderar) [hos|att|till|för|inför] *(fullmäktige|styrelsen|stämman|mötet) [att] (besluta*|*)',
      '(beslutar|beslutade|beslöt) [att] (föreslå|hemställa|rekommendera)',
      (tillstyrker|tillstyrka|tillstyrks) … (kommunstyrelsen|kommunfullmäktige|regeringen|länsstyrelsen)]
  - adopted-amended: ['(godkändes|godkänns|godkänner|godkänd|godkänt|fastställdes|fastställs), dock',
      (godkändes|godkänns|godkänner|godkänd|godkänt|fastställdes|fastställs) dock]
  - adopted: [(välja|väljer|valde|väljs) … (offert*|alternativ*|leverantör*|anbud*),
      offert* … (välja|väljer|valde|väljs),
      (godkänner|godkänns|godkänna|antar|fastställer) … och (överlämnar|överlämna|överlämnas|översänder|översänds)]
  - rejected: [skrotas, skrinlades, '(fick|får) (inte|ej) [tillräcklig] majoritet', (röstade|röstar) (ned|ner|nej),
      (röstades|röstas) (ned|ner), avslår, avslå, avslås, avslogs, avslog, avslagen, avslaget, avslagna, avslag,
      avstyrks, avstyrker, avstyrka, avvisas, avvisar, avvisades, avvisade, förkastas, förkastades, förkasta,
      förkastade, bifalls inte, bifaller inte, bifölls inte, inte bifalla, beslutar att inte, beslutade att inte,
      besluta att inte, inte (godkänna|godkänns|godkändes|bevilja|beviljas|bevilja|anta|antas), 'inte [att] gå vidare',
      beviljas inte, ej bifall, röstades ned, faller, föll, fallit]
  - adopted-amended: [
      '(godkänner|godkänna|godkänns|godkändes|fastställer|fastställa|fastställs|fastställdes|antar|anta|antas|antogs|bifalla|bifaller) … med (följande|den|de|nedanstående|vissa|ett|en|tillägg*|ändring*|justering*|mindre) [mindre|föreslagna|nämnda] (ändring*|tillägg*|rättelse*|justering*|komplettering*|korrigering*|ändringen|tillägget|kompletteringen)',
      med (följande|den|de|nedanstående) (ändring*|tillägg*|rättelse*|justering*|komplettering*),
      med föreslagna (tillägg|ändringar|justeringar|kompletteringar),
      med (tillägg|ändring|ändringar|justering|justeringar|rättelse|rättelser|komplettering),
      med (tillägget|ändringen|justeringen|kompletteringen), enligt (reviderat|ändrat|justerat) förslag,
      'i [sin] (ändrade|ändrad|reviderade|reviderad) (lydelse|form)',
      med (denna|dessa|detta) (ändring*|rättelse*|justering*|tillägg*|komplettering*),
      med ändrad (ordning|ordningsföljd|dagordning), det ändrade förslaget, i (reviderad|ändrad|justerad) form,
      tillägg* (bifalls|bifölls), med tilläggsärende*]
  - adopted: [(arvode*|ersättning*) … utgår med, (ställer|ställde) sig bakom, sitt godkännande]
  - withdrawn: [(drog|drar) tillbaka]
  - elected: [fortsätter som (kassör|ordförande|sekreterare|ledamot|suppleant),
      (valberedningens|valberedningen) förslag (antogs|godkändes|bifölls|antas)]
  - postponed: [lades på is,
      (behandlas|tas upp|avgörs|beslutas|diskuteras) … (på|vid) en extra (stämma|föreningsstämma|*stämma), återupptas,
      (utgår|utgick|lyfts|lyftes) … och tas upp (på|vid|till)]
  - withdrawn: [utgår, utgick, utgått, dras tillbaka, drogs tillbaka, drar tillbaka, återtas, återtogs,
      stryks från (dagordningen|föredragningslistan), avförs, avfördes, ställs in, inställt,
      tas bort från (dagordningen|föredragningslistan)]
  - referred: [(återremiss*|återremit*) … (utredning|beredning|*beredning|*beräkning|*underlag|komplettering),
      (återremiss*|återremit*) … till (förvaltningen|*förvaltningen|*kontoret|styrelsen|kansliet|*kansliet|tjänstemännen|handläggaren|arbetsgruppen),
      (får|fick|ges|gavs|ger|gav|uppdrar|uppdrog) … (återkomma|utreda|ta fram) … (förslag|*förslag|till|underlag)]
  - returned: [(återremiss*|återremit*) … till, återförvisas, återförvisa]
  - referred: [återremiss*, återremit*]
  - postponed: [bordlägg*, bordlade*, bordlagd*, bordlagt, minoritetsbordläggning, skjuts upp, sköts upp, skjuta upp,
      uppskjut*, skjuts till, 'tas upp (igen|på nytt|vid|på) [ett] [nästa|kommande|senare]', tas upp igen,
      på nästa (möte|stämma|sammanträde|årsmöte|styrelsemöte),
      till nästa (möte|stämma|sammanträde|årsmöte|styrelsemöte), vid nästa (möte|stämma|sammanträde),
      vid ett senare (möte|tillfälle|sammanträde), avvaktar, avvakta, i avvaktan på, senareläggs, återkomma med ett]
  - referred: [överlämnar, överlämna, överlämnas, överlämnades, lämnas över till, lämnades över till, lämnade över till,
      lämna över, hänskjut*, hänsköts, remittera*, remitteras, för beredning, för yttrande,
      för vidare (handläggning|beredning|utredning), hänvisas till, hänvisar ärendet,
      (uppdrar|uppdrog|uppdra|uppdras|uppdrogs) åt … (återkomma|utreda|bereda|ta fram förslag),
      ger … i uppdrag att (återkomma|utreda|bereda|ta fram|undersöka), sända … på remiss, översänds till]
  - noted: [lagt till handlingarna, för kännedom, till kännedom]
  - adopted: [(anse|anser|anses|ansågs|förklara*) … besvara*,
      (motion*|interpellation*|medborgarförslag*|skrivelse*|enkel fråga) … besvara*]
  - adopted: [uppdra till, uppdrar till, uppdrog till, uppdra åt, uppdrar åt, uppdrog åt, uppdrogs åt, uppdras åt]
  - elected: [(konstituerade|konstituerar) sig, väljs, välja, väljer, valdes, valde, valda, vald, omval, omvald*,
      omväljs, nyval, nyvald*, utse, utser, utses, utsågs, utsåg, utsedd*, fyllnadsväl*, fyllnadsval, entlediga*,
      konstituer*, tillträder, väljes, förrätta val]
  - adopted: [(ingen erinran|inget att erinra|inga invändningar), med godkännande lägga, godkänner, godkänna, godkänns,
      godkändes, godkände, godkännes, godkänd, godkänt, antar, anta, antas, antogs, antog, antages, bifaller, bifalla,
      bifalls, bifölls, biföll, bifall, fastställer, fastställa, fastställs, fastställes, fastställdes, fastställde,
      bevilja, beviljar, beviljas, beviljades, beviljade, bemyndiga*, befullmäktiga*, uppdra, uppdrar, uppdrogs,
      uppdras, ger … i uppdrag, ge … i uppdrag, tillstyrk*, avge yttrande, avger yttrande, enligt förslag*,
      i enlighet med, enligt *s förslag, oförändrad*, anse sig, förklara* … omedelbart justera*, ska bestå av,
      ansvarsfrihet, beslutade, beslutar, beslutat, beslutas, beslutades, beslöt, beslöts, fastslå*, anslå*, anvisa*,
      teckna, lagligt sammankall*, 'laglig[t] och beslut*', beslutför*, beslutsmässig*, framflytta*, bestämdes,
      bestämmer, bestämde, enhälligt, behörigen, avslutad, justeras omedelbart, beslut om, beslut att]
  - noted: [läggs till handlingarna, lägga … till handlingarna, lägger … till handlingarna, lades till handlingarna,
      lagts till handlingarna, till handlingarna, noterar, notera, noteras, noterades, noterade, antecknar, anteckna,
      antecknas, antecknades, antecknade, för kännedom, till kännedom, tar del av, tog del av, tackar för informationen,
      tackade för, tackar för, anses besvarad, anse … besvarad, besvarad, informationen, delges, delgavs, redovisas,
      konstaterar, konstaterade]
  - no-decision: [inga (frågor|ärenden|beslut|motioner|yttranden|övriga|anmälningar), inget beslut, inget, inga, ingen,
      inget nytt, inte fattat beslut, förekom inte, fanns inga, utan beslut]
formal: ['(beviljas|beviljades) [högst|totalt] (#|kr)', bemyndigas att, (uppdraget|kontraktet) tilldelas,
  fortsätter som (kassör|ordförande|sekreterare|ledamot|suppleant),
  '(en|ett) (*grupp|*kommitté) [*] (tillsattes|tillsätts|bildades|bildas|utsågs)',
  (styrelsen|nämnden|utskottet|*styrelsen|*nämnden|rådet) (har|hade) (ingen erinran|inget att erinra|inga invändningar),
  bestäms att, (blev|valdes) (båda|alla) (valda|omvalda), <body> (ställer|ställde) sig bakom,
  <body> (gav|ger) sitt godkännande,
  <body> (tackade|tackar) för (informationen|rapporten|föredragningen|redovisningen|presentationen),
  <body> (röstade|röstar) (ned|ner|nej|ja),
  '(ansåg|ansågs|befanns|fann|förklarade|förklarades) [sig] [vara] (behörigen|stadgeenligt|i behörig ordning|i laga ordning) (kallat|kallad|kallade|utlyst|utlysta|sammankallad)',
  (frågan|ärendet|punkten|beslutet) (återupptas|tas upp igen|skjuts upp|sköts upp|skjuts fram|lämnas öppen|lämnades över|överlämnas|vilar|får vila),
  (fastställdes|fastställs|godkändes|godkänns|antogs|antas) (som|såsom) (röstlängd|dagordning|föredragningslista),
  '(förslaget|motionen|yrkandet) (fick|får) (inte|ej) [tillräcklig] majoritet',
  (motionären|motionärerna|förslagsställaren|*en) (drog|drar) tillbaka (motionen|förslaget|yrkandet),
  (arvode*|ersättning*) … utgår med,
  (medlemsavgiften|årsavgiften|avgiften|avgifterna|arvodet|arvodena|taxan|hyran) (ska|skall) (vara|förbli) oförändra*,
  (medlemsavgiften|medlemsavgifterna|årsavgiften|avgiften|avgifterna|arvodet|arvodena|*arvode|taxan|hyran) … (fastställs|fastställdes|fastställes|bestämdes|bestäms),
  (avgiften|avgifterna|medlemsavgiften|årsavgiften|arvodet|arvodena) (är|förblir|blir|lämnas) oförändra*,
  (röstades|röstas) (ned|ner), '(drog|drar) [därefter|sedan] tillbaka',
  (motionen|motionerna|förslaget|yrkandet) (drogs|dras) tillbaka,
  '(utsågs|valdes|väljs|utses) [*] [*] [*] … (till|att)', att (justera|föra) … (utsågs|valdes|väljs|utses),
  (konstituerade|konstituerar) sig, (förklarades|förklaras|konstaterades) (beslutsmässig*|beslutför*),
  (beviljades|beviljas) (ansvarsfrihet|medlemskap|bidrag|dispens|tillstånd|inträde),
  (arvodena|arvodet|avgiften|avgifterna|medlemsavgiften) (lämnades|lämnas|är|förblir|blir) oförändra*,
  (avgiften|avgifterna|medlemsavgiften|årsavgiften) (höjs|sänks|höjdes|sänktes) (med|till),
  '(motionen|motionerna|frågan|skrivelsen|interpellationen|interpellationerna|medborgarförslaget) (anses|ansågs|är) [härmed|därmed] besvarad*',
  (interpellationen|interpellationerna|frågan|motionen) besvaras (vid|på) (nästa|ett senare|kommande),
  (bygglov|förhandsbesked|startbesked|strandskyddsdispens|marklov|rivningslov) (beviljas|ges|avslås|medges|lämnas),
  <body> … <decides>, <decides> <body>, '<decides> [sedan|därefter|enhälligt|således|också|även|härefter] [,] att',
  <matter> … <settled>, <settled> <matter>, '<matter> … (är|var|blev|blir|har) [härmed|därmed|enhälligt] <done>',
  (beslutas|beslutades|beslutade|beslöts|beslutats|beslutat) (att|enligt|om|i enlighet|enhälligt),
  (till|som) … (väljs|väljes|valdes|utses|utsågs|omvaldes|nyvaldes),
  (väljs|väljes|valdes|utses|utsågs|omvaldes|nyvaldes|omväljs) (till|som|enhälligt|på|att|för|av),
  (omval|nyval) (av|på|till|skedde),
  '(lades|läggs|lagts|läggas|lagt|lägga) [med godkännande|härmed|därmed|därefter|sedan|sålunda] till handlingarna',
  med godkännande lägga, (antecknas|antecknades|noteras|noterades) (för|till) kännedom,
  (antecknar|antecknade|noterar|noterade) … (för|till) kännedom, för kännedom,
  <body> (godkänner|godkände|fastställer|fastställde|antar|antog|bifaller|biföll|avslår|avslog|väljer|valde|utser|utsåg|beviljar|beviljade|noterar|noterade|antecknar|antecknade|tillstyrker|tillstyrkte|bemyndigar|uppdrar|uppdrog|bordlägger|bordlade|återremitterar|remitterar|överlämnar|konstaterar att|föreslår kommunfullmäktige|föreslår fullmäktige|lägger),
  (godkänner|godkände|fastställer|fastställde|beslutar|valde|utsåg|beviljade) <body>,
  <body> … (konstaterades|förklarades|förklaras|konstateras) … (laglig*|beslutför*),
  (mötet|sammanträdet|stämman|*n|årsmötet) (konstaterades|förklarades|förklaras|konstateras|ansågs|anses|befanns) … (laglig*|behörig*|stadgeenlig*|beslutför*|beslutsför*|utlyst|utlysta),
  (beviljas|beviljades|beviljar|bevilja) … ansvarsfrihet, ansvarsfrihet … (beviljas|beviljades),
  enligt (förslag|förslaget), enligt *s förslag, i enlighet med (förslag|förslaget|*s förslag),
  (godkändes|fastställdes|antogs|bifölls) enhälligt,
  (enhälligt|enhälligt att|med acklamation) (godkänna|fastställa|anta|bifalla|bevilja|välja|avslå|beslutades|beslutade|beslutar|godkändes),
  bifaller … (yrkande*|förslag*),
  att (bifalla|avslå|godkänna|fastställa|anta|bevilja|bordlägga|återremittera|uppdra|notera|entlediga) … (förslag*|motion*|ansvarsfrihet|*ningen|*ngen|*en|*et|*na),
  ärendet (utgår|utgick|återremit*|bordlades|bordläggs|antecknades|antecknas|anteckn*),
  (ärendet|frågan|punkten|förslaget) (bordläggs|bordlades|återremitteras|återremitterades|återremiterades|hänskjuts|hänsköts|skjuts upp|sköts upp|dras tillbaka|drogs tillbaka|tas upp på nästa),
  'drar [därefter|sedan] tillbaka', (ger|gav|ge) … i uppdrag att, (fick|får|ges|gavs) i uppdrag att, beslut att,
  beslut om, beslut* fattades, beslutet är enhälligt, beslut togs, framflyttat till,
  förklaras (motionen|medborgarförslaget|interpellationen) besvara*,
  (förslaget|yrkandet|motionen|avslagsyrkandet|ändringsyrkandet|tilläggsyrkandet) (föll|faller)]
soft: [vi (köper|väljer|avsätter|säger upp|går på|bidrar med|säger ja till),
  '(styrelsen|mötet|stämman|vi|man|alla) (är|var|blev|enades) [alla|också|därför] [eniga|överens|ense] om', enades om,
  enas om, kom överens om, det (bestämdes|bestäms), 'bestämdes [det] att',
  (styrelsen|mötet|stämman|vi) (bestämde|bestämmer), återbäring beslutat, tackar nej till, tackade nej till,
  inga invändningar, utan invändningar]
bare: [ajournera*, ansvarsfrihet beviljas, besvarad*, återtagen, enades om, '[stor|bred|full] enighet om',
  '[stor|klar|överväldigande] majoritet för', valdes, utsågs, godkändes, godkänns, godkännes, godkänd, godkänt,
  godkända, fastställdes, fastställs, antogs, antas, bifall, bifölls, bifalles, bifalls, avslag, avslås, avslogs,
  bordläggs, bordlades, återremiss, återremitteras, återremitterades, utgår, utgick, antecknas, antecknades,
  antecknas för kännedom, antecknades för kännedom, noteras, noterades, lades till handlingarna,
  läggs till handlingarna, lagt till handlingarna, till handlingarna, enligt förslag, enligt förslaget, beslutades,
  beslutas, omval, nyval, enhälligt beslut, förslaget (godkändes|antogs|bifölls|avslogs),
  motionen (avslogs|bifölls|besvarades), beviljas, beviljades, ansvarsfrihet beviljades]
openings: ['(beslutat|bestämt|överenskommet) [enhälligt|även|också] [,] att']
fragments: [godkändes, godkänns, godkännes, godkänd, godkänt, godkända, fastställdes, antogs, bifölls, avslogs,
  bordlades, lades till handlingarna, läggs till handlingarna, lagt till handlingarna, för kännedom, enligt förslag,
  omvaldes, valdes, nyvaldes, väljs, utsågs, beviljades, utgår, beslutat, enhälligt]
elected: [omval, nyval, omvald, omvalda, nyvald, nyvalda, vald, valda, fyllnadsval, omval 1 år, omval 2 år, nyval 1 år,
  nyval 2 år, '(omval|nyval) # år', '(omval|nyval) (på|för) (ett|två|#) år']
resolutions: []
clauses: []
void: ['(eniga|ense|överens) om [,] att … (borde|bör)', (om|ifall) det (är|blir|finns) (stöd|enighet|majoritet),
  ska godkännas av, (om|när|innan) vi *, (om|ifall|när|innan|tills|såvida|huruvida) … (blir|blev|är|kan|ska) … <done>,
  (om|när|innan|tills|huruvida) <body> (beslutar|beslutade|godkänner|väljer|fattar),
  '(ska|skall|skulle|kan|kunde|vill|bör|borde|får|måste|önskar|kommer att) [inte|ej|först|därför|även] (beslutas|besluta|godkännas|fastställas|antas|väljas|utses|avslås|bordläggas|bli godkänd|behandlas)',
  '(ska|skall|skulle|kan|kunde|vill|bör|borde|måste|kommer att|tänker|har att) [inte|också] (besluta|fatta beslut|välja|godkänna|fastställa|utse)',
  (föreslår|föreslog|föreslås|yrkar|yrkade|föreslagit|rekommenderar|anser|förordar) (att|*|på) … (godkänna|fastställa|besluta|beslutar|välja|välj|beviljas|bevilja|avslå|bifalla|anta|ska bestå|uppdrar|godkänns|omval|nyval),
  '(föreslår|föreslog|föreslås|yrkar|yrkade) [att] (stämman|årsmötet|*fullmäktige|*styrelsen|*nämnden|mötet|styrelsen) [att] [besluta*|*]',
  (föreslår|föreslog|föreslås) … (omval|nyval) (av|på), (utses|väljs|väljes) alltid, på (omval|val),
  godkänn* av (revisor*|länsstyrelsen|kommunen|banken|polisen|migrationsverket|myndighet*),
  (beslutats|beslutade|beslutat|antagits|godkänts|fastställts) av (regeringen|riksdagen|länsstyrelsen|domstol*|kommunen|eu*|lantmäteriet),
  avböjer omval, '(ställer|ställde) [därför] (inte|ej) upp (för|till) omval', avböjt omval, undanbett sig omval,
  den (beslutade|fastställda|godkända|antagna), det (beslutade|fastställda|godkända|antagna),
  de (beslutade|fastställda|godkända|antagna|föreslagna),
  som (beslutades|beslutats|antogs|antagits|valdes|valts|fastställdes|fastställts|godkändes|godkänts) (av|på|i|vid|den),
  (tidigare|redan) (beslutat|beslutade|antagit|godkänt), i beslut, fattade beslut, fatta beslut, beslut tas, beslutande,
  beslutsunderlag, har (valt|beslutat sig för) att, väljer att (återkomma|inte|avvakta),
  frågar (om|stämman|mötet) … (godkänna|besluta|bifalla), proposition på, finner att, ställer proposition, nej-röst,
  ja-röst för, beslut* (publiceras|delges|skickas|expedieras|anslås), överklaga*]
reported: [
  (informerade|informerar|berättade|berättar|frågade|frågar|svarade|svarar|nämnde|nämner|påpekade|påpekar|redogjorde|redogör|förklarade att|menade|menar|tyckte|tycker|undrade|undrar|kommenterade|kommenterar|anförde|anför|upplyste|upplyser|sade|säger|konstaterade att|efterfrågade|påminde|rapporterade|rapporterar)]
proposing: ['(föreslog|föreslår|föreslås|föreslogs) [,] att', (yrkar|yrkade|yrkas)]
proposed: [(förslaget|ändringsförslaget|yrkandet|detta)]
papers: [protokoll*, mötesprotokoll*, minnesanteckning*, årsredovisning*, bokslut*, verksamhetsberättelse*]
otherTimes: [(förra|föregående|tidigare) (år*|möte*|stämma*|årsmöte*|sammanträde*|beslut*|protokoll* beslut*),
  vid (förra|föregående) (möte*|stämma*|sammanträde*), på förra (mötet|stämman|årsmötet), i fjol,
  'för (# år|flera år|många år) sedan', '(år|sedan|redan|från) 19##', har tidigare, tidigare har, hade tidigare]
announcing: []
standing: []
closings: []
everybody: [båda, samtliga, alla]
leaning: [(båda|de tre|de två|de fyra|samtliga|alla) … (valdes|väljs|omvaldes|utsågs),
  detta (godkändes|godkänns|antogs|beslutades|bifölls|avslogs), (han|hon|de) (valdes|utsågs|väljs), enligt förslag,
  stämman beslutar, mötet (godkände|beslutade) detta, beslutades enligt]
dissent: [reserverar sig, reserverade sig, reservera sig, reservation*, deltar (inte|ej) i beslutet,
  deltog (inte|ej) i beslutet, avstår från att (delta|rösta), avstod från att (delta|rösta), särskilt yttrande,
  avvikande (mening|åsikt), anmäler avvikande, protokollsanteckning, röstade (mot|emot|nej),
  till förmån för eget yrkande, var emot, motsätter sig]
assemblies: [
  (kommunfullmäktige|fullmäktige|stadsfullmäktige|regionfullmäktige|kyrkofullmäktige|landstingsfullmäktige|årsmötet|föreningsstämman|årsstämman) (beslutar|beslutade|godkänner|antar|fastställer|beviljar)]
numberLabels: [beslut nr, beslutsnr, beslutsnummer, beslut nr.]
currencies:
  - SEK: [kr, kr., kronor, ':-', sek, tkr, kkr, mkr, mnkr, miljoner kronor, mdkr, msek, tsek, ksek]
  - EUR: ['€', eur, euro]
  - NOK: [nok]
  - USD: [usd, us$]
  - DKK: [dkk]
magnitudes: {tkr: 1000, kkr: 1000, mkr: 1000000, mnkr: 1000000, mdkr: 1000000000, miljon: 1000000, miljoner: 1000000,
  milj.: 1000000, milj: 1000000, miljard: 1000000000, miljarder: 1000000000, tusen: 1000,
  mn: 1000000, msek: 1000000, tsek: 1000, ksek: 1000, mdr: 1000000000, k: 1000}
decimal: ','
