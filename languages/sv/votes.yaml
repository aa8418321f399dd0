# Swedish: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  adopted: (antas|antogs|antar|anta|godkänns|godkändes|godkänna|bifalls|bifölls|bifalla|bifaller|väljs|valdes|välja|beslutar|beslutade|beslutades|beslutas|beslut|fastställs|fastställdes|fastställa)
  rejected: (avslås|avslogs|avslå|avslår|förkastas|förkastades|föll|faller|avslag)
motions: []
moving: []
dropped: [återtar sitt yrkande, återtog sitt yrkande, drar tillbaka sitt yrkande]
unvoted: [utan (omröstning|votering), ingen (omröstning|votering)]
noMotions: []
moverBefore: [yrkar, yrkade, föreslår, föreslog, yrkar bifall, yrkar avslag, lade fram följande förslag,
  framställer följande yrkande, föreslog med understöd, lämnade förslag]
moverAfter: [yrkande av, yrkande från, förslag av, förslag från, motion av, motion från, på förslag av, yrkandet av,
  '*yrkande från', '*yrkande av']
seconderBefore: [understödde, understöder, instämmer, instämde, understödde förslaget, biträder]
seconderAfter: [med understöd av, understödd av, understött av, understöddes av, med instämmande av]
proposals: [förslaget, yrkandet, ändringsyrkandet, tilläggsyrkandet, återremissyrkandet]
agents: [av]
pairAfter: []
firstPerson: []
results: []
carried: [nedröstad, nedröstat, röstades ned]
verdicts: []
beside:
  - fail: ['<rejected> (med|mot) # … (röst*|ja-röster|nej-röster)', '<rejected> … med # (röst*|ja-röst*|nej-röst*)',
      röstades ned, '# (röster|nej-röster|ja-röster) … (avslå|avslår|avslogs|avslås)', röstas ned,
      fick inte (tillräcklig|erforderlig) majoritet, förslaget (föll|faller), enhälligt avslå, föll (med|mot)]
  - tied: [lika röstetal, lika antal röster, rösterna fördelade sig lika, lika röster]
  - pass: [enhällig*, enhälligt, enhälliga, enigt, acklamation,
      '<adopted> [på|med|genom] [stor|klar|överväldigande|enkel|kvalificerad|bred|tydlig] (majoritet|majoriteten)',
      med (stor|klar|överväldigande|enkel|kvalificerad|bred|tydlig) majoritet, 'med (röstsiffrorna|rösterna) # mot #',
      <adopted> … (efter|genom|via) (votering|omröstning|rösträkning|handuppräckning),
      (efter|vid|genom) (votering|omröstning|rösträkning) … <adopted>, 'med # ja-röster mot #',
      'med # röster (för|mot) [och] [#]', 'med majoritet för och # mot', majoritet för, utan röster emot]
held: [omröstning (begärs|begärdes|genomförs|genomfördes|verkställs|verkställdes),
  votering (begärs|begärdes|genomförs|genomfördes), rösträkning (begärs|begärdes|genomfördes),
  efter (votering|omröstning|rösträkning), ja-röster, nej-röster, ja-röst, röstade (för|mot|emot|ja|nej),
  röstar (för|mot|emot|ja|nej), röstsiffrorna, avstår från att rösta, avstod från att rösta, 'med # röster', '# röster',
  sluten omröstning, slutna omröstning]
tallyLeads: [omröstningsresultat, omröstning, voteringsresultat, votering, röstningsresultat, resultat av omröstningen,
  resultatet av omröstningen, rösterna (fördelade|fördelas), röster fördelade sig, vid omröstning*, vid votering*,
  följande ledamöter röstar, omröstningslista*, antal röster, rösträkning begärs]
majorities:
  - casting-vote: [ordförandens utslagsröst, utslagsröst, ordförandens röst]
  - qualified: [kvalificerad majoritet, '2/3 majoritet', '2/3-majoritet', två tredjedels majoritet, '3/4 majoritet',
      tre fjärdedelars majoritet]
  - unanimous: [enhällig*, enhälligt, enigt, acklamation]
  - majority: ['[stor|klar|enkel|överväldigande|bred|tydlig] majoritet', majoriteten, relativ majoritet]
methods:
  - secret-ballot: [sluten omröstning, slutna sedlar, slutna omröstning*, hemlig omröstning, sluten votering]
  - written: [skriftlig omröstning, röstsedlar, röstsedel, poströst*, poströstning, per capsulam]
  - show-of-hands: [handuppräckning, uppräckta händer, handuppräckningen]
  - electronic: [elektronisk (omröstning|röstning|votering), digital (omröstning|röstning), voteringsanläggning*]
  - roll-call: [upprop, namnupprop, öppen omröstning, öppet upprop]
  - voice: [acklamation, ja-rop]
