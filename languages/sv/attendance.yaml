# Swedish: attendance, offices and substitutes. Keys: extractors/languages/word-lists/attendance-words.ts.
parts:
  also: (dessutom|därutöver|vidare|även|också|härutöver)
labels:
  - present roster: ['(utsedd|utsedda|valda|utsedda representanter) av […]',
      övriga (medlemmar|ledamöter|styrelseledamöter)]
  - remote people: [deltar på distans, deltog på distans, närvarande på distans, distansdeltagare, på distans,
      via (teams|zoom|länk|telefon|video), digitalt, deltar digitalt, närvarande via *]
  - absent substitutes: [ej tjänstgörande ersättare som inte *, ersättare (ej närvarande|frånvarande)]
  - present substitutes: ['[närvarande] [,] (tjänstgörande|tjg|tjg.|beslutande) ersättare', ersättare,
      '[närvarande[,]] (ej tjänstgörande|icke tjänstgörande|ej beslutande|icke beslutande|inte tjänstgörande) [ersättare|suppleanter]',
      närvarande ersättare, övriga ersättare, tjänstgörande suppleanter, suppleant, suppleanter, närvarande suppleanter,
      ersättare för *, 'närvarande[,] ej tjänstgörande [ersättare]', icke tjänstgörande]
  - excused members: [förhinder*, anmält förhinder, anmälda förhinder, förhindrad*, meddelat förhinder, anmäld frånvaro,
      lovlig frånvaro, ledig, laga förfall, med förhinder, återbud]
  - absent members: [frånvarande*, frånvaro, ej närvarande, inte närvarande, frånvarande ledamöter, ej anmält *]
  - present staff: [tjänstemän, tjänstepersoner, närvarande tjänstemän,
      från (förvaltningen|kontoret|kommunen|kansliet|stadskansliet|kommunkontoret), förvaltningen, personal, anställda,
      kansliet, sakkunnig*, föredragande, tjänstemän och *]
  - present guests: [gäst, gäster, inbjuden*, inbjudna, inbjudna gäster, adjungerad*, adjungerade, observatör*, åhörare,
      föredragshållare, <also> närvarande, övriga, '(övriga|andra) [närvarande|deltagande|deltagare|personer]',
      övriga som deltar, närvarorätt, med närvarorätt, insynsplats*, representanter för *, stadsstyrelsens representant,
      kommunstyrelsens representant, revisorer, insyn]
  - present members: [beslutande, beslutande (ledamöter|ordinarie|ledamöter och ersättare|ersättare),
      ledamöter (närvarande|beslutande), närvarande (ledamöter|beslutande|ordinarie|styrelseledamöter|medlemmar),
      närvarande beslutande, tjänstgörande ledamöter, ordinarie, ordinarie ledamöter, närvarande och beslutande,
      röstberättigade, röstberättigade ledamöter, medlemmar närvarande, från styrelsen, ur styrelsen]
  - present people: [närvarande*, närvaro, närvarolista, deltagare, deltagande, deltog, deltar, mötesdeltagare,
      mötesnärvarande, upprop, på plats, fysiskt närvarande, närvarande vid mötet, uppropslista, sammanträdesdeltagare]
  - present roster: [ledamöter, ledamot, medlemmar, '*medlemmar', styrelse, styrelsen, styrelseledamöter,
      styrelsens ledamöter, ledamöter i styrelsen, nämndens ledamöter]
  - same staff: [ledningsgruppen, ledningen]
  - same members: [gruppledare, för *, personalrepresentanter, arbetstagarrepresentanter,
      fackliga (företrädare|representanter), presidium, presidiet]
notAttendance: ['förvaringsplats [för protokollet]', kopia, kopia till, kallade, kallas, sändlista, utsändning, delges,
  expedieras till, skickas till, för kännedom, cc, omval, nyval, valda, valberedning*, kandidater, föreslagna,
  handläggare*, kontakt*, underskrift*, underskrifter, dagordning, ärenden, nästa möte, tilläggsuppgifter*, beredning,
  beredare, yrkande*, ja-röster, nej-röster, förhindrad ledamot, inkallad ersättare, intygar, utses att justera]
