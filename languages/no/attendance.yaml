# Norwegian: attendance, offices and substitutes. Keys: extractors/languages/word-lists/attendance-words.ts.
parts:
  there: (til stede|tilstede|til stades|møtte|møtt|frammøtt*|fremmøtt*|oppmøtt*)
  also: (dessuten|i tillegg|også|videre|vidare|ellers|elles|for øvrig|forøvrig)
labels:
  - present members: [møtande]
  - remote people: [deltok (digitalt|på teams|via …|på nett|per telefon|pr. telefon),
      deltar (digitalt|på teams|via …|på nett), 'digitalt [til stede]', digital (deltakelse|deltaking|deltagelse),
      på (teams|zoom|telefon), via (teams|zoom|telefon|video), fjernmøte, online]
  - present substitutes: [(møtende|møtande|frammøtte|fremmøtte|innkalte) vara*, vara, varamedlem*, vararepresentant*,
      varafolk, varamenn, varapersoner, møtende varamedlemmer, som vara møtte, vara til stede, varaer]
  - excused members: [forfall*, meldt forfall, meld forfall, meldte forfall, forfall meldt, forfall hadde,
      lovlig forfall, permisjon, hadde forfall, avbud, frafall, fravær med *, forhindret]
  - absent members: [fravær*, fraværende*, fråverande, ikke (møtt|til stede|tilstede|møtende|oppmøtt|tilstedeværende),
      ikkje (møtt|til stades|til stade|møtte), '[faste] medlemmer som ikke møtte', '[faste] medlemer som ikkje møtte',
      uten forfall, møtte ikke, møtte ikkje, ikke møtte]
  - present staff: [
      '[deltakere |møtte |til stede |til stades ] (fra|frå) (administrasjonen|adm.|adm|sekretariatet|rådmannen|kommunen|fylkeskommunen|byrådsavdelingen|ledelsen|leiinga|staben|skolen|kommunedirektøren|fylkesrådmannen) [(møtte|var|evt. andre|deltok)]',
      administrasjonen, sekretariatet, sekretariat, administrasjon, adm, ansatte, rådmannens stab,
      administrativt til stede]
  - present guests: [gjest, gjester, gjestar, inviterte*, inviterte gjester, spesielt inviterte, observatør*, tilhører*,
      publikum,
      '(andre|øvrige|ellers|andre møtende) [til stede|til stades|tilstede|møtende|møtande|deltakere|deltakarar|tilstedeværende|frammøtte]',
      <also> (møtte|til stede|deltok|var til stede), andre, innledere, foredragsholdere, eksterne, møte- og talerett,
      uten stemmerett, ikke stemmeberettigede, ikke-stemmeberettigede]
  - present members: [(til stede|tilstede|møtende|møtande|frammøtte|fremmøtte|tilstedeværende|faste) medlem*,
      '[følgende] [faste] (medlemmer|medlemer|representanter) (som møtte|møtte|til stede|tilstede|var til stede)',
      'følgende [faste] medlemmer møtte', 'desse [faste] medlemene møtte', møtende (faste medlemmer|representanter),
      stemmeberettigede, stemmeberettiget, røysteføre, medlemmer med stemmerett, fra styret, frå styret,
      representanter til stede]
  - present people: [til stede*, tilstede*, til stades*, møtedeltaker*, møtedeltagere, deltaker*, deltakar*, møtedelta*,
      deltagere, deltok, frammøte*, fremmøte*, oppmøte*, frammøtte, fremmøtte, møtte, møtende, følgende møtte,
      tilstedeværende, deltakerliste, navneopprop, opprop, fysisk til stede, desse møtte, på møtet]
  - present roster: ['(oppnevnt|oppnevnte|utpekt|utpekte|valgt|valgte|vald) (av|fra|frå) […]', medlemmer, medlemer,
      medlemmer av …, faste medlemmer, '*medlemmer', styret, styre, styrets medlemmer, utvalgets medlemmer,
      representanter, delegater, hovedstyret]
  - same staff: [ledelsen, ledergruppen, leiargruppa]
  - same members: [for …, gruppe *, '*representanter', '*representant', posisjon, opposisjon, ansattes representanter,
      foreldrerepresentanter, elevrepresentanter, studentrepresentanter, brukerrepresentanter]
