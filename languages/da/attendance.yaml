# Danish: attendance, offices and substitutes. Keys: extractors/languages/word-lists/attendance-words.ts.
labels:
  - absent members: [fraværende uden afbud, uden afbud, uden forfald, udeblevet uden afbud, ikke mødt uden afbud]
  - excused members: [fuldmagt*, fuldmagter, repræsenteret ved fuldmagt, ved fuldmagt]
  - remote people: [deltag* (online|virtuelt|via …|på teams|digitalt), 'online [deltagere]', virtuelt til stede,
      på (teams|zoom|skype|telefon), via (teams|zoom|skype|telefon|video)]
  - present substitutes: [
      '[mødte|fremmødte|deltagende] (stedfortrædere|stedfortræder|suppleanter|suppleant) [til stede|tilstede|mødt|for …]',
      i stedet (mødte|deltog), som stedfortræder* (mødte|deltog), indkaldt (stedfortræder|suppleant)*]
  - excused members: [afbud*, fraværende med afbud, meldt afbud, forfald, lovligt forfald, meldt forfald, forhindret,
      forhindrede, med afbud, orlov, undskyldt]
  - absent members: [fraværende*, fravær, 'ikke [til stede|tilstede|mødt|fremmødt*|deltagende]',
      ej (til stede|tilstede|mødt), udeblevet, udeblev*, uden afbud, mødte ikke, manglende fremmøde]
  - present guests: [gæst*, særligt indkaldt*, særligt inviteret, ekstern* delta*, observatør*,
      tilstedeværende observatører, på besøg, inviteret*, inviterede, tilhører*, oplægsholder*,
      'øvrige [deltagere|tilstedeværende|fremmødte]', 'andre [deltagere|tilstedeværende]',
      (desuden|endvidere|derudover|tillige|også|i øvrigt) (deltog|deltager|deltagende|til stede|tilstede|mødte|var|deltagere),
      (desuden|endvidere|derudover|herudover|tillige), delvis deltagelse]
  - present staff: [
      '[deltager* |deltog |til stede |mødt ] fra (administrationen|forvaltningen|sekretariatet|ledelsen|skolen|kommunen|staben|direktionen|personalet|magistratsafdelingen|institutionen)',
      administrationen, forvaltningen, sekretariatet, embedsværket, embedsmænd, ansatte, personale, medarbejdere,
      tjenestemænd, direktionen deltog]
  - present members: [(til stede|tilstede|tilstedeværende|fremmødte|mødte|deltagende) medlemmer,
      medlemmer (til stede|tilstede|mødt), mødt af …, fremmødte medlemmer]
  - present people: ['fremmødet [var]', til stede*, tilstede*, nærværende var, mødedeltager*, mødets deltagere,
      '*deltagere', deltager, deltagelse, deltog, mødedeltagelse, fremmødt*, fremmøde, mødt, mødte,
      i mødet (deltog|deltager), deltagerliste, deltagerkreds, tilstedeværelse, navneopråb, deltagende,
      til stede på mødet]
  - present roster: ['(udpeget|udpegede|valgt|valgte|indstillet) af […]', medlemmer, medlemmer af …, '*medlemmer',
      bestyrelsen, bestyrelse, udvalgets medlemmer, rådets medlemmer, bestyrelsens medlemmer, udvalgsmedlemmer,
      byrådsmedlemmer, udvalget består af, '(ledelses|medarbejder|arbejdsgiver|arbejdstager|a-|b-)side[n]',
      ledelsesrepræsentanter]
  - same staff: [ledelsen, fra ledelsen, direktionen, '*ledelsen', direktion]
  - same members: ['*valgte', '*repræsentanter', '*repræsentant', for …, gruppe *, partierne, kommunalbestyrelsen,
      byrådet, udvalget, menighedsrådet, forretningsudvalget, udpeget*]
