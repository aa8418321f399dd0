# Danish: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: ['*indstilling*', som (indstillet|anbefalet), det indstillede, '[*]anbefaling*', at-punkt*]
motions: ['*forslag*', som foreslået]
following: [følgende, nedenstående]
preceding: [ovenstående, ovennævnte]
demonstratives: [denne, dette, disse]
moving: [foreslog, foreslår, foreslås, (stillede|stiller|fremsatte|fremsætter) … *forslag*, 'forslag [#] (om|:)',
  indstiller, indstillede, indstilles]
substance: [at, om]
points: [at, ad, '*punkt', '*punkter', '*punkterne', pkt., pkt, dot, indstilling, indstillingerne]
citing: [jf., jf, jfr., jævnfør, se]
ranges: [til]
rest: [(øvrige|resterende|andre) (*punkt*|indstilling*|at*), resten af *indstilling*, samlede indstilling*, resten (godkend*|anbefal*|tiltr*), i øvrigt, de øvrige (blev|godkend*|anbefal*|tiltr*)]
remarks: [med, idet, dog, som, af, da, efter]
readings: ['(første|anden|tredje|1.|2.|3.) behandling']
reasons: [motivering, motivation, begrundelse, stillet af]
amounts:
  expenditure: ['*bevilling*', bevilge*, bevillige*, afsætte*, afsat, afsatte, frigive*, '*tilskud*', støtte*, yde*,
    '*udgift*', '*køb', købe*, indkøb*, anskaffe*, donere*, donation*, bruge*, anvende*, ramme på, mandat på, tilbud*,
    pris på, maksimalpris*, koste*, honorar*, rådighedsbeløb*, øges med, tildele*, gave*, bev, bev., '*løn', '*lønnen',
    '*vederlag*', '*tillæg', '*tillægget', gratiale*, understøttelse*, '*godtgørelse*', erstatning*, købesum*,
    erhverve*, merpris*]
  income: ['*indtægt*', salg*, sælge*, provenu*, tilskud fra, lån, optage*, modtaget fra]
  fee: ['*kontingent*', '*kontigent*', '*takst*', '*gebyr*', '*afgift*', '*leje', lejen, '*medlemskab*', '*bidrag',
    '*bidraget', egenbetaling*, brugerbetaling*, depositum, indskud*, opkræve*]
  other: ['*resultat*', overskud*, underskud*, egenkapital*, saldo*, balance*, andelskrone*, '*beholdning*', formue*,
    overfør*, mindreforbrug*, merforbrug*, besparelse*, reducere*, negativ *bevilling*, garanti*, regnskab*, vedrører]
payments: [betalinger, betalingerne, regning, regningen, regninger*, faktura*, udbetal*]
transfers: [overføre, overføres, overførsel, omplacer*, '*omplacering*', omdisponer*, henlægge*,
  (flytte|flyttes) … fra (*konto*|*pulje*)]
unspent: ['(*tilskud*|*støtte*|*bevilling*) … (ophører|bortfalder|annulleres|inddrages|opsiges|stoppes)',
  '(ophør|ophøre|bortfald|annullere|opsige|stoppe|fjerne) … (*tilskud*|*støtte*|*bevilling*)', kassekredit*, byggekredit*, trækningsret*,
  (søge|søges|ansøge|ansøges) … (*fond|*fonden|*ministeriet*|staten|statens|*tilskud),
  'ikke [at] (forlænge*|videreføre*|forny*)', (forlænges|videreføres|fornyes) ikke,
  '(modtage|acceptere|tage imod|takke ja til) [et|en] [*] (*tilskud*|*støtte*|*gave|*gaven|donation*)', sælge … pris,
  (kræve|kræver|inddrive) … (af|fra|hos), (tilbudte|tilbudt) (beløb|sum), (udgifter*|forbrug*) … før budgettet*]
budgets: [budgetændring*, budgetrevision*, (revideret|foreløbigt|midlertidigt) budget, før budgettet*]
penalties: [bøde, bøden, bøder, '*bod', strafgebyr*, kontrolafgift*]
imposing: [pålæg*, pålagt, idøm*, opkræv*, udsted*, skal betale]
refusing: [afslå*, afslog, afslag, afvis(e|er|es|t|te),
  'ikke [at] (bevilge*|yde*|støtte|støttes|give*|imødekomme*|godkende*)',
  '(bevilges|ydes|gives|imødekommes|bevilger|yder|giver) ikke']
