# German: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [mit]
    after: ['*vertrag*', '*vereinbarung*']
  - words: [von, vom, bei]
    after: ['*angebot*', offerte*, '*kauf*', beschaff*, anschaff*, bestell*, erwerb*, '*rechnung*']
  - words: [an]
    after: ['*auftrag*', '*aufträge', vergabe, vergeb*, vergibt, zuschlag, '*zuschuss*', '*zuschüsse', '*zuwendung*',
      '*spende*', '*zahlung*', '*förderung*', '*beitrag*', '*arbeiten', '*leistungen']
purposeLinks: [für]
organisations: ['*verein', '*vereins', '*club', '*stiftung', '*feuerwehr', tsv, sv, fc]
nounsHaveCapitals: true
offers: []
agreements: []
notLinks: [(zusammenhang|abstimmung|einvernehmen|verbindung) mit, (höhe|betrag|antrag) von,
  (arbeiten|anschluss|teilnahme) an der]
leads: [firma, fa., '(auftragnehmer|empfänger) :', (gewährt|bewilligt) (dem|der), '*büro',
  (angebot|offerte|rechnung) (der|des)]
follows: ['(erhält|erhalten) [einen|eine|den] (*zuschuss|*zuwendung|*auftrag|zuschlag|spende)',
  (wird|werden) … (beauftragt|gewährt|bewilligt), (wird|werden) (ein|eine) (*zuschuss|*zuwendung), zu beauftragen]
applying: [antrag (des|der|von), beantragt, bittet um]
payers: [von, vom, '(*verkauf*|veräußer*) … an']
fillers: [der, die, das, dem, den, firma, fa., '*büro', verein, '(*bietende*|wirtschaftlichste*|günstigste*) [bieter*]']
articles: [der, die, das, firma, fa]
connectors: [und, von]
forms: []
notPayees: ['*straße', '*strasse', '*weg', '*platz', '*gebäude', '*projekt', '*haushalt', '*konto', '*rücklage',
  '*ausschuss', '*verwaltung', '*plan', '*bieter', '*bieterin', '*bietenden', '*kosten', '*summe', '*betrag', '*preis',
  '*höhe', '*angebot', '*auftrag', '*antrag', '*zuschuss', '*arbeiten', '*ung', '*ungen', anlage, gesamt,
  '*bürgermeister*', vorsitzende*]
subjects: []
ownNames: [stadt, gemeinde, markt, stadtrat, gemeinderat, rat, vorstand, verein, landkreis, kreistag]
grants: ['*zuschuss*', '*zuschüsse', '*zuwendung*', spende*, '*förderung']
columns: ['*empfänger*', firma, lieferant, antragsteller*, verein, name]
purposes: [zweck, verwendungszweck, maßnahme, leistung, gewerk]
monthly: [(pro|je|im|/) monat, monatlich*, mtl.]
yearly: [(pro|je|im|/) jahr, jährlich*, p.a.]
