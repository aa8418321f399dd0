# Norwegian: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: [
  '[foreløpig|offisiell|godkjent|åpen|offentlig|ikke godkjent] (møteprotokoll|møtebok|møtereferat|protokoll|referat)',
  møteprotokoll*, møtebok*, møtereferat*, styrereferat, styreprotokoll, årsmøteprotokoll, vedtaksprotokoll,
  saksprotokoll*, protokoll*, '*protokoll', referat*, '*referat', hovedutskrift, offentlig hovedutskrift, særutskrift,
  'utskrift [av]', møteinnkalling*, innkalling*, saksliste*, sakliste*, sakskart, dagsorden*, agenda, sakspapir*,
  forhandlingsprotokoll, signert, møteinnkalling og *]
meetings: [møte, møtet, møter, samling, sesjon,
  (ordinært|ekstraordinært|konstituerende|åpent|lukket|ope|felles|ekstra) møte]
stamps:
  - draft: [kladd]
  - provisional: [ikke godkjent]
  - approved: [godkjent]
status:
  - corrected: [revidert (protokoll|referat), rettet (protokoll|referat), korrigert (protokoll|referat),
      endret protokoll]
  - provisional: [foreløpig, førebels, midlertidig, ikke godkjent, ikkje godkjend, ikke en offisiell protokoll,
      uoffisiell]
  - draft: [utkast, kladd, udatert utkast]
  - approved: [godkjent (protokoll|referat), møteprotokoll godkjent, godkjent (den|i møte|på møte),
      protokollen er godkjent, endelig (protokoll|referat), signert av paraferer*, godkjent og underskrevet]
classification:
  - extraordinary: [ekstraordinær*, ekstra møte, ekstramøte, ekstrageneralforsamling, hastemøte, ekstraordinært]
  - constitutive: [konstituerende, stiftelsesmøte, konstitueringsmøte, stiftingsmøte]
  - joint: [fellesmøte, felles møte, dialogmøte]
  - ordinary: [ordinær*, ordinært]
labels:
  - date: [dato, møtedato, møtedag, dato for møtet, dato og tid, dato og klokkeslett, dato/tid, dato/klokkeslett, når]
  - time: [start (/|og) slutt, start/slutt, tid, tidspunkt, tidsrom, møtetid, klokkeslett, klokkeslett for møtet,
      møtetidspunkt]
  - start: [start, startet, starttid, starttidspunkt, møtestart, møtet startet, møtet start, møtet satt, møtet sett,
      satt, sett, fra kl., møtet starta, starta, oppstart, begynte, start kl., møtet startet kl.]
  - end: [slutt, sluttet, sluttid, sluttidspunkt, møtet hevet, møtet heva, hevet, heva, avsluttet, avslutta,
      møtet slutt, møteslutt, møtet avsluttet, møtet avsluttet kl., møtet hevet kl., til kl., møtet slutta, slutt kl.]
  - place: [sted, stad, møtested, møtestad, møterom, møtelokale, lokale, rom, møteplass, lokasjon, hvor, plass,
      møtelokal, sted/rom, møtested/rom, adresse for møtet]
  - time-and-place: [tid og sted, tid og stad, sted og tid, stad og tid, tid/sted, dato og sted, 'dato, tid og sted',
      'tid, sted']
  - body: [utvalg, utval, styre/råd/utvalg, styre, organ, møte i, forum, møtetype, komite, råd, nemnd, gruppe,
      type møte]
  - organization: [organisasjon, forening, lag, kommune, sameie, borettslag, virksomhet, selskap, foretak]
  - number: [møte nr., møtenr., møtenr, møtenummer, møte nummer, protokoll nr., referat nr., styremøte nr.]
  - next: [neste møte, neste styremøte, dato for neste møte, neste møtedato, 'kommende møte[r]', nytt møte]
  - previous: [forrige møte, førre møte, siste møte, sist møte]
  - other-date: [utsendt, sendt ut, publisert, utskriftsdato, utskrift, sist oppdatert, sist endret, oppdatert,
      offentliggjort, godkjent, godkjend, opprettet, innkalt, innkalling sendt, frist, søknadsfrist, signert,
      underskrevet, versjon, revidert, vår dato, deres dato, referat sendt ut, skrevet ut]
  - other: [til stede, tilstede, til stades, til stede på møtet, møtende, møtende medlemmer, frammøtte, fremmøtte,
      oppmøtte, oppmøte, deltakere, deltakarar, deltagere, deltok, medlemmer, medlemer, faste medlemmer, forfall,
      meldt forfall, fravær, fraværende, ikke møtt, ikke til stede, varamedlemmer, vara, møtende varamedlemmer, andre,
      andre til stede, gjester, observatører, fra administrasjonen, frå administrasjonen, fra adm., referent, ref.,
      sekretær, møtesekretær, møteleder, møteleiar, leder, leiar, ordstyrer, ordfører, dirigent, merknader,
      diverse merknader, innkalling, dagsorden, agenda, saksliste, sakskart, saker, behandlede saker, sakene,
      fra saksnr, fra sak, til sak, saksbehandler, saksnr, arkivsak, arkiv, kopi, kopi til, til, fra, frå, kontakt,
      telefon, tlf, e-post, epost, emne, stemmeberettigede, stemmeberettiget, habilitet, status, adresse, vedlegg,
      protokollfører, innkalte, styret, paraferer, tellekorps, protokoll sendes til, kommentarer, spørretid]
