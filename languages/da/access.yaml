# Danish: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*udgave*|*version*|*eksemplar*|(referatet|protokollen) (på|til|der|som)|offentlige referat*|hjemmesiden*)'
  matter: '(punktet|sagen|drøftelsen|afsnit*|beslutningen|forhandlingen|samtalen|behandlingen)'
  weekday: (mandag|tirsdag|onsdag|torsdag|fredag|lørdag|søndag)
ambiguous: ['hemmelig[t]', tavshedspligt, lukket, lukkede, closed]
itemMarkers: [(lukket|fortroligt) *punkt, (lukket|fortrolig) *sag]
markers: ['ikke offentlig[t]', 'ikke-offentlig[t]', 'strengt fortrolig[t]', 'hemmelig[t]', tavshedspligt]
closedParts: [
  (lukket|lukkede|fortrolig|fortroligt|fortrolige) (del|*møde|*dagsorden|*referat|*protokol|*punkter|*sager|afdeling),
  '(den|det|mødets) lukkede (del|møde|dagsorden) [af mødet]', sager (på|til) lukket (møde|dagsorden|behandling),
  (ikke-offentlig|ikke offentlig) del,
  '(referat|protokol) (af|fra) [det|den] (lukket|lukkede) (*møde|del) [i *] [afholdt] [<weekday>] [den|d.]']
numberedParts: ['lukket *møde [afholdt] [<weekday>] (den|d.) #. * #',
  'lukket *møde [afholdt] [<weekday>] (den|d.) #. * #[,] kl.']
openParts: [(åben|åbent|åbne|offentlig|offentligt) (del|møde|dagsorden|referat|*punkter|*sager)]
mentions: ['(kun til intern[t] brug|ikke til (udsendelse|videreformidling))',
  (punktet|sagen|beslutningen) (offentliggøres|publiceres) ikke, (udeladt|udelades) (af|i|fra) (det|den) offentlige,
  dørene … (lukket|lukkede), mødet (var|er|holdtes) lukket, (punktet|punkt) … (blev|var|er) lukket,
  offentligheden … udelukket, lukkede (døre|dore),
  (lukket|lukkede) (*møde|dagsorden|del|behandling|punkt|sag|*referat|*protokol),
  (punktet|sagen|beslutningen|drøftelsen|behandlingen|punkterne|sagerne|punkter|sager) (er|var) (lukket|lukkede|fortrolig*|ikke offentlig*),
  '(punkt|pkt.) # … (lukket|lukkede|fortrolig*)', '(behandl*|drøfte*) [som|i] (lukket|lukkede|fortrolig*)',
  'undtaget [fra] (offentlighed*|aktindsigt)', ikke til offentliggørelse, må ikke offentliggøres,
  (omfattet af|underlagt) tavshedspligt, uden (offentlighedens adgang|tilhørere),
  (møde|mødet|punktet) … lukket for offentligheden,
  (drøft*|behandl*|rådfør*|konferer*|orienter*) … (i enrum|i fortrolighed|under fortrolighed|fortroligt),
  '(undt|undtaget)[.] [fra] (off|offentl*|aktinds*)', ikke (off|offentl).,
  '(offl|ofl|offentlighedslov*|offentlighedsl)[.] (§|§§) (23|24|27|30|31|32|33|35)',
  '(fvl|forvaltningslov*)[.] (§|§§) 27', (tavshedsbelagte|fortrolige) oplysninger … (udeladt|fjernet|gengives ikke)]
restrictions: [
  '<matter> … (udeladt|udelades|fjernet|fjernes|slettet|slettes|taget ud|tages ud|ikke med) (i|af|fra|før) … <copy>',
  '(udeladt|udelades|fjernet|fjernes|klippes ud|klippet ud|sløret|ikke med) (i|af|fra) [den|det] [offentlige|udsendte|omdelte] (*udgave*|*version*)',
  '<matter> (fjernes|slettes|udelades|tages ud)[,] (før|inden)',
  '(refereres|gengives) [den|det] [derfor] ikke (her|i referatet)',
  '(*personsag|personalesag)[,|:] … (refereres|gengives) ikke', må ikke refereres, '\(offentliggøres ikke\)',
  '<matter> … offentliggøres først', holdes (ude af|uden for) (referatet|noterne|protokollen),
  (særskilt*|hemmelig*|interne|internt) (protokol*|protocol*|referat|tillæg|notat|bog) … (kun|alene|ikke),
  (i|til) (den|bestyrelsens) (hemmelige|interne) (protokol*|protocol*), kun i bestyrelsens (eget|egen|interne),
  '<matter> … (ikke|ej) (videregives|omtales|bringes videre)', må ikke (bringes videre|omtales uden for),
  '<matter> … er (intern|internt) og', under tavshedspligt, (pålagt|pålagde|pålægges) … tavshedspligt om,
  (skete|foregik) i fortrolighed, uden for offentlighed*, uden tilhøreres, punktet (lukkes|lukkedes),
  tilhørerpladsen (rømmedes|ryddedes|blev ryddet), (bad|bedt) … (gæsterne|tilhørerne|pressen) … (forlade|gå udenfor),
  (bliver|blev) mellem os]