columns:
  - name: [namn, efternamn]
  - given: [förnamn]
  - party: [parti]
  - proxy: [fullmakt till]
  - detail: [funktion, roll, titel, befattning, uppdrag, status, anmärkning*]
parties: ['*partiet', '*demokraterna', miljöpartiet de gröna, partilös*, politisk vilde]
items: [upprop*, närvaro*, närvarande*, mötets öppnande*, mötet öppna*, '*öppnande*',
  sammanträdets (öppnande|laglighet)*,
  'val av (mötesordförande|stämmoordförande|ordförande för *|sekreterare|mötessekreterare|protokollförare|justerare|justeringsm*|justeringsperson*|protokolljusterare|rösträknare|[en|#|två] person*|[minst] två rösträknare|mötesfunktionärer)*',
  (val|utseende) av … (justera|justerare|protokolljusterare|rösträknare|protokollförare) *, val av (två|en|2) *,
  val av minst två rösträknare, anmälan av *protokollförare*, anmälan av … protokollförare, godkännande av röstläng*,
  justerare*, protokolljustering*, justering, jäv, anmälan av jäv, formalia]
sentences:
  - remote people: [
      '{names} (deltog|deltar|närvarade|var med|medverkade) (på distans|digitalt|via …|per telefon|online|på (zoom|teams))']
  - present guests: ['<also> (deltog|deltar|närvarade|var|närvarande) [närvarande|var] {names}',
      '{names} (deltog|deltar|närvarade|var|är) [närvarande] som (gäst*|adjungerad*|observatör*|åhörare|inbjuden*)',
      'adjungerad* (var|är) {names}', 'gäst* var {names}']
  - present staff: ['från (förvaltningen|kontoret|kansliet|kommunen) (deltog|deltar|närvarade|var) {names}',
      'tjänstemän (var|är) {names}']
  - present people: ['närvarande [vid mötet] (var|är) {names}', '{names} (var|är) närvarande',
      '(var|är) {names} närvarande', '{names} (närvarade|deltog) (vid|i|på) (mötet|sammanträdet|stämman)',
      'i mötet deltog {names}', 'vid mötet (deltog|närvarade) {names}',
      'följande [ledamöter|personer|medlemmar] (var närvarande|deltog|närvarade) {names}', 'deltagare (var|är) {names}']
otherMeetings: [(förra|föregående|senaste) (*möte*|sammanträde*)]
singleVotes: [omröstningen, voteringen]
exceptions: [
  '(samtliga|alla) [ledamöter|medlemmar|styrelseledamöter|ordinarie] [är|var] [närvarande] (med undantag av|utom|förutom|undantaget|med undantag för|bortsett från) {names}',
  '(samtliga|alla) (utom|förutom) {names}', 'närvarande[,] (utom|förutom|med undantag av) {names}',
  'fulltaligt (utom|med undantag av) {names}']
