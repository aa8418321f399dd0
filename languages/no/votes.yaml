# Norwegian: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  matter: (forslaget|innstillingen|innstillinga|framlegget|tilrådinga|tilrådingen)
  adopted: (vedtatt|vedteke|vedteken|vedtas|godkjent|godkjend|godkjennes|tiltrådt|valgt|vald|velges|gjenvalgt|attvald|besluttet|bestemt|anbefalt|innstilt|innvilget|bifalt)
  rejected: (forkastet|forkastes|nedstemt|avvist|falt|faller|fall|fell|ikke vedtatt|ikke godkjent|ikkje vedteke|avslått)
motions: []
moving: []
dropped: [kom ikke til votering, ble ikke tatt opp til votering, trakk sitt forslag]
unvoted: [uten (votering|avstemning|avstemming), utan røysting, ingen (votering|avstemning), ikke (votert|til votering)]
noMotions: []
moverBefore: ['fremmet [følgende|slikt|et|sitt|nytt] [alternative|alternativt|felles] *forslag',
  'fremma [følgende|slikt|slik] *forslag', 'fremmer [følgende|slikt] *forslag',
  'sette fram [følgende|slikt|slik] *forslag', 'satte fram [følgende] *forslag', 'la fram [følgende|slikt|et] *forslag',
  'stilte [følgende|slikt] forslag', foreslo, fremma slikt framlegg, sette fram slikt framlegg, la fram slikt framlegg,
  foreslår, tok opp forslag]
moverAfter: [forslag fra, forslag frå, forslag fremmet av, forslag stilt av, forslaget fra, forslaget frå,
  endringsforslag fra, tilleggsforslag fra, alternativt forslag fra, oversendelsesforslag fra, utsettelsesforslag fra,
  framlegg frå, framlegget frå, fremmet av, forslag ved, fellesforslag fra, forslag av]
seconderBefore: [støttet forslaget, sekunderte, sekunderer]
seconderAfter: [støttet av, støtta av, sekundert av]
proposals: [forslaget, endringsforslaget, tilleggsforslaget, utsettelsesforslaget, framlegget, dette forslaget]
agents: [av]
pairAfter: []
firstPerson: []
results: []
carried: [nedstemt, stemt ned, falt]
verdicts: []
beside:
  - fail: [<rejected> (med|mot|ved) … (stemme*|røyst*|flertall|fleirtal),
      '<rejected> (grunnet|i mangel|på grunn av|da det ikke|ved) … [manglende] [kvalifisert] (flertall|mindretall|mindretal)',
      faller grunnet …, falt grunnet …, stemt ned, røysta ned, nedstemt, nedstemmes,
      '(fikk|fekk) # [stemme*|røyst*] … og (falt|fall|fell|ble forkastet|vart forkasta)', falt enstemmig,
      enstemmig (forkastet|avvist|nedstemt), 'fikk ikke [nødvendig|tilstrekkelig] flertall', ikke flertall,
      'falt (med|mot) #', flertall mot]
  - tied: [stemmelikhet, likt stemmetall, likt antall stemmer, stemmene sto likt, like røyster]
  - pass: [enstemmig*, enstemt, samrøystes, einstemmig, akklamasjon,
      '<adopted> (med|ved|mot) [et|ei|eit] [stort|klart|tydelig|overveldende|simpelt|kvalifisert|absolutt|alminnelig|nødvendig|synlig|synleg|*] (flertall|fleirtal)',
      <adopted> (ved|etter) … (avstemning|avstemming|votering|håndsopprekning|røysting|loddtrekning),
      (ved|etter) … (avstemning|votering|håndsopprekning|røysting) … <adopted>,
      '<adopted> (med|mot) # (stemme*|røyst*)', '<adopted> … mot # (stemme*|røyst*)', '<adopted> # (mot|-) #',
      alle stemte for, alle røysta for, 'med # (stemme*|røyst*) mot',
      (med|mot) (en|ei|ein|to|tre|fire|fem|seks|sju|åtte|ni|ti) (stemme*|røyst*),
      '(vinner|vant|vinn) (ved|med) [klart|tydelig|simpelt|absolutt|alminnelig] flertall', ved flertall,
      med klart flertall]