notAttendance: [kopi, kopi til, indkaldelse, indkaldte, indkaldt, sendt til, udsendt til, fordeling, cc, på valg, valgt,
  udvalg, næste møde, mødekalender, dagsorden, for stemte, imod stemte, sagsbehandler*, bemærkning*, kontakt*,
  underskrift*]
columns:
  - name: [navn, efternavn, fulde navn]
  - given: [fornavn*]
  - party: [parti, liste, partibogstav]
  - proxy: [fuldmagt (til|givet til)]
  - detail: [funktion, rolle, titel, stilling, status, bemærkning*, repræsenterer]
parties: ['[det] * folkeparti', '[det|de] radikale venstre', de (konservative|radikale), borgernes parti, løsgænger*,
  uden for parti, liste *]
items: [fraværende*, fremmøde*, mødets deltagere*, deltagere*, til stede, afbud*, navneopråb, mødedeltagere,
  indkaldelse af (stedfortræder|suppleant)*, stedfortræder*, velkomst*, ved mødets indledning,
  mødets (åbning|indledning), formalia, konstatering af (fremmøde|fremmødte), habilitet*, inhabilitet*]
sentences:
  - present substitutes: [
      'som (stedfortræder|stedfortrædere|suppleant|suppleanter) (deltog|mødte|deltager|møder) {names}',
      'i stedet (deltog|mødte) [(stedfortræder|suppleant)] {names}']
  - remote people: [
      '{names} (deltog|deltager|deltog i mødet) (online|virtuelt|digitalt|via …|på (teams|zoom|skype|telefon)|over (teams|telefon|zoom)|pr. (telefon|video))',
      '{names} var med (online|via …|på (teams|zoom|telefon))']
  - present guests: [
      '(endvidere|desuden|derudover|tillige|herudover|i øvrigt|foruden|ydermere) (deltog|deltager|var|mødte|er) [der|også|på mødet|i mødet] {names} (repræsenteret|til stede|tilstede|mødt)',
      '(endvidere|desuden|derudover|tillige|herudover|i øvrigt|foruden|ydermere) (deltog|deltager|var|mødte|er) [der|også|på mødet|i mødet|til stede] {names}',
      '{names} (deltog|deltager|var) som (gæst|gæster|observatør|observatører|tilhører*)', 'som gæst* deltog {names}',
      'gæst* var {names}', '{names} deltog (desuden|endvidere|tillige|også|ligeledes)',
      'fra * (deltog|deltager|mødte) {names}']
  - present staff: [
      'fra (administrationen|forvaltningen|sekretariatet|ledelsen|kommunen|staben|direktionen|magistratsafdelingen|*foreningen|boligselskabet|*selskabet|administrator|*kontoret|*huset) (deltog|deltager|mødte|var|deltog der|var mødt) {names}',
      '{names} deltog fra (administrationen|forvaltningen|sekretariatet)']
  - present people: ['i mødet (deltog|deltager) {names}', 'på mødet deltog {names}',
      '(til stede|tilstede|mødt|fremmødt|fremmødte|mødte) (var|er) {names}',
      '{names} (var|er) (til stede|tilstede|mødt|fremmødt|mødt frem)',
      '(var|er) {names} (til stede|tilstede|mødt|fremmødt|mødt frem)', '{names} deltog i mødet',
      '{names} (deltog|deltager) (under|i|ved|til|fra) [behandlingen af] (pkt.|punkt*|sag*|dagsordenspunkt*)',
      'følgende [medlemmer|personer] (var|er|deltog|mødte) [til stede|tilstede|mødt|fremmødt|i mødet] {names}',
      'der (var|er) mødt {names}', 'mødet (var|blev) (besøgt|overværet) af {names}', 'i mødet deltog følgende {names}',
      'deltagere i mødet (var|er) {names}']