offices:
  - vice-chair: [vice ordförande, vice ordf., vice ordf, v. ordf, v. ordf., v.ordf., v.ordf, vice ordförande *,
      '(1:e|2:e|1:a|2:a|3:e|förste|andre|första|andra|i|ii|iii|1|2|1.|2.) vice (ordförande|ordf|ordf.|talman)',
      '*viceordförande', viceordförande, viceordf, vice talman]
  - chair: ['[tf|tf.|t.f.|tillförordnad|tjänstgörande|avgående] (ordförande|ordf.|ordf)',
      ordförande (vid|för) (mötet|stämman|sammanträdet), ordförande §§ *, ordföranden, ordf, ordf., '*ordförande',
      mötesordförande, stämmoordförande, årsmötesordförande, styrelseordförande, nämndordförande, mötesledare,
      ordförande för (stämman|mötet), sammanträdesordförande, talman, 'ordförande, *', puheenjohtaja,
      sammankallande ordförande, ordförande i (nämnden|styrelsen)]
  - secretary: [sekreterare, sekr, sekr., '*sekreterare', mötessekreterare, protokollförare, protokollför., prot.förare,
      protokollsekreterare, nämndsekreterare, kommunsekreterare, kanslisekreterare, vid protokollet, protokollfört av,
      vid pennan, sekreterare §§ *, protokollföraren, föra protokoll, förvaltningssekreterare]
  - keeper-of-minutes: [justerare, justerande, justeringsman, justeringsmän, justeringsperson*, protokolljusterare,
      protokollsjusterare, justeringsledamot, justerat av, ersättare för justerare,
      '(utses|utsedd|utsedda|valda|vald) att justera [protokollet]', 'att justera [protokollet]', protokolljustering,
      justerar, justeras av, tillika justerare]
  - teller: [rösträknare, valförrättare]
  - substitute: [
      '[tjänstgörande|tjg.|tjg|ej tjänstgörande|närvarande|personlig|inkallad|1:e|2:e|första|andra] (ersättare|suppleant) [för *]',
      suppleanter, '*suppleant', '*suppleanter', styrelsesuppleant*, ers., ers, suppl., suppl, varajäsen]
  - member: [ledamot, ledamöter, medlem, medlemmar, '*ledamot', '*ledamöter', '*medlem', styrelseledamot*, kassör,
      '*kassör', ekonomiansvarig, ordinarie, ordinarie ledamot, gruppledare, kommunalråd, oppositionsråd, regionråd,
      fullmäktigeledamot, ombud, delegat*, representant*, '*representant', sammankallande, vicevärd,
      arbetstagarrepresentant*, personalrepresentant*, '*ansvarig', övrig ledamot, kyrkoherde, presidiemedlem]
  - guest: [gäst, gäster, adjungerad*, observatör*, åhörare, revisor, revisorer, auktoriserad revisor, '*revisor',
      förtroendevald revisor, föredragshållare, inbjuden, '*styrelsens representant', insynsplats]
  - staff: [kommunchef, kommundirektör, stadsdirektör, regiondirektör, förvaltningschef, '*chef', '*direktör', vd,
      verkställande direktör, rektor, handläggare, förvaltare, kanslist, '*kanslist', föredragande, tjänsteman,
      bildningsdirektör*, jurist, nämndadministratör, utredare, personalchef]
titleWords:
  - staff: ['*chef', '*chefen', '*chefer', '*direktör*', '*handläggare*', '*strateg*', '*utredare*', '*samordnare*',
      '*koordinator*', '*ingenjör*', '*arkitekt*', '*jurist*', '*inspektör*', '*administratör*', '*förvaltare*',
      '*assistent*', '*specialist*', '*analytiker*', '*rektor*', '*lärare', '*pedagog*', '*ekonom', '*ekonomer',
      '*controller*', '*konsult*', '*bibliotekarie*', '*planerare*', '*intendent*', '*ledare', '*kamrer',
      '*registrator*', '*kanslist*', '*föreståndare', '*informatör*', '*kommunikatör*', '*tjänsteman*', '*anställd*',
      '*vaktmästare', '*tekniker', förvaltning*, kansli*, kommun*, föredragande, '*biträde', '*läkare']
  - guest: [gäst*, adjungerad*, observatör*, åhörare, '*revisor*', representant*, '*representant', boende, medborgare,
      journalist*, föredragshållare, inbjud*, praktikant*, student*]
  - member: ['*ledamot', '*ledamöter', '*medlem', '*ordförande', '*kassör', '*suppleant*', '*ersättare', sekreterare,
      protokollförare, justerare, '*råd', '*nämnd', styrelse*, sammankallande, '*ansvarig']
