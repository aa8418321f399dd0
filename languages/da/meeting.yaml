# Danish: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: ['[åben|åbent|kort] referat*', beslutningsreferat*, mødereferat*, tillægsreferat*, referatudkast,
  beslutningsprotokol*, protokoludskrift, forhandlingsprotokol*, bestyrelsesprotokol, protokollat, protokol,
  'udskrift [af]', dagsorden*, '*dagsorden', mødeindkaldelse, indkaldelse, samlet dokument]
meetings: [møde, mødet, møder, samling, session, (ordinært|ekstraordinært|åbent|lukket|fælles) møde]
stamps:
  - approved: [godkendt]
status:
  - corrected: [revideret referat, rettet referat, korrigeret referat, revideret, rettet udgave]
  - provisional: [foreløbig, foreløbigt, ikke godkendt, ej godkendt]
  - draft: [udkast, referatudkast, ikke-godkendt, kladde]
  - approved: [godkendt referat, godkendt (den|d.), godkendt på, endeligt referat, forhåndsgodkendt,
      referatet er godkendt]
classification:
  - extraordinary: [ekstraordinær*, ekstra møde, ekstra generalforsamling, ekstra bestyrelsesmøde, ekstramøde,
      hastemøde]
  - constitutive: [konstituerende, konstitueringsmøde, stiftende]
  - joint: [fællesmøde, fælles møde, dialogmøde]
  - ordinary: [ordinær*]
labels:
  - date: [dato, mødedato, 'dato for møde[t]', 'dato og tid[spunkt]', dato/tid, mødedag]
  - time: [start (/|og) slut, start/slut, mødetidspunkt, mødetid, tidspunkt, tid, klokkeslæt]
  - start: [start kl., starttidspunkt, 'starttidspunkt for møde[t]', tid start, start, mødestart, begyndt kl.,
      mødet startede, mødet startede kl., startede kl., mødet startet, starttid, mødets start, begyndelsestidspunkt,
      påbegyndt, mødet begyndte, mødet begyndt, mødet åbnet, start kl, mødestart kl., kl. start]
  - end: [slut kl., mødeslut, møde slut, mødet slut, sluttidspunkt, 'sluttidspunkt for møde[t]', mødet slut kl., slut,
      sluttede kl., mødet sluttede, mødet sluttede kl., mødet hævet, mødet hævet kl., hævet kl., tid slut, sluttid,
      mødets afslutning, mødets slut, afsluttet, mødet afsluttet, mødet slut kl, mødeafslutning, kl. slut, hævet,
      mødet hævet kl]
  - place: [sted, mødested, mødelokale, lokale, afholdt i, sted/lokale, lokation, mødelokation, afholdelsessted, rum,
      mødet holdes, holdt i]
  - time-and-place: [tid og sted, sted og tid, tid/sted, dato og sted, 'dato, tid og sted']
  - body: [udvalg, forum, protokoller, mødeforum, organ, råd, mødetype, udvalgets navn]
  - organization: [organisation, forening, virksomhed, foreningens navn]
  - number: [møde nr., mødenr., møde nummer, mødenummer, referat nr., protokol nr.]
  - next: [næste møde, dato for næste møde, næste bestyrelsesmøde, 'kommende møde[r]']
  - previous: [sidste møde, forrige møde, foregående møde]
  - other-date: [udsendelsesdato, udsendt, udsendt den, publiceret, udskriftsdato, udskrevet, sidst opdateret,
      opdateret, offentliggjort, godkendt, oprettet, referat udsendt, indkaldt, dato for udsendelse, rettet, revideret,
      version, underskrevet, frist, dato for udskrivning, journaldato, brevdato, referat dateret, dateret]
  - other: [til stede, tilstede, deltagere, mødedeltagere, medlemmer, afbud, fraværende, fravær, fremmødte, fremmøde,
      gæst, gæster, referent, ref., ordstyrer, mødeleder, dirigent, formand, bemærkninger, dagsorden, sagsbehandler,
      sagsnr., kopi til, kopi, til, fra, på besøg, bestyrelse, bestyrelsen, bilag, kontakt, telefon, tlf., e-mail, mail,
      emne, antal fremmødte, stedfortrædere, suppleanter, referant, status, journalnr., adresse, initialer]
headEnds: [til stede, tilstede, deltagere, mødedeltagere, medlemmer, afbud, fraværende, fremmødte, fremmøde,
  'dagsorden[en] :', 'dagsorden:', dagsorden ifølge, der var mødt, der var fremmødt, i henhold til, antal fremmødte,
  dagorden, referent, mødt, der var repræsenteret, '*forsamlingen blev afholdt med følgende']
