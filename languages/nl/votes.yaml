# Dutch: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  voices: (stem|stemmen|leden|raadsleden)
  matter: (het|de|dit|deze) (voorstel|motie|amendement|besluit|raadsvoorstel|initiatiefvoorstel|ordevoorstel)
motions: []
moving: []
dropped: []
unvoted: ['zonder [hoofdelijke] stemming', geen stemming, niet in stemming, (is|wordt|werd) niet gestemd]
noMotions: []
moverBefore: [stelt voor, stelde voor, vraagt het punt te verdagen, 'dient [een|de] … (motie|amendement) in',
  'dienen [een|de] … (motie|amendement) in', dient een motie in, dienen een motie in, dient een amendement in,
  dienen een amendement in]
moverAfter: [ingediend door, ingediend door de fractie van, ingediend door de fracties van, motie van, amendement van,
  op voorstel van, voorgesteld door, initiatiefvoorstel van, 'indiener :', 'indieners :']
seconderBefore: []
seconderAfter: [gesteund door, ondersteund door, mede ingediend door, mede-ingediend door]
proposals: [(het|dit) (voorstel|amendement|ordevoorstel), (de|deze) (motie|vraag tot verdaging)]
agents: [door, van]
pairAfter: []
firstPerson: []
results: []
carried: [weggestemd]
verdicts: []
beside:
  - fail: ['(verworpen|verwerpt|weggestemd) [met|bij|in]', (motie|amendement|voorstel) … verworpen,
      '(verworpen|afgewezen) met # stem*', geen meerderheid]
  - tied: [stemmen (staken|staakten|staakt), staking van (de stemmen|stemmen), (staken|staakten) de stemmen]
  - pass: [unaniem, met algemene stemmen, algemene stemmen, met algemeenheid van stemmen, eenparig*, eenstemmig*,
      met eenparigheid van stemmen, unanimiteit, bij acclamatie, acclamatie,
      '(in|bij|met) [een|de|grote|ruime|gewone|volstrekte] meerderheid [van stemmen]',
      meerderheid van (stemmen|de stemmen), '(aangenomen|aanvaard|vastgesteld|goedgekeurd) (met|bij) # [stem*]',
      (goedgekeurd|aanvaard|vastgesteld|aangenomen) bij (elektronische|geheime|mondelinge|hoofdelijke) stemming,
      zonder tegenstemmen, geen tegenstemmen]
held: [(stemt|stemmen|stemde|stemden|gestemd) (vóór|tegen),
  '(de|een|volgende|in|tot) [hoofdelijke] stemming (wordt|is|vindt|over)',
  (bij|na|in|over|tot|een|de|volgt) hoofdelijke stemming, hoofdelijk gestemd, in stemming (gebracht|gegeven|gekomen),
  '# stem* (vóór|tegen)', stem* vóór, stem* tegen, (vóór|tegen) (het|de) (voorstel|motie|amendement) stem*, ja-stemmen,
  schriftelijke stemming, geheime stemming, elektronische stemming, onthouding*, stemmen uitgebracht]
tallyLeads: [over (de motie|het voorstel|het amendement) is, de uitslag, uitslag, stemming, de stemming, stemuitslag,
  stemverhouding, aantal stemmen, uitgebrachte stemmen, 'er zijn # stemmen uitgebracht', (voor|tegen) <matter> stem*,
  hoofdelijke stemming, de stemmen zijn als volgt, bij handopsteken]
majorities:
  - casting-vote: [doorslaggevende stem, stem van de voorzitter, beslissende stem]
  - qualified: [gekwalificeerde meerderheid, tweederde meerderheid, twee derde meerderheid, '2/3 meerderheid',
      twee derden, versterkte meerderheid, '3/4 meerderheid', '2/3 van']
  - unanimous: [unaniem, unanimiteit, algemene stemmen, algemeenheid van stemmen, 'eenparigheid [van stemmen]',
      eenparig*, 'eenstemmigheid [van stemmen]', eenstemmig*, eenparige stemmen, acclamatie]
  - majority: ['[grote|ruime|gewone|volstrekte|kleine|nipte] meerderheid', meerderheid van stemmen, meerderheid]
methods:
  - secret-ballot: [geheime (elektronische|schriftelijke) stemming, geheime stemming, gesloten briefjes, stembriefjes,
      schriftelijk gestemd, anonieme stemming]
  - consent: [zonder hoofdelijke stemming, zonder stemming]
  - roll-call: [hoofdelijke stemming, hoofdelijk gestemd, hoofdelijk, mondelinge stemming, naamafroeping]
  - electronic: [elektronische stemming, elektronisch gestemd, digitale stemming, stemkastjes, online gestemd]
  - show-of-hands: [handopsteking, handopsteken, bij handopsteken, opsteken van handen, stemming bij handopsteken]
  - written: [schriftelijke stemming, schriftelijk, per e-mail, per brief]
  - voice: [acclamatie]