notAttendance: ['* (foreninger|lag|grupper|organisasjoner) som ikke (var (tilstede|til stede)|møtte|stilte)', kopi,
  kopi til, innkalte, innkalt, innkalla, sendt til, utsendt til, sendes til, protokoll sendes til, utskrift til,
  utskrift av enkeltsaker sendes til, fordeling, cc, på valg, valgt, kandidater, for stemte, mot stemte, saksbehandler*,
  kontakt*, underskrift*, agenda, dagsorden, saksliste, neste møte, ansvarlig, forslagsstiller*, taletid, ordet]
columns:
  - name: [navn, namn, etternavn, etternamn]
  - given: [fornavn, førenamn, fornamn]
  - party: [parti, representerer, repr]
  - proxy: [fullmakt til]
  - detail: [funksjon, rolle, stilling, tittel, status, merknad*]
parties: ['[*] *parti', '*partiet', miljøpartiet de grønne, uavhengig*, ap, sp, frp, krf, sv, mdg]
items: [navneopprop*, opprop*, frammøte*, fremmøte*, oppmøte*, til stede, tilstede*, forfall*, konstituering*, åpning*,
  møteåpning*, velkommen*, velkomst*, godkjen* av (oppmøt*|frammøt*|fremmøt*|stemmeberett*|forfall|gjester),
  innkalling av vara*, permisjon*, habilitet*, registrering av *, deltakere*, formalia,
  '(valg|val|oppnevning) av [#|to|tre|en|ei|ein|et] (ordstyrer*|møteleder*|møteleiar*|dirigent*|møtedirigent*|referent*|møtesekretær*|sekretær*|protokollfører*|protokollførar*|tellekorps*|teljekorps*|tellere*|parafer*|protokollunderskriv*|protokollvitne*|underskriver*|personer til å *)']
sentences:
  - remote people: [
      '{names} (deltok|deltar|møtte|var til stede|var med) (digitalt|på (teams|zoom|nett|telefon|skype|video)|via …|over (teams|telefon|zoom)|(per|pr.) (telefon|video)|online)']
  - present guests: ['(fra|frå) * [*] (møtte|deltok|deltar) {names}',
      '<also> (møtte|deltok|var|deltar) [til stede|tilstede|på møtet|i møtet] {names}',
      '{names} (var|deltok|møtte) [til stede] som (gjest*|observatør*|tilhører*)', 'gjest* (var|er) {names}',
      'andre [som var] til stede (var|er) {names}']
  - present staff: [
      '(fra|frå) (administrasjonen|sekretariatet|rådmannen|kommunen|ledelsen|leiinga) (møtte|deltok|var|stilte) [til stede] {names}',
      '{names} (møtte|deltok) (fra|frå) (administrasjonen|sekretariatet|rådmannen)']
  - present people: ['<there> (var|er) {names}',
      '{names} (var|er) [alle|også] (til stede|tilstede|til stades|møtt|fremmøtt|frammøtt)',
      '(var|er) {names} (til stede|tilstede|til stades|møtt|fremmøtt|frammøtt)', '{names} (møtte|deltok) [på|i] møtet',
      '(på|i) møtet (møtte|deltok|var) {names}',
      'følgende [medlemmer|personer|representanter] (møtte|var til stede|deltok) {names}',
      'desse [medlemene] (møtte|var til stades) {names}', 'deltakere (var|er) {names}']
otherMeetings: [(siste|forrige|førre|tidligere) *møte, forrige gang]
singleVotes: [avstemningen, avstemmingen, voteringen]
exceptions: [
  '(alle|samtlige) [medlemmer|medlemmene|styremedlemmer|styremedlemmene|representanter] [var|er] [til stede|tilstede|møtt] (unntatt|untatt|med unntak av|bortsett fra|utenom|minus|så nær som) {names}',
  '(til stede|tilstede|møtte)[,] (unntatt|med unntak av|bortsett fra|utenom) {names}',
  'alle (unntatt|utenom|unnateke|med unntak av|bortsett fra) {names}',
  'fulltallig (unntatt|bortsett fra|med unntak av) {names}']