otherMeetings: [(sidste|forrige|seneste|foregående|tidligere) *møde, sidste gang]
singleVotes: [afstemningen, denne afstemning]
exceptions: [
  'alle [medlemmer|medlemmerne|bestyrelsesmedlemmer|udvalgets medlemmer] [var|er] (mødt|til stede|tilstede|fremmødt) [med undtagelse af|undtagen|på nær|bortset fra|minus|pånær|undtaget|ud over|foruden] {names}',
  'medlemmerne var til stede[,] (undtagen|på nær|bortset fra|med undtagelse af) {names}',
  'alle [medlemmer|medlemmerne] (undtagen|på nær|bortset fra|pånær|med undtagelse af|undtaget) {names}',
  '(til stede|tilstede|mødt)[,] (undtagen|på nær|bortset fra|med undtagelse af|pånær) {names}']
offices:
  - vice-chair: ['[1.|2.|3.|første|anden] næstformand', '*næstformand', '[1.|2.|3.|første|anden] vice[-]borgmester',
      næstforperson, viceformand, viceborgmester, næstforkvinde, stedfortrædende formand]
  - chair: [
      '[fung.|fungerende|konstitueret|tidligere|afgående] [bestyrelses|udvalgs|råds|afdelings|menighedsråds|forenings|regionsråds|skolebestyrelses|hoved] formand',
      formand, '*formand', formand for (bestyrelsen|udvalget|rådet|mødet|kommissionen|nævnet), forperson, forkvinde,
      '*forperson', mødeleder, dirigent, ordstyrer, mødedirigent, mødeformand, rådsformand, overdirigent]
  - presiding: [borgmester, overborgmester, borgmesteren, sognerådsformand, amtsborgmester]
  - secretary: [referent, referant, ref., ref, '*referent', mødereferent, sekretær, '*sekretær', protokolfører,
      protokolsekretær, protokollant, mødesekretær, direktionssekretær, udvalgssekretær, 'referat (v.|v/|ved|af|ved:)',
      skriftfører, pennefører, sekretær og referent, referatskriver, referatfører]
  - teller: [stemmetæller*, stemmeudvalg*, stemmetællerudvalg, tilforordnet*]
  - substitute: ['[1.|2.|3.|4.|5.|første|anden|indkaldt|mødt|indtrådt|personlig] (suppleant|stedfortræder) [for …]',
      stedfortræder, suppleanter, stedfortrædere, bestyrelsessuppleant*, substitut, vikar for …, i stedet for …]
  - member: [medlem, medlemmer, '*medlem', '*medlemmer', kasserer, kassér, kassere, '*kasserer', rådmand, rådmænd,
      kirkeværge, kontaktperson, sognepræst, '*præst', provst, 'menig[t] [bestyrelses]medlem', bestyrelsesmedlem*,
      '*repræsentant*', gruppeformand, regnskabsfører, politisk ordfører, materialeforvalter, byggesagkyndig,
      bestyrelsen, tovholder, webmaster, aktivitetsudvalg*, løsgænger, uden for parti*, uden for partierne,
      beboerrepræsentant, grundejer]
  - guest: [gæst, gæster, observatør*, tilhører, oplægsholder, revisor, foredragsholder, kritisk revisor,
      intern revisor, bygherrerådgiver, rådgiver]
  - staff: [administrator, ejendomsadministrator, rektor, varmemester, vicevært, direktør, kommunaldirektør, skoleleder,
      graver, kordegn, organist, jurist, advokat, sagsbehandler, udvalgskoordinator, stadsdirektør, daglig leder]