headEnds: [til stede, tilstede, til stades, møtende, møtende medlemmer, frammøtte, fremmøtte, oppmøte, oppmøtte,
  deltakere, deltakarar, deltagere, deltok, medlemmer, medlemer, faste medlemmer, forfall, meldt forfall, fravær,
  fraværende, dagsorden, 'dagsorden:', agenda, saksliste, sakslista, sakliste, sakskart, saker til behandling,
  stemmeberettigede, referent, fra administrasjonen, frå administrasjonen, 'følgende [faste] medlemmer møtte',
  det var møtt, navneopprop, møtte, innkalte]
rescheduledFrom: [(flyttet|flytta|utsatt|utsett|endret|framskyndet) (fra|frå),
  '(opprinnelig|opphavleg) [planlagt|innkalt|berammet|fastsatt|dato|møtedato]', '(i stedet for|erstatter) [møtet]']
rescheduledTo: ['\((avlyst|utsatt) [… *]\)', (flyttet|flytta|utsatt|utsett|endret) til, avholdt]
filing: [godkjent, godkjend, signert, underskrevet, mottatt, journalført, publisert, utsendt, utskrevet, rettet]
otherDates: [neste, kommende, utsendt*, sendt ut, publisert, utskr*, oppdatert, offentliggjort, godkjent, godkjennes,
  godkjend, underskr*, signert*, signer*, innkalt*, senest, seinast, frist, innen, innan, pr., per, opprettet, trykt,
  versjon, revidert, gjelder fra, trer i kraft, årsregnskap*, født, tinglyst, svarfrist, forrige, førre, siste,
  vedtekter av, etter, høringsfrist, vedtatt, datert, brev av, skriv av, mottatt, søknad av, referat fra, protokoll fra,
  signing]
next: [neste (møte|styremøte|generalforsamling|årsmøte|*møte), 'kommende møte[r]', nytt møte, dato for neste,
  møtes igjen, neste gang, neste møtedato]
previous: ['(referat[et]|protokoll[en]|møtebok|møteprotokoll) (fra|frå|av)',
  (forrige|siste|sist|førre) (møte|generalforsamling|årsmøte|*møte),
  godkjen* av (protokoll|referat|møtebok|møteprotokoll)*]
