# Norwegian: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [utelat*, uteleten, sladd*, tas ut, tatt ut, strykes, unntatt, ikke (til|for|med i|med på),
  (tas|sendes|legges|vises|gjengis|publiseres) ikke, (må|skal) (ikke|ikkje), (bare|berre) i]
copies: [referatet, protokollen som, '*versjon*', '*utgave*', '*utgåv*', '*nettside*', nettet, oppslag*, publisering*,
  utsending*, utsendelse*]
subjects:
  - arrears: ['*restanse*', skylder, (ubetalt*|manglende|utestående) (husleie*|leie*|betaling*|felleskostnad*),
      inkasso*, utleggsforretning*, tvangssalg*, nedbetalingsavtale*, ikke betalt, gjeld til, gjeldsordning*, '*sgjeld',
      skattegjeld, personlig konkurs, betalingsanmerkning*, namsmann*, ligger etter med, kan ikke betale,
      økonomiske problemer, misligholdt, legalpant*]
  - health: [sykmeld*, sykemeld*, sjukmeld*, '*sykdom', syk, sjuk, innlagt, diagnose*, dement, kreft, depresjon,
      psykisk*, sinnssyk*, '*misbruk', legeerklæring*, ufør*, gravid*, (lider|led) av, '*lidelse', '*sykdommen',
      '*sjukdom', astma*, '*allergi', allergisk, diabet*, epilep*, '*sklerose', parkinson*, alzheimer*, demens, autis*,
      adhd, ptsd, kols, hiv, aids, '*gikt', '*kreft', kreftsyk*, leukemi, cellegift*, dialyse, blodpropp*, hjerneslag,
      hjerteinfarkt*, '*betennelse', angst, deprimert, schizofren*, bipolar, selvmord*, alkoholiker, rusproblem*,
      rusavhengig, avrusning*, '*hemmet', rullestol, rullestolbruker, er (blind|døv|lam), svaksynt,
      (sin|hans|hennes|sviktende|dårlig) helse, helsemessige, behandling for, behandles for, brukket, operert,
      på (sykehus*|sykehjem), abort]
  - relief: [sosialhjelp*, sosialstønad*, fattighjelp*, fattigunderstøttelse*, forsorg*, bostøtte*, nødhjelp*,
      trengende, arbeidsavklaringspenger, dagpenger, sykepenger, (støtte|stønad|hjelp) fra nav, hjemmehjelp, bostedsløs,
      arbeidsledig, vergemål]
  - children: [barnevernssak*, fosterhjem*, fosterbarn*, omsorgsovertakelse*, barnebidrag*, farskap*, foreldreansvar*,
      (hans|hennes|deres) (barn|sønn|datter)]
  - discipline: [advarsel*, irettesett*, disiplinær*, ekskluder*, eksklusjon*, suspender*, politianmeld*, siktet,
      tyveri*, underslag*, trakasser*, klage* på, utkastelse*, dømt, domfelt, straffet, tiltalt, pågrepet, fengsel,
      fengsl*, varetekt*, soner, bøtelagt, bedrageri*, '*svindel', promillekjøring, stjålet, vold mot, besøksforbud,
      anmeldt for, narkotikasalg]
  - employment: [avskjed*, oppsigelse*, oppsagt, sagt opp, personalsak*, sluttavtale*, lønnsøkning*, lønnstillegg*,
      prøvetid*, sykefravær*]
  - belief: [muslim, muslimsk, jøde, jødisk, katolikk, er (kristen|katolsk|troende), buddhist, hindu, ateist,
      jehovas vitne*, konvert*, (sin|hans|hennes) (tro|religion), religiøse grunner, ut av (kirken|statskirken),
      medlem (av|i) … (fagforening*|menighet*|parti|partiet), kommunist, religiøse årsaker]
  - private-life: [homofil, lesbisk, bifil, transperson, er (flyktning|same|skilt), asylsøker, oppholdstillatelse*,
      etnisk* (bakgrunn|opprinnelse), skilsmisse*, separert, krisesent*, voldtekt*, utsatt for (vold|overgrep)]
pronouns: [han, hun, ho, ham, henne, hans, hennes, hennar, sin, vedkommende]
residents: [nabo, naboen, beboer, beboeren, leietaker, leietakeren, eieren, andelseier, andelseieren, seksjonseieren,
  søkeren, klageren, familien, ekteparet, enke, enken, mannen, kvinnen, gutten, jenta, eleven, sønnen, datteren]
speech: [opplys*, fortal*, fortel*, orienter*, informer*, spurte, spør, foresl*, nevn*, mente, mener, sa, sier, redegj*,
  la (fram|frem), presenter*, påpek*, snakket, "holdt [et] (innlegg|foredrag)"]
policy: ['*politikk*', '*strategi*', '*kampanje*', '*tiltak', forebygg*, statistikk*, handlingsplan*, foredrag*,
  '*innsamling*', '*foreningen', (innbyggere|personer|mennesker|barn|unge|eldre|pasienter) (med|som), antallet,
  regler (for|om), '# restanser']
streets: [vei, veg, gate, allé, plass, terrasse]
streetEndings: [vei, veien, veg, vegen, gate, gata, gaten, bakken, stien, lia, åsen, svingen, tunet, jordet]
dwellings: ['(leilighet*|seksjon*|tomt|andel|bolig|hus) [nr.|nr] #', '(i|fra) (nr.|nr|nummer) #']
beforePlaces: [i, ved]
placeWords: ['*veien', '*gata', '*skole', '*senter', '*hjem', kommune, kirke]
beforeThings: [dette, disse, hver, hvert, enhver, ethvert, intet, samtlige, saadan*, sådan*, hvilken, hvilket, hvilke,
  aarlig*, årlig*, fornyet, midlertidig*, skriftlig*, offentlig*, eventuel*]
commonWords: [denne, samme, anden, annen, andre, alle, begge, flere, vor, vår, deres, '*nævnte', '*nevnte', '*staaende',
  '*stående', følgende, vedkommende, første, sidste, siste, næste, neste, ny, kommunens, statens, '*skabets',
  '*skapets', '*styrets', '*komst', '*komsten', '*delse', '*gelse', '*kelse', '*lelse', '*melse', '*pelse', '*relse',
  '*telse', '*velse', '*melser', '*ering', '*ligning', '*tegning', '*regning', '*ordning', '*holdning', '*slutning',
  '*handling', '*stilling', '*betaling', '*klæring', '*lysning', '*forening', '*ighed', '*ighet', '*tion', '*sjon',
  '*andragende', '*søknad', '*beløb*', '*beløp*', '*kontrakt*', '*forslag*', avtale*, sag]