titleWords:
  - staff: ['*direktør*', '*chef', '*chefen', '*chefer', '*leder', '*lederen', '*ledere', '*konsulent*',
      '*koordinator*', '*medarbejder', '*medarbejdere', '*fuldmægtig*', '*planlægger*', '*ingeniør*', arkitekt*,
      '*arkitekt', '*økonom', jurist*, '*inspektør*', '*administrator*', '*forvalter*', '*assistent*', '*specialist*',
      '*analytiker*', '*rektor', '*lærer', pædagog*, '*pædagog', bogholder, '*controller', '*ansvarlig', '*supporter',
      '*tekniker', '*bibliotekar', '*vejleder', '*sagsbehandler', '*advokat*', sekretariat*, administrationen,
      forvaltningen, landinspektør, stab, '*staben', centerchef, souschef, '*mester', kommune, kommunal*]
  - guest: [gæst*, observatør*, tilhører*, '*revisor', rådgiver*, '*rådgiver', beboer*, borger*, journalist*, pressen,
      ansøger*, oplægsholder*]
  - member: ['*medlem', '*medlemmer', '*formand', '*formanden', '*repræsentant*', kasserer*, '*suppleant*',
      stedfortræder*, referent*, sekretær*, dirigent*, dekan, prodekan, '*studerende', studenter*, adjunkt, docent,
      '*borgmester*', '*præst', '*råd', '*udvalg', bestyrelse*, '*bestyrelsen', næstformand*, ordstyrer*]
notNames: [fremmødte, fremmøde, mødte, mødedeltagere, stemmeberettigede, '*udvalg', '*udvalget', '*råd', '*rådet',
  '*rådets', '*nævn', '*nævnet', '*kommune', '*foreningen', '*forening', '*bestyrelse', '*bestyrelsen', '*forvaltning*',
  '*afdeling', '*afdelingen', '*skolen', '*salen', '*huset', '*lokale', '*lokalet', '*møde', '*mødet', '*gruppe',
  '*gruppen', '*centret', '*center', '*styrelsen', '*selskabet', '*forbundet', '*forsamling', '*forsamlingen', region*,
  '*institutionen', '*tilsynet', '*værket', '*klubben', ingen, alle, vakant, vacant, ledig, møde, mødet, dagsorden,
  dagsordenen, referat, referatet, punkt, pkt, pkt., sag, sager, side, dato, sted, tid, tidspunkt, kl, kl., start, slut,
  bilag, beslutning, beslutninger, godkendelse, orientering, eventuelt, evt, evt., velkomst, valg, beretning, regnskab,
  budget, kontingent, forslag, næste, kommune, kommunen, byråd, byrådet, udvalg, udvalget, region, regionen,
  forvaltning, forvaltningen, administration, administrationen, foreningen, forening, bestyrelsen, bestyrelse,
  generalforsamling, generalforsamlingen, medlemmer, medlemmerne, deltagere, deltager, fraværende, afbud, gæst, gæster,
  referent, dirigent, formand, formanden, dirigenten, referenten, kassereren, borgmesteren, udvalgsformanden, teams,
  zoom, rådhus, rådhuset, mødelokale, lokale, a/s, aps, i/s, mandag, tirsdag, onsdag, torsdag, fredag, lørdag, søndag,
  navn, navne, parti, rolle, funktion, titel, tilstede, status, mødt, kommentar, kommentarer, bemærkninger, bemærkning,
  indstilling, indhold, underskrift, underskrifter, åben, lukket, åbent, ja, nej, jeg, vi, man, han, hun, den, det, der,
  de, herefter, derefter, efter, inden, under, desuden, endvidere, derudover, herudover, følgende, flere, andre, øvrige,
  begge, samtlige, ejer, ejere, ejerne, beboer, beboere, husstand, husstande, personer, stemmer, fuldmagt, fuldmagter,
  fuldmægtig, ejendomme, parceller, som, da, når, hvis, hvor, ved, til, fra, på, i, af, for, med, om, vedtægter,
  konstituering, opfølgning, gennemgang, tak, punkter, første, anden]
