# Danish: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  matter: (forslaget|ændringsforslaget|indstillingen)
  adopted: (vedtaget|godkendt|tiltrådt|valgt|genvalgt|nyvalgt|besluttet|anbefalet)
  rejected: (forkastet|nedstemt|afvist|ikke vedtaget|ikke godkendt|faldt)
motions: []
moving: []
dropped: []
unvoted: [uden afstemning, ingen afstemning, ikke (stemt|afstemning), ikke til afstemning]
noMotions: []
moverBefore: [foreslog, foreslår, har foreslået, stillede forslag, stillede ændringsforslag, fremsatte forslag,
  fremsatte ændringsforslag]
moverAfter: [stillet af, fremsat af, forslag fra, ændringsforslag fra, forslag stillet af, forslag fremsat af,
  fremsat forslag fra, medlemsforslag fra, foreslået af, følge af forslag fra, underændringsforslag fra]
seconderBefore: []
seconderAfter: [støttet af]
proposals: [forslaget, ændringsforslaget, underændringsforslaget, det ændrede forslag, dette forslag]
agents: [af]
pairAfter: []
firstPerson: []
results: []
carried: [nedstemt, stemt ned, faldt]
verdicts: []
beside:
  - fail: ['<rejected> med [stort|stor|overvældende|et|#] [flertal|majoritet|stemme*]', (forkastet|nedstemt), stemt ned,
      'fik # stemme* … og (faldt|bortfaldt|er forkastet|blev forkastet)',
      '(faldt|falder) med (#|stemmerne|[stort|klart] flertal)', '<rejected> - [stort] flertal', flertal imod,
      flertal stemte imod]
  - tied: [stemmelighed, stemmerne stod lige]
  - pass: [enstemmig*, akklamation,
      '<adopted> med [et] [stort|klart|overvældende|simpelt|kvalificeret|almindeligt] (flertal|majoritet)',
      '<adopted> - [stort|simpelt|klart] flertal', <adopted> (ved|efter) … (afstemning|håndsoprækning|kampvalg),
      (ved|efter) … (afstemning|håndsoprækning|kampvalg) … <adopted>, '<adopted> med # stemme*',
      '<adopted> (som|til) [*] * med # stemme*', alle stemte for]
held: [stemte for, stemmer for, stemmer imod, stemte imod, stemmer mod, undlod at stemme, for stemte, imod stemte,
  et flertal, bestyrelsens flertal, med stemmerne, blankt, '(for|stemte) og # imod', stort flertal, sat til afstemning,
  '\(*\) (undlod|undlader) at tage stilling']
tallyLeads: [afstemning, afstemningsresultat*, der blev stemt om, stemmerne fordelte sig, antal stemmer, i alt afgivet,
  afgivne stemmer, resultatet af afstemningen, afstemningen gav]
majorities:
  - casting-vote: [formandens stemme afgørende, formandens stemme var udslagsgivende, formandens stemme]
  - qualified: [kvalificeret flertal, '2/3 flertal', '2/3-flertal', '3/4 flertal', to tredjedeles flertal]
  - unanimous: [enstemmig*, et enigt (udvalg|råd|byråd|*udvalg|*råd), akklamation, alle stemte for]
  - majority: ['[stort|simpelt|almindeligt|klart|overvældende] flertal', flertallet, majoritet]
methods:
  - secret-ballot: [hemmelig afstemning, skriftlig og hemmelig]
  - written: [skriftlig afstemning, stemmeseddel, stemmesedler, urafstemning, brevstemme*]
  - show-of-hands: [håndsoprækning, håndsrækning, ved håndsopræk*]
  - electronic: [elektronisk afstemning, stemt elektronisk, digital afstemning]
  - roll-call: [navneopråb]
  - voice: [akklamation]
