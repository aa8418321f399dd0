# Swedish: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [utelämna*, stryks, struken, struket, tas bort, borttag*, maskas, maskad, maskerad, (inte|ej) (för|med i),
  (tas|skickas|läggs|visas|redovisas|publiceras) (inte|ej), (får|ska) (inte|ej), (bara|endast|enbart) i]
copies: [protokollet som, (det|offentliga|utskickade) protokoll*, '*version*', '*exemplar*', '*hemsida*', webb*,
  anslag*, publicering*, utskick*]
subjects:
  - arrears: ['*hyresskuld*', '*avgiftsskuld*', skyldig, (obetald*|utebliven|uteblivna) (hyr*|avgift*|betalning*),
      inkasso*, kronofogd*, avbetalningsplan*, betalningsanmärkning*, inte betalat, ligger efter med, skuld till,
      skulder, skuldsanering*, personlig konkurs, utmätning*, betalningsföreläggande*, kan inte betala,
      ekonomiska problem, tvångsförsälj*, exekutiv (auktion|försäljning)]
  - health: [sjukskriv*, '*sjukdom', sjuk, inlagd, diagnos*, dement, cancer, depression, psykisk*, sinnessjuk*,
      '*missbruk', läkarintyg*, gravid*, (lider|led) av, '*sjukdomen', '*sjuk', insjukna*, astma*, '*allergi',
      allergisk, diabet*, epilep*, '*skleros', parkinson*, alzheimer*, demens, autis*, adhd, ptsd, hiv, aids, reumati*,
      '*cancer', leukemi, cellgift*, dialys, stroke, hjärtinfarkt*, '*inflammation', ångest, deprimerad, utbränd,
      utmattning*, schizofren*, bipolär, självmord*, alkoholist, alkoholproblem*, '*missbrukare', funktionsnedsättning,
      rullstol, rullstolsburen, är (blind|döv|förlamad), synskadad, (sin|hans|hennes|sviktande|dålig) hälsa, hälsoskäl,
      (behandlas|vårdas) för, brutit (benet|armen|höften), operera*, på sjukhus*, abort, artros, diskbråck]
  - relief: [försörjningsstöd*, socialbidrag*, fattigvård*, fattigunderstöd*, understöd*, ekonomiskt bistånd, behövande,
      sjukersättning, sjukpenning, bostadsbidrag, aktivitetsersättning, hemtjänst, hemlös, arbetslös, god man]
  - children: [familjehem*, fosterbarn*, fosterhem*, omhändertag*, lvu, vårdnad*, faderskap*, underhållsbidrag*,
      orosanmäl*, (hans|hennes|deras) (barn|son|dotter)]
  - discipline: [varning*, erinran, disciplin*, uteslut*, avstäng*, polisanmäl*, stöld*, förskingr*, trakasser*,
      klagomål (på|mot), avhys*, vräk*, dömd, dömts, dömdes, åtalad, åtalats, misstänkt för, häktad, anhållen,
      fängelse*, böter, bedrägeri*, rattfyll*, stulit, misshandel*, kontaktförbud]
  - employment: [avsked*, uppsägning*, uppsagd, sägs upp, säga upp, personalärende*, avgångsvederlag*, löneförhöjning*,
      löneökning*, provanställning*, sjukfrånvaro*]
  - belief: [muslim, muslimsk, jude, judisk, katolik, är (kristen|troende), buddhist, hindu, ateist, jehovas vittne*,
      konvert*, (sin|hans|hennes) (tro|religion), religiösa skäl, ur svenska kyrkan,
      medlem i … (facket|fackförening*|frikyrk*|parti|partiet), kommunist]
  - private-life: [homosexuell, lesbisk, bisexuell, transperson, är (flykting|rom|same|skild), asylsökande,
      uppehållstillstånd*, etnisk* (bakgrund|ursprung), skilsmässa*, skyddat boende, våldtäkt*,
      utsatt* för (våld|övergrepp)]
pronouns: [han, hon, hen, honom, henne, hans, hennes, sin, vederbörande]
residents: [granne, grannen, hyresgäst, hyresgästen, den boende, ägaren, bostadsrättshavaren, medlemmen, sökanden,
  den sökande, familjen, paret, änka, änkan, mannen, kvinnan, pojken, flickan, eleven, sonen, dottern]
speech: [informer*, berätta*, redog*, redovisa*, fråga*, föresl*, nämn*, mena*, anser, sa, sade, säger, presenter*,
  påpeka*, yrka*, talade, föredr*, föreläs*, rapporter*, meddela*]
policy: ['*policy*', '*politik*', '*strategi*', '*kampanj*', förebygg*, statistik*, handlingsplan*, riktlinje*,
  '*insamling*', '*förbundet', (invånare|personer|människor|barn|unga|äldre|patienter) (med|som), antalet,
  regler (för|om)]
streets: [väg, gata, allé, torg, gränd, backe]
streetEndings: [väg, vägen, gata, gatan, gränd, stigen, backen, torget, allén, liden]
dwellings: ['(lägenhet*|tomt|lgh|lgh.|hus) [nr.|nr] #', '(i|från) (nr.|nr|nummer) #']
beforePlaces: [i, vid]
placeWords: ['*vägen', '*gatan', '*skolan', '*centrum', '*hemmet', kommun, kyrka, ab]