elections: ['(som|til) {office} (blev|bliver) {name} (valgt|udpeget|foreslået)', '{office} {name}',
  '{name} (blev|bliver|er|var|blev enstemmigt|blev herefter) [enstemmigt] (valgt|udpeget|foreslået|indstillet|genvalgt) (som|til) {office}',
  '{name} (valgt|valgtes|udpeget|udpeges|udnævnes|udnævnt|foreslået|foreslås|vælges) (som|til) {office}',
  '(som|til) {office} [og *|samt *] (blev|bliver|er|var) [enstemmigt] (valgt|foreslået|udpeget) {name}',
  '(som|til) {office} [og *|samt *] (valgtes|foreslog bestyrelsen|vælges|foreslås|valgt|udpegedes|foresloges) {name}',
  '{office} (blev|bliver|er|var) [valgt] {name}',
  '(valgte|valgt|vælger|udpegede|foreslog|foreslår|foreslået) {name} (som|til) {office}', '{name} som {office}',
  '{name} (er|var) {office}', '{name} (påtog|tog) sig [hvervet|opgaven] som {office}',
  '{name} (fungerede|virkede|agerede) som {office}', 'valg af {office} {name}',
  '{office} (kom til at bestå|består|bestod) af {name}']
electing: [(ny|gen|bestyrelses|suppleant)valg, valg af, valg ad, udpegning af, konstituering, valg, vælge, udpege]
elected: ['valgt blev {name}', 'valgtes {name}', '(bestyrelsen|formanden) (foreslog|foreslår) {name}',
  'blev foreslået {name}', blev valgt, valgtes, blev enstemmigt valgt, er valgt, valgt, konstaterede, konstateret,
  konstaterer, takkede for valget, blev foreslået, bliver valgt, vælges]
meetingOffices:
  - chair: [dirigent, dirigenter, ordstyrere, mødeledere, ordstyrer, mødeleder, mødedirigent]
  - secretary: [referent, referenter, protokolførere, referant, ref., mødereferent, protokolfører,
      'referat (v.|v/|ved|af|ved:)', referat, sekretær, mødesekretær, referatskriver, skriftfører]
  - teller: [stemmetæller*, stemmeudvalg, stemmeudvalget]
tasks:
  - teller: [
      '(til at tælle|til optælling af) stemmer* (udpegede|valgte) [dirigenten|forsamlingen|bestyrelsen|formanden] {name}',
      '(til at tælle|til optælling af) stemmer* (udpegedes|valgtes|udpeges|vælges|blev valgt|blev udpeget) {name}',
      '{name} (talte|tæller|optalte) stemmer*', 'stemmerne (talte|tælles af|blev talt af|blev optalt af) {name}']
  - chair: ['mødet (blev|er) (ledet|åbnet) af {name}', '{name} (ledede|åbnede) mødet',
      'under (ledelse|forsæde) af {name}', '{name} (er|var) mødeleder', 'formanden[,] {name}']
  - secretary: ['{name} (tog|skrev|tager|skriver|fører|førte|udarbejdede) referat*',
      'referat (blev|er) (taget|skrevet|udarbejdet) af {name}', 'referat (v/|v.|ved) {name}']