rescheduledFrom: [(flyttet|udsat|udskudt|rykket|ændret|fremrykket) fra,
  '(oprindelig|oprindeligt) [planlagt|indkaldt|berammet|fastsat|dato|mødedato]', '(i stedet for|erstatter) [mødet]',
  aflyste møde, skulle have været (afholdt|holdt)]
rescheduledTo: ['\((aflyst|udsat) [… *]\)', '[blev] (flyttet|udsat|udskudt|rykket|ændret) til', '[blev] afholdt']
filing: [godkendt, underskrevet, modtaget, journaliseret, offentliggjort, publiceret, udsendt, udskrevet, rettet]
otherDates: [næste, kommende, udsendt*, udsendelsesdato, publiceret, udskr*, opdateret, offentliggjort, godkendt,
  godkendes, underskr*, indkaldt*, senest, frist, inden, pr., oprettet, trykt, version, rettet, revideret den,
  gældende fra, ikrafttræd*, årsregnskab*, født, tinglyst, deadline, svarfrist, sidste, forrige, foregående,
  vedtægter af, efter]
next: [næste møde, næste bestyrelsesmøde, næste generalforsamling, næste *møde, 'kommende møde[r]', nyt møde,
  dato for næste, mødes igen, næste gang]
previous: ['referat[et|er] (fra|af)', 'protokol[len] (fra|af)',
  (sidste|forrige|seneste|foregående) (møde|generalforsamling|*møde), mødet (den|d.) … godkend*]
clocks: ['kl. {time}', 'kl {time}', 'klokken {time}', 'kl.: {time}', 'kl: {time}', 'klokken: {time}']
opened: [mødet (startede|begyndte|åbnede|blev åbnet|blev indledt|startet|begyndt|åbnet|start|sattes|sat), mødestart,
  åbnede mødet, bød velkommen, '*forsamlingen (startede|begyndte|blev åbnet|åbnedes)', møde start, start kl.,
  indledte mødet, (formanden|dirigenten|borgmesteren|mødelederen|ordstyreren|*formanden) åbnede,
  (åbnede|startede|indledte) (generalforsamlingen|*mødet|*forsamlingen),
  '*mødet (begyndte|startede|blev åbnet|åbnedes|blev sat|påbegyndtes)', begyndelsestidspunkt]
closed: [og (sluttede|afsluttedes|blev hævet) kl., (hævedes|sluttede|afsluttedes) (*mødet|*forsamlingen),
  (mødet|*forsamlingen) blev (herefter|derefter|dermed) (hævet|afsluttet), takkede for god ro og orden,
  '*mødet (blev|er|var|ble) (hævet|afsluttet|slut|sluttet)',
  '*mødet (hævet|hæves|sluttede|slutter|sluttet|slut|afsluttet|afsluttedes|hævedes|ophævet)', møde slut,
  hævede (mødet|generalforsamlingen|forsamlingen|dirigenten), afsluttede (mødet|generalforsamlingen|forsamlingen),
  sluttede mødet, '*forsamlingen (blev|er|var) (hævet|afsluttet|slut|sluttet)',
  '*forsamlingen (hævet|hæves|sluttede|slut|afsluttet|hævedes)',
  erklærede (mødet|generalforsamlingen) for (hævet|slut|afsluttet|lukket), lukkede (mødet|generalforsamlingen),
  'hæve[de] generalforsam*', '*mødet (sluttede|afsluttedes|slut|er hævet|blev afsluttet|blev hævet)',
  (formanden|dirigenten|borgmesteren|mødelederen|ordstyreren) (hævede|afsluttede|lukkede) … (mødet|*mødet|generalforsamlingen|*forsamlingen),
  sluttidspunkt, mødet sluttede]
pauses: [pause, ajourner*, lukket (møde|del), frokost, udsat til, genoptaget, genoptog*, forlod, ankom, deltog til,
  gik kl., kom kl., næste møde]
held: [afholdt*, holdtes, holdt … møde, fandt sted, mødtes, blev holdt, samledes, finder sted]
placeLinks: [i, på, hos, ved]
articles: [den, det, en, et, de]
genitives: [[s, '']]
places: [rådhus*, '*rådssal*', '*salen', mødelokale*, 'lokale #', '*lokalet', fælleshus*, '*skole[n]', '*skolens',
  '*kantine*', '*hallen', '*huset', '*gården', '*centret', '*center', klubhus*, klublokale*, kro, kroen, hotel,
  bibliotek*, kirken, sognegård*, sognehus*, konferencerum*, konferencelokale, auditori*, kælder*, festsal*,
  forsamlingshus*, medborgerhus*, idrætscent*, værelse, kontor*, 'aula[en]', '*stuen', '*bygningen', caf(e|é)*,
  restaurant*, '*vej #', '*gade #', '*allé #', '*skoven']
media: [virtuelt møde, virtuelt, telefonmøde, telefon, '[microsoft|ms] teams', teams, zoom, skype, online, videomøde,
  video, videokonference, telekonference, elektronisk]
