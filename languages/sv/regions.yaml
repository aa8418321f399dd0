# Swedish: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: ['*berättelse', '*rapport', nyhetsbrev, promemoria, information från]
inquorate: ['(inte|ej) (längre|är|var) [längre] (beslutför*|beslutsför*|beslutsmässig*)',
  bristande (beslutförhet|beslutsförhet)]
otherQuorums: [(förra|föregående|första) (möte*|sammanträde*), stadgeändring*, oavsett]
laterQuorums: [(beslutför*|beslutsför*) förrän]
nobody: [ingen, inga, inte]
noBusiness: [inga beslut, '(inte|ej) fatta* [några] beslut', inga ärenden … behandla*,
  (mötet|sammanträdet) (ställdes|ställs) in]
adjourning: [(nytt|extra|nästa) (möte|sammanträde), ajourner*, kalla*]
drafts: [godkänner, antar, beslutar, beviljar, godkänns]
submitted: [följande … (lades|läggs) fram för (godkännande|behandling)]
minutes: [protokoll*, '*protokoll*']
corrections: ['(ska|skall|skulle|bör|borde) [rätteligen|i stället|istället] (lyda|stå|ha stått)',
  (rättas|rättades|ändras|ändrades) till, (rätt|korrekt) lydelse]
announced: [(anmälan|redovisning) av (delegationsbeslut|delegeringsbeslut|ordförandebeslut)]
annualReports: [verksamhetsberättelse*]
committees: ['*nämnd', '*nämnden', '*utskott', '*utskottet', '*kommittén']
authorities: [länsstyrelsen*, förvaltningsrätten*, miljödomstolen*]
deciding: [(har|hade) … (godkänt|antagit|beslutat|avslagit|beviljat), godkände, antog, beslutade, beslöt, avslog,
  beviljade]
advising: [(har|hade) … tillstyrkt, tillstyrkte]
rulings: [beslut, dom, avgörande*, avgjort, avgjorde]
agents: [(godkänts|godkändes|antagits|antogs|beviljats|beviljades|avslogs) av]
allDecisions: ['(alla|samtliga) [mötets|stämmans] (beslut|besluten|omröstningar)']