clocks: ['kl. {time}', 'kl {time}', 'klokken {time}', 'klokka {time}', 'kl.: {time}', 'kl: {time}']
opened: [
  (møtet|*møtet|*forsamlingen) (startet|starta|start|begynte|ble satt|ble åpnet|vart sett|vart opna|åpnet|satt|sett|åpna|starter),
  møtestart, ønsket velkommen, åpnet møtet, opna møtet, bød velkommen, (leder|ordføreren|møteleder) åpnet,
  møtet ble satt, møte start, start kl.,
  (møteleder|leder|styreleder|ordfører|ordføraren|leiar|*leder) (åpnet|opna|ønsket|ønskte),
  (åpnet|opna|satte|sette) (møtet|*møtet|generalforsamlingen), møtet (tok til|begynte|byrja|vart opna|blei opna)]
closed: [og (sluttet|ble hevet|ble avsluttet) kl.,
  (ble|blei|vart) (møtet|*møtet|*forsamlingen) (hevet|heva|avsluttet|avslutta), takket for god ro og orden,
  (møtet|*møtet|*forsamlingen|møte|genfors) (ble|blei|vart|er|var|blir) (hevet|heva|avsluttet|avslutta|slutt|sluttet|lukket),
  (møtet|*møtet|*forsamlingen) (hevet|heva|heves|hever|avsluttet|avslutta|avsluttes|slutt|sluttet|slutta|slutter|ferdig),
  møte hevet, møte slutt, møteslutt, (hevet|avsluttet|avslutta|heva) (møtet|generalforsamlingen|årsmøtet),
  erklærte (møtet|generalforsamlingen|årsmøtet) for (hevet|avsluttet|slutt), (møtet|generalforsamlingen) … og ble hevet,
  og ble hevet, avsluttes (kl|klokken|klokka)*,
  (møteleder|leder|styreleder|ordfører|ordføraren|leiar) (hevet|heva|avsluttet|avslutta) … (møtet|*møtet),
  (møtet|*møtet) (tok slutt|vart heva|blei heva|vart avslutta|sluttet)]
pauses: [pause, pausen, lunsj, middag, gruppemøte, lukket (møte|del), lukka møte, møtet (ble|vart) lukket, avbrutt,
  utsatt til, gjenopptatt, forlot, ankom, fratrådte, tiltrådte, permisjon, neste møte, møtet settes igjen, befaring]
held: [avholdt*, holdt, halde, ble avholdt, blei halde, vart halde, fant sted, holdtes, ble holdt, møttes, samlet,
  det ble avholdt, holdt … møte, hadde møte]
placeLinks: [i, på, hos, ved]
places: [rådhus*, '*salen', '*sal', møterom*, møtelokal*, 'rom #', rom, '*lokalet', '*lokale', '*skole[n]', '*skule[n]',
  '*kantina', '*kantine*', '*hallen', '*huset', '*hus', '*senteret', '*senter', '*sentret', klubbhus*, hotell*,
  '*hotell', bibliotek*, kirka, kirken, menighetshus*, grendehus*, samfunnshus*, auditori*, kjeller*, festsal*,
  forsamlingshus*, kontor*, aula*, '*stua', '*stuen', kafé*, kafe*, restaurant*, '*veien #', '*vegen #', '*gata #',
  '*gate #', kommunehus*, fylkeshus*, herredshus*, seminarrom*, '*bygget', '*bygningen', idrettshall*, '*gården',
  '*garden', kro, '*torget']
media: [digitalt møte, digitalt, telefonmøte, telefon, '[microsoft|ms] teams', teams, zoom, skype, online, videomøte,
  video, videokonferanse, fjernmøte, nettmøte, elektronisk, virtuelt, discord, e-postmøte]
numbers: ['møte (nr.|nr|nummer) {number}', 'møtenr. {number}', 'møtenr {number}', 'møtenummer {number}',
  '*møte (nr.|nr|nummer) {number}', 'styremøte {number}', 'protokoll (nr.|nr) {number}', 'referat (nr.|nr) {number}',
  'møte {number}', '*møte {number}', 'protokoll fra *møte {number}']