offices:
  - vice-chair: [nestleder, nestleiar, '*nestleder', '*nestleiar', varaordfører, varaordførar, fylkesvaraordfører,
      fylkesvaraordførar, viseordfører, viseleder, visepresident, nestformann, '[1.|2.|første|andre] nestleder']
  - chair: [
      '[fung.|fungerende|konstituert|avtroppende|påtroppende] [styre|utvalgs|hoved|avdelings|forbunds|lags|råds|komite|studentråds|møte|bydelsutvalgs] leder',
      '[fung.|fungerende] leiar', leder, leiar, leder av (styret|utvalget|møtet|rådet|komiteen), styreleder, styreleiar,
      styrets leder, styreformann, formann, utvalgsleder, utvalsleiar, rådsleder, komiteleder, møteleder, møteleiar,
      ordstyrer, ordstyrar, møtestyrer, dirigent, møtedirigent, president, hovedstyreleder, foreningsleder, klubbleder,
      forkvinne]
  - presiding: ['[fung.|fungerende] (ordfører|ordførar|fylkesordfører|fylkesordførar)', setteordfører, setteordførar,
      møtende ordfører]
  - secretary: [referent*, ref., ref, '*referent', sekretær, sekretær for utvalget, '*sekretær', møtesekretær,
      utvalgssekretær, utvalssekretær, styresekretær, protokollfører, protokollførar, protokollsekretær,
      formannskapssekretær, referat (v/|ved|av|v.), skriftfører, referatskriver, referatansvarlig, skrivar]
  - teller: [tellekorps*, teller, tellere, stemmeteller*, opptellingskorps*, teljekorps*]
  - keeper-of-minutes: [parafer*, protokollunderskriver*, protokollunderskrivar*, protokollvitne*,
      underskriver av protokoll*, medundertegner*, utpekt til å (skrive under|underskrive|signere) *,
      protokollgodkjenner*]
  - substitute: [
      '[1.|2.|3.|4.|5.|6.|7.|8.|første|andre|møtende|innkalt|personlig] (vara|varamedlem|vararepresentant|varaperson|varamann) [for …|til …]',
      varamedlemmer, varamedlemer, '*varamedlem', vara, vararepresentanter, settemedlem, vara til styret,
      varamedlem til styret]
  - member: [medlem, medlemmer, medlemer, '*medlem', '*medlemmer', styremedlem*, styrerepresentant*, representant*,
      '*representant', '*representanter', kasserer, kasserar, '*kasserer', økonomiansvarlig*, delegat*, gruppeleder,
      gruppeleiar, formannskapsmedlem, kommunestyrerepresentant, bystyremedlem, tillitsvalgt, '*ansvarlig', koordinator,
      uavhengig, opposisjonsleder, sogneprest, sokneprest, kirkeverge, materialforvalter, husvert]
  - guest: [gjest, gjester, observatør*, tilhører, foredragsholder, revisor, innleder*, publikum]
  - staff: [rådmann, rådmannen, kommunedirektør*, fylkesrådmann*, administrasjonssjef*, kommunalsjef*, '*sjef',
      sjef for …, direktør, '*direktør', daglig leder, dagleg leiar, rektor, saksbehandler, forretningsfører,
      generalsekretær, byråd, fylkesråd, assisterende rådmann, ass. rådmann, vaktmester, økonomisjef]
titleWords:
  - staff: ['*direktør*', '*sjef', '*sjefen', '*sjefer', '*konsulent*', '*koordinator*', '*rådgiver*', '*rådgjevar*',
      '*planlegger*', '*planleggar*', '*ingeniør*', '*arkitekt*', jurist*, '*inspektør*', '*administrator*',
      '*forvalter*', '*assistent*', '*spesialist*', '*analytiker*', '*rektor', '*lærer', '*lærar', '*saksbehandler*',
      '*sakshandsamar*', '*advokat*', sekretariat*, administrasjon*, virksomhetsleder*, enhetsleder*, einingsleiar*,
      avdelingsleder*, avdelingsleiar*, seksjonsleder*, fagleder*, prosjektleder*, prosjektleiar*, teamleder*,
      bibliotekar*, '*controller', kommunal*, '*lege', '*overlege', '*ansatt', daglig leder, rådmann*,
      forretningsfører*, vaktmester*, stab, '*verge', kommune]
  - guest: [gjest*, observatør*, tilhører*, '*revisor', innleder*, foredragsholder*, innbygger*, journalist*, pressen,
      søker*, beboer*, publikum]
  - member: ['*medlem', '*medlemmer', '*leder', '*leiar', '*formann', '*representant*', '*kasserer*', vara*, referent*,
      sekretær*, møteleder*, '*ordfører*', '*ordførar*', '*utvalg', '*utval', '*råd', styre*, '*styret', '*ansvarlig',
      tillitsvalgt*, ordstyrer*, nestleder*]
