# German: the words that place a sum of money. Keys: extractors/languages/word-lists/sum-words.ts.
recitals: [in anbetracht, in erwägung]
changes: [nachtrag, nachtrags, nachträge*, nachtragsangebot*, nachtragsauftrag*, nachtragsvereinbarung*,
  auftragserweiterung*, auftragserhöhung*]
wholes: [(neue*|bisherige*|ursprüngliche*|gesamte*) (auftragssumme|auftragswert*|vertragssumme), gesamtauftrag*,
  hauptauftrag*, erhöht sich … auf]
fromTo: [von auf]
decreases: [minderkosten, minderung, reduzier*, verringer*]
cuts: ['[zu] (gekürzt|kürzen|reduziert|reduzieren|verringert|verringern|gesenkt|senken|vermindert|herabgesetzt)',
  '(kürzt|reduziert|verringert|senkt|*kürzung|reduzierung|senkung) [*] [*] [*] [*] [*] [*] [*] um', '(*kürzung|einsparung) (von|in höhe von)']
contingencies: [unvorhergesehen*, '*reserve']
costs: [kostet, kosten wird, gesamtkosten, '*projektkosten', baukosten, investitionssumme, gesamtvolumen]
shares: [anteil*, '*beteiligung', beteiligt sich]
payments: [rechnungen, zahlungen, auszahlungen, zur (zahlung|auszahlung)]
receipts: [einnahmen, einzahlungen, zahlungseingänge, kontostand, kontostände, kassenbestand, saldo, umbuchungen]
offers: [angebote, angeboten, bieter, offerten, submission*]
spending: [zu zahlen, bezahlen, gewähr(t|en), zu gewähren]
bids: ['*gebot*', kaufpreis*, zuschlag]
sales: ['*verkauf', veräußer*, höchstbiet*, meistbiet*]
unpaid: ['inzahlung*', beantrag* (bei|beim), bitten, (zulasten|zu lasten) (dieses|des) kredit*, '*bürgschaft*']
tariffs: ['*entschädigung*', sitzungsgeld*, '*vergütung*', '*honorar*', '*pauschale*', '*gebühr*', stundensatz*]
setting: [erhöh*, anzuheben, angehoben, senken, gesenkt, festgesetzt, festzusetzen, festgelegt, festzulegen, setzt … fest]
replacing: [stattdessen, anstelle, aufgehoben, aufzuheben, storniert, (bereits|ursprünglich) (beschlossen*|vergeben*)]
further: [zusätzlich*, weitere*, zweite*, restlich*]
limits: [(mehr|weniger) als, '*grenze (von|auf)', darf … bis zu]
ceilings: [nicht mehr]
budgeting: ['(beschließ*|genehmig*|verabschiede*) … (haushalt|haushaltsplan|haushaltssatzung|wirtschaftsplan|voranschlag|budget)',
  '(haushalt|haushaltsplan|haushaltssatzung|wirtschaftsplan|voranschlag|budget) [für] [das] [jahr|haushaltsjahr] #']
budgetSources: [aus, im, in, vom, zum, zulasten, lasten, ein budget, projekt*]
