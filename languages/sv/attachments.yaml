# Swedish: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [bilaga, bilagor, bil., bil, bilaga nr, bilaga §, appendix, liite]
open: [offentlig, offentligt, öppen, publik]
closed: [sekretess, sekretessbelagd, icke offentlig, ej offentlig, konfidentiell, hemlig, omfattas av sekretess,
  ej publik]
items: ['[till] (§|paragraf|punkt|ärende) [nr] #', 'bilaga § #']
files: [fil, dokument]
dated: [daterad, daterat, daterade, datum]
titleHeads: [titel, namn, rubrik, beskrivning, dokument, handling]
columnHeads: [underlag, material]
notListed: [inga, ingen, inga bilagor, se bilaga, bilageförteckning, visa bilagor, muntlig*]
attached: [
  '(är|var|har|finns|bifogas|biläggs|läggs) [också|även] (bifogad|bifogade|bifogat|bifogats|bilagd|bilagda|som bilaga|bilagt)',
  bifogas, bifogades, biläggs, bilägges, bilades, (bifogas|biläggs|läggs) protokollet, enligt bilaga,
  fogas till protokollet, läggs som bilaga]
bracketed: [bifogas, bifogad, bilagd, bilägges, se bilaga, enligt bilaga, bil., 'se bilaga [nr] [#]',
  'enligt bilaga [#]']
attachedBefore: [(bifogat|bifogad|bifogade) (är|finns), som bilaga (finns|bifogas|följer), 'bifogas:', 'bilägges:']
pointers: [se (bifogad|bifogat|bifogade|bilagd|bilagda), enligt (bifogad|bifogat|bifogade|bilagd), jfr bifogad,
  '(i|på|av|med|till) [den|det|de] (bifogad|bifogat|bifogade|bilagda)']
mentions: ['(se|jfr|enligt) bilaga [nr] #', 'bilaga [nr] #', 'bil. #', 'bil #', 'bilaga § #',
  bilaga (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['(bilaga till|bifogas|biläggs) (*kontraktet|*avtalet|*stadgarna|*reglementet|*föreskrifterna|*handboken)']
negations: [inte, ej, icke, utan, kommer]
verbs: [är, var, har, hade, blev, blir, ska, skall, kan, som, finns, bifogas, bifogats, bifogad, biläggs, godkänns,
  godkändes, framgår, också, även, läggs, lades, upptog, upptar]
actives: [presenterade, presenterar, redovisade, redovisar, föredrog, föredrar, gick igenom, går igenom, delade ut,
  läste upp, läser upp, lade fram, lägger fram, hänvisar till, hänvisade till, skickade, upprättade, visade]
stops: [för, om, angående, till, avseende, med, gällande, rörande]
makers: [av, från, genom, via]
lead: [genomgång av, kopia av, kopia på, en, ett, utkast till, förslag till, diskussion om]
articles: [en, ett, sin, sitt, sina, den, det, de]
joining: [av, för, till, om, från, med, och]
pronouns: [den, det, de, denna, detta, dessa, jag, han, hon, vi, som, vilken, vilket, ovanstående, följande]
pages: ['{number} (sidor|sida|sid|s.|blad)']
