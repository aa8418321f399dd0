# Swedish: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: ['enligt [*] [*] [*] (förslag*|beslutsförslag*)', 'i enlighet med [*] [*] [*] förslag*',
  (*styrelsens|*utskottets|*förvaltningens|*nämndens|*beredningens|*direktörens|*chefens) förslag*, '*beslutsförslag*',
  förslag* till beslut, att-sats*]
motions: ['*förslag*', motion, motionen, proposition, propositionen, '*yrkande*']
following: [följande, nedan*]
preceding: [ovanstående, ovannämnda]
demonstratives: [denna, detta, dessa]
moving: [föreslår, föreslog, föreslås, yrkar, yrkade, yrkas, 'förslag [#] (om|:|att)', äskar]
substance: [att, om]
points: ['*punkt', '*punkterna', '*punkten', att-sats, att-satserna, p.]
citing: [jfr, jämför, se]
ranges: [till]
rest: ['(övriga|resterande) (*punkt*|att-sats*)', i övrigt]
remarks: [med, enligt, då]
readings: ['(första|andra) (läsningen|behandlingen)']
reasons: [beredning, motivering*, bakgrund]
amounts:
  expenditure: [bevilja*, anslå*, '*anslag*', avsätt*, avsatt*, bidrag, bidraget, '*bidrag (på|om|med)', '*utgift*',
    '*köp', köpa*, köper, inköp*, donera*, skänka, '*kostnad*', kosta*, offert*, äska*, äskning*, '*arvode*', arvoden*,
    ersätt*, betala*, lägga, budget (på|om), spons*, stöd*, upp till, tilldela*, bekosta*]
  income: ['*intäkt*', '*inkomst', '*inkomster', försäljning*, sälja*, bidrag från, lån, låna]
  fee: ['*avgift*', '*taxa*', '*hyra', '*hyran', '*hyror*', medlemskap*, uttaxer*, utdebiter*, '*biljett*', deposition*]
  other: ['*resultat*', överskott*, underskott*, vinst*, förlust*, balans*, ny räkning, års räkning, disponera*,
    eget kapital, saldo*, överför*, borgen*, '*basbelopp*', prisnivå, budgetpost*]
payments: [betalningar*, faktura*, fakturor*, räkningar*, utbetal*, utlägg*]
transfers: [överföra, överföring*, omföra, omföring*, omdisponer*, omfördel*, ombudgeter*]
unspent: ['*bidrag* … (upphör|dras in)', checkkredit*, kreditlimit*, ansöka … *bidrag*,
  '(motta|ta emot|tacka ja till) [ett|en] [*] (*bidrag*|gåva*|donation*)',
  (kräva|kräver|återkräva) … (av|från), erbjudna (beloppet|summan), utgifter* … innan budgeten]
budgets: [budgetändring*, budgetjustering*, (reviderad|preliminär|tillfällig) budget, innan budgeten]
penalties: [böter*, vite, vitet, '*sanktionsavgift*', straffavgift*]
imposing: [påför*, utdöm*, förelägg*, ålägg*, ta ut, tas ut, '(ska|skall) betala']
refusing: [avslå*, avslog*, avslag, '(inte|ej) [att] (bevilja*|anslå*|ge|stödja)', '(beviljas|beviljar|ges) (inte|ej)']
asked: ['(ansökt|ansöker|ansökte|ansökan|sökt|söker) (om|på) [ett] [bidrag] [på|om|med]']
contracts: ['*avtal*', anbud*]
cover: [tilläggsanslag*]
accounts: [årsredovisning*, årsbokslut*, årsbudget*]
tax: [moms, netto, brutto]
totals: [summa, totalt, total, delsumma, sammanlagt]
offers: [offerten, anbudet, ansökan, äskandet, äskningen, beloppet, bevilja*, anslogs]
breakdown: [fördelat, fördelas, varav, finansiera*, tas (ur|från)]
rates: [(per|/) (medlem|person|hushåll|fastighet|lägenhet|timme|andel|styck|st|termin|möte|sammanträde)]
former: [från, i stället för, istället för, över, under]
committees: ['*nämnd', '*nämnden', '*utskott', '*utskottet', '*beredning*', kommunstyrelse*, regionstyrelse*]
superiors: ['*fullmäktige', '*fullmäktiges godkännande', kommunstyrelsen, regionstyrelsen, årsmötet, föreningsstämman]
cents: [öre]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollar, rdr, riksdaler]
regions: {}
opposing: [(reserverar|reserverade) sig,
  '(anmäler|anmälde|lämnar|lämnade) [en] [skriftlig|muntlig|blank] (reservation|avvikande mening)',
  (röstade|röstar) (mot|emot|nej), (var|är) emot, (motsätter|motsatte) sig, '(anmälde|antecknade) sin reservation']