counts: ['(aangenomen|verworpen|stemming) [met|:] [\(]{tally}', 'met {tally} stemmen',
  '{yes} [<voices>] vóór [,|;|en|-|/|bij] {no} [<voices>] tegen [[,|;|en|-|/|bij] {abstain} (onthouding*|blanco*)]',
  '{no} [<voices>] tegen [,|en|;|-] {yes} [<voices>] vóór', 'met {won} tegen {lost} <voices>',
  'met {won} <voices> tegen {lost}', '{yes} <voices> vóór', '{no} <voices> tegen', '{yes} vóór en {no} tegen',
  'vóór [:] {yes} [,|;|en] tegen [:] {no}', '{abstain} onthouding*', '{abstain} blanco [stemmen]', '{yes} ja-stemmen',
  '{no} nee-stemmen', '{no} neen-stemmen', '{yes} leden (vóór|stemmen vóór)', '{yes} voorstemmers',
  '{no} tegenstemmers', '[stemmen] vóór : {yes}', '[stemmen] tegen : {no}', 'onthouding* : {abstain}',
  '{yes} (ja|akkoord) [en|,|;] {no} (nee|neen)']
counters: [stem, stemmen, stemden, stemde, leden, lid, raadsleden, x]
versus: [tegen]
subjectLeads: [tegen, voor, op, aan]
unlisted: ['*ledenvergadering*', algemene vergadering, jaarvergadering, alv, vergadering van eigenaars, 'congres*', 'volmacht*',
  'machtiging*', 'briefstem*', 'gewogen stem*', 'aandeelhouder*', breukdelen, afgevaardigden, presentielijst, e.a.,
  '{number} [*] (*leden|stemgerechtigden|aanwezigen|deelnemers|personen|bewoners|eigenaars|eigenaren|stemmen)']
proxies: ['volmacht*', 'machtiging*']
totals: [aanwezig, totaal, uitgebracht, uitgebrachte stemmen]
noCounts: ['{yes} stemmen per', '{yes} stemmen (vereist|nodig|uitgebracht)',
  '{yes} (leden|raadsleden|eigenaren) (aanwezig|vertegenwoordigd|voor de)', '{yes} voor (de|het|een|deze|dit)']
shares: ['(krijgt|kreeg|krijgen|kregen|behaalt|behaalde|bekomt|verkrijgt|bekwam) … # stem*',
  '(gekozen|verkozen|benoemd) met # stem*', (op|voor) … (is|zijn|werd|werden) … (stem|stemmen) uitgebracht]
headings: [stemming*, stemuitslag, stemresultaat, uitslag stemming, stemverhouding, hoofdelijke stemming]
voterLeads:
  - no: ['tegen [het|de|dit|deze] [voorstel|motie|amendement|besluit|raadsvoorstel|initiatiefvoorstel|ordevoorstel] (stemden|stemde|stemmen|stemt|hebben gestemd)',
      tegen (hebben|heeft) gestemd, (stemden|stemde) tegen, (tegenstem|tegenstemmen) van, (stem|stemmen) tegen van]
  - yes: ['vóór [het|de|dit|deze] [voorstel|motie|amendement|besluit|raadsvoorstel|initiatiefvoorstel|ordevoorstel] (stemden|stemde|stemmen|stemt|hebben gestemd)',
      vóór (hebben|heeft) gestemd, (stemden|stemde) vóór]
  - abstain: [van stemming (onthielden|onthield|onthouden) zich, '(onthielden|onthield) zich [van stemming]']
others: [de rest, overige*, resterende, (alle|de) andere*]
groupLeads: [de fractie van, de fracties van, fractie van, fracties van, de fracties, de fractie, fracties, de partijen]
options:
  - yes: [voor, stem voor, stemmen voor, stemden voor, voor stemden, voor stemmen, voorstemmen, voorstemmers, voorstanders, ja,
      voor de motie stemden, voor het voorstel stemden, voor het amendement stemden, akkoord, ja-stemmen, stemmen ja,
      voor hebben gestemd, hebben voor gestemd, stemmen voor het voorstel, vóór, stemmen vóór, vóór stemmen,
      vóór stemden, stemden vóór]
  - no: [tegen, stem tegen, stemmen tegen, stemden tegen, tegen stemden, tegen stemmen, tegenstemmen, tegenstemmers, tegenstanders,
      nee, neen,
      tegen de motie stemden, tegen het voorstel stemden, tegen het amendement stemden, niet akkoord, nee-stemmen,
      neen-stemmen, tegen hebben gestemd, hebben tegen gestemd]
  - abstain: [onthouding, onthoudingen, onthouden zich, onthielden zich, onthouden, hebben zich onthouden,
      stemonthouding, stemonthoudingen]
  - blank: [blanco, blanco stemmen, ongeldig, blanco en ongeldig]
  - absent: [afwezig, niet aanwezig]
  - not-voting: [niet gestemd, neemt niet deel aan de stemming, nemen niet deel aan de stemming]
letters:
  - yes: ['v']
  - no: ['t']
spoken:
  - abstain: [(onthoudt|onthouden|onthield|onthielden) zich, '(heeft|hebben) zich [van stemming] onthouden']
  - no: [(stemt|stemmen|stemde|stemden) tegen, (heeft|hebben) tegengestemd, tegengestemd, (heeft|hebben) tegen gestemd,
      (wordt|worden) geacht tegen* … gestemd]
  - yes: [(stemt|stemmen|stemde|stemden) vóór]
titles: [de, het, heer, heren, mevrouw, dames, dame, fractie, fracties, fractievoorzitter, raadslid, raadsleden,
  wethouder, schepen, burgemeester, voorzitter, leden, lid, en, van, partij, griffier, motie, amendement, stem,
  stemmen, dhr, mevr, mw, schepenen, gemeenteraadsleden]
consent: [en bloc, in één stemming, hamerstuk, hamerstukken, als hamerstuk*]