counts: ['(<adopted>|<rejected>) med {won} (imod|mod) {lost}',
  '{yes} [*] *medlemmer stemte for', '{yes} * medlemmer stemte for', 'i alt {yes}, stemte for',
  'i alt {no}, stemte (imod|mod)',
  'flertal på {yes} [medlemmer] (godkendte|vedtog|tiltrådte|anbefalede|stemte for)',
  'enstemmigt [vedtaget] \({yes} stemmer',
  '(vedtaget|godkendt|forkastet|nedstemt|afstemning) [med|:] [\(]{tally}', 'for [*] [*] stemte[:] {yes}',
  'for [*] [*] stemte … \({yes}\)', '(imod|mod) [*] [*] stemte … \({no}\)',
  '{yes} (ejere|husstande|parceller|andelshavere|lejligheder|medlemmer|stemmer|stemmeberettigede) for',
  '(imod|mod) [*] [*] stemte[:] [de øvrige|de resterende] {no}', 'med stemmerne {tally}',
  '{yes} [medlemmer|personer] (stemte|stemmer) ja [,|;] [og] {no} [medlemmer|personer] [stemte|stemmer] nej',
  '{no} stemmer (imod|mod) [,|;] [og] {yes} [stemmer] for',
  '{abstain} [medlem|medlemmer|personer] (stemte|stemmer) hverken for eller imod',
  '{yes} stemmer for [forslaget] [og|,|;] {no} [stemmer] (imod|mod|stemte imod) [[og|,|;] {abstain} (blank*|undlod|hverken)]',
  '{won} stemmer (imod|mod) {lost}', '{won} (imod|mod) {lost} stemmer', 'stemmerne {yes} for … [og] {no} (imod|mod)',
  '{yes} [medlemmer|personer|stemmer] [stemte] for [og|,|;] {no} [medlemmer|personer] [stemte|stemmer] (imod|mod)',
  'fik {yes} stemme* og (faldt|bortfaldt|er forkastet|blev forkastet)', '{abstain} [medlem|medlemmer|personer] undlod',
  '(faldt|forkastet|nedstemt|vedtaget) med stemmerne {yes} for [og|,|;] {no} (imod|mod)',
  '{no} stemmer imod og {yes} for', '{yes} stemte for', '{yes} stemte ja', '{no} stemte nej', '{no} stemte (imod|mod)',
  '{yes} stemmer for', '{yes} ja(-stemmer|) [,|og] {no} nej(-stemmer|) [[,|og] {abstain} blank*]', '{yes} ja-stemmer',
  '{no} nej-stemmer', '[antal] [ja] stemmer for[:] {yes}', '[antal] [nej] stemmer imod[:] {no}', 'for stemte[:] {yes}',
  '(imod|mod) stemte[:] {no}',
  '{abstain} [medlem|medlemmer|personer] [stemte|undlod] (undlod at stemme|blankt|blanke|blank)',
  '{abstain} blanke [stemmer]', 'undlod at stemme[:] {abstain}', 'for: {yes}',
  'imod: {no}', 'blank[e|t][:] {abstain}', 'ja[:] {yes} [,|;] nej[:] {no}', '{abstain} hverken for eller imod',
  '(godkendt|vedtaget|tiltrådt|anbefalet|imødekommet|valgt) med {no} stemme[r] (imod|mod)',
  '(godkendt|vedtaget|tiltrådt|anbefalet|imødekommet) med [alle|samtlige] {yes} stemmer']
counters: [mandater, stemme, stemmer, stemte, medlem, medlemmer, personer, byrådsmedlemmer, som, der, har, stemt]
versus: [mod, imod]
subjectLeads: [til]
unlisted: ['*forsamling*', '*medlemsmøde*', '*beboermøde*', 'afdelingsmøde*', 'årsmøde*', 'landsmøde*', 'kongres*', 'repræsentantskab*',
  'fuldmagt*', 'brevstemme*', 'urafstemning*', 'fordelingstal*', 'aktionær*', delegerede, m.fl., med flere,
  '{number} [*] (*medlemmer|stemmeberettigede|fremmødte|deltagere|personer|beboere|husstande|parceller|andelshavere|ejere|stemmer)']
proxies: ['fuldmagt*']
totals: [til stede, tilstede, fremmødte, stemmeberettigede, i alt, afgivne stemmer]
noCounts: ['{yes} stemmer pr.', '{yes} stemmer [pr|per] husstand']
shares: ['(fik|får|opnåede|modtog|opnår) … # stemme*', 'valgt med # stemme*']
headings: [afstemning*, stemmeafgivning, afstemningsresultat, stemmetal]
voterLeads:
  - no: ['(imod|mod) [forslaget|indstillingen|ændringsforslaget] stemte', (imod|mod) var,
      '(imod|mod) [forslaget|indstillingen|ændringsforslaget] stemmer',
      (nej-stemme|nej-stemmer|modstemme|modstemmer) fra, (stemme|stemmer) (imod|mod) fra]
  - yes: ['for [forslaget|indstillingen|ændringsforslaget] (stemte|stemmer)', for var]
  - abstain: [(undlod|undlader) at stemme, hverken for eller imod (stemte|stemmer), hverken for eller imod,
      (blankt|blank) stemte]
others: [resten, resterende, øvrige, (alle|de) andre]
groupLeads: [partierne, gruppe, grupperne, liste, listerne, lister]
options:
  - yes: [for stemte, for, ja, stemte for, ja-stemmer, følgende stemte for, 'for <matter> [stemte]']
  - no: [imod stemte, imod, mod, nej, stemte imod, nej-stemmer, mod stemte, følgende stemte imod,
      '(imod|mod) <matter> [stemte]']
  - abstain: ['undlader [at stemme]', '(afstod|afstår) [fra at stemme]', undladt, undladelse*, hverken stemte for eller imod,
      undlod at stemme, undlod, hverken for eller imod, hverken for eller imod stemte,
      stemte hverken for eller imod]
  - blank: [blank, blanke, blanke stemmer, blankt, stemte blankt]
  - absent: [fraværende, ikke til stede]
letters: []
spoken:
  - abstain: [undlod at stemme, stemte hverken for eller imod, undlader at stemme, (undlod|undlader) at tage stilling]
  - no: [stemte imod, stemte mod, stemmer imod, stemte nej, (stemte|stemmer) (derimod|dog imod|dog mod),
      har stemt (imod|mod|nej)]
  - blank: [stemte blankt]
  - yes: [stemte for]
titles: [antal, alle, ingen, resten, øvrige, flertallet, mindretallet, hr, hr., fru, frk, frk., dr, dr., borgmester,
  rådmand, formand, næstformand, formanden, medlem, bestyrelsesmedlem, gruppe, liste, og, samt, viceborgmester,
  medlemmerne, følgende, stemme, stemmer, byrådsmedlemmerne, rådmændene, d'herrer]
consent: [en bloc, under (et|ét), samlet afstemning, (godkendt|vedtaget|behandlet) samlet, samlet (godkendt|vedtaget)]
