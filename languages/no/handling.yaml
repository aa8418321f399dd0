# Norwegian: earlier handling, referrals and tasks. Keys: extractors/languages/word-lists/handling-words.ts.
history:
  - body: [utvalg, utval, organ, behandles av, behandlet av, behandlet i, handsama av, styre/utvalg]
  - date: [dato, møtedato, behandlet den]
  - number: [saksnr., saksnr, utvalgssaksnr, utvalssaknr, sak nr., sak, utvalssak]
referred: [
  '(oversendes|oversendt|oversendast|sendes|sendt|henvises|henvist|videresendes|oversend|oversendte|vert oversendt) [over] til [behandling i]',
  '(oversendes|sendes) [videre] til', tilbake til, til behandling i, til ny behandling i,
  '(legges|fremmes|leggast|tas|behandles) [fram|frem|opp] (for|i|på)', fremmes for, tas opp (i|på),
  oversendes til behandling i]
dateLinks: [den, d., i møte, i møte den, på møtet den, i møtet den, møte, på møte, på møtet, til møtet]
actions:
  - text: [aksjon, tiltak, oppgave, oppgåve, gjøremål, aksjonspunkt, hva, kva, oppfølging, oppgaver, to do, to-do,
      handling]
  - responsible: [ansvarlig, ansvarleg, ansvar, ansv., ansv, hvem, kven, utføres av, eier, oppfølging av]
  - deadline: [frist, tidsfrist, når, deadline, innen, dato]
tasked: [bes, bes om å, blir bedt om å, ble bedt om å, vart bedt om å, anmodes om å, ble anmodet om å, får i oppgave å,
  fikk i oppgave å, fekk i oppgåve å, pålegges å, ble pålagt å, oppfordres til å,
  bes (undersøke|utarbeide|kontakte|følge opp|komme tilbake|legge fram|utrede|vurdere)]
taken: [undersøker, følger opp, følgjer opp, tar kontakt, tek kontakt, kontakter, kontaktar, sørger for, utarbeider,
  innhenter, hentar inn, jobber videre, arbeider videre, skriver til, innkaller, påtar seg, tar ansvar, sjekker,
  sjekkar, lager, sender ut, ordner]
assigning: [skal, vil]
nobody: [saken, saka, det, der, den, punktet, forslaget, søknaden, dette, som, de, dei, vi, man, jeg, eg, alle, sak,
  hvis, dersom, når]
deadlines: [innen, senest, seinast, frist, innan, innen utgangen av, før, frist for, senest innen]