remarks:
  - excused: [afbud*, med afbud, forfald, med (lovligt|gyldigt) forfald, lovligt forfald,
      på grund af (sygdom|ferie|arbejde), sygdom, syg, ferie, orlov, tjenesterejse, forhindret, arbejde, meldt afbud,
      p.g.a. …, pga. …, barsel, kursus, anden årsag, barn syg]
  - absent: [deltog ikke i mødet, fravær,
      fraværende, ikke (mødt|til stede|tilstede|fremmødt), udeblevet, uden afbud, mødte ikke]
  - remote: [online, virtuelt, virtuel, digitalt,
      (via|på|over|pr.) (teams|zoom|skype|telefon|video|videolink|link|microsoft teams), telefonisk, teams,
      fjerndeltagelse]
  - departure: ['til (kl.|kl|klokken) #', 'til kl.{time}', (gik|går) (kl.|kl|efter|før|under|ved|klokken), forlod*,
      deltager ikke herfra, til og med (punkt|pkt.|pkt|sag), t.o.m. *, forlader*, måtte gå, gik tidligere, gik]
  - arrival: ['fra (kl.|kl|klokken) #', 'fra kl.{time}', ankom*, ankommer,
      (kom|kommer) (kl.|kl|senere|for sent|under|efter|klokken), fra og med (punkt|pkt.|pkt|sag),
      fra (punkt|pkt.|pkt|sag), mødte (kl.|kl|klokken|under), forsinket, ankommet*]
  - partial: [
      (deltog|deltager|deltog kun|var med|mødte|til stede|tilstede) (under|i|ved|til|på) (punkt*|pkt.|pkt|sag*|behandling*|den|første|en del),
      '(punkt|pkt.|pkt|sag|sagerne|punkterne|under punkt|under pkt.|vedr. punkt|vedrørende punkt) #', delvist, delvis,
      en del af mødet, deltog ikke under *,
      deltog ikke i (punkt*|pkt*|sag*|*behandling*|afstemning*|beslutning*|drøftelse*|hele|den|det|dette|denne|første|sidste)]
  - substitute: [(suppleant|stedfortræder|substitut|vikar|afløser|vara) for …, i stedet for …, stedfortræder, suppleant,
      indkaldt (som|for) …, som stedfortræder …, for …]
  - present: [til stede, tilstede, mødt, deltog, deltager, fremmødt, fysisk, til stede fysisk]
marks:
  - present: [x, '✓', '✔', '√', '☒', '☑', ja, mødt, til stede, tilstede, deltog, deltager, '•', '●', m, fremmødt, '1']
  - absent: [udeblev, nej, fraværende, '-', '–', '☐', f, '0', ej mødt, ikke mødt, ikke til stede, udeblevet]
  - excused: [afbud, a, meldt afbud, forfald, orlov, syg, ferie, med afbud]
  - remote: [online, teams, virtuelt, telefon, digitalt, o, via teams]
substitutions: ['{absent} (havde|har) meldt (afbud|forfald)[,] og {substitute} (deltog|mødte|deltager|møder) i stedet',
  '{absent} i stedet (mødte|deltog|deltager) [stedfortræder|suppleant|stedfortræderen] {substitute}',
  '{absent} (stedfortræder|suppleant)[:] {substitute}',
  '{absent} - {substitute} (deltog|mødte|deltager|møder) [som (stedfortræder|suppleant)]',
  '{absent} i (hans|hendes|dennes) sted (deltog|mødte|deltager) [(stedfortræder|suppleant)] {substitute}',
  '{absent}, for hvem [(stedfortræder|suppleant)] {substitute} (mødte|deltog)',
  '{substitute} (mødte|deltog|deltager|var mødt|møder|er indkaldt|indkaldt|sad) [i mødet|på mødet] (i stedet for|som (stedfortræder|suppleant) for|istedet for|for) {absent}',
  '{substitute} (i stedet for|istedet for) {absent}', '{substitute} (deltager|deltog|mødte|møder) i {absent} sted',
  '{substitute} er indkaldt som (suppleant|stedfortræder) for {absent}',
  '{substitute} (suppleant|stedfortræder) for {absent}',
  '(suppleant|suppleanten|stedfortræder|stedfortræderen) {substitute} for {absent}',
  'som (suppleant|stedfortræder) (deltog|mødte|deltager|møder) {substitute} for {absent}',
  '{substitute} som (suppleant|stedfortræder) for {absent}', 'for {absent} (mødte|deltog) {substitute}',
  'som (stedfortræder|suppleant) for {absent} (deltog|mødte|deltager|møder) {substitute}',
  '{absent} - {substitute} mødte som stedfortræder', '{absent} (er|blev|var) (erstattet|afløst) af {substitute}',
  '{absent} suppleant {substitute} deltager i stedet']
