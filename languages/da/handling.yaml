# Danish: earlier handling, referrals and tasks. Keys: extractors/languages/word-lists/handling-words.ts.
history:
  - body: [udvalg, forum, behandlet i, organ]
  - date: [dato, mødedato, behandlet den]
  - number: [punktnummer, punkt nr., punkt, pkt., sag nr., sagsnummer, dagsordenspunkt]
referred: [
  '(fremsendes|oversendes|videresendes|henvises|sendes|overgives|fremsendt|oversendt|henvist) til [behandling i]',
  henvist til behandling i, henvises til behandling i, (behandles|forelægges|genoptages|dagsordenssættes) (i|for|på),
  sendes videre til, til behandling i, videre til behandling i, oversendes til behandling i]
dateLinks: [den, d., d, på mødet den, i mødet den, møde den, på møde den, på deres møde den, mødet den, til mødet den]
informed: [orientering, orienteres, efterretning, underrettes]
executiveInitials: [øu, øk, øku, øke]
councilInitials: [kb, by, byr, br]
actions:
  - text: [aktion, opgave, handling, to do, to-do, aktionspunkt, hvad, opfølgning, opgaver]
  - responsible: [ansvarlig, ansvarlige, tovholder, tovholdere, hvem, udføres af, ansv.]
  - deadline: [frist, deadline, hvornår, senest, tidsfrist, udføres inden]
tasked: [bedes, bedes om at, blev bedt om at, blev bedt om, anmodes om at, blev anmodet om at, får til opgave at,
  fik til opgave at, pålægges at, blev pålagt at, skal undersøge, skal udarbejde, skal kontakte]
taken: [undersøger, følger op, tager kontakt, kontakter, sørger for, udarbejder, indhenter, arbejder videre,
  er tovholder, skriver til, indkalder, påtager sig]
assigning: [skal, vil]
nobody: [sagen, det, der, den, punktet, forslaget, dette, som, de, vi, man, jeg, alle, sag, hvis, når]
deadlines: [senest, inden, frist, deadline, inden den, senest den, senest d., inden d.]
