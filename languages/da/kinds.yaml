# Danish: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [mødenotat*, mødenoter, noter fra …, protokollat, protokoludskrift]
notes: [noter]
notices: [indkaldelse*, '*indkaldelse', invitation, mødeinvitation]
papers: ['*beretning', '*regnskab', '*rapport', '*budget', budget*, nyhedsbrev, nyt fra, beboerinformation,
  information, orientering om, '*notat', vedtægt*, forretningsorden, husorden, ordensregler, forslag, bilag,
  høringssvar, pressemeddelelse, brev, tilbud, fuldmagt, '*politik', vejledning, ansøgning, mødeplan, mødekalender]
business: [godkendelse, godkende, underskrivelse, underskrift af, opfølgning, sidste, forrige, seneste, valg af,
  lovlig*]
tasks: []
summons: ['indkaldes [hermed|herved] til', (hermed|herved) indkalde*, 'indkalder [hermed|herved] til', inviteres,
  inviterer, der afholdes, 'afholdes [den|d.|mandag|tirsdag|onsdag|torsdag|fredag|lørdag|søndag] #', vel mødt,
  afbud (bedes|meddeles|sendes), alle er velkomne]
letters: [kære, med venlig hilsen, venlig hilsen, mvh, 'emne:', 'sendt:']
drafts: [forslag til (beslutning*|vedtagelse*), beslutningsforslag, indstilling, det indstilles,
  bestyrelsen (foreslår|indstiller)]
presence: [til stede, tilstede, tilstedeværende, 'afbud:', afbud fra, fraværende, deltagere, deltog, fremmødt*,
  var mødt, 'mødt:']
proceedings: ['*mødet [blev] (hævet|sluttede|slut|afsluttet|hævedes|åbnet)',
  (hævede|afsluttede|åbnede) (mødet|generalforsamlingen), generalforsamlingen (sluttede|hævet|blev hævet),
  bød velkommen, takkede for god ro, afholdtes, holdtes, konstaterede]
reported: ['blev [enstemmigt] (valgt|godkendt|vedtaget|besluttet|drøftet|genvalgt|udsat|forkastet|aftalt|taget til)',
  vedtoges, besluttedes, valgtes, godkendtes, bevilgedes, drøftede, besluttede, godkendte, vedtog, enstemmigt,
  godkendt., vedtaget., taget til efterretning]
cancelled: [aflyst, aflyses, aflysning af, ikke (afholdt|gennemført), mødet udgår, afholdes ikke]
signatures: [som dirigent, som referent, 'referent:', således passeret, for referatet]
abbreviations: [ref, prot]
archives: [arkiv*, '*arkiv', '*arkivet', ældre, tidligere, forrige, gamle]
more: ['(vis|hent|indlæs|se) (flere|alle) [møder|referater|resultater]',
  'ældre [indlæg|møder|referater]', 'næste [side]']