names:
  - organ: ['[ekstra] [ordinær|ekstraordinær|stiftende|årlig|konstituerende] generalforsamling*',
      '[ordinært|ekstraordinært|konstituerende] årsmøte[t]', '[ordinært|ekstraordinært] sameiermøte[t]',
      '[konstituerende|ordinært|ekstraordinært] styremøte*', styret, styre, hovedstyret, hovedstyremøte,
      'representantskap[et]', '[ordinært|ekstraordinært] representantskapsmøte*', 'ledergruppe[n]', ledermøte,
      'arbeidsutvalg[et]', 'styringsgruppe[n]', 'medlemsmøte[t]', 'beboermøte[t]', 'husmøte[t]', 'allmøte[t]',
      'personalmøte[t]', 'landsmøte[t]', genfors, '*styremøte[t]', studentparlamentet, 'parlamentsmøte[t]',
      ekstraordinært årsmøte, 'menighetsmøte[t]', 'menighetsråd[et]', 'sokneråd[et]', 'fellesråd[et]',
      kyrkjeleg fellesråd, 'foreldreråd[et]', fau, 'driftsutvalg[et]']
  - body: ['*kommunestyre[t]', '*bystyre[t]', '*herredsstyre[t]', '*fylkesting[et]', '*formannskap[et]', '*utvalg[et]',
      '*utval[et]', '*utvalgsmøte[t]', '*utvalgmøte[t]', '*råd[et]', '*rådsmøte[t]', '*nemnd[a]', '*nemnda',
      '*komite[en]', '*komité[en]', '*kommisjon[en]', '*styre[t]', '*styremøte[t]', '*gruppe[n]', '*forsamling[en]',
      '*ting[et]', 'senat[et]', 'byråd[et]', byrådsavdeling*, 'bydelsutvalg[et]', '*tinget', 'samarbeidsutvalg[et]',
      'fakultetsråd[et]', 'instituttråd[et]', 'studentråd[et]']
  - opens: [foreningen, sameiet, borettslaget, boligsameiet, eierseksjonssameiet, linjeforeningen, studentforeningen,
      studentsamfunnet, idrettslaget, stiftelsen, klubben, laget, velforeningen, vellaget, forbundet, unionen,
      landsforeningen, norges, norsk, selskapet, '*foreningen', '*forbundet', '*klubben', '*laget', '*lauget',
      interkommunalt, universitetet i, høgskolen i, fylkesmannen i, statsforvalteren i]
  - closes: [kommune, fylkeskommune, bydel, '*forening', '*foreningen', '*forbund', '*klubb', '*lag', '*laget', '*laug',
      '*selskap', '*fond', '*senter', borettslag, boligsameie, sameie, skole, '*skole', skule, '*skule', videregående,
      sogn, prestegjeld, menighet, universitet, høgskole, museum, sykehus, helseforetak, bibliotek, as, asa, iks, kf,
      sa, nuf, stiftelse, vannverk, vassverk, velforening, idrettslag, musikkråd, studentparlament, sparebank, hf,
      sykehus hf, universitetssykehus, helse, energi, kraft, kirkelige fellesråd, kyrkjelege fellesråd, sokn,
      studentsamskipnad, '*samskipnad', barnehage]
topics: []
complements: [for, vedrørende, vedr., om, mot]
owners: [i, for, av, hos, ved, til]
links: [av, fra, frå, i, for, til, på, hos, ved, med, den, det, de, et, en, ei, eit, ein, om, vedr., avholdt, holdt,
  kl., kl, klokken, ang., d.]
dayRanges: [til]
joins: [og, '&', '-', '/', '+']
forms: [as, asa, iks, kf, sa, ans, nuf]
articles: [den, det, en, ei, et, ein, eit, de, dei]
genitives: [[s, '']]
attributes: [leder*, leiar*, formann*, nestleder*, medlem*, sekret*, valg, innstilling*, forslag*, beretning*, møterom,
  sal, representant*]
