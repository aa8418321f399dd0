# Danish: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [udelad*, fjernes, fjernet, slettes, slettet, streges, sløres, sløret, overstreges, tages ud, taget ud,
  klippes ud, udgår (af|i|fra), undtaget, undtages, ikke (til|med i|med på), ej til,
  (medtages|sendes|udsendes|lægges|vises|gengives|optages|kommer|fremgår|indgår|bringes|hænges|omdeles) (ikke|ej),
  (må|skal) ikke, ikke medtaget, (kun|alene) i]
copies: [referatet, (det|et|udsendte|omdelte|offentlige|interne|beboernes|medlemmernes|bestyrelsens) referat,
  '*beboerreferat*', '*udgave*', '*version*', '*eksemplar*', '*hjemmeside*', nettet, opslag*, ophæng*, offentliggør*,
  udsendelse*, omdeling*, offentlige protokol*]
subjects:
  - arrears: ['*restance*', skylder, skyldig* (husleje|leje|skat|beløb),
      (ubetalt*|manglende|udestående) (husleje*|leje*|betaling*|kontingent*|boligafgift*|fællesudgift*), inkasso*,
      udpant*, fogedret*, rykker* for, afdragsordning*, gældssanering*, bagud med, ikke betalt, eftergivelse*, henstand,
      gæld til, i gæld, '*sgæld', skattegæld, personlig* konkurs, erklæret konkurs, rki, lønindeholdelse,
      tvangsauktion*, tvangssalg*, udlæg i, insolvent, kan ikke betale, har ikke råd, økonomiske (problemer|vanskeligheder),
      (udsat|udsættes) af (lejemålet|lejligheden)]
  - health: [sygemeld*, sygeorlov*, '*sygdom', syg, sygt, indlagt, indlæggelse*, diagnose*, dement, demens, kræft,
      depression, stress, psykisk*, sindssyg*, aandssvag*, åndssvag*, tuberkul*, sanatori*, '*misbrug', drikfældig*,
      lægeerklæring*, lægeattest*, hospitalsophold*, sygehusophold*, invalid*, gravid*, opereret, (lider|led|lidt) af,
      '*lidelse', '*sygdommen', sukkersyge*, astma*, '*allergi', allergisk, diabet*, epilep*, '*sklerose', parkinson*,
      alzheimer*, autis*, adhd, ptsd, kol, hiv, aids, '*gigt', '*kræft', kræftsyg*, kræftramt, leukæmi, kemo*, dialyse,
      blodprop*, hjerneblødning*, hjerneskade*, hjertestop, hjertesyg*, dårligt hjerte, '*betændelse', angst,
      deprimeret, skizofren*, bipolar, selvmord*, alkoholiker, alkoholproblem*, narkoman, '*misbruger', afvænning*,
      handicappet, '*hæmmet', kørestol, kørestolsbruger, rollator, er (blind|døv|lam), svagsynet,
      (sin|hans|hendes|svigtende|dårligt) helbred, (sit|sin|hans|hendes) (handicap|medicin|operation), helbredsmæssige,
      helbredsgrunde, i behandling for, behandles for, brækket, (på|paa) (hospitalet|sygehuset|plejehjem), abort,
      '*sclerose', (efter|før) (sin|en) *operation, diskusprolaps]
  - relief: [fattighjælp*, fattigunderstøttelse*, '*understøttelse*', kommunehjælp*, kontanthjælp*, bistandshjælp*,
      særhjælp*, aldersrente*, førtidspension*, hjælpekasse*, fattiggaard*, fattiggård*, fattiglem*, forsørgelse*,
      trængende, friplads*, (søgte|ansøgte|andragende|ansøgning) om hjælp, hjælp til (husleje*|brændsel|underhold*),
      sygedagpenge, på dagpenge, boligstøtte, boligsikring, fleksjob, ressourceforløb, enkeltydelse*, uddannelseshjælp,
      julehjælp, hjemmehjælp, hjemløs, arbejdsløs, (under|sat under) værgemål]
  - children: [plejebarn*, plejebørn*, plejeløn*, plejefamilie*, i pleje, anbringelse*, anbragt (paa|på|hos|i pleje),
      tvangsfjern*, børneværn*, værgeraad*, værgeråd*, børnehjem*, børnebidrag*, alimentation*, underholdsbidrag*,
      faderskab*, barnefader*, uægte, (udenfor|uden for) ægteskab, forældremyndighed*, skoleforsømmelse*,
      (hans|hendes|deres) (barn|børn|søn|datter)]
  - discipline: [advarsel*, påtale*, paatale*, irettesæt*, disciplinær*, eksklu*, bortvis*, suspender*, politianmeld*,
      anmeldt til politiet, mulkt*, idømt*, sigtet, tyveri*, underslæb*, chikane*, klage* over, husordensklage*,
      karantæne*, dømt, straffet, tiltalt, anholdt, fængsel, fængsl*, varetægtsfængsl*, afson*, prøveløslad*, bøde,
      bedrageri*, '*svindel', spirituskørsel, stjålet, hærværk mod, vold mod, overfald*, tilhold, straffeattest*,
      narkohandel, narkosalg]
  - employment: [afskedig*, afsked, opsigelse*, opsagt, fyret, fyring af, fratræd*, personalesag*,
      tjenstlig samtale, lønforhøjelse*, løntillæg*, lønforhandling*, prøvetid*, sygefravær*, barsel*]
  - belief: [muslim, muslimsk, jøde, jødisk, katolik, er (kristen|katolsk|troende), buddhist, hindu, ateist,
      jehovas vidne*, konvert*, (sin|hans|hendes) (tro|religion|overbevisning), religiøse grunde,
      (ud af|udtraadt af|udtrådt af) folkekirken, medlem af … (fagforening*|menighed*|frikirke*|parti|partiet),
      kommunist, nazist]
  - private-life: [homoseksuel, lesbisk, biseksuel, transkønnet, er (flygtning|roma|skilt), asylansøger,
      opholdstilladelse*, etnisk* (baggrund|oprindelse), skilsmisse*, separeret, krisecent*, voldtægt*, voldsramt,
      udsat for (vold|overgreb)]
