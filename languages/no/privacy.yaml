# Norwegian: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [utelat*, uteleten, sladd*, tas ut, tatt ut, strykes, unntatt, ikke (til|for|med i|med på),
  (tas|sendes|legges|vises|gjengis|publiseres) ikke, (må|skal) (ikke|ikkje), (bare|berre) i]
copies: [referatet, protokollen som, '*versjon*', '*utgave*', '*utgåv*', '*nettside*', nettet, oppslag*, publisering*,
  utsending*, utsendelse*]
subjects:
  - arrears: ['*restanse*', skylder, (ubetalt*|manglende|utestående) (husleie*|leie*|betaling*|felleskostnad*),
      inkasso*, utleggsforretning*, tvangssalg*, nedbetalingsavtale*, ikke betalt]
  - health: [sykmeld*, sykemeld*, sjukmeld*, '*sykdom', syk, sjuk, innlagt, diagnose*, dement, kreft, depresjon,
      psykisk*, sinnssyk*, '*misbruk', legeerklæring*, ufør*, gravid*]
  - relief: [sosialhjelp*, sosialstønad*, fattighjelp*, fattigunderstøttelse*, forsorg*, bostøtte*, nødhjelp*,
      trengende]
  - children: [barnevernssak*, fosterhjem*, fosterbarn*, omsorgsovertakelse*, barnebidrag*, farskap*, foreldreansvar*,
      (hans|hennes|deres) (barn|sønn|datter)]
  - discipline: [advarsel*, irettesett*, disiplinær*, ekskluder*, eksklusjon*, suspender*, politianmeld*, siktet,
      tyveri*, underslag*, trakasser*, klage* på, utkastelse*]
  - employment: [avskjed*, oppsigelse*, oppsagt, sagt opp, personalsak*, sluttavtale*, lønnsøkning*, lønnstillegg*,
      prøvetid*, sykefravær*]
beforeThings: [dette, disse, hver, hvert, enhver, ethvert, intet, samtlige, saadan*, sådan*, hvilken, hvilket, hvilke,
  aarlig*, årlig*, fornyet, midlertidig*, skriftlig*, offentlig*, eventuel*]
commonWords: [denne, samme, anden, annen, andre, alle, begge, flere, vor, vår, deres, '*nævnte', '*nevnte', '*staaende',
  '*stående', følgende, vedkommende, første, sidste, siste, næste, neste, ny, kommunens, statens, '*skabets',
  '*skapets', '*styrets', '*komst', '*komsten', '*delse', '*gelse', '*kelse', '*lelse', '*melse', '*pelse', '*relse',
  '*telse', '*velse', '*melser', '*ering', '*ligning', '*tegning', '*regning', '*ordning', '*holdning', '*slutning',
  '*handling', '*stilling', '*betaling', '*klæring', '*lysning', '*forening', '*ighed', '*ighet', '*tion', '*sjon',
  '*andragende', '*søknad', '*beløb*', '*beløp*', '*kontrakt*', '*forslag*', avtale*, sag]