recesses: [
  trak sig tilbage … (drøft*|rådfør*|konferer*|voter*|behandl*) … (i enrum|fortroligt|i fortrolighed|advokat*),
  (pause|afbrudt|suspenderet) … (i enrum|fortrolig* (drøftelse*|samtale*|rådslagning))]
returns: [kom tilbage, vendte tilbage, genopt*, fortsatte]
wholeDocument: [(referatet|dette referat|protokollen|dette dokument) er (fortrolig*|lukket|ikke offentlig*),
  hele mødet … lukkede døre]
closing: ['(lukkedes|lukkede|lukkes|lukke) [herefter] mødet for (offentlig*|tilhører*|presse*)',
  'mødet (lukkedes|lukkes) [herefter] for (offentlig*|tilhører*|presse*)',
  (tilhørerne|tilhørere|pressen) … (forlade|sendt ud), forlod (tilhørerne|pressen), blev dørene lukket,
  (åbne|offentlige) del … (sluttede|slut|afsluttet), (fortsatte|fortsattes|fortsætter) uden (tilhørere|offentlighed*),
  'mødet blev [herefter|derefter] lukket', 'dørene [blev] [herefter|derefter] (lukket|lukkedes|lukkes)',
  '(lukkede|lukke|lukkedes|lukning af) [herefter] dørene', dørlukning,
  (fortsatte|fortsattes|fortsætter|overgik|gik) … (lukkede døre|lukket møde|lukkede del|lukket dagsorden|lukkede dagsorden),
  mødet … lukket for (offentligheden|tilhørere|pressen), (tilhørerne|offentligheden|pressen) forlod]
reopening: ['dørene [blev] [herefter|igen|atter] (åbnet|åbnedes|genåbnet)', (åbnede|genåbnede|åbnedes) dørene,
  mødet (fortsatte|fortsattes|blev genoptaget) … åbne døre, 'mødet [blev] (åbnet|genåbnet) (igen|for offentligheden)']
hypothetical: [ikke, hvis, når, vil, skal, inden, før]
following: [(følgende|efterfølgende|resterende|øvrige|næste|disse|nedenstående) … (*punkt*|sag*), resten af, herefter,
  derefter]
thisItem: [dette punkt, denne sag, 'punktet[s]', 'sagen[s]']
exceptions: [fortrolig* med, ingen (lukkede|fortrolige) (punkter|sager), 'ikke [behandlet] for lukkede døre',
  ingen (sager|punkter) (til|på|for) (lukket|lukkede) (møde|dagsorden|døre)]
denials: [ingen (sager|punkter) (til|på|for) lukket behandling, 'lukket (dagsorden|møde|referat)[:] ingen',
  (lukket|lukkede) del af (*vej|*vejen|*gade|*gaden|*sti|*stien),
  (ønske|forslag*|begæring*) om … (lukket punkt|lukkede døre) (blev ikke fulgt|faldt|blev forkastet|blev afvist)]
