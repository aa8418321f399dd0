# Dutch: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [weggelaten, weglaten, verwijderd, geschrapt, weggelakt, niet (voor|in|op|ter),
  niet (opgenomen|opnemen|meegestuurd), (alleen|enkel|uitsluitend) in]
copies: ['*versie', '*exemplaar', (openbare|publieke|verzonden|interne) (verslag|notulen),
  (verslag|notulen) (voor|dat|die), website, publicatie, verspreiding]
subjects:
  - arrears: ['*huurachterstand*', '*betalingsachterstand*', achterstand, achterstallig*, schulden, incasso*,
      deurwaarder*, betalingsregeling*, wanbetal*, niet betaald]
  - health: [ziek, ziekgemeld, '*ziekte', ziekteverlof, opgenomen in het ziekenhuis, diagnose*, dementie, kanker,
      depressie, burn-out, psychisch*, verslaving*, arbeidsongeschikt*, zwanger*]
  - relief: [bijstand*, leefloon*, uitkering*, armenzorg*, schuldhulp*, behoeftig*]
  - children: [pleegkind*, pleeggezin*, uithuisplaatsing*, voogdij*, ondertoezichtstelling*, vaderschap*,
      (zijn|haar|hun) (kind|kinderen|zoon|dochter)]
  - discipline: [waarschuwing*, berisping*, tucht*, disciplinair*, royement*, geroyeerd, geschorst, aangifte tegen,
      diefstal*, verduistering*, klacht* (over|tegen), ontruiming*]
  - employment: [ontslag*, personeelszaak, vaststellingsovereenkomst*, salarisverhoging*, loonsverhoging*, proeftijd*,
      functioneringsgesprek*, disfunctioner*]