representing: [fra, repræsenterer, repræsenterende, på vegne af, for, ved, hos, v/, af]
relatives: [der, som, hvis, hvilket, idet]
changes:
  - missed: [
      '{name} (deltog|deltager|medvirkede|medvirker) ikke (i|under|ved) (sagens|sagen|behandling*|punkt*|pkt.|pkt|drøftelse*|afstemning*|denne|dette|beslutning*|sag|den)',
      '{name} (forlod|forlader) (lokalet|mødelokalet|*mødet|salen|mødesalen) (under|ved|mens) (sagens|behandling*|drøftelse*|punkt*|pkt.|afstemning*) …',
      '{name} gik uden for døren', '{name} (fratrådte|vigede sit sæde|veg sit sæde|viger sit sæde)',
      '{name} (var|er) (fraværende|ikke til stede|ikke tilstede) (under|ved) (behandling*|punkt*|pkt.|sag*|drøftelse*)']
  - recusal: ['{name} (var|er|erklærede sig|erklærer sig|blev erklæret|blev kendt|kendtes) inhabil*']
  - arrival: [
      '{name} (ankom|ankommer|stødte til|indtrådte|trådte ind|indfandt sig|sluttede sig til) (til|i|kl.|kl|klokken|under|ved|efter|før|mødet|senere|for sent)',
      '{name} (mødte|mødte ind) (kl.|kl|klokken|under|efter|senere|for sent)',
      '{name} (kom|kommer) (til mødet|kl.|kl|klokken|senere|for sent)', '{name} ankom',
      '{name} (deltog|deltager|var til stede|var tilstede) fra (kl.|kl|klokken|punkt|pkt.|pkt|og med|sag)',
      '{name} tiltrådte mødet']
  - departure: [
      '{name} (forlod|forlader|gik|måtte forlade|måtte gå|udgik|udgår) [fra] (mødet|kl.|kl|klokken|lokalet|salen|mødelokalet) …',
      '{name} (deltog|deltager|var til stede|var tilstede) (til kl.|til kl|til og med|indtil|til punkt|til pkt.|t.o.m.)',
      '{name} deltager ikke herfra', '{name} (forlod|forlader) (*mødet|lokalet|mødelokalet)']
timing:
  - after: [til og med, t.o.m.,
      efter, efter behandling*, da … var (slut|færdig*|afsluttet)]
  - before: [før, inden, forud for]
  - during: [under, ved behandling*, mens, i punkt, i pkt., i forbindelse med, ved punkt, ved pkt.]
quorum:
  - not-met: [ikke beslutningsdygtig*, ej beslutningsdygtig*, ikke (var|er) beslutningsdygtig*, ikke beslutningsdygtigt]
  - met: [beslutningsdygtig*, beslutningsdygtigt, fuldtallig*, beslutningsdygtige]
honorifics: [hr, hr., fr, fr., fru, frk, frk., frøken, dr, dr., prof., professor, pastor, lektor, cand., cand.jur.,
  dr.med., adj.]
postNominals: [ph.d., phd, m.v., m.fl., mfl., m.fl, statsaut. revisor, r.]
participated: [
  '{names} (deltog|medvirkede|var til stede|var med|mødte) [i mødet] (under|i|ved|til) [behandling* af|drøftelse* af|gennemgang* af] (punktet|punktets|dagsordenspunktet|emnet|sagen|sagens|dette punkt|denne sag|(punkt*|pkt.|pkt|sag) #)',
  '(under|ved|til|i) [behandling* af|drøftelse* af] (punktet|emnet|sagen|dette punkt|(punkt|pkt.) #) deltog {names}']
participates: [
  '{names} deltager [i mødet] (under|i|ved|til) [behandling* af|drøftelse* af] (punktet|punktets|emnet|sagen|sagens|dette punkt|(punkt*|pkt.|pkt) #)']