notNames: [beslutar, beslutade, beslutades, beslutas, beslöt, ingen, inga, alla, vakant, möte, mötet, dagordning,
  dagordningen, protokoll, protokollet, punkt, paragraf, sida, datum, plats, tid, kl, kl., klockan, start, slut, bilaga,
  bilagor, beslut, beslutet, godkännande, information, övrigt, övriga, val, verksamhetsberättelse, budget, avgift,
  förslag, förslaget, nästa, kommun, kommunen, kommunfullmäktige, kommunstyrelsen, kommunstyrelse, stadsstyrelsen,
  nämnd, nämnden, utskott, utskottet, arbetsutskottet, region, regionen, förvaltning, förvaltningen, förening,
  föreningen, styrelsen, styrelse, stämma, stämman, årsmöte, årsmötet, samfällighet, bostadsrättsförening, brf,
  medlemmar, medlemmarna, deltagare, närvarande, frånvarande, förhinder, gäster, sekreterare, ordförande, justerare,
  justeras, ledamöter, ersättare, ordinarie, suppleanter, teams, zoom, kommunhuset, stadshuset, sammanträdesrum, sal,
  ab, måndag, tisdag, onsdag, torsdag, fredag, lördag, söndag, namn, parti, roll, funktion, titel, status, anmärkning,
  kommentar, kommentarer, underskrift, underskrifter, ja, nej, jag, vi, man, han, hon, den, det, där, de, därefter,
  efter, före, under, dessutom, följande, flera, andra, båda, samtliga, ägare, boende, lägenhet, lägenheter, personer,
  röster, fullmakt, fullmakter, röstberättigade, som, då, när, om, vid, till, från, på, i, av, för, med, mot, enligt,
  stadgar, genomgång, tack, motion, motioner, ärende, ärenden, stämmoordföranden, gård, ansvarig, mötesplats, ovan,
  valberedningen]
elections: ['(som|till) {office} (blev|har) {name} (vald|valda|utsedd|utsedda|utsetts|valts)',
  '(som|till) {office} (tjänstgjorde|fungerade|fungerar) {name}',
  '{name} (väljs|valdes|utses|utsågs|föreslås|föreslogs|omvaldes|blev vald) [enhälligt] (till|som|att vara) [mötets|stämmans|dagens] {office}',
  '(till|som) {office} [tillika *|och *|samt *] [för mötet|för stämman|för dagens möte|vid mötet|vid stämman] (väljs|valdes|utses|utsågs|utsåg mötet|valde mötet|valde stämman|föreslås|föreslogs) {name}',
  '(välja|väljer|valde|utse|utser|utsåg|att välja|föreslog|föreslår|anmäler|anmälde|anmält) {name} (till|som|att) [för dagen|för|vara] {office}',
  '{name} [att] (för dagen|att) {office}', '{name} som {office}', '{name} (är|var) {office}',
  '{office} (är|var|blev) {name}', '{name} (tjänstgjorde|fungerade|fungerar|agerade) som {office}',
  'att [jämte …] välja {name} (som|till) {office}', '{name} (åtar|åtog) sig [uppdraget] [som|att vara] {office}',
  'val av {office} {name}', '{name} (till|som) {office}']
electing: [(styrelse|person|fyllnads)val, val till, val, val av, utseende av,
  anmälan av (protokollförare|sekreterare|*ordförandens|styrelsens val|val), utse, välja, justering, protokolljustering,
  fråga om val]
elected: [väljs, valdes, utses, utsågs, valda, vald, föreslogs, anmäler sig, anmälde sig, utsedda, valdes enhälligt,
  åtog sig, för anteckningar, för protokoll, förde protokoll, för protokollet]
meetingOffices:
  - chair: [mötesordförande, stämmoordförande, ordförande för (stämman|mötet|årsmötet|sammanträdet), årsmötesordförande,
      ordförande (på|vid) (stämman|mötet|årsmötet), ordförande, mötesledare]
  - secretary: [protokollförare, mötessekreterare, sekreterare (för|på|vid) (mötet|stämman|årsmötet), sekreterare,
      'föra [dagens|mötets|stämmans] protokoll', för dagen föra protokoll, protokollförare för *, stämmosekreterare,
      vid protokollet]
  - keeper-of-minutes: ['justerare [samt rösträknare|och rösträknare|tillika rösträknare]', justeringsm*,
      justeringsperson*, protokolljusterare, protokollsjusterare, 'justera [dagens|mötets|protokollet|protokoll]*',
      justera (protokollet|dagens protokoll), (jämte|tillsammans med) … justera *, justerarere,
      två personer att jämte *, utses att justera, att justera, protokolljustering]
  - teller: [rösträknare, valförrättare, rösträknare *]
