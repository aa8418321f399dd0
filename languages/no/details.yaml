# Norwegian: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: ['*innstilling*', '*tilråding*', som (innstilt|tilrådd|anbefalt), forslag til vedtak,
  (rådmannens|kommunedirektørens) forslag]
motions: ['*forslag*', '*framlegg*', som foreslått]
following: [følgende, følgjande, nedenfor]
preceding: [ovenstående, ovennevnte]
demonstratives: [denne, dette, disse]
moving: [foreslo, foreslår, foreslås, (fremmet|fremmer|fremja|fremsatte|satte fram|la fram) … (*forslag*|*framlegg*),
  'forslag [#] (om|:)', innstiller]
substance: [at, om, å]
points: ['*punkt', '*punktene', '*punkta', pkt., pkt]
citing: [jf., jf, jfr., jamfør, se, sjå]
ranges: [til]
rest: ['(øvrige|resterende) *punkt*', resten av *innstilling*, for øvrig]
remarks: [med, som, mot]
readings: ['(første|andre|annen|1.|2.) gangs (behandling|handsaming)']
reasons: [motivering, begrunnelse, grunngjeving, forslagsstiller]
amounts:
  expenditure: ['*bevilgning*', bevilge*, '*løyv*', avsette*, avsatt, sette* av, '*tilskudd*', '*tilskot*', '*støtte*',
    innvilge*, tildele*, '*utgift*', '*kjøp', kjøpe*, anskaffe*, donere*, bruke*, '*ramme på', tilbud*, koste*,
    '*kostnad*', honorar*, dekke, spons*, inntil, gave*]
  income: ['*inntekt*', salg*, selge*, tilskudd fra, lån, låneopptak*]
  fee: ['*kontingent*', '*gebyr*', '*avgift*', '*sats', '*satsen', '*leie', '*leien', egenandel*, '*billett*',
    depositum, medlemskap*]
  other: ['*resultat*', overskudd*, underskudd*, egenkapital*, saldo*, balanse*, overfør*, mindreforbruk*, merforbruk*,
    reduser*, garanti*, regnskap*]
payments: [betalinger, betalingene, regningene, regning, regningen, regninger, faktura*, utbetal*, refunder*, utlegg*]
transfers: [overføre, overføres, overføring*, omdisponer*, omposter*, omfordel*]
unspent: ['*tilskudd* … (opphører|bortfaller|avvikles)', kassekreditt*, (søke|søkes) … *tilskudd*,
  '(motta|ta imot|takke ja til) [et|en] [*] (*tilskudd*|*støtte*|gave*)',
  (kreve|krever|innkreve) … (av|fra|hos), (tilbudte|tilbudt) (beløp*|sum*), utgifter* … før budsjettet]
budgets: [budsjettendring*, budsjettjustering*, budsjettregulering*, (revidert|foreløpig|midlertidig) budsjett,
  før budsjettet]
penalties: [bot, boten, bøter, '*mulkt*', overtredelsesgebyr*]
imposing: [ilegg*, ilagt, pålegg*, pålagt, skal betale, må betale]
refusing: [avslå*, avslo, avslag, avvis(e|er|es|t|te), '(ikke|ikkje) [å] (bevilge*|innvilge*|støtte|gi|løyve)',
  '(bevilges|innvilges|gis|bevilger|innvilger|gir) (ikke|ikkje)']
asked: ['(søkt|søker|søkte|søknad|søknaden) (om|på) [et] [tilskudd|støtte] [på]']
contracts: ['*kontrakt*', anbud*]
cover: [tilleggsbevilgning*]
accounts: [årsregnskap*, årsbudsjett*]
tax: [mva, moms, merverdiavgift, netto, brutto]
totals: [sum, totalt, total, til sammen, i alt]
offers: [tilbudet, søknaden, beløpet, søknadssummen, bevilge*, innvilge*]
breakdown: [fordelt, fordeles, herav, hvorav, finansier*, dekkes (av|ved|fra|over), tas fra]
rates: [(pr.|pr|per|/) (medlem|person|husstand|time|tonn|stk|barn|elev|deltaker|semester)]
former: [fra, frå, i stedet for, over, under, mot]
committees: ['*utvalg', '*utvalget', '*utval', '*utvalet', '*komité*', '*komite*', formannskap*, '*nemnd*']
superiors: [(kommunestyrets|bystyrets) godkjenning, kommunestyre,
  kommunestyret, bystyret, fylkestinget, heradsstyret, formannskapet, årsmøtet, generalforsamlingen]