asked: ['(søgt|søger|søgte|ansøgt|ansøger|ansøgte|ansøgning|ansøgningen) (om|på) [et] [tilskud] [på]']
contracts: ['*kontrakt*', entreprise*, tilbuddet]
cover: [tillægsbevilling*, udgiftsbevilling*]
accounts: [årsregnskab*, driftsregnskab*, resultatopgørelse*, budgetforslag*, årsbudget*]
tax: [moms, brutto, netto]
totals: [i alt, ialt, total, sum, tilsammen, subtotal]
offers: [tilbuddet, tilbudet, ansøgningen, beløbet, bevilge*, bev.]
breakdown: [fordelt, fordeles, heraf, hvoraf, finansiere*, budgetlægges, dækkes (af|ved), tages fra]
rates: [
  (pr.|pr|per|/) (medlem|person|husstand|matrikel|parcel|lejemål|lejlighed|time|ton|m2|kvm|stk|barn|elev|deltager|andel|grund),
  '(pr.|pr|per|/) (*time|gang|dag|*dag|læs|favn|meter|indbygger|hl)', '(i|om) (timen|dagen)']
former: [fra, i stedet for, over, under, mod]
committees: ['*udvalg', '*udvalget', '*nævn', '*nævnet', '*kommission', '*kommissionen']
superiors: [byrådet, kommunalbestyrelsen, borgerrepræsentationen, regionsrådet, byråd,
  '(byrådets|kommunalbestyrelsens|regionsrådets|økonomiudvalgets) [endelige] godkendelse', sognerådet, amtsrådet, økonomiudvalget,
  generalforsamlingen]
cents: [øre]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollar, dollars, rd., rdl., rdlr., rbd., rigsdaler]
regions: {}
opposing: [(ønskede|ønsker) … (tilført|ført til) (beslutningsprotokollen|protokol*|referat*),
  (kunne|kan) ikke (tiltræde|godkende|støtte|anbefale|tilslutte|gå ind for|stemme for), (tog|tager) forbehold,
  '(stemte|stemmer) [*] (imod|mod|nej)', (var|er) imod, (ønskede|ønsker) … (mindretalsudtalelse|dissens),
  afgav (dissens|mindretalsudtalelse), begærede sagen, protesterede, nedlagde protest, stemte derimod,
  '(forlangte|begærede) … (tilført|ført til) protokol*']
opposedBy: ['(imod|mod) [forslaget|indstillingen] (stemte|stemmer) [#] [:]',
  '(stemte|stemmer|stemme) (imod|mod) (\(|:)', 'imod [:] [#] (:|\()', forbehold fra, 'mindretal* (\(|bestående af)']
groups: ['*gruppe', '*gruppen', '*grupper', '*grupperne', liste, '*parti', '*partiet']
parties: [socialdemokrat*, venstre, '*konservative*', enhedslisten*, alternativet, radikale*, liberal alliance,
  moderaterne, danmarksdemokraterne, nye borgerlige, kristendemokraterne, '*folkeparti*', '*listen', sf, df]
genitive: s
electing: ['[gen|ny|ind]valgt', '[gen|ny|ind]valgte', '[gen|ny|ind]valgtes', '[gen|ind]vælges', '[gen]udpege*', udnævn*,
  konstituere*, genvalg, nyvalg, (fortsætter|forsætter|indtræder|indtrådte) (som|i), uden modkandidat*, '[gen]vælge',
  beskikke*, antoges, ansattes, ansat]
nominating: [foreslog, foreslår, foreslået, foreslås, '*opstille*', (stiller|stillede) op, meldte sig, kandidat*,
  indstille*, (modtog|modtager) genvalg]
notElected: ['ikke [*] [gen|ny](valg|valgt)', (genopstiller|genopstillede|stiller|stillede|ønsker|ønskede) ikke,
  på valg, (udtræder|udtrådte|fratræder|fratrådte|afgår|afgående|takke*), (trak|trækker) sig, 'valgt [i] (19##|20##)']
defeated: ['(blev|er|var) [dermed|derfor|således] ikke [gen]valgt', '[gen]valgtes ikke', 'opnåede ikke [gen]valg',
  '(fik|opnåede) ikke (stemmer nok|nok stemmer|tilstrækkelig* stemme*|flertal) [til at blive valgt]', ingen blev valgt,
  'tabte (valget|afstemningen)']
