# Norwegian: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (godkjenne|godkjenna|imøtekomme|innvilge|innvilga|bevilge|løyve|støtte|anbefale|tilrå|tillate|akseptere|etterkomme|vedta|delta|inngå|gå videre|gå vidare|gå inn for)
  granted: (godkjennes|imøtekommes|innvilges|bevilges|støttes|anbefales|tilrås|tillates|aksepteres|etterkommes|vedtas|tas til følge)
  grants: (godkjenner|imøtekommer|innvilger|innvilgar|bevilger|løyver|støtter|støttar|anbefaler|tilrår|tillater|aksepterer)
  leave: (*tillatelse|*løyve|dispensasjon|*tilskudd|*tilskot|støtte|*bevilling|medhold|medhald|*garanti|fritak|samtykke|konsesjon)
  give: (gi|gis|gir|ga|gitt|gje|gjev|gjeve|gjevast)
refusing: [avslå, avslås, avslår, avslo, avslåast, avvise, avvises, avviser, avvisast, nekte, nektes, nekter,
  forkaste, forkastes, forkaster, fraråde, frarådes, fraråder, frarår,
  (blir|vert) … (avslått|avslege|avslegen|avvist), <give> … … avslag,
  (opprettholde*|opprettheld|stadfeste*) … avslag*, avslag* … (opprettholdes|stadfestes),
  (si|sier|seier|takke|takker|takkar) … nei, (rår|råder) (fra|frå), (går|gå) (imot|mot),
  '(ikke|ikkje) [å|kan|skal|bør|vil] (<grant>|<granted>|<grants>)',
  '(kan|vil|ønsker|ønskjer) … (ikke|ikkje) [å] (<grant>|<granted>)', '(<granted>|<grants>) [det|derfor] (ikke|ikkje)',
  <grants> (*en|*et|*ene) (ikke|ikkje), (tar|tas|tek|ta|vert|blir) … (ikke|ikkje) … til (følge|følgje),
  '(ikke|ikkje) [å] ta … til (følge|følgje)', '(ikke|ikkje) [å|kan|skal] <give> … <leave>',
  '<give> [det] (ikke|ikkje|ingen) … <leave>',
  (vert|blir) (ikkje|ikke) (innvilga|innvilget|godkjent|godkjend|imøtekomen|gitt|gjeve),
  negativ (uttalelse|uttale|innstilling)]
verdicts: [avslag]
granting: [godkjenne, godkjennes, godkjenner, godkjente, godkjent, godkjend, bevilge, bevilges, bevilger, bevilget,
  innvilge, innvilges, innvilger, innvilget, innvilga, løyver, imøtekommes, vedtas, avsette, avsettes, tildele,
  tildeles, kjøpe, kjøpes, '<give> [det] [en|et] <leave>']
acting: [fullmakt, bemyndig*, delegere*, pålegge*, ber, bes, utsette*, utsatt, utrede*, oppheve*, omgjøre*, påklage*,
  endre, endres, til (orientering|etterretning|vitande)]
asides: [fordi, da, ettersom, siden, selv om, hvorvidt, som, hvor, når]
lookAlikes: [om å <grant>, (rett|myndighet|adgang|fullmakt) til å (avslå|avvise|nekte),
  (godkjenne*|innvilge*) eller (avvise*|avslå*), (det|den|de|tidligere) godkjente,
  som (innstilt|tilrådd|anbefalt|foreslått|omsøkt)]
lapsed: [tidsnød, tidsmangel, (mangel på|ikke|ikkje) tid, ingenting å (orientere|melde), forfall]
contrary: [(imot|mot|tross|i strid med) … (*innstilling*|*tilråding*)]
subordinates: [byrådet, fylkesrådet]
forwarding: [(sendes|sender|sendt|oversendes|oversender|oversendt|videresendes|går|videre|vidare) … til,
  (legges|legg|legger) … (fram|frem) for, forelegges,
  (under forutsetning av|med forbehold om|forutsatt) … … godkjenn*,
  til endelig (godkjenning|behandling|avgjørelse|vedtak) (i|av), (innstille*|anbefale*|tilrå*) … (til|overfor),
  (anbefaler|tilrår|rår) (kommunestyret|bystyret|fylkestinget),
  '(må|skal) [endelig] (godkjennes|vedtas|avgjøres) (av|i)', fatter endelig]
competence: ['(avgjøres|avgjerast|vert avgjort) [endelig] (av|i)',
  '(saksgang|vedtaksorgan|vedtaksmyndighet|avgjørelsesmyndighet|endelig vedtak [fattes] [i|av]|endeleg vedtak)']
informing: [til (orientering|etterretning|vitande)]
