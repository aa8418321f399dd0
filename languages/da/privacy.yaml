# Danish: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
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
      udpant*, fogedret*, rykker* for, afdragsordning*, gældssanering*, bagud med, ikke betalt, eftergivelse*, henstand]
  - health: [sygemeld*, sygeorlov*, '*sygdom', syg, sygt, indlagt, indlæggelse*, diagnose*, dement, demens, kræft,
      depression, stress, psykisk*, sindssyg*, aandssvag*, åndssvag*, tuberkul*, sanatori*, '*misbrug', drikfældig*,
      lægeerklæring*, lægeattest*, hospitalsophold*, sygehusophold*, invalid*, gravid*, opereret]
  - relief: [fattighjælp*, fattigunderstøttelse*, '*understøttelse*', kommunehjælp*, kontanthjælp*, bistandshjælp*,
      særhjælp*, aldersrente*, førtidspension*, hjælpekasse*, fattiggaard*, fattiggård*, fattiglem*, forsørgelse*,
      trængende, friplads*, (søgte|ansøgte|andragende|ansøgning) om hjælp, hjælp til (husleje*|brændsel|underhold*)]
  - children: [plejebarn*, plejebørn*, plejeløn*, plejefamilie*, i pleje, anbringelse*, anbragt (paa|på|hos|i pleje),
      tvangsfjern*, børneværn*, værgeraad*, værgeråd*, børnehjem*, børnebidrag*, alimentation*, underholdsbidrag*,
      faderskab*, barnefader*, uægte, (udenfor|uden for) ægteskab, forældremyndighed*, skoleforsømmelse*,
      (hans|hendes|deres) (barn|børn|søn|datter)]
  - discipline: [advarsel*, påtale*, paatale*, irettesæt*, disciplinær*, eksklu*, bortvis*, suspender*, politianmeld*,
      anmeldt til politiet, mulkt*, idømt*, sigtet, tyveri*, underslæb*, chikane*, klage* over, husordensklage*,
      karantæne*]
  - employment: [afskedig*, afsked, opsigelse*, opsagt, fyret, fyring af, fratræd*, personalesag*,
      tjenstlig samtale, lønforhøjelse*, løntillæg*, lønforhandling*, prøvetid*, sygefravær*, barsel*]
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