numbers: ['møde[t] (nr.|nr|nummer) {number}', 'mødenr. {number}', 'mødenr {number}', '*møde (nr.|nr|nummer) {number}',
  'møde {number}', 'referat (nr.|nr) {number}', 'protokol (nr.|nr) {number}']
names:
  - organ: ['[ekstra] [ordinær|ekstraordinær|stiftende|årlig|fortsat] generalforsamling*',
      '[ordinær|ekstraordinær] generalforsamsling*', '[konstituerende|ordinært|ekstraordinært] bestyrelsesmøde*',
      'bestyrelse[n]', 'direktion[en]', direktionsmøde*, 'repræsentantskab[et]',
      '[ordinært|ekstraordinært] repræsentantskabsmøde*', 'ledelsesgruppe[n]', 'forretningsudvalg[et]',
      'styregruppe[n]', 'formandskab[et]', 'beboermøde[t]', '[ordinært|ekstraordinært] afdelingsmøde[t]',
      'afdelingsbestyrelse[n]', 'medlemsmøde[t]', '[ordinært|ekstraordinært] årsmøde[t]', bestyrelsesseminar,
      'hovedbestyrelse[n]', 'personalemøde[t]', generalforsamling*, '*bestyrelsesmøde[t]', 'hovedbestyrelsesmøde[t]',
      '*repræsentantskab[et]', 'delegeretmøde[t]', 'kongres[sen]', 'landsmøde[t]', 'skolebestyrelse[n]',
      'forældrebestyrelse[n]', 'ledermøde[t]', 'husmøde[t]', 'borgermøde[t]', 'vejlaugsmøde[t]']
  - body: ['*udvalg[et]', '*udvalgsmøde[t]', '*byråd[et]', 'kommunalbestyrelse[n]',
      '(hoved|lokal|center|område|sektor|fag|afdelings)[-]med[-udvalget]', 'med-udvalg[et]', 'borgerrepræsentation[en]',
      '*regionsråd[et]', '*amtsråd[et]', '*sogneråd[et]', 'magistrat[en]', '*råd[et]', '*rådsmøde[t]', '*nævn[et]',
      '*kommission[en]', '*komite[en]', '*komité[en]', '*kollegium', '*kollegiet', 'senat[et]', '*bestyrelse[n]',
      '*forsamling[en]', '*gruppe[n]', '*team[et]', 'byting[et]', 'folketing[et]', '*udvalgene']
  - opens: [grundejerforeningen, ejerforeningen, andelsboligforeningen, andelsforeningen, boligforeningen,
      boligselskabet, idrætsforeningen, haveforeningen, foreningen, fonden, selskabet, klubben, region,
      sammenslutningen, landsforeningen, e/f, a/b, g/f, h/f, i/s, '*foreningen', '*forbundet', '*klubben', menigheden,
      stiftelsen, museet, den selvejende institution, andelsselskabet, '*laget', '*lauget', regionshospitalet,
      hospitalet, universitetshospitalet, sygehuset, plejecentret, børnehaven, daginstitutionen, skolen,
      boligorganisationen, boligafdelingen, afdeling, vejlauget, sejlklubben, a.m.b.a., provstiet, vandværket,
      aktieselskabet, interessentskabet, den danske, dansk, danske, københavns, kooperationen]
  - closes: [kommune, amt, amtskommune, '*pastorat', '*provsti', '*forening', '*foreningen', '*forbund', '*klub',
      '*laug', '*lauget', '*lav', '*selskab', '*fond', '*center', '*centret', '*vandværk', '*varmeværk', '*fjernvarme',
      skole, '*skolen', sogn, pastorat, universitet, højskole, gymnasium, museum, '*forsyning', bibliotek, a/s, aps,
      a.m.b.a., amba, i/s, '*samvirke', stiftelse, institut, sogne, sogns, pastorater, '*hospital', '*hospitalet',
      '*sygehus', '*sygehuset', gymnasium og hf, '*ejendom', '*boligselskab', '*boligforening', seminarium,
      erhvervsskole, '*bibliotekerne', provstiudvalg, vejlaug, kirke, kirker]
topics: []
complements: [for, vedrørende, vedr., om, på]
owners: [i, for, af, hos]
links: [af, fra, i, for, til, på, hos, ved, med, over, d., d, den, det, de, et, en, om, vedr., afholdt, kl., kl, ang.]
dayRanges: [til]
joins: [og, '&', '-', '/', '+']
forms: [holding a/s, service a/s, a/s, aps, i/s, k/s, p/s, a.m.b.a., amba, f.m.b.a., s.m.b.a., ivs]
attributes: [formand*, næstformand*, medlem*, sekret*, valg, indstilling*, forslag*, beretning*]