everyday: [lukket, lukkede]
classified: [adgang, offentlighed, sags*, sager, bilag*, dokument*, dagsorden*, titel, emne, beslutning*, behandling]
intended: [foresl*, forslag, beslut*, vedt*, vil, ville, skal, skulle, lukkes]
later: [senere, (sidst|til sidst) (på|i) mødet]
immediate: [nu, straks, herefter, derefter, indtil, forlod, blev … lukket, lukkedes]
onwards: [fra, efter, før]
resumptions: [
  '(åbne|åbent|offentlige|offentligt) (møde|del) [af mødet] [blev] [herefter|derefter] (genoptaget|genoptoges|genoptages|fortsatte|fortsattes|fortsætter)',
  '(genoptog|genoptoges|genoptages|genoptage|genoptager|fortsatte|fortsattes) [man|vi|*rådet|bestyrelsen|udvalget|formanden] (det|den) (åbne|offentlige) (møde|del)',
  '(mødet|vi|*rådet|bestyrelsen|udvalget) [blev] [herefter|derefter] (genoptog*|genoptage*|fortsatte|fortsattes|fortsætter|overgik) [mødet] [herefter|derefter|igen] (som|i|til|for|med) [et|det] (åbent møde|åbne møde|offentligt møde|åbne døre)',
  (fortsatte|fortsattes|genoptoges) mødet (for åbne døre|som åbent møde),
  '(vendte|gik|vender|går) [herefter] tilbage til [det|den|et] (åbne|åbent|offentlige) (møde|del|dagsorden)',
  'blev (dørene [igen|atter] (åbnet|genåbnet)|mødet (genåbnet|åbnet igen))', dørene (åbnes|genåbnes),
  mødet (er|var|blev) (igen|atter) (åbent|offentligt),
  mødet (åbnedes|åbnes|genåbnedes|genåbnes) (igen|for offentligheden),
  '(tilhørerne|offentligheden|pressen) (blev [igen] (lukket|kaldt) ind|fik (igen|atter) adgang|kom (ind igen|tilbage))',
  'lukkede (møde|del) [af mødet] [blev] (sluttede|afsluttet|ophævet)']
expected: [forvent*, planlagt, kan, bagefter, efterfølgende]
requests: [bad, beder, anmod*, ønsk*, opfordr*, krævede, kræver, ville, skulle, bør, burde, nægtede, hvorvidt, medmindre,
  afviste, aldrig]
granted: [efter (ønske|anmodning|opfordring), 'og dørene blev [herefter|igen] åbnet',
  (det|dette) (tilsluttede|tilslutter) (*rådet|*udvalget|*bestyrelsen|man|alle) sig]
reservations: [men, efter, så snart, 'om # minutter', senere, vente, aldrig, næppe, (godkendte|tiltrådte|vedtog) (ingen|kun)]
closedWords: [lukket, lukkede, fortrolig*, hemmelig*, ikke offentlig*, ikke-offentlig*]
publicWords: ['(åben|åbent|åbne|offentlig|offentligt|offentlige) [møde|del|dagsorden|referat]']
negatives: [nej, ikke, ej]
publicVersions: ['[dette er] [den|det] (offentlig*|åben|åbne|anonymiseret) (udgave|version|referat|protokol)',
  (udgave|version) til (offentliggørelse|hjemmesiden|offentligheden)]
removals: [udeladt, fjernet, uden, taget ud]
legends: [signaturforklaring, tegnforklaring, symbolforklaring, forklaring]
marked: [markeret, mærket, angiver, betyder]
beforehand: ['(før|inden|forud for) [det] [ordinære|åbne|offentlige] (*mødet|møde|generalforsamlingen)', forinden,
  formøde*, tidligere på (dagen|aftenen)]
ownMeeting: [dette (lukkede|er|var|dokument), '*referat*', protokol*, nedenstående, følgende, holde, afholde]
minutesApproved: [
  '(referat*|protokol*) (af|fra) [det|den|sidste|seneste] (lukkede|lukket) (*møde|del) … [#.] … (blev godkendt|godkendtes|godkendes|blev underskrevet)',
  (lukkede|fortrolige) (referat|protokol) … (blev godkendt|godkendtes|godkendes),
  '(godkendelse af|godkendte) [det] ((referat*|protokol*) (af|fra) [det] (lukkede|lukket) *møde|(lukket|lukkede) referat)']
minutesImplied: [at (det|dette) (godkendes|underskrives), 'at (godkende|underskrive) [det|dette](.|,)',
  at (godkende|underskrive) (referatet|protokollen), at (referatet|protokollen) (godkendes|underskrives),
  ingen (bemærkninger|kommentarer).]
resultEndings: [uden (bemærkninger|kommentarer|ændringer), og underskrevet]
itemWords: [punkt*, pkt., pkt, sag, sagerne, dagsordenspunkt*]
rangeWords: [til]
idLabels: [cpr*, c.p.r, personnummer*, personnumre*, personnr, person-nr, pasnummer, pasnr, kørekortnummer]
phoneLabels: [tlf, telefon*, mobil, mobilnr, mobilnummer, mob, 'ring [til|på]']
codeLabels: [cvr, cpr, konto, reg, faktura, sag, journal, j, police, forsikring, skade, ean, ordre, bilag, kunde, medlems, aftale,
  kontrakt, lån, måler, dok, dokument, matr, matrikel, ejendom, bfe, bbr, projekt, serie, reference, ref, iban]
phoneCountries: [dk]
genitives: []
starts: ['(start|begyndt|startet) [kl|kl.]']
ends: ['[og] (slut|sluttet|afsluttet) [kl|kl.]']