notNames: [ingen, alle, vakant, ledig, møte, møtet, agenda, dagsorden, saksliste, sakliste, referat, referatet,
  protokoll, protokollen, sak, saken, saker, punkt, pkt, pkt., side, dato, sted, stad, tid, tidspunkt, kl, kl., start,
  slutt, vedlegg, vedtak, vedtaket, innstilling, innstillingen, forslag, forslaget, behandling, votering, godkjenning,
  innkalling, orientering, orienteringer, eventuelt, evt, evt., velkommen, velkomst, valg, val, årsberetning,
  årsmelding, regnskap, budsjett, kontingent, neste, kommune, kommunen, kommunestyret, kommunestyre, bystyret,
  formannskapet, formannskap, utvalg, utvalget, utval, utvalet, fylkeskommune, fylkeskommunen, fylkestinget,
  administrasjon, administrasjonen, forening, foreningen, styret, styre, hovedstyret, årsmøte, årsmøtet,
  generalforsamling, generalforsamlingen, sameiet, borettslaget, medlemmer, medlemmene, deltakere, tilstede, fraværende,
  forfall, gjester, referent, ordstyrer, leder, lederen, nestleder, ordfører, ordføreren, rådmannen, teams, zoom,
  rådhus, rådhuset, møterom, rom, as, mandag, tirsdag, onsdag, torsdag, fredag, lørdag, søndag, måndag, tysdag, laurdag,
  navn, namn, parti, rolle, funksjon, tittel, status, representerer, møter, merknad, merknader, kommentar, kommentarer,
  underskrift, ja, nei, jeg, vi, man, han, hun, den, det, der, de, deretter, etter, før, under, dessuten, videre,
  følgende, flere, andre, øvrige, begge, samtlige, eier, eiere, beboer, seksjon, seksjoner, andelseier, andelseiere,
  personer, stemmer, fullmakt, fullmakter, stemmeberettigede, som, da, når, hvis, hvor, ved, til, fra, på, i, av, for,
  mot, med, om, blankt, blanke, vedtekter, oppfølging, gjennomgang, takk, søknad, søknader, resten, avstemning,
  endringsforslag, komiteer]
elections: ['(som|til) {office} (ble|blei|vart) {name} (valgt|vald|oppnevnt|utpekt|foreslått)', '{office} {name}',
  '{name} (ble|blei|vart|er|var|blir) [enstemmig|samrøystes|deretter] (valgt|vald|foreslått|utpekt|oppnevnt|gjenvalgt) [til|som] {office}',
  '{name} (valgt|valgtes|velges|vald|foreslås|utpekt|utpekes|utnevnt|utnevnes|oppnevnt|oppnevnes) (som|til) {office}',
  '(som|til) {office} [og *|samt *] (ble|blei|vart|er|var) [enstemmig|samrøystes] (valgt|vald|foreslått|utpekt|oppnevnt) {name}',
  '(som|til) {office} [og *|samt *] (velges|valgtes|foreslås|foreslo styret|foreslår styret|foreslår hovedstyret|foreslo hovedstyret|vel ein) {name}',
  '{office} (ble|blei|vart|er|var|blir) [valgt] {name}',
  '(valgte|velger|valgt|foreslo|foreslår|foreslått|utpekte|oppnevnte) {name} (som|til) {office}', '{name} som {office}',
  '{name} (er|var) {office}', '{name} (tok|påtok) seg [vervet|rollen|oppgaven] som {office}',
  '{name} (fungerte|satt) som {office}', '{name} (melder|meldte) seg som {office}', 'valg av {office} {name}']
electing: [velge, velgje, velja, (styre|ny|supplerings)valg, val til, val, valg av, val av, valg, oppnevning av,
  utpeking av, konstituering, (velge|velje|oppnevne|utpeke), 'foreta [følgende] (valg|val)']
elected: [ble valgt, blei vald, vart vald, velges, valgt, ble enstemmig valgt, er valgt, blir valgt, meldte seg,
  melder seg, stiller, stilte, stiller til valg, tok på seg, ble foreslått]
