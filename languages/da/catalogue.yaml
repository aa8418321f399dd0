# Danish: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [møde, referat, dagsorden, punkt, sag, sagsnr, bilag, beslutning, beslutte, besluttet, godkende, godkendt,
  godkendelse, vedtage, vedtaget, enstemmigt, indstilling, indstille, indstiller, anbefale, forslag, foreslå, foreslog,
  stemme, afstemning, imod, efterretning, orientering, orientere, orienteret, drøfte, drøftelse, behandle, behandling,
  bemærkning, spørgsmål, spurgte, svar, svarede, oplyse, oplyste, fremlægge, fremlagde, fremlagt, fremlæggelse,
  gennemgik, gennemgang, konstaterede, eventuelt, formand, bestyrelse, udvalg, forvaltning, medlem, generalforsamling,
  forening, kommune, tage, taget, tog, gøre, give, gav, komme, kom, få, får, fået, ønske, ønsker, mulig, mulighed, samt,
  ved, kan, bør, må, ingen, intet, ikke, ny, nye, nyt, flere, mere, andre, andet, første, sidste, næste, følgende,
  vedrørende, vedr, herunder, herefter, derfor, således, desuden, endvidere, samme, hver, både, mellem, inden, uden,
  siden, igen, stor, store, god, godt, del, år, dag, tid, gang, forbindelse, forhold, henhold, kroner, mio, pct, evt,
  to, tre, fire, fem, indkomne, valgt, genvalgt]
meetings: [møde, mødet]
assemblies: [forsamling]
qualifiers: [ordinær, ordinære, ordinært, ekstraordinær, ekstraordinære, ekstraordinært, årlig, årlige, konstituerende,
  stiftende]
annual: [årlig, årlige]
drafts: [udkast, kladde, foreløbig, ikke-godkendt, koncept]
revisions: [rettet, rettede, revideret, reviderede, korrigeret, opdateret, endelig, underskrevet, godkendt]
redactions: [anonymiseret]
negations: [ikke, ej]
documents: [referat, protokol, dagsorden, beslutning, budget, version, udgave]
placeholders: [måned, år, årstal, dag, dato, navn, titel, indsæt, skriv, her, skabelon, dokument, åååå, dagsorden,
  referat, mødereferat, beslutningsreferat, protokol, beslutningsprotokol, endelig, endeligt, godkendt, revideret, åben,
  åbent, kopi, side]
attachments: [bilag, appendiks, vedlæg, underbilag]
agendaItems: [punkt, pkt, sag, dagsordenspunkt]
folders: [dagsordener, materiale, mødemateriale, dokumenter, filer, indkaldelser, rapporter, indstillinger]
titles: [hr, fru, frk, borgmester, formand, byrådsmedlem]
particles: []
offices:
  - chair=formand=formanden=forperson=forkvinde=bestyrelsesformand
  - vice-chair=næstformand=næstformanden=næstforperson
  - mayor=borgmester=borgmesteren
  - deputy-mayor=viceborgmester
  - treasurer=kasserer=kassereren
  - secretary=referent=sekretær
  - meeting-chair=dirigent=mødeleder
presiding: [name-ledede-mødet, name-åbnede-mødet, mødet-blev-ledet-af-name, forsæde-af-name]
fillers: [den, det, i, for, af, og, aps, amba]
neutral: []
bodies: [udvalg, råd, nævn, gruppe, bestyrelse]
boards: [bestyrelse, bestyrelses, bestyrelsen]
councils: [byråd, byrådet, kommunalbestyrelse, kommunalbestyrelsen, sogneråd, sognerådet, regionsråd, regionsrådet, menighedsråd,
  menighedsrådet]
joint: [fællesmøde, fælles, dialogmøde]
conjunctions: [og, samt, med, mellem]
organizations: [forening, grundejerforening, ejerforening, andelsboligforening, kommune, selskab]
questions: [hvem, hvornår, hvordan, hvorfor, hvilken, hvilket, hvilke, hvorledes, hvormed, hvortil, hvorfra, hvorvidt,
  kan, må, nogen, nogensinde, ved, ske, sker, skete, sket, beslutte, beslutter, besluttede, besluttet, hvad, hvor]
derivations: [ering, ere, ning, ing, else]
compoundParts: [vej, sti, bro, hal, hus, bad, torv, park, plan, have, skole, plads, byg]
inflections: [bel=bl, del=dl, fel=fl, gel=gl, kel=kl, pel=pl, sel=sl, tel=tl, vel=vl, kkel=kl, ffel=fl, ppel=pl, ssel=sl,
  ddel=dl, ttel=tl, mmel=ml, mmer=mr, ter=tr, ger=gr, ker=kr, eum=e, rium=ri, sium=si]
resumed: [genoptaget, genoptagelse, genbehandling, fornyet, fortsat, udsat, behandling, endelig, genoptages,
  fortsættelse, genfremsat, genforelæggelse, tilbagesendt, overført, side]
procedural: [godkendelse, godkende, vedtagelse, beslutning, beslutningssag, drøftelse, forslag, revideret, reviderede,
  ændret, vedr, vedrørende, ang, angående, punkt]
verbalEndings: [e, er, es, ing, ning, ingen, ningen, else, elsen, ion, ation, ere, ering]
itemParts: [debat, drøftelse, bemærkninger, afstemning, beslutning, indstilling, spørgsmål fra (salen|tilhørerne)]
measures: [lokalplan=lokalplanforslag, kommuneplantillæg, lovforslag, beslutningsforslag, forordning, vedtægt, regulativ]
bodyMeasures: [resolution]
measureLeads: [(vedtagelse|godkendelse|behandling|høring|offentliggørelse) af, forslag til,
  (vedtage|vedtog|godkende|godkendte|udsætte|udsatte), at]
measureChanges: [ændring af, ændre, ændres, ophæv*, aflys*, tillæg til]
firstReading: ['(første|1.|1) behandling[en]', '(første|1.|1.-|1-)behandling[en]', førstebehandle*, '1. behandle*']
secondReading: ['[(første|1.) og] (anden|2.|2) behandling[en]', '(anden|2.|2.-|2-)behandling[en]', andenbehandle*,
  '2. behandle*']
lastReading: ['(tredje|3.|sidste|eneste) behandling[en]', '(tredje|3.)behandling[en]']
parties: [socialdemokratiet=socialdemokraterne=a=s, radikale-venstre=det-radikale-venstre=radikale=de-radikale=b=rv,
  konservative=det-konservative-folkeparti=konservative-folkeparti=de-konservative=c=kf, nye-borgerlige=d=nb,
  socialistisk-folkeparti=f=sf, liberal-alliance=i=la, moderaterne=m, dansk-folkeparti=o=df, venstre=v,
  danmarksdemokraterne=æ=dd, enhedslisten=enhedslisten-de-rød-grønne=ø=el, alternativet=å=alt]
spellings: [kjæ=kæ, kjø=kø, kje=ke, gjæ=gæ, gjø=gø, gje=ge, kiø=kø, ei=ej, øi=øj, ii=i, uu=u, ee=e,
  ph=f, th=t, c=k, x=ks, qv=kv]
minutes: [referat, protokol]
approving: [godkendt, godkendes, underskrift, afholdt, sidste, forrige, seneste]
otherMinutes: [lukket, lukkede, orientering, efterretning, aflyst, fortsat]
