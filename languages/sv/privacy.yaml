# Swedish: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [utelämna*, stryks, struken, struket, tas bort, borttag*, maskas, maskad, maskerad, (inte|ej) (för|med i),
  (tas|skickas|läggs|visas|redovisas|publiceras) (inte|ej), (får|ska) (inte|ej), (bara|endast|enbart) i]
copies: [protokollet som, (det|offentliga|utskickade) protokoll*, '*version*', '*exemplar*', '*hemsida*', webb*,
  anslag*, publicering*, utskick*]
subjects:
  - arrears: ['*hyresskuld*', '*avgiftsskuld*', skyldig, (obetald*|utebliven|uteblivna) (hyr*|avgift*|betalning*),
      inkasso*, kronofogd*, avbetalningsplan*, betalningsanmärkning*, inte betalat, ligger efter med]
  - health: [sjukskriv*, '*sjukdom', sjuk, inlagd, diagnos*, dement, cancer, depression, psykisk*, sinnessjuk*,
      '*missbruk', läkarintyg*, gravid*]
  - relief: [försörjningsstöd*, socialbidrag*, fattigvård*, fattigunderstöd*, understöd*, ekonomiskt bistånd,
      behövande]
  - children: [familjehem*, fosterbarn*, fosterhem*, omhändertag*, lvu, vårdnad*, faderskap*, underhållsbidrag*,
      orosanmäl*, (hans|hennes|deras) (barn|son|dotter)]
  - discipline: [varning*, erinran, disciplin*, uteslut*, avstäng*, polisanmäl*, stöld*, förskingr*, trakasser*,
      klagomål (på|mot), avhys*, vräk*]
  - employment: [avsked*, uppsägning*, uppsagd, sägs upp, säga upp, personalärende*, avgångsvederlag*, löneförhöjning*,
      löneökning*, provanställning*, sjukfrånvaro*]
