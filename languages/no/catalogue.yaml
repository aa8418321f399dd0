# Norwegian: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [møte, referat, protokoll, saksliste, dagsorden, sak, vedlegg, vedtak, vedta, vedtatt, godkjenne, godkjent,
  godkjenning, enstemmig, innstilling, forslag, foreslå, foreslo, stemme, votering, avstemning, orientering, behandle,
  behandling, merknad, spørsmål, svar, eventuelt, leder, styre, utvalg, medlem, generalforsamling, forening, kommune,
  rådmann, ta, tas, tatt, gjøre, gi, gis, komme, få, får, ønske, mulig, samt, bør, må, ny, nye, nytt, flere, mer, andre,
  første, siste, neste, følgende, vedrørende, derfor, stor, god, del, år, dag, tid, gang, forbindelse, forhold, henhold,
  kroner, to, tre, fire, fem, valgt, fremmet, under]
meetings: [møte, møtet]
assemblies: [forsamling]
qualifiers: [ordinær, ordinært, ekstraordinær, ekstraordinært, årlig, konstituerende]
annual: [årlig]
drafts: [utkast, kladd, foreløpig, ikke-godkjent]
revisions: [rettet, revidert, korrigert, oppdatert, endelig, signert, godkjent]
redactions: [sladdet, anonymisert]
negations: [ikke]
documents: [referat, protokoll, saksliste, vedtak, budsjett, versjon]
placeholders: [måned, år, dag, dato, navn, tittel, sett, inn, mal, saksliste, sakliste, møteinnkalling, innkalling,
  referat, møtereferat, protokoll, møteprotokoll, møtebok, endelig, godkjent, revidert]
attachments: [vedlegg, bilag, appendiks]
agendaItems: [sak, punkt]
folders: [dokumenter, sakspapirer, saksdokumenter, innkallinger, sakslister, rapporter]
titles: [hr, fru, ordfører, varaordfører, representant, representanten]
particles: []
offices:
  - chair=leder=leiar=styreleder=formann
  - vice-chair=nestleder=nestleiar=nestformann
  - mayor=ordfører=ordførar
  - deputy-mayor=varaordfører=varaordførar
  - treasurer=kasserer
  - secretary=sekretær=referent
  - meeting-chair=møteleder=møteleiar=ordstyrer
presiding: [name-ledet-møtet, name-leia-møtet, name-åpnet-møtet, møtet-ble-ledet-av-name]
fillers: [den, det, i, for, av, og, as, asa]
neutral: []
bodies: [utvalg, utval, råd, nemnd, gruppe, komite, styre]
boards: [styre, styret]
councils: [kommunestyre, kommunestyret, bystyre, bystyret, fylkesting, fylkestinget]
joint: [fellesmøte, felles, dialogmøte]
conjunctions: [og, samt, med, mellom]
organizations: [forening, sameie, borettslag, kommune, fylkeskommune]
questions: [hvilket, hvorfra, hvorvidt, må, finnes, noensinne, skjedde, skjedd, vedtok, vedtatt, bestemte, bestemt,
  besluttet, hva, hvem, hvor, hvordan, hvorfor, hvilken, hvilke, når]
derivations: [ering, ere, ning, ing, else]
compoundParts: [vei, veg, sti, bro, bru, hall, hus, bad, torg, park, plan, skole, plass, bygg]
inflections: [bel=bl, del=dl, fel=fl, gel=gl, kel=kl, pel=pl, sel=sl, tel=tl, vel=vl, kkel=kl, ffel=fl, ppel=pl, ssel=sl,
  ddel=dl, ttel=tl, mmel=ml, mmer=mr, ter=tr, ger=gr, ker=kr, eum=e, rium=ri, mm=m]
resumed: [gjenopptatt, gjenopptakelse, fornyet, fortsatt, utsatt, behandling, sluttbehandling, endelig, utsett,
  fortsettelse, framhald, tilbakesendt, handsaming, side]
procedural: [godkjenning, godkjennelse, godkjenne, vedtak, drøfting, forslag, framlegg, revidert, endret, endra, vedr,
  vedrørende, angående, sak]
verbalEndings: [e, a, er, es, ing, ning, inga, ingen, ningen, else, elsen, asjon, ere, ering]
itemParts: [debatt, drøfting, merknader, behandling, votering, avstemning, vedtak, innstilling]
measures: [planid=plan-id, lovforslag, forskrift, reguleringsplan]
bodyMeasures: [resolusjon]
measureLeads: [(vedtak|godkjenning|behandling|sluttbehandling|høring) av, forslag til,
  (vedta|vedtar|godkjenne|godkjenner|utsette|utsetter), at]
measureChanges: [endring av, endre, endres, opphev*]
firstReading: ['(første|fyrste|1.) (gangs|gongs) (behandling|handsaming)',
  '(første|fyrste|1.)(gangs|gongs)(behandling|handsaming)', '(første|1.) (gangsbehandling|behandling)']
secondReading: ['(andre|annen|2.) (gangs|gongs) (behandling|handsaming)',
  '(andre|annen|2.)(gangs|gongs)(behandling|handsaming)', '(andre|annen|2.) (gangsbehandling|behandling)']
lastReading: ['(tredje|3.|siste) (gangs|gongs) (behandling|handsaming)', sluttbehandling, slutthandsaming]
parties: [arbeiderpartiet=arbeidarpartiet=a=ap, høyre=høgre=h, fremskrittspartiet=framstegspartiet=frp,
  senterpartiet=sp, sosialistisk-venstreparti=sv, venstre=v, kristelig-folkeparti=kristeleg-folkeparti=krf,
  miljøpartiet-de-grønne=mdg, rødt=raudt=r]
spellings: [ph=f, th=t, c=k, x=ks, qv=kv, øi=øy, ii=i, uu=u, ee=e]
minutes: [referat, protokoll, møtebok]
approving: [godkjent, godkjennes, avholdt, forrige, siste, førre]
otherMinutes: [lukket, lukka, orientering, referatsaker, avlyst]