offices: [
  '[#.|første|anden|fungerende|konstitueret|midlertidig|stedfortrædende|intern|kritisk] (*formand|formandsposten|*formænd|*forperson|*forkvinde|dirigent*|ordstyrer|mødeleder|referent*|*sekretær|kasserer|kassér|*revisor|*revisorer|*suppleant|*suppleanter|stedfortræder*|stemmetæller*|*medlem|*medlemmer|*repræsentant|*repræsentanter|*borgmester|administrator|kirkeværge|kontaktperson|delegere*|*ansvarlig)',
  bestyrelse, bestyrelsen, '*udvalg', '*udvalget', fmd, næstfmd, næstformd, '*supleant*', '*suppliant*', '*synsmand',
  '*synsmænd', '*foged', '*fogder', '*nævn', '*nævnet', '*kommission', '*kommissionen', tilsynsførende,
  '(vurderings|taksations|valg)(mand|mænd)']
occupations: [gdr, grd, hmd, bmd, kbmd, købm, købmd, fmd, formd, næstfmd, næstformd, arbmd, arb, vognmd, propr, forp,
  landm, '*best', '(murer|tømrer|smede|snedker|bager|slagter|maler|skræder|foder)m', '*mester', '*lærer', '*lærerinde',
  '*ejer', '*foged', '*ingeniør', '*inspektør', '*handler', '*bestyrer', '*fører', '*gartner', '*præst', '*læge',
  '*assistent', '*betjent', '*forstander', '*arbejder', '*fuldmægtig', '*direktør', '*fabrikant', '*husmand',
  '(køb|vogn|vej|land|bols|gård|gaard|arbejds|handels)mand', murer, tømrer, snedker, smed, maler, bager, slagter,
  skræder, skrædder, typograf, mekaniker, mejerist, chauffør, pedel, kæmner, rentier, partikulier, proprietær,
  forpagter, entreprenør, installatør, arkitekt, konsulent, konsul, bogholder, provst, enkefru, sygeplejerske,
  jordemoder]
respectively: [henholdsvis, hhv.]
prepositions: [af, for, i, på, hos, til]
othersAfter: [(foreslået|indstillet|opstillet) af, i stedet for, efter, afløser, sammen med, fra, forslag fra,
  '(hans|hendes) sted for', i steden for]
othersBefore: [(foreslog|foreslår|indstillede|indstiller|udpegede|valgte|takkede|konstaterede|oplyste|bød),
  'fik # stemme*']
unvoted: ['ikke [*] (til|under) afstemning',
  'ikke (foretaget|afholdt|holdt|gennemført|begæret|krævet) [nogen] afstemning', (ingen|ikke) afstemning,
  afstemning* (fandt|blev|var) ikke (sted|foretaget|afholdt|gennemført|nødvendig|begæret), ikke stemt(.| om),
  (stemte|stemtes) ikke om, 'afstemning: ingen']
undecided: ['ikke (truffet|taget) [nogen|endelig] (beslutning|afgørelse|stilling|bestemmelse)',
  '(traf|tog) ikke [nogen|endelig] (beslutning|afgørelse|stilling)', ingen (beslutning|afgørelse),
  (beslutning|afgørelse|bestemmelse) blev ikke (truffet|taget), 'intet [blev] (besluttet|vedtaget)',
  (forelå ikke|ikke klar*) til godkendelse]
nothing: [ingen, intet, ikke (noget|nogen|nogle)]
awaiting: [at (godkende|vedtage|behandle|beslutte|underskrive),
  til (godkendelse|vedtagelse|behandling|beslutning|underskrift)]
undoing: [at (genoptage|genbehandle|genoverveje|omgøre|omstøde), om (genoptagelse|genbehandling|omgørelse),
  '(foreslog|forslag*) [,] … (genoptages|genoptaget|omgøres|omgjort)',
  (ophæve|annullere|ophævelse af) (beslutningen|vedtagelsen|afstemningen), 'beslutningen [blev] (ophæve*|annullere*)',
  omafstemning, om (ny|fornyet) (afstemning|behandling)]
things: ['*placering*', '*model', '*modellen', scenari*, '*løsning*', alternativ, areal*, grunden, '*leverandør*',
  tilbud*, linjeføring*, '*form', '*system', '*materiale*', dato*, farve*, navnet, af navn]
places: [ved, på, i]
objections: [indvend*, indsigelse*, bemærkning*, kommentar*, imod, hinder]
withholding: ['ikke [at|kan|kunne] (imødekom*|efterkom*)', ser sig ikke i stand til]
deciding: [beslut*, '(vedt*|enig*|enedes) [*] [,] at']
