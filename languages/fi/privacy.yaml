# Finnish: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [poistettu, poistetaan, (jätetty|jätetään) pois, peitetty, peitetään,
  ei (sisälly|näy|liitetä|lähetetä|laiteta), ei mukana]
copies: ['*versio*', '*kappaleesta', '*kappaleeseen', (julkise*|jaettava*|lähetettävä*) pöytäkirja*, '*verkkosivu*',
  verkossa, verkkoon, ilmoitustaulu*]
subjects:
  - arrears: ['*rästi*', velkaa, maksamatt*, perintä*, perinnä*, ulosot*, maksusuunnitelma*, '*velka', '*velkaa',
      '*velat', velkajärjestely*, maksuhäiriö*, ei ole maksanut, maksuvaikeu*, ylivelkaantu*,
      pakkohuutokaup*, ulosmit*]
  - health: [sairausloma*, sairaus, sairauden, sairastu*, sairaala*, diagnoo*, syöpä*, masennu*, muistisaira*,
      päihdeongelm*, lääkärintodistu*, työkyvyt*, raskaana, sairasta*, sairas, '*sairaus', '*sairautta', '*sairauden',
      kärsii, astma*, '*allergia*', allergi*, diabet*, epilep*, ms-tau*, parkinson*, alzheimer*, dementi*, autis*,
      adhd*, hiv, reuma*, '*syöpä*', '*syövän', leukemia*, dialyysi*, '*infarkti*', aivoverenvuo*, '*tulehdu*',
      ahdistu*, masentu*, uupumu*, mielenterveysongelm*, skitsofreni*, itsemurh*, alkoholisti*, alkoholiongelm*,
      '*vammainen', pyörätuoli*, on (sokea|kuuro), terveydentila*, terveyssyi*, terveydellisi*, leikkaukse*, hoidossa]
  - relief: [toimeentulotu*, köyhäinapu*, köyhäinavu*, vaivaisapu*, asumistu*, varaton, vähävarai*, työttömyyskorvau*,
      sairauspäiväraha*, kotihoido*, asunnoton, työtön, edunvalvon*]
  - children: [huostaanot*, sijaisperhe*, lastensuojeluilmoitu*, huoltajuu*, elatusa*, isyyden,
      (hänen|heidän) (lapse*|poika*|tyttäre*)]
  - discipline: [varoitu*, kurinpi*, erottami*, rikosilmoitu*, varkau*, kavallu*, häirin*, häätö*, häädö*,
      hallintaanot*, tuomit*, tuomio, tuomion, syyte*, epäillään, pidätet*, vankila*, vankeu*, sakko*, sakot, petokse*,
      rattijuopu*, varasta*, pahoinpitel*, lähestymiskiel*]
  - employment: [irtisano*, työsuhteen (purk*|päättä*), henkilöstöasia*, palkankorotu*, koeaika*, koeaja*, lomautu*]
  - belief: [muslimi, juutalainen, katolilainen, on (ortodoksi|kristitty|uskovainen), helluntailainen, lestadiolainen,
      buddhalainen, ateisti, jehovan todistaj*, kääntynyt, uskontonsa, vakaumukse*, uskonnollisi*, eronnut kirkosta,
      (ammattiliiton|puolueen) jäsen, kuuluu *seurakuntaan]
  - private-life: [homoseksuaali*, lesbo, transsukupuoli*, on (pakolainen|romani|saamelainen), turvapaikanhakija,
      oleskelulu*, etni* (tausta*|alkuper*), avioero*, turvakoti*, turvakodi*, raiska*, perheväkival*]
pronouns: [hän, hänen, hänet, häntä, hänellä, hänelle, häneltä, hänestä, olevansa, sairastavansa]
residents: [naapuri, naapurin, naapurilla, asukas, asukkaan, asukkaalla, asukkaalle, vuokralainen, vuokralaisen,
  vuokralaisella, vuokralaiselle, osakas, osakkaan, osakkaalla, omistaja, hakija, hakijan, hakijalla, hakijalle, perhe,
  perheen, leski, oppilas]
speech: [kertoi, kertoo, esitteli, esittelee, esitti, ehdotti, kysyi, totesi, sanoi, selosti, ilmoitti, kannatti,
  muistutti, puhui, luennoi, raportoi]
policy: ['*politiik*', '*strategia*', '*kampanja*', '*ehkäis*', tilasto*, '*ohjelma*', luento*, keräy*, sairastavien,
  sairastaville, määrä]
streets: [tie, katu, kuja, polku]
streetEndings: [tie, tiellä, katu, kadulla, kuja, kujalla, polku, rinne, kaari, raitti, ranta]
dwellings: ['(asunno*|asunto|huoneisto*|as.) [a|b|c|d] #']
placeWords: ['*katu', '*koulu', '*keskus', '*koti', oy, ry]
