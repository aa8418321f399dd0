# Swedish: section labels. Keys: extractors/languages/word-lists/section-words.ts.
labels:
  - history: [ärendehistorik, 'tidigare [politisk|politiska] (beslut|behandling|behandlingar) [i ärendet]',
      tidigare behandling, tidigare handläggning, tidigare beslut, tidigare beredning, tidigare behandlat,
      ärendets (beredning|handläggning|gång|tidigare behandling), beslutshistorik, historik, beslutsgång i *,
      ärendets gång]
  - background: [bakgrund, ärendebeskrivning, beskrivning av ärendet, sammanfattning, sammanfattning av ärendet,
      sammanfattning av ärende, ärendet, ärendet i korthet, redogörelse, redogörelse för ärendet, inledning, syfte,
      utredning, bedömning, '* bedömning', förvaltningens bedömning, överväganden, motivering, motivering till beslut,
      skäl för beslut*, skäl till beslut*, beslutsmotivering, föredragning, bakgrund och syfte, beskrivning, slutsats,
      slutsatser, presentation, diskussionsunderlag, underlag, ärendets bakgrund]
  - recommendation: [förslag till beslut, förslag, beslutsförslag, förslag till beslut i *, '*s förslag',
      '*s förslag till [beslut i] *(fullmäktige|styrelsen|nämnden|mötet|stämman)',
      förslag till *(fullmäktige|styrelsen|nämnden|mötet|stämman), '*s förslag till beslut',
      '*- och *s förslag [till beslut]', '* *s förslag', '* *s förslag till beslut',
      '(*direktör|*chef|*sekreterare|ordförande|föredragande|*mästare|*rektor|*föreståndare)… förslag [till beslut]',
      '*s beslutsförslag', '[*] *s beslutsförslag till *(fullmäktige|styrelsen)',
      'förvaltningens förslag [till beslut]', 'arbetsutskottets förslag [till beslut]', beredning,
      beredning i *, styrelsens förslag till beslut, rekommendation, förslag från *, huvudförslag,
      '*s yttrande och förslag', ordförandens förslag till beslut, föredragandens förslag, styrelsens yttrande,
      '*s ställningstagande']
  - proposal: [yrkande, yrkanden, yrkanden och (propositionsordning|beslutsgång),
      förslag till beslut på (mötet|sammanträdet), förslag och yrkanden, ändringsyrkande, tilläggsyrkande,
      tilläggsyrkanden, motförslag, motion, ändringsförslag, motivering till yrkande]
  - legal: [lagrum, lagstöd, tillämpliga bestämmelser, lagtext, gällande lagstiftning, juridik, laglighetsprövning,
      beslutsbefogenhet, stöd i författning, lagrum/delegation]
  - finance: [ekonomi, ekonomiska konsekvenser, ekonomiska konsekvenser av beslutet, finansiering, kostnad, kostnader,
      ekonomisk konsekvens, ekonomiska förutsättningar, avgift, ekonomiska effekter, ekonomiska verkningar]
  - consultation: [remiss, remissvar, remissinstanser, samråd, yttranden, inkomna synpunkter, kommunicering, mbl,
      facklig samverkan, synpunkter, samrådsredogörelse, hörande, konsekvensbedömning]
  - discussion: [styrelsens förslag, valberedningens förslag, behandling, behandling i *, '*s behandling',
      '*s behandling av ärendet', diskussion, dagens sammanträde, dagens möte, dagens föredragning, under sammanträdet,
      yttrande, inlägg, i debatten yttrar sig, anföranden, debatt, överläggning, beslutsgång, propositionsordning,
      propositionsordning och beslutsgång, proposition, proposition och beslutsgång, omröstning, omröstningsresultat,
      omröstningsordning, votering, voteringsresultat, ordförandens proposition, ställda frågor, anteckningar,
      sammanträdesbehandling, på sammanträdet, information]
  - decision: [beslut, beslut (i|den) …, '*s beslut', '*- och * beslut', '*-, *- och * beslut', '*- och * *s beslut',
      '*- och *utskottets beslut', '*s beslut (i|den) …', '* *s beslut', '* * *s beslut', stämmans beslut,
      årsmötets beslut, beslut i *, '*n (beslutar|beslutade|beslöt)', '*n (beslutar|beslutade|beslöt)[,] att',
      '*n (beslutar|beslutade),', '*t (beslutar|beslutade|beslöt)', '*t (beslutar|beslutade),',
      '*t (beslutar|beslutade)[,] att', '*e (beslutar|beslutade|beslöt)', '*e (beslutar|beslutade)[,] att',
      '*e (beslutar|beslutade),', '*n *t (beslutar|beslutade)', beslut/åtgärd, beslut och åtgärd, avgörande,
      '*s beslut för egen del', beslut efter ajournering]
  - dissent: [reservation, reservationer, protokollsanteckning, protokollsanteckningar, särskilt yttrande,
      särskilda yttranden, avvikande mening, avvikande åsikt, deltar inte i beslutet, deltar ej i beslutet,
      protokollsyttrande, blank reservation, röstförklaring]
  - attachments: ['bilagor \(#\)', bilaga/bilagor, bilaga/or, 'bilaga\(or\)',
      bilaga, bilagor, bilageförteckning, bilagsförteckning, bilagelista, förteckning över bilagor,
      bilagor till protokollet, bil., bil, handlingar, bifogade handlingar, bilagda handlingar, bilaga till *,
      tilläggsmaterial, kompletterande material, bifogas, bilagor till ärendet, dokument,
      'beslutsunderlag [i ärendet]', 'underlag (för|till) beslut[et]', handlingar i ärendet, ärendets handlingar]
  - next-steps: [åtgärd, åtgärder, att göra, uppföljning, fortsatt handläggning, verkställighet, tidplan, tidsplan,
      nästa steg, aktivitet, aktiviteter, uppdrag, ärendets fortsatta handläggning]
  - other: ['bilaga #', 'bil. #', 'bilaga nr #', expedieras till, expedieras, expedieras för *, expediering,
      beslutet skickas till, beslutet skickas för *, beslutet expedieras till, beslutet delges, skickas till, delges,
      delgivning, exp, exp till, kopia till, paragrafen är justerad, omedelbar justering, jäv, barnkonsekvensanalys,
      barnrättsperspektiv*, jämställdhet, jämställdhetsanalys, miljökonsekvenser, miljö, risk, risker, konsekvenser,
      andra konsekvenser, hur man överklagar, överklagan, ajournering, barnperspektiv*, uppgifter, frånvarande,
      närvarande, tilläggsuppgifter, upplysningar, hållbarhet*, personalkonsekvenser, kommunikation, anteckning]