held: [stemte for, stemmer for, stemte mot, stemte imot, stemte i mot, stemmer mot, røysta for, røysta mot, røyster mot,
  avsto fra å stemme, avholdende, stemte blankt, for stemte, mot stemte, et flertall, eit fleirtal, ved votering,
  ved røysting, ved avstemning, ved avstemming, avstemning, votering, satt under avstemning, satt opp mot, sett opp mot,
  '(for|mot) # stemme*', alternativ votering, det stemmes, prøvevotering, '# stemmer']
tallyLeads: [avstemning, avstemming, 'avstemning:', votering, voteringsresultat, votering vedr. *, røysting, avrøysting,
  resultat av *votering*, resultat, det ble avgitt, stemmene fordelte seg, stemmefordeling, antall stemmer, stemmetall,
  det ble stemt over, det stemmes over, ved votering, flertallskrav, avgitte stemmer, ved alternativ votering]
majorities:
  - casting-vote: [leders dobbeltstemme, dobbeltstemme, dobbeltrøyst, møteleders stemme, leders stemme,
      ordførers dobbeltstemme, møteleiars dobbeltrøyst]
  - qualified: [kvalifisert flertall, kvalifisert fleirtal, '2/3 flertall', '2/3-flertall', '3/4 flertall',
      to tredjedels flertall, '2/3 fleirtal']
  - unanimous: [enstemmig*, samrøystes, einstemmig, akklamasjon, alle stemte for, alle røysta for]
  - majority: ['[stort|simpelt|alminnelig|klart|tydelig|overveldende|absolutt] (flertall|fleirtal)', flertallet,
      fleirtalet, flertall]
methods:
  - secret-ballot: [hemmelig (avstemning|votering|valg|avstemming), hemmeleg (røysting|avrøysting),
      skriftlig og hemmelig]
  - written: [skriftlig (avstemning|votering|valg), skriftleg (røysting|val), stemmesedler, stemmeseddel, urafstemning,
      poststemme*, uravstemning]
  - show-of-hands: [håndsopprekning, håndsopprekking, handsopprekking, ved å rekke opp hånda, stemmetegn, stemmeskilt]
  - electronic: [elektronisk (avstemning|votering|stemme*|røysting), stemt elektronisk, digital (avstemning|votering),
      elektroniske stemmer]
  - roll-call: [navneopprop, namneopprop]
  - voice: [akklamasjon]
counts: ['enstemmig [vedtatt] \({yes} stemmer',
  '(vedtatt|godkjent|forkastet|falt|votering) [med|:] [stemmene] [\(]{tally}', 'vedtak \({tally}',
  '{won} (mot|imot|i mot) {lost} (stemme|stemmer|røyst|røyster)', 'for [*] [*] (stemte|røysta) {yes}',
  '(mot|imot) [*] [*] (stemte|røysta) {no}',
  '{yes} stemmer for [forslaget] [og|,|;] {no} [stemmer] (mot|imot|i mot) [[og|,|;] {abstain} (blank*|avsto*|avholdende)]',
  '{won} (mot|imot|i mot) {lost} stemme[r]', '{won} (mot|-) {lost} røyster', '{won} stemmer (mot|imot) {lost}',
  '{won} røyster (mot|imot) {lost}', 'med {no} (stemmer|røyster) (mot|imot)', 'med {yes} (stemmer|røyster)',
  '(enstemmig*|samrøystes|einstemmig) … \({yes} (voterende|røystande)\)', 'mot {no} (stemme|stemmer|røyst|røyster)',
  '{yes} [stemmer|personer|medlemmer|representanter] [stemte|røysta] for [forslaget] [og|,|;] {no} [stemmer|personer] [stemte|røysta] (mot|imot|i mot)',
  '{no} [stemmer|stemte|personer stemte] (mot|imot|i mot) [forslaget] [og|,|;] {yes} [stemmer|stemte] for',
  '{yes} stemte for', '{yes} røysta for', '{no} stemte (mot|imot|i mot)',
  '{no} røysta (mot|imot)', '{yes} stemmer for', '{no} stemmer (mot|imot)', 'stemmer for[:] {yes}',
  'stemmer (mot|imot)[:] {no}', '(for|ja): {yes}', '(mot|imot|nei): {no}',
  '{abstain} [stemte|stemmer|stemme] (blankt|blanke|blank|avholdende)', '{abstain} blanke [stemmer]', '{abstain} avsto',
  '(blankt|blanke|blank|avholdende|avholdne)[:] {abstain}',
  '(*forslag*|innstilling*|framlegg*|tilråding*) … (fikk|fekk) {yes} (stemme*|røyst*)',
  '(fikk|fekk) {yes} (stemme*|røyst*) og (falt|fall|fell|ble vedtatt|vart vedteke)',
  'falt med {won} mot {lost}', 'vedtatt [med] {won} mot {lost}',
  '{abstain} (lét vere å røyste|lot vere å røyste|let vere å røyste|lot være å stemme|avstod|avsto|avstod frå å røyste)',
  '{yes} røysta for[,] {no} røysta mot']