tasks:
  - secretary: ['{name} (skulle|ska|skall|kommer att) föra [dagens|mötets|stämmans] protokoll*']
  - teller: ['att räkna röster* (valdes|utsågs|väljs|utses) {name}', '{name} räknade röster*',
      'rösterna räknades av {name}']
  - chair: ['{name} (öppnade|öppnar|ledde|leder) (mötet|sammanträdet|stämman|föreningsstämman|årsmötet)',
      'mötet (öppnades|leddes|öppnas) av {name}', 'under ledning av {name}',
      '(ordföranden|ordförande) {name} (öppnade|öppnar)']
  - secretary: ['{name} (förde|för|skrev|skriver) [dagens|mötets] (protokoll*|anteckning*)',
      'protokollet fördes av {name}', 'protokoll (fört|fördes) av {name}', 'vid protokollet {name}']
  - keeper-of-minutes: ['{name} (justerar|justerade) protokollet',
      'att [jämte …] justera [dagens|mötets] protokoll* (väljs|valdes|utses|utsågs) {name}',
      'att justera protokollet (väljs|utses|utsågs|valdes) {name}', 'utses att justera {name}',
      'protokollet justeras av {name}']
remarks:
  - excused: [förhinder*, anmält förhinder, sjuk, sjukdom, semester, tjänstledig, ledig, förhindrad, återbud,
      anmält frånvaro]
  - absent: [frånvarande, ej närvarande, inte närvarande, frånv, frånv., poissa]
  - remote: [distans, på distans, (via|på|över|per) (teams|zoom|skype|telefon|video|länk|distans|microsoft teams),
      digitalt, distansdeltagande, via länk, etä]
  - departure: [t.o.m. *, t o m *, t.o.m *, 'tom (§|kl|kl.|punkt|ärende|#)*',
      till och med (§|kl|kl.|punkt|ärende)*, 'till (kl.|kl|klockan) #',
      'till kl {time}', 'till kl. {time}', lämnade*, avvek*, (gick|går) (kl.|kl|klockan|under|efter|före),
      avlägsnade sig, lämnar (mötet|sammanträdet)*, lämnade mötet]
  - arrival: [fr.o.m. *, fr o m *, fr.o.m *, från och med (§|kl|kl.|punkt)*, 'från (kl.|kl|klockan) #',
      'från kl {time}', '(kom|kommer) (kl.|kl|klockan|senare|under|#)', anlände*, anländer*, ankom*, närv fr *,
      tjg fr *, inträdde*, 'kl. #', 'kl #']
  - partial: ['§ #', '§§ #', '§§ # - #', '§ # - #', ej §*, ej §§*, del av *, '#-del av *',
      under (§|punkt|behandling*|ärende*)*, delar av (mötet|sammanträdet), del av mötet, utom §*, 'punkt #',
      deltog (i|under|vid) *, vid § *, 'ärende #', '# §', jäv § *, jäv]
  - substitute: [ersätter *, (tjänstgörande|tjänstgör|tjg.|tjg) för …,
      '[tjänstgörande|tjg.|tjg] (ersättare|ers.|ers) för …',
      (suppleant|suppl.|suppl) för …, istället för …, i stället för …, för …, tjänstgörande ersättare, ersättare,
      suppleant, tjg. ersättare, tjg ers*]
  - present: [närvarande, närv, närv., på plats, deltar, deltog, hela mötet, läsnä, ej tjänstgörande]
marks:
  - present: [x, '[x]', '✓', '✔', '√', '☒', '☑', ja, närvarande, 'n', närv, närv., '•', '●', '1', deltog]
  - absent: [nej, frånvarande, '-', '–', '☐', '[ ]', '0', f, fr, frånv, ej närvarande]
  - excused: [förhinder, anmält förhinder, återbud, sjuk, ledig, fö]
  - remote: [distans, d, digitalt, teams, zoom, telefon, på distans]