meetingOffices:
  - chair: [ordstyrer, ordstyrar, møteleder, møteleiar, dirigent, dirigenter, ordstyrere, møteledere, møtedirigent,
      møtestyrer]
  - secretary: [referent, referenter, referentar, ref., møtesekretær, protokollfører, protokollførere, protokollførarar,
      protokollførar, sekretær, referat (v/|ved|av|v.), referat, skriftfører]
  - teller: [tellekorps*, teljekorps*, stemmeteller*, tellere, opptellingskorps]
  - keeper-of-minutes: [parafer*, '[#|to|tre] paraferer*', protokollunderskriver*, protokollunderskrivar*,
      protokollvitne*,
      '[#|to|tre] (personer|representanter|medlemmer) til å (underskrive|undertegne|signere|skrive under) protokollen',
      '(underskrive|undertegne|signere|skrive under) protokollen [sammen med …]', underskrift av protokoll*,
      underskrivarar, underskrivere]
tasks:
  - teller: [
      'til å telle [opp] stemmer* (ble valgt|ble oppnevnt|oppnevnte møtelederen|oppnevnte dirigenten|valgtes) {name}',
      '{name} (talte|telte) [opp] stemmer*', 'stemmene (ble talt|ble telt) [opp] av {name}']
  - chair: ['møtet (ble|vart|blei) (ledet|leia|leidd|åpnet|opna|styrt) av {name}',
      '{name} (ledet|leia|leidde|åpnet|opna) møtet', 'under ledelse av {name}', '{name} (er|var) (møteleder|ordstyrer)',
      '(lederen|leder|ordføreren|ordføraren|styreleder) {name}[,] (ønsket|åpnet|ledet)']
  - secretary: ['{name} (skrev|skriver|tok|tar|førte|fører) (referat*|protokoll*)',
      '(referat|protokoll) (ble|vart) (skrevet|ført|skrive) av {name}', 'referat (v/|ved) {name}']
remarks:
  - excused: [forfall*, meldt forfall, sykdom, syk, sjuk, ferie, permisjon, permittert, avbud, forhindret,
      tjenestereise, pga. …, p.g.a. …]
  - absent: [fraværende, ikke (møtt|til stede|tilstede), ikkje (møtt|til stades), møtte ikke, møtte ikkje, uteble, nei]
  - remote: [digitalt, digital, online,
      (via|på|over|per|pr.) (teams|zoom|skype|telefon|video|nett|link|microsoft teams), teams, telefon, virtuelt]
  - departure: ['til (kl.|kl|klokken|klokka) #', (gikk|går) (kl.|kl|etter|før|under|klokken|klokka),
      gjekk (kl.|kl|etter|før|under), forlot*, forlét*, fratrådte, fratrer, til og med (sak|pkt.|punkt|pkt), t.o.m. *,
      tom *, permisjon f.o.m. *, permisjon fra *, dro (kl.|etter|under), gikk]
  - arrival: ['fra (kl.|kl|klokken|klokka) #', 'frå (kl.|kl|klokka) #', ankom*,
      (kom|kommer|kjem) (kl.|kl|senere|for sent|under|etter|klokken|klokka|seinare), fra og med (sak|pkt.|punkt|pkt),
      f.o.m. *, fom *, 'fra (sak|pkt.|punkt|pkt) #', møtte (kl.|kl|under|klokken|klokka), 'møtte (fra|frå) #',
      tiltrådte, 'kl. #', 'kl #', ankommet*, forsinket]
  - partial: [
      (deltok|møtte|til stede|tilstede) (under|i|ved|til|på) (sak*|pkt.|punkt*|behandling*|deler|første|en del),
      '(sak|sakene|pkt.|punkt|under sak|i sak) #', delvis*, deler av møtet, under behandling* av *,
      deltok ikke (i|under) *]
  - substitute: [(vara|varamedlem|vararepresentant|varamann|møtte|møter|møtte som vara|stedfortreder) for …,
      i stedet for …, i staden for …, vara, varamedlem, vararepresentant, som vara*, for …]
  - present: [til stede, tilstede, til stades, møtt, møtte, møter, ja, fysisk, deltok, deltar, hele møtet, heile møtet]
marks:
  - present: [x, '✓', '✔', '√', '☒', '☑', ja, møtt, møtte, møter, til stede, tilstede, '•', '●', m, deltok, '1']
  - absent: [nei, fraværende, '-', '–', '☐', '0', ikke møtt, ikke til stede, im, fr]
  - excused: [forfall, f, fo, meldt forfall, for, permisjon, syk, ferie, avbud]
  - remote: [online, teams, digitalt, telefon, d]