counters: [stemme, stemmer, stemte, røyst, røyster, røysta, medlem, medlemmer, representant, representanter, som]
versus: [mot, imot]
subjectLeads: [til]
unlisted: ['*forsamling*', '*medlemsmøte*', 'årsmøte*', 'landsmøte*', 'sameiermøte*', 'representantskap*', 'fullmakt*',
  'forhåndsstemme*', 'poststemme*', 'uravstem*', 'eierbrøk*', 'aksjonær*', 'delegat*', m.fl., med flere,
  '{number} [*] (*medlemmer|stemmeberettigede|fremmøtte|frammøtte|deltakere|personer|beboere|*eiere|representanter|stemmer)']
proxies: ['fullmakt*']
totals: [til stede, tilstede, stemmeberettigede, totalt, avgitte stemmer]
noCounts: ['{yes} stemmer pr.', '{yes} stemmeberettig*', '{yes} av # stemmeberettigede', 'møtte {yes} av #',
  '{yes} representanter til stede', 'til stede {yes}', '{no} stemmeberettig*', 'for {yes} år', 'for {yes} kr',
  'for {yes} kroner', 'for {yes} … siden', 'for {yes} (personer|plasser|måneder|uker|dager|studenter|medlemmer)',
  '{yes} for (*kom|*en|å|hver|hvert|mye|lite|mange|få)']
shares: ['(fikk|får|fekk|oppnådde|mottok) … # (stemme*|røyst*)', '(valgt|vald) med # (stemme*|røyst*)']
headings: [votering*, avstemning*, avrøysting*, røysting*, stemmegivning, voteringsresultat]
voterLeads:
  - no: ['(mot|imot|i mot) [<matter>] (stemte|røysta|stemmer|røystar)', mindretallet (bestående av|besto av|bestod av),
      '(mot|imot) [#|en|én|ei|to|tre|fire|fem] (stemme|stemmer|stemmen|stemmene|røyst|røyster) (avgitt av|fra|frå|til)']
  - yes: ['for [<matter>] (stemte|røysta|stemmer|røystar)', flertallet (bestående av|besto av|bestod av)]
  - abstain: [(avstod|avsto) fra å stemme, blankt (stemte|røysta)]
others: [resten, resterende, øvrige, (alle|de|dei) andre]
groupLeads: [partiene, partia, gruppene]
options:
  - yes: [for stemte, for, ja, stemte for, ja-stemmer, for røysta, røysta for, følgende stemte for, stemmer for,
      'for <matter> [stemte|røysta]']
  - no: [mot stemte, imot stemte, mot, imot, i mot, nei, stemte mot, stemte imot, nei-stemmer, røysta mot,
      følgende stemte mot, stemmer mot, '(mot|imot|i mot) <matter> [stemte|røysta]']
  - abstain: [avsto, avholdende, avholdne, avstår, unnlot å stemme, avholdende stemmer, avhold]
  - blank: [blank, blanke, blankt, stemte blankt, blanke stemmer, blankt stemte]
  - absent: [fraværende, ikke til stede]
letters: []
spoken:
  - abstain: [avsto fra å stemme, avsto, unnlot å stemme]
  - no: [stemte mot, stemte imot, stemte i mot, stemmer mot, stemte nei, røysta mot, røysta imot,
      har (stemt|røysta) (mot|imot), (voterte|voterede) (mot|imot)]
  - blank: [stemte blankt, stemmer blankt]
  - yes: [stemte for, røysta for]
titles: [hr, hr., fru, dr, dr., ordfører, ordførar, varaordfører, leder, nestleder, representanten, representant,
  medlem, styremedlem, gruppe, liste, og, samt, medlemmene, representantene, følgende, partiene, partiet, stemme,
  stemmer, røyst, røyster, repr, representantane, kommunestyrerepresentantene]
consent: [en bloc, under ett, samlet votering, (godkjent|vedtatt|behandlet) samlet]
