# Danish: item headings and contents. Keys: extractors/languages/word-lists/item-words.ts.
words: [punkt, pkt., pkt, dagsordenspunkt, sag nr., sagnr., sag, ad., ad, nr., '§', ad pkt., ad punkt, forslag,
  vedr. punkt]
ordinals: []
contents: [indhold, indholdsfortegnelse, sagsoversigt, dagsordenspunkter, punkter, sag nr. side, pkt. tekst side,
  oversigt]
agenda: [dagsorden, dagsordenen, foreløbig dagsorden, 'dagsorden [ifølge|iflg.|i henhold til|jf.] vedtægterne',
  med følgende dagsorden, følgende dagsorden, var dagsordenen, dagsorden ifølge vedtægterne, dagsorden for mødet,
  dagsorden til …]
ritual:
  - approval: ['godkendelse af [ekstraordinær] [dagsorden*|referat*|protokol*|dagsordenen]', godkendelse af …,
      referat fra sidst*, referat af sidste]
  - election: [valg af, valg til, udpegning af, konstituering, nyvalg]
  - report: ['*beretning*', regnskab*, årsrapport*, siden sidst, status, formandens orientering, nyt fra]
  - information: [orientering*, meddelelser*, til orientering, sager til orientering, efterretning*]
  - question: [spørgetid*, spørgsmål*, åben spørgetid, forespørgsel*, borgernes tid]
  - decision: [beslutning*, forslag*, indkomne forslag, budget*, fastsættelse af, fastlæggelse af, vedtagelse af,
      ansøgning*, anlægsbevilling*, lokalplan*]
  - formal: [velkomst, velkommen, evt., eventuelt, bordet rundt, næste møde*, kommende møde*, til næste møde,
      mødeevaluering, opfølgning*, konstatering*, diverse, lukkede punkter, lukket punkt]
never: [underskrift*, underskriftsside, underskriftsark, underskriftsblad, bilagsliste, klagevejledning, kopi, indhold,
  indholdsfortegnelse, referat, dagsorden, mødefakta, deltagere, til stede, afbud, fraværende, medlemmer, bestyrelsen,
  beslutningsprotokol, dagsorden og referat, mødereferat, beslutningsreferat, rettelse]
closings: [underskrift*, som dirigent, som referent, referatet er godkendt, underskrifter*, penneo, 'den * * 20#',
  således passeret]
kinds:
  - decision-list: [beslutningsliste*]
  - minutes: ['*referat', '*referat af …', beslutningsprotokol, protokol, udskrift af …, referat …, mødereferat,
      bestyrelsesprotokol, forhandlingsprotokol, referat]
  - agenda: [dagsorden, '*dagsorden', indkaldelse, mødeindkaldelse]
  - other: [vedtægter*, notat, forslag til, pressemeddelelse]
held: [blev (valgt|godkendt|vedtaget|besluttet|drøftet|genvalgt), til stede, tilstede, afbud, fraværende,
  mødet (sluttede|hævet|blev hævet), vedtaget, godkendt, beslutning, hævede generalforsamlingen, takkede for god ro,
  deltog]
closed: [lukket, 'lukket:', lukket punkt, lukket sag, lukkede, for lukkede døre, lukket dagsorden, lukket møde,
  lukkede punkter, lukkede sager, closed, fortrolig, fortroligt, tavshedspligt ikke fraveget,
  disse sager behandles for lukkede døre]
open: [åben, åbent, åben sag, åbent punkt, åbne, åbent møde, åben dagsorden, åbne sager, åbne punkter, for åbne døre]
offAgenda: ['sag[er] udenfor dagsorden*', sag uden for dagsorden*, tillægsdagsorden, nyt punkt, ekstra punkt,
  tilføjet dagsorden*, ekstraordinært punkt, uden for dagsorden*]
caseLabels: [sagsnr., sagsnr, sagsnummer, sagsid., sagsid, sag nr., sagnr., sag, j.nr., j. nr., journalnr., journal nr.,
  journalnummer, acadre sagsnr., esdh sagsnr.]
referenceLabels: [dok.nr., dok. nr., dok., dokumentnr., brevid, kle, kle-emne, emneplan, ref.]
sponsorLabels: [ansøger, forslagsstiller*, sagsbehandler, stillet af]
