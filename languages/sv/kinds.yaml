# Swedish: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [mötesreferat, mötesnoteringar]
notes: [anteckningar]
notices: [kallelse, '*kallelse', inbjudan, underrättelse]
papers: ['*berättelse', '*redovisning', '*rapport', '*budget', budget*, bokslut, nyhetsbrev, medlemsbrev,
  '*information', informationsblad, stadgar*, ordningsregler, förslag, motion, proposition, bilaga, tjänsteskrivelse,
  tjänsteutlåtande, pm, brev, offert, fullmakt, '*policy', riktlinjer, ansökan, sammanträdesplan, sammanträdestider]
business: [godkännande, godkänna, justering, justera, föregående, förra, val av, behörig*, genomgång]
tasks: []
summons: ['kallas [härmed] till', härmed kalla*, 'kallar [härmed] till', inbjuds, bjuder in,
  kommer att (hållas|äga rum), välkomna till, förhinder (anmäls|meddelas)]
letters: [kära, bästa medlem*, hej, med vänlig* hälsning*, vänliga hälsningar, mvh, 'ämne:', 'skickat:']
drafts: [förslag till beslut, beslutsförslag, styrelsen föreslår, föreslås besluta]
presence: [närvarande, frånvarande, beslutande, deltagare, deltog, närvarade, anmält förhinder]
proceedings: [(mötet|stämman|sammanträdet|årsmötet) (öppnades|avslutades|förklarades),
  (öppnade|avslutade) (mötet|stämman|sammanträdet|årsmötet), förklarade … (öppnat|öppnad|avslutat|avslutad),
  hälsade … välkomna, hölls]
reported: [beslutade, beslutades, beslöt, beslöts, godkändes, godkände, fastställdes, valdes, omvaldes, utsågs,
  antecknades, bifölls, avslogs, bordlades, beviljades, diskuterades, enhälligt, lades till handlingarna]
cancelled: [inställt, inställd, inställdes, (ställs|ställdes) in]
signatures: [vid protokollet, justeras, justerat, justerandes sign*, utdragsbestyrkande]
abbreviations: [prot]
archives: [arkiv*, '*arkiv', '*arkivet', äldre, tidigare, föregående, gamla]
more: ['(visa|hämta|ladda|se) (fler|alla) [möten|protokoll|resultat]',
  'äldre [inlägg|möten|protokoll]', 'nästa [sida]']