cents: [øre]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollar, spd., speciedaler]
regions: {}
opposing: [(ba om|ønsket) … (protokolltilførsel|protokollført|protokollert),
  (kunne|kan) (ikke|ikkje) (tiltre|godkjenne|støtte|anbefale|slutte|gå inn for), (tok|tar) (forbehold|dissens),
  (stemte|stemmer|røysta|røyster) (mot|imot|i mot), dissenterte, (var|er) imot, protesterte,
  '(voterte|voterede) (mot|imot)']
opposedBy: ['(mot|imot) (stemte|stemmer|røysta) [#] [:]', 'mot # (stemme|stemmer|røyst|røyster) (\(|:|avgitt av|fra)',
  dissens (fra|frå), 'mindretall* (\(|bestående av)']
groups: ['*gruppe', '*gruppen', '*gruppa', '*parti', '*partiet', '*lista', '*listen']
parties: [arbeiderpartiet, ap, høyre, høgre, frp, senterpartiet, sp, sv, krf, venstre, rødt, raudt, mdg, miljøpartiet*,
  '*folkeparti']
genitive: s
electing: ['[gjen|ny|inn|att]valgt', '[gjen|ny|inn]valgte', '[gjen]velges', velger, '[att]vald', valde, valt, oppnevn*,
  oppnemn*, utpek*, utnevn*, gjenvalg, konstituer*, ved akklamasjon, fortsetter som]
nominating: [foreslo, foreslår, foreslått, foreslås, stiller, stilte, (meldte|melder) seg, kandidat*, innstil*,
  nominer*]
notElected: ['(ikke|ikkje) [*] [gjen](valg|valgt|vald)', (stiller|stilte|ønsker) (ikke|ikkje), på valg,
  (trakk|trekker) seg, går av, avtroppende, takke*]
defeated: ['(ble|vart|blei) [dermed|derfor] (ikke|ikkje) [gjen](valgt|vald)',
  '(fikk|fekk) (ikke|ikkje) (nok stemmer|flertall) [til å bli valgt]', ingen ble valgt, tapte valget]
offices: [
  '[#.|første|andre|fungerende|konstituert|midlertidig|organisatorisk|politisk] (*leder|*leiar|*formann|*ordfører|*ordførar|ordstyrer*|dirigent*|referent*|*sekretær|kasserer|*revisor|*revisorer|vara|vara(medlem|representant)*|*medlem|*medlemmer|*representant|*representanter|tellekorps*|protokollunder*|parafer*|protokollvitne*|*ansvarlig|*ansvarlige|*sjef|delegat*)',
  styret, '*utvalg', '*utvalget', '*komite', '*komiteen', '*komité', '*komitéen']
occupations: [gbr, grdbr, '*bruker', '*bruger', '*mester', '*lærer', '*lærerinne', '*eier', '*ingeniør', '*handler',
  '*bestyrer', '*fører', '*prest', '*præst', '*lege', '*arbeider', kjøpmann, kjøbmand, lensmann, lensmand, disponent,
  fisker, bonde, snekker, kirkesanger]
respectively: [henholdsvis, hhv.]
prepositions: [av, for, i, på, hos, til]
othersAfter: [(foreslått|innstilt|nominert) av, i stedet for, etter, erstatter, sammen med, fra, frå]
othersBefore: [(foreslo|foreslår|nominerer|nominerte|takket|orienterte), 'fikk # stemme*']
unvoted: [ikke (stemt|votert)(.| over), ikkje røysta(.| over),
  '(ikke|ikkje) [*] [opp] (til|under) (votering|avstemning|avstemming|røysting)',
  'ikke (foretatt|holdt|gjennomført) [noen] (votering|avstemning)', ingen (votering|avstemning),
  (votering|avstemning) (fant|ble) ikke]
undecided: ['(ikke|ikkje) (fattet|fatta|gjort|truffet) [noe|noko] vedtak', '(fattet|gjorde) ikke [noe] vedtak',
  (ingen|intet) vedtak, vedtak ble ikke fattet]
nothing: [ingen, intet, ingenting, ikke (noe|noen)]
awaiting: [å (godkjenne|vedta|behandle), til (godkjenning|godkjennelse|behandling)]
undoing: [å (gjenoppta|omgjøre), om (gjenopptakelse|omgjøring), (oppheve|gjøre om) vedtaket,
  om ny (votering|avstemning|behandling), ta (opp saken|saken opp) (igjen|på nytt)]
things: ['*plassering*', '*tomt', '*tomta', '*tomten', alternativ*, '*modell*', '*løsning*', '*leverandør*', tilbud*,
  trasé*, navnet, av navn]
places: [ved, på, i]
objections: [innvend*, merknad*, kommentar*, imot]
withholding: ['ikke [å|kan] (imøtekom*|etterkom*)', ser seg ikke i stand til]
deciding: [beslut*, '(vedt*|enig*) [*] (å|at)']
