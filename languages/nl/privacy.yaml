# Dutch: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [weggelaten, weglaten, verwijderd, geschrapt, weggelakt, niet (voor|in|op|ter),
  niet (opgenomen|opnemen|meegestuurd), (alleen|enkel|uitsluitend) in]
copies: ['*versie', '*exemplaar', (openbare|publieke|verzonden|interne) (verslag|notulen),
  (verslag|notulen) (voor|dat|die), website, publicatie, verspreiding]
subjects:
  - arrears: ['*huurachterstand*', '*betalingsachterstand*', achterstand, achterstallig*, schulden, incasso*,
      deurwaarder*, betalingsregeling*, wanbetal*, niet betaald, schuld (van|aan|bij), schuldsanering*, failliet,
      loonbeslag*, beslag gelegd, executieverkoop, gedwongen verkoop,
      onder bewind, kan … niet betalen, financiële problemen]
  - health: [ziek, ziekgemeld, '*ziekte', ziekteverlof, opgenomen in het ziekenhuis, diagnose*, dementie, kanker,
      depressie, burn-out, psychisch*, verslaving*, arbeidsongeschikt*, zwanger*, (lijdt|leed|lijden) aan,
      '*aandoening', astma*, '*allergie', allergisch, diabet*, epilep*, '*sclerose', parkinson*, alzheimer*, dement,
      dementerend*, autis*, adhd, ptss, copd, hiv, aids, reuma*, '*kanker', leukemie, chemo*, dialyse, beroerte,
      '*infarct', '*ontsteking', angststoornis*, depressief, overspannen, schizofre*, zelfmoord*, verslaafd,
      '*verslaving', alcoholist, gehandicapt, rolstoel, is (blind|doof|verlamd), slechtziend,
      (zijn|haar|slechte) gezondheid, gezondheidsredenen, (behandeld|behandeling) voor, geopereerd,
      in het (ziekenhuis|verpleeghuis)]
  - relief: [bijstand*, leefloon*, uitkering*, armenzorg*, schuldhulp*, behoeftig*, '*uitkering', huurtoeslag, dakloos,
      werkloos, onder curatele]
  - children: [pleegkind*, pleeggezin*, uithuisplaatsing*, voogdij*, ondertoezichtstelling*, vaderschap*,
      (zijn|haar|hun) (kind|kinderen|zoon|dochter)]
  - discipline: [waarschuwing*, berisping*, tucht*, disciplinair*, royement*, geroyeerd, geschorst, aangifte tegen,
      diefstal*, verduistering*, klacht* (over|tegen), ontruiming*, veroordeeld, verdacht van, gearresteerd,
      aangehouden (wegens|voor), gevangenis*, strafblad, taakstraf, beboet, een boete, fraude, oplichting,
      rijden onder invloed, gestolen, mishandeling, contactverbod, drugshandel, zit vast]
  - employment: [ontslag*, personeelszaak, vaststellingsovereenkomst*, salarisverhoging*, loonsverhoging*, proeftijd*,
      functioneringsgesprek*, disfunctioner*]
  - belief: [moslim, moslima, jood, is (joods|katholiek|christen|gelovig|islamitisch), boeddhist, hindoe, atheïst,
      jehova*, bekeerd, (zijn|haar) (geloof*|religie|godsdienst), religieuze redenen, vakbondslid,
      lid van … (vakbond|kerk|partij)]
  - private-life: [homoseksueel, lesbisch, biseksueel, transgender, is (vluchteling|gescheiden), asielzoeker,
      statushouder, verblijfsvergunning*, etnische (afkomst|achtergrond), echtscheiding*, huiselijk geweld, verkracht*]
pronouns: [hij, zij, ze, hem, haar, betrokkene, zijn (vrouw|zoon|dochter|huur|ziekte|gezondheid)]
residents: [buurman, buurvrouw, bewoner, bewoonster, huurder, huurster, eigenaar, eigenares, aanvrager, aanvraagster,
  klager, het gezin, familie, echtpaar, weduwe, de (man|vrouw|jongen), het meisje, leerling]
speech: [meld*, vertel*, vraagt, vroeg, zegt, zei, (licht|lichtte) … toe, (stelt|stelde), (geeft|gaf) aan,
  (merkt|merkte), vindt, wijst, presenteer*, antwoord*, spreekt, sprak, informeer*, pleit*]
policy: ['*beleid*', '*strategie*', '*campagne*', '*preventie*', statistiek*, '*verordening*', lezing, collecte*,
  (mensen|inwoners|personen|kinderen|jongeren|ouderen|patiënten) (met|die), aantal]
streets: [straat, weg, laan, plein]
streetEndings: [straat, weg, laan, plein, gracht, kade, dijk, singel, dreef, hof, pad, steeg]
dwellings: ['(appartement[en]|woning[en]|kavel[s]|huisnummer|tuin) [nr.|nr] #', '(op|van) (nr.|nr|nummer) #']
beforePlaces: [in, te, het]
placeWords: ['*straat', '*laan', '*school', '*centrum', stichting, gemeente, bv]