pronouns: [han, hun, ham, hende, hans, hendes, sin, vedkommende, pågældende, paagældende]
residents: [nabo, naboen, genboen, beboer, beboeren, lejer, lejeren, ejeren, andelshaver, andelshaveren, borger,
  borgeren, ansøger, ansøgeren, klageren, familien, parret, ægteparret, enke, enken, manden, kvinden, drengen, pigen,
  eleven, sønnen, datteren, hustruen, medarbejderen]
speech: [oplys*, fortal*, fortæl*, orienter*, spurgte, spørger, foresl*, nævn*, mente, mener, sagde, siger, redegj*,
  redegør, fremlag*, fremlæg*, præsenter*, gennemg*, påpeg*, bemærk*, efterlys*, talte,
  "(holdt|holder) [et] (oplæg|foredrag)"]
policy: ['*politik', '*politikken', '*strategi*', '*kampagne*', '*indsats*', forebygg*, statistik*, handleplan*,
  temadag*, foredrag*, '*indsamling*', '*foreningen',
  (borgere|personer|mennesker|børn|unge|ældre|patienter) (med|der|som), antallet af, regler* (for|om), '# restancer']
streets: [vej, gade, allé, alle, boulevard, plads, torv, vænge, stræde]
streetEndings: [vej, vejen, gade, allé, vænge, vænget, stræde, bakke, bakken, parken, haven, toften, marken, lunden,
  engen, stien, torvet]
dwellings: ['(lejlighed*|lejemål|bolig|andel|have|hus|parcel*|grund) [nr.|nr] #', '(i|fra) (nr.|nr|nummer) #']
beforePlaces: [i, ved]
placeWords: ['*vej', '*gade', '*skole', '*skolen', '*center', '*centret', '*hjem', '*hjemmet', kommune, kirke, aps, a/s]
beforeThings: [dette, disse, hver, hvert, enhver, ethvert, intet, samtlige, saadan*, sådan*, hvilken, hvilket, hvilke,
  mit, vort, aarlig*, årlig*, maanedlig*, månedlig*, ugentlig*, fornyet, fornyede, midlertidig*, foreløbig*, personlig*,
  skriftlig*, mundtlig*, offentlig*, eventuel*, ekstraordinær*, paalignede, pålignede, '*kommunal', '*kommunalt',
  teknisk, socialt, lovens, '*slovens']
commonWords: [denne, samme, anden, andet, andre, alle, begge, flere, nogen, noget, nogle, min, vor, vore, vores, sin,
  sit, hendes, deres, dens, dets, '*nævnte', '*staaende', '*stående', følgende, omtalte, paagældende, pågældende,
  vedkommende, '*liggende', '*værende', indkomne, første, sidste, næste, ny, nyt, hele, øvrige, yderligere, ligeledes, endvidere,
  ialt, '*kommunens', amtets, statens, '*raadets', '*rådets', '*udvalgets', '*ministeriets', '*direktoratets',
  '*tionens', '*elsens', '*ningens', '*skattens', skolens, rettens, fristens, '*ernes', hustruens, barnets, januar,
  februar, marts, april, juni, juli, september, oktober, november, december, '*komst', '*komsten', '*delse',
  '*gelse', '*kelse', '*lelse', '*melse', '*pelse', '*relse', '*telse', '*velse', '*melser', '*ering', '*ligning',
  '*tegning', '*regning', '*ordning', '*holdning', '*slutning', '*handling', '*stilling', '*betaling', '*klæring',
  '*lysning', '*forening', '*ighed', '*tion', '*skab', '*sætning', '*søgning', '*andragende', '*beløb*', '*afgift*',
  '*udgift*', '*indtægt*', '*skat', '*skatten', '*tilskud', '*hjælp', '*løn', '*kontrakt*', '*forslag*', '*cirkulære*',
  cirk, aftale*, sag, sagen, sager, lov, krav, pris, brev, forhold, ansvar, udløb, erhverv, varsel, ejendom*, parcel,
  matr, nr, kr, telefon, aars, års, maaned*, måned*, md, kvartal*, kvt, kvtl, august (maaned*|måned*|md|kvartal*)]