counts: ['(rösterna|röstsiffrorna|röstetalen) {tally}',
  '{yes} ja-röster [,|och|mot] {no} nej-röster[,] [[och|samt] {abstain} (avstår*|avstående|avstod|som avstår|nedlagda|blanka|ledam*)]',
  '{yes} ja-röster mot {no} [nej-röster]',
  '{yes} ja [,|och|mot] {no} nej [[,|och] {abstain} (avstår|avstod|blanka|tom*)]',
  '{yes} (ledamöter|röster|personer) (röstar|röstade) ja [,|och] {no} [ledamöter|röster|personer] (röstar|röstade) nej [[,|och] {abstain} (avstår|avstod)*]',
  'med [röstsiffrorna|rösterna] {yes} mot {no}', 'röstsiffrorna {yes} mot {no}', 'röstsiffrorna {tally}',
  '{yes} röster för [förslaget] [,|och] {no} [röster] (mot|emot)', '{won} röster mot {lost}',
  '{yes} för [och|,] {no} (mot|emot)', '{yes} (röstade|röstar) för', '{no} (röstade|röstar) (mot|emot)',
  '{yes} ja-röster', '{no} nej-röster', 'ja[-röster][:] {yes}', 'nej[-röster][:] {no}',
  'majoritet för och {no} mot',
  '{abstain} (avstår|avstod|nedlagda röster|nedlagd röst|blanka röster|blank röst|avstående)',
  '{abstain} avstår från att rösta', '(avstår|avstod|avstående|nedlagda)[:] {abstain}',
  '{absent} frånvarande [ledamöter|ledamot]']
counters: [röst, röster, röstar, röstade, ledamot, ledamöter, personer, som, st]
versus: [mot, emot]
subjectLeads: [till]
unlisted: ['*stämma*', '*medlemsmöte*', 'årsmöte*', 'kongress*', 'fullmakt*', 'poströst*', 'medlemsomröstning*', 'röstlängd*',
  'andelstal*', 'aktieägar*', ombud, m.fl., med flera,
  '{number} [*] (*medlemmar|röstberättigade|närvarande|deltagare|personer|boende|ledamöter|röster)']
proxies: ['fullmakt*', ombud]
totals: [närvarande, röstberättigade, totalt, summa]
noCounts: ['{yes} röstberättigade', '{no} röstberättigade', '{yes} röster per', 'ja[-röst] för', 'nej[-röst] för',
  'för {yes} (år|kr|kronor|personer|månader|ärenden)', '{yes} medlemmar varav {no} fullmakt*']
shares: ['(fick|får|erhöll|erhåller) … # röst*', 'vald* med # röst*']
headings: [omröstning*, votering*, beslutsgång, propositionsordning, röstresultat, voteringsresultat]
voterLeads:
  - no: ['(mot|emot) [förslaget] (röstade|röstar)', 'följande [ledamöter] (röstade|röstar) nej', nej (röstade|röstar),
      nej-röst avges av, nej-röster avges av, nej-röst (avger|avgav|avgavs av|avgives av),
      nej-röster (avger|avgav|avgavs av), (nej-röst|nej-röster|nejröst|nejröster) från]
  - yes: ['för [förslaget] (röstade|röstar)', 'följande [ledamöter] (röstade|röstar) ja', ja (röstade|röstar), ja-röst avges av,
      ja-röster avges av, ja-röst (avger|avgav|avgavs av|avgives av), ja-röster (avger|avgav|avgavs av)]
  - abstain: ['följande [ledamöter] (avstod|avstår)', (avstod|avstår) från att rösta]
others: [resten, resterande, övriga, (alla|de) andra]
groupLeads: [partierna]
options:
  - yes: [ja, ja-röst, ja-röster, röstar ja, för, röstade ja, för röstade, jaa, bifall]
  - no: [nej, nej-röst, nej-röster, röstar nej, mot, emot, röstade nej, mot röstade, ei, avslag]
  - abstain: [avstår, avst, avst., avstår från att rösta, avstod, avstående, nedlagda röster, nedlagda]
  - blank: [blank, blanka, blanka röster, blankt, tom, tyhjä, tomma]
  - absent: [frånvarande, frånv, frånv., poissa]
letters:
  - yes: ['j']
  - no: ['n']
spoken:
  - abstain: [avstår från att rösta, avstod från att rösta, avstår, lägger ned sin röst, lade ned sin röst,
      avstår från att delta]
  - no: [röstar nej, röstade nej, röstade mot, röstade emot, röstar mot, har röstat (mot|emot|nej)]
  - yes: [röstar ja, röstade ja, röstade för, röstar för]
titles: [herr, fru, ordförande, ordföranden, vice, ledamot, ledamöterna, ledamöter, ersättare, ersättaren,
  tjänstgörande, gruppen, och, samt, följande, medlem, kommunalråd, oppositionsråd, röst, röster,
  fullmäktigeledamöterna, ledamoten]
consent: [i klump, en bloc, i ett sammanhang, i ett beslut]
