# Dutch: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: ['conform [het] (voorstel|advies|besloten)', conform, 'overeenkomstig [het] (voorstel|advies)',
  (raads|college|bestuurs)voorstel*, advies, aanbeveling*, ontwerpbesluit, beslispunt*]
motions: [voorstel, voorstellen, motie, amendement]
following: [volgende, onderstaand*]
preceding: [bovenstaande, bovengenoemde]
demonstratives: [deze, dit]
moving: [(stelt|stelde|stellen) … voor, voorgesteld wordt, wordt voorgesteld, 'voorstel [#] (:|om)',
  (dient|diende) … motie, doet een voorstel]
substance: [dat, om, tot, te]
points: ['*punt', '*punten', onderdeel, onderdelen]
citing: [zie, vgl.]
ranges: [tot]
rest: ['overige (*punten|onderdelen)', voor het overige]
remarks: [met, conform]
readings: ['in (eerste|tweede|derde) lezing']
reasons: [toelichting, motivering]
amounts:
  expenditure: ['*krediet*', '*subsidie*', beschikbaar, toeken*, toe te kennen, '*uitgave*', '*kosten*', aanschaf*,
    '*aankoop*', kopen, offerte*, '*investering*', doneren, donatie*, budget van, betalen, vergoed*, gunnen, uittrekken,
    vrijmaken]
  income: ['*inkomst*', '*opbrengst*', verkoop*, verkopen, lening*, subsidie van de, baten]
  fee: ['*contributie*', '*tarief*', '*tarieven', leges, '*huur', '*belasting*', lidmaatschap*, lidgeld*, '*heffing*',
    entree*]
  other: ['*resultaat*', '*saldo*', overschot*, tekort*, winst*, verlies*, '*vermogen*', balans*, bezuiniging*,
    garantie*, storten]
payments: [factuur, facturen, declaratie*, betalingen]
transfers: [overhevel*, over te hevelen, overgeheveld, 'naar [de] (spaarrekening|*reserve)', interne overboeking*]
unspent: ['*subsidie* … (beëindigen|in te trekken|stop te zetten|aan te vragen)', kredietfaciliteit*,
  (terug te vorderen|te vorderen|te verhalen op), (aangeboden|geboden) bedrag, voorlopige twaalfden]
budgets: [begrotingswijziging*, budgetwijziging*, wijziging van de begroting, voorlopige twaalfden]
penalties: ['*boete', '*boetes', dwangsom*]
imposing: [opleggen, op te leggen, opgelegd, legt, moet betalen]
refusing: [afwijzen, af te wijzen, afgewezen, weiger*, geweigerd,
  'niet (toe te kennen|toegekend|te verlenen|verleend|te honoreren)', 'geen (*subsidie|bijdrage|donatie)']
asked: ['(vraagt|vragen|gevraagde|aangevraagde|aanvraag|verzoek) [om|van|voor] [een] [subsidie|bijdrage] [van]']
contracts: [opdracht, gunnen]
cover: [begrotingswijziging*]
accounts: [jaarrekening*, jaarstukken]
tax: [btw, netto, bruto]
totals: [totaal, subtotaal, totaalbedrag]
offers: [de (offerte|aanvraag), het bedrag]
breakdown: [waarvan, verdeeld, te dekken, gedekt, ten laste van]
rates: [(per|/) (lid|persoon|huishouden|uur|stuk|overnachting|inwoner|deelnemer)]
former: [in plaats van, meer dan, minder dan, boven, onder]
committees: ['*commissie']
superiors: [raad, gemeenteraad, ledenvergadering]
cents: [cent]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollar]
regions: {}
opposing: [(stemt|stemmen|stemde|stemden) tegen, (heeft|hebben) (tegengestemd|tegen gestemd),
  (wordt|worden|wenst|wensen|wil|willen) geacht … tegen*, (kan|kunnen) niet instemmen, (is|zijn|was|waren) tegen]
opposedBy: ['tegen [het voorstel|de motie|het amendement] (stemde|stemden|stemt|stemmen) [:]', 'tegen [:] [#] (:|\()',
  'tegenstem* (van|:)', 'stem* van … tegen :']
groups: ['*fractie', '*fracties', '*partij', lijst]
parties: [vvd, cda, pvda, d66, groenlinks, sp, pvv, sgp, christenunie, cu, bbb, pvdd, n-va, cd&v, vooruit, groen,
  open vld, vlaams belang]
genitive: null
electing: ['[her|ver]kozen', '[her]gekozen', herverkozen, '[her]benoem(d|t|en)', aangewezen, aan te wijzen, aangesteld,
  aangeduid, kiest, geïnstalleerd, plaatsnemen]
nominating: [voorgedragen, voorgesteld, kandida*, (stelt|stellen) zich, (meldt|melden) zich]
notElected: ['niet [*] (herkiesbaar|gekozen|herkozen|benoemd)', aftredend*, (treedt|treden|trad) af, ontslag, '*dank*']
defeated: ['niet (gekozen|herkozen|verkozen|benoemd)', '(kreeg|haalde|behaalde) (onvoldoende stemmen|geen meerderheid)',
  'niemand (werd|is) gekozen']
offices: [
  '[#e|eerste|tweede|vice|plaatsvervangend|waarnemend|tijdelijk|algemeen] [-] (*voorzitter|secretaris|penningmeester|*lid|*leden|notulist*|wethouder*|griffier|*vertegenwoordiger*|commissaris*|stemopnemer*)',
  bestuur, '*commissie']
occupations: [landbouwer, veehouder, koopman, onderwijzer, notaris, dominee, pastoor]
respectively: [respectievelijk]
prepositions: [van, voor, in, bij, uit]
othersAfter: [(voorgedragen|voorgesteld) door, in plaats van, (opvolger|voordracht|voorstel|vertrek) van, vanuit,
  vervangt]
othersBefore: [(stelt voor|draagt|dankt|bedankt|opent), '(krijgt|kreeg) # stem*']
unvoted: ['niet [over] gestemd', geen stemming, 'niet (in|tot [een]) stemming', stemming (vindt|vond) niet plaats,
  van stemming … afgezien]
undecided: [geen (besluit|besluiten|beslissing|besluitvorming)]
nothing: [geen, niets]
awaiting: [(vast te stellen|goed te keuren), ter (vaststelling|goedkeuring)]
undoing: [heroverweg*, '(om|tot) [een] herstemming', besluit (in te trekken|te herroepen|terug te draaien)]
things: ['*locatie*', '*variant*', optie, scenario*, '*model', '*ontwerp', offerte*, leverancier*]
places: [aan de, bij, in]
objections: [bezwa*, opmerking*]
withholding: ['niet [te] (ingewilligd|gehonoreerd|honoreren|tegemoet*)']
deciding: [besluit, besloot, besloten]