substitutions: [
  '{substitute} (ersätter|ersatte|ersättare för|tjänstgörande ersättare för|tjänstgör för|tjänstgör istället för|tjänstgör i stället för|tjg. ersättare för|tjg ersättare för|suppleant för) {absent}',
  '{substitute} (i stället för|istället för) {absent}', '{absent} (ersätts|ersattes|ersatts) av {substitute}',
  '{substitute} som ersättare för {absent}',
  '{substitute} (inkallad|inträder|inträdde|deltar|deltog) (för|i stället för|istället för|som ersättare för) {absent}',
  'för {absent} (tjänstgör|inträder|inträdde) {substitute}', '{substitute} , ersättare för {absent}']
representing: [från, representerar, representant för, för, hos, på uppdrag av, företräder, i, på]
relatives: [som, vilken, vars, vilka, där]
changes:
  - missed: [
      '{name} (deltog|deltar|deltog ej) (inte|ej) (i|vid|under) (behandling*|handläggning*|beslut*|ärende*|överläggning*|denna|§*)',
      '{name} deltar (ej|inte)',
      '{name} (lämnade|lämnar) (sammanträdet|mötet|salen|rummet|lokalen) (på grund av|p.g.a.|pga|under|vid|medan) (jäv|behandling*|ärende*|§*|handläggning*) …',
      '{name} (lämnade|lämnar) (salen|rummet|lokalen)', '{name} var frånvarande under (behandling*|ärende*|§*)']
  - recusal: ['{name} (anmälde|anmäler|anmält|meddelade|meddelar) jäv',
      '{name} (är|var|ansåg sig|konstaterades vara|förklarade sig|anser sig|konstaterades) jävig*',
      'på grund av jäv (deltog|deltar) {name}', '{name} (deltog|deltar) [inte|ej] på grund av jäv']
  - arrival: [
      '{name} (anlände|anländer|kom|ankom|inträdde|inträder|anslöt|ansluter|tillträdde) (till|kl.|kl|klockan|under|vid|efter|före|sig|senare|mötet)',
      '{name} anlände',
      '{name} (deltog|deltar|närvarade|tjänstgör) (från|fr.o.m.|fr o m|från och med) (kl.|kl|klockan|§|punkt)*',
      '{name} (återkom|återkommer)']
  - departure: [
      '{name} (lämnade|lämnar|avvek|avviker|gick|avlägsnade sig|avlägsnar sig) [från] (mötet|sammanträdet|kl.|kl|klockan|under|efter|före|stämman|vid)',
      '{name} (deltog|deltar|närvarade) (till|t.o.m.|t o m|till och med) (kl.|kl|klockan|§|punkt)*']
timing:
  - after: [till och med, t.o.m.,
      efter, efter behandling*, sedan]
  - before: [före, innan]
  - during: [under, vid behandling*, medan, i §, vid, i samband med]
quorum:
  - not-met: [(inte|ej|icke) (beslutför|beslutsför|beslutfört|beslutsfört|beslutmässig*)]
  - met: [beslutför, beslutsför, beslutfört, beslutsfört, beslutföra, beslutmässig*, beslutförhet*, fulltalig*,
      lagligt sammankallad, 'laglig[en] sammankall*', behörigen (utlyst|sammankallad|kallad),
      stadgeenligt (utlyst|utlysta)]
honorifics: [herr, fru, fröken, dr, dr., prof., professor]
postNominals: [m.fl., m.fl, mfl, mfl., fil.dr, jur.kand., phd, ph.d., auktoriserad revisor]
participated: [
  '{names} (deltog|närvarade|medverkade|var närvarande) (under|i|vid|på) [behandlingen av] (ärendet|ärendets|punkten|denna punkt|detta ärende|(punkt|§) #)',
  'under (punkten|denna punkt|ärendet) (deltog|närvarade) {names}']
participates: ['{names} (deltar|närvarar|medverkar) (under|i|vid) (ärendet|punkten|denna punkt|detta ärende)']