opposedBy: [(reserverar|reserverade) sig, 'reservation* [mot beslutet] [anmäls|anmäldes|lämnas|lämnades] (från|av|:)',
  '(nej|emot) (röstar|röstade) [:]', 'nej-röster [#] :']
groups: ['*gruppen', '*grupp', ledamöter, ledamöterna, '*parti', '*partiet']
parties: [socialdemokraterna, moderaterna, sverigedemokraterna, centerpartiet, vänsterpartiet, kristdemokraterna,
  liberalerna, miljöpartiet, folkpartiet]
genitive: s
electing: ['[om|ny|in|fyllnads](vald|valda|valde|valdes|valts|väljs|väljes|väljer|välja)', utse, utser, utses, utsågs,
  utsåg, utsedd*, omval, nyval, utnämn*, (fortsätter|kvarstår) som]
nominating: [föreslår, föreslog, föreslås, föreslogs, förslag*, nominer*, kandid*, ställer upp]
notElected: ['(inte|ej) [*] [om](val|vald|valda)', avgår, avgick, avgående, avböj*, avsäg*, entledig*, tacka*, kvarstår,
  sitter kvar, '(vald|valda) [till] (19##|20##)']
defeated: ['(valdes|omvaldes) (inte|ej)', 'blev [därmed] (inte|ej) [om]vald*', 'fick inte (tillräckligt|majoritet)',
  ingen valdes, 'förlorade (valet|omröstningen)']
offices: [
  '[#:e|förste|andre|vice|tillförordnad|tillfällig|ordinarie] [vice] (*ordförande|*ordföranden|*sekreterare|*protokollförare|protokollförande|*justerare*|*justerings(man|män|person|personer)|*rösträknare|kassör|*revisor|*revisorer|*suppleant|*suppleanter|*ledamot|*ledamöter|ersättare|*representant|*representanter|ombud|sammankallande|*ansvarig|*ansvariga|*mästare|firmatecknare|*chef)',
  justera, valberedning*, styrelse, styrelsen]
occupations: ['*ägaren', '*egaren', '*ägare', '*brukaren', '*brukare', '*mästaren', '*läraren', '*lärarinnan',
  '*handlaren', '*handlanden', '*arbetaren', '*ingenjören', '*direktören', nämndemannen, kyrkoherden, komministern,
  kyrkovärden, arrendatorn, torparen, bonden, fabrikören, inspektoren, patron]
respectively: [respektive]
prepositions: [av, för, i, på, hos, till]
othersAfter: [(föreslagen|nominerad|nominerade|föreslås) av, i stället för, istället för, efter, ersätter, från, vid,
  jämte, tillsammans med, entlediga]
othersBefore: [(föreslår|föreslog|nominerar|nominerade|yrkar|yrkade|valde|utsåg|tackade|öppnade|förklarade),
  'fick # röst*']
unvoted: [ingen (omröstning|votering), (omröstning|votering) (hölls|genomfördes|begärdes|begärs|skedde|ägde) (inte|ej),
  '(inte|ej) [upp] till (omröstning|votering)', (röstade|röstades) inte om]
undecided: [beslut (fattades|fattas|togs|tas) (inte|ej), (inget|inga|inte något) beslut]
nothing: [inga, inget, ingen, ingenting, inte (något|några)]
awaiting: [att (godkänna|anta|behandla|besluta|justera|fastställa), (för|till) (godkännande|beslut)]
undoing: [ompröv*, (riva upp|upphäva) beslutet, 'beslutet [ska|skulle] (rivs|rivas|upphäv*)',
  'om [en] ny (omröstning|votering)']
things: [platsen, av plats, '*placering*', '*tomt*', alternativ*, '*modell*', '*lösning*', '*leverantör*', anbud*,
  namnet, av namn]
places: [vid, på, i]
objections: [invänd*, erinr*, synpunkt*, emot]
withholding: ['inte [att|kan] (tillmötesgå*|hörsamma*)', utan (bifall|avseende)]
deciding: [beslut*, beslöt*, enades]
