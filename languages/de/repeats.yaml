# German: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [angebot*, '*auftrag*', vergabe*, zuschlag*, vertrag*, zuschuss*, spende*]
instalments: [anzahlung*, abschlag*, teilzahlung*, teilrechnung*, restzahlung*, restbetrag*, schlusszahlung*, rate]
confirming: [ratifiz*, bestätig*, nachträglich*, unterzeichn*]
completing: [schlussabnahme*, endabnahme*, abnahme]
recurring: [gehalt, gehälter, lohn, löhne, miete, '*miete', pacht, abonnement*, monatlich*]
purposes: [für, zur, zum]
