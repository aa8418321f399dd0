# Danish: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (godkende|imødekomme|bevilge|yde|støtte|tiltræde|anbefale|dispensere|tillade|acceptere|efterkomme|vedtage|følge|fremme|igangsætte|deltage|indgå|gå videre|arbejde videre)
  granted: (godkendes|imødekommes|bevilges|ydes|støttes|tiltrædes|anbefales|dispenseres|tillades|accepteres|efterkommes|vedtages|fremmes|igangsættes|arbejdes videre|tages til følge)
  grants: (godkender|imødekommer|bevilger|yder|støtter|tiltræder|anbefaler|dispenserer|tillader|accepterer|efterkommer|fremmer)
  leave: (*tilladelse|dispensation|*tilskud|støtte|*bevilling|medhold|*garanti|fritagelse|samtykke)
  give: (give|gives|giver|gav|givet|meddele|meddeles|meddeler|meddelte|meddelt)
refusing: [afslå, afslås, afslår, afslog, afslaa, afslaas, afvise, afvises, afviser, afviste, nægte, nægtes, nægter,
  forkaste, forkastes, forkaster, fraråde, frarådes, fraråder, <give> … … afslag,
  afslag* … (gives|meddeles|fastholdes|stadfæstes|står ved magt), (fasthold*|stadfæst*) … afslag*,
  'afslag* af #. * (fastholdes|stadfæstes)', '(indstille*|anbefale*) [til|et] afslag',
  (sige|siger|siges|takke|takker|takkes) … nej, 'ikke [at|kan|skal|bør|vil] (<grant>|<granted>|<grants>)',
  '(kan|vil|ønsker) … ikke [at] (<grant>|<granted>)', '(<granted>|<grants>) [der|dog|derfor] ikke',
  <grants> (*en|*et|*erne) ikke, tages ikke til følge, 'ikke [at|kan|skal] <give> … <leave>',
  '<give> [der] (ikke|ingen|intet) … <leave>', (negativ|negativt|afvisende) (udtalelse|høringssvar|indstilling)]
verdicts: [afslag]
granting: [godkende, godkendes, godkender, godkendte, godkendt, bevilge, bevilges, bevilger, bevilgede, bevilget,
  imødekomme, imødekommes, imødekommer, imødekommet, tiltræde, tiltrædes, tiltræder, tiltrådte, tiltrådt, vedtages,
  ydes, yder, afsætte, afsættes, frigive, frigives, tildele, tildeles, købe, købes, ansætte, ansættes, '<give> [der] [en|et] <leave>']
acting: [bemyndig*, '*mandat', delegere*, pålægge*, anmode, anmodes, anmoder, orientere*, udsætte*, udsat, undersøge*,
  ophæve*, omgøre*, påklage*, tager stilling, drøfte*, ændre, ændres, til efterretning]
asides: [fordi, idet, da, selvom, hvorvidt, hvilket, som, hvor, når, eftersom]
lookAlikes: ['om [ikke] at <grant>', '(inviteres|indbydes|indkaldes) [med] til [det] næste',
  (ret|mulighed|kompetence|mandat|bemyndig*) … (til|for) at (afslå|afvise|nægte|give afslag|meddele afslag),
  (regler*|retningslinjer*|kriterier*|praksis) for afslag, (godkende*|imødekomme*) eller (afvise*|afslå*),
  (det|den|de|tidligere) (godkendte|bevilgede), kan ikke afvises, som (indstillet|anbefalet|foreslået|ansøgt)]
lapsed: [tidsmangel, (mangel på|manglende|ikke) tid, (ikke … noget|intet) … at (orientere|berette|meddele), afbud, intet nyt]
contrary: [(imod|mod|trods|modsat|i modsætning til) … (*indstilling*|anbefaling*)]
subordinates: [direktionen, magistraten]
forwarding: [(sendes|sender|sendt|oversendes|oversender|oversendt|videresendes|videresender|videresendt|fremsendes|fremsendt|går|videre) … til,
  forelægges, forelægger, (under forudsætning af|med forbehold for|betinget af|forudsat) … … godkend*,
  'til [endelig] (godkendelse|beslutning|afgørelse|vedtagelse) (i|af|hos)',
  (indstille*|anbefale*) … (til|over for|overfor),
  (anbefaler|anbefales|anbefale) (byrådet|kommunalbestyrelsen|regionsrådet|økonomiudvalget),
  'skal [endeligt] (godkendes|vedtages|besluttes|afgøres) [endeligt] (af|i)', 'træffer [den] endelig*']
competence: ['(afgøres|besluttes) [endeligt] (af|i)', beslutningskompetence, kompetence, beslutningstager,
  besluttende organ, sagsprocedure, sagsgang, beslutningsgang, beslutningsproces, beslutningsforløb, behandlingsplan,
  sagens gang, sagen behandles i, videre forløb, endelig beslutning, endelig afgørelse]
informing: [til (orientering|efterretning|underretning), (status|evaluering|afrapportering) … forelægges]