substitutions: [
  '{absent} (hadde|har) (meldt|meld) forfall[,] og {substitute} (møtte|møter|deltok|deltar) [i stedet|i staden|som vara*]',
  '{substitute} (møtte|møter|deltok|stilte|satt) [som vara|som varamedlem|som vararepresentant] (for|i stedet for|i staden for|istedenfor|istedet for) {absent}',
  '{substitute} (vara|varamedlem|vararepresentant) for {absent}',
  '(vara|varamedlem|vararepresentant) {substitute} for {absent}',
  '{substitute} (i stedet for|i staden for|istedenfor) {absent}', 'for {absent} møtte {substitute}',
  '{absent} [sitt] vara[medlem] {substitute} møtte', '{absent} (vara|varamedlem) {substitute}',
  'som vara[medlem] for {absent} møtte {substitute}', '{absent} - {substitute} møtte som vara',
  '{absent} nei {substitute} møtte som vara', '{absent} (ble|vart|er|var) (erstattet|erstatta|avløst) av {substitute}',
  '{substitute} (tiltrådte|tok sete) [som vara] for {absent}', '{substitute} vara til {absent}']
representing: [fra, frå, representerer, representant for, på vegne av, på vegner av, for, v/, hos, i]
relatives: [som, hvis, der, hvor, kven]
changes:
  - missed: [
      '{name} (deltok|deltar|tok) (ikke|ikkje) [del] (i|under|ved) (behandling*|sak*|handsaming*|voteringen|avstemning*|drøfting*|vedtak*|pkt.|punkt*)',
      '{name} (fratrådte|fratrer|trådte ut) (som inhabil|under|ved|mens|pga.|grunnet|i sak) …',
      '{name} (forlot|gikk fra) (salen|møterommet|møtet) (under|ved|mens|pga.|som inhabil) …', '{name} gikk på gangen',
      '{name} (var|er) (fraværende|ikke til stede) (under|ved) (behandling*|sak*|pkt.|punkt*|votering*)']
  - recusal: [
      '{name} (var|er|ble|vart|erklærte seg|erklærer seg|ble erklært|ble kjent|vart kjend|blei erklært|meldte seg|meldte seg som) (inhabil*|ugild*)',
      '{name} (stilte|reiste) spørsmål (ved|om) [sin|eigen|egen] (habilitet|habiliteten)']
  - arrival: [
      '{name} (ankom|kom|møtte|tiltrådte|tok sete|innfant seg|sluttet seg til|kom tilbake) (til|kl.|kl|klokken|klokka|under|ved|etter|før|møtet|for sent|i|senere)',
      '{name} ankom', '{name} (deltok|var til stede|møtte) (fra|f.o.m.|frå) (kl.|kl|sak|pkt.|punkt|og med)',
      '{name} tiltrådte', '{name} kommer (sent|senere)']
  - departure: [
      '{name} (forlot|forlét|gikk|gjekk|fratrådte|måtte gå|måtte forlate|dro|reiste) [fra] (møtet|kl.|kl|klokken|klokka|under|etter|før|salen|ved)',
      '{name} (fikk|fekk|innvilget|innvilges) permisjon [og] [forlot] [møtet] (fra|f.o.m.|etter|kl.|og)',
      '{name} (deltok|var til stede) (til kl.|til og med|t.o.m.|til sak|til pkt.)', '{name} fratrådte']
timing:
  - after: [til og med, t.o.m.,
      etter, etter behandling*, etter handsaming*]
  - before: [før, forut for, innan]
  - during: [under, ved behandling*, mens, i sak, f.o.m., fra og med, ved sak]
quorum:
  - not-met: [(ikke|ikkje) (beslutningsdyktig*|vedtaksfør*|beslutningsdyktige|vedtaksdyktig*|vedtaksføre)]
  - met: [beslutningsdyktig*, vedtaksfør*, vedtaksdyktig*, fulltallig*, lovlig (innkalt|satt), lovleg innkalla,
      vedtaksført]
honorifics: [hr, hr., fru, frk, frk., dr, dr., prof., professor, herr]
postNominals: [ph.d., phd, m.fl., mfl., m.fl, mfl, statsaut. revisor, mba]
participated: [
  '{names} (deltok|møtte|var til stede) (under|i|ved|på) [behandling* av] (saken|saka|sakens|punktet|denne saken|dette punktet|(sak|sakene|punkt) #)',
  'under (saken|denne saken|punktet) (deltok|møtte) {names}']
participates: ['{names} (deltar|møter) (under|i) [behandling* av] (saken|punktet|denne saken)']
