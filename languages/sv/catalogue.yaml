# Swedish: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [möte, sammanträde, protokoll, dagordning, punkt, ärende, bilaga, beslut, besluta, beslutade, godkänna,
  godkänner, godkändes, godkännande, enhälligt, förslag, föreslå, föreslår, yrkar, yrkande, bifall, rösta, omröstning,
  information, informerade, fråga, svar, övrigt, övriga, ordförande, styrelse, nämnd, ledamot, medlem, stämma, förening,
  kommun, ta, tar, göra, ge, komma, kommer, få, får, finns, ska, skall, samt, bör, måste, ny, nya, nytt, flera, mer,
  andra, första, senaste, nästa, följande, gällande, angående, enligt, även, också, därför, stor, god, del, år, dag,
  tid, gång, kronor, dnr, två, tre, fyra, fem, valdes]
meetings: [möte, mötet, sammanträde]
assemblies: [stämma]
qualifiers: [ordinarie, extra, konstituerande, årlig]
annual: [årlig]
drafts: [utkast, koncept, ojusterat, ojusterad, ej-justerat, preliminär]
revisions: [rättad, rättat, reviderad, reviderat, korrigerad, korrigerat, slutlig, signerad, signerat, justerad,
  justerat]
redactions: [anonymiserad, anonymiserat]
negations: [ej, inte]
documents: [protokoll, dagordning, beslut, budget, version]
placeholders: [månad, år, dag, datum, namn, rubrik, ange, infoga, mall, dagordning, föredragningslista, kallelse,
  protokoll, sammanträdesprotokoll, mötesprotokoll, minnesanteckningar, slutlig, justerat, reviderad, kopia, sida]
attachments: [bilaga, bil]
agendaItems: [ärende, punkt]
folders: [handlingar, underlag, dokument, bilagor, kallelser, dagordningar, rapporter]
titles: [herr, fru, ordförande, ledamot]
particles: [af, von]
offices:
  - chair=ordförande=ordföranden=styrelseordförande
  - vice-chair=vice-ordförande
  - treasurer=kassör=kassören
  - secretary=sekreterare=mötessekreterare
  - meeting-chair=mötesordförande=stämmoordförande
presiding: [name-ledde-mötet, name-öppnade-mötet, name-öppnade-sammanträdet, name-förklarade-any-öppnat]
fillers: [den, i, för, av, och, ab]
neutral: []
bodies: [utskott, nämnd, råd, grupp, styrelse]
boards: [styrelse, styrelsen]
councils: [kommunfullmäktige, regionfullmäktige, fullmäktige]
joint: [gemensamt, gemensam, samrådsmöte]
conjunctions: [och, samt, med, mellan]
organizations: [förening, bostadsrättsförening, samfällighetsförening, kommun, region]
questions: [vems, varifrån, huruvida, många, ska, skall, finns, fanns, någonsin, hände, hänt, beslutade, beslutades,
  beslutat, beslutats, bestämde, bestämdes, vad, vem, när, var, hur, varför, vilken, vilket, vilka]
derivations: [ering, era, ning, ande]
compoundParts: [väg, stig, bro, hall, hus, bad, torg, park, plan, skola, plats, gata]
inflections: [bel=bl, del=dl, fel=fl, gel=gl, kel=kl, pel=pl, sel=sl, tel=tl, vel=vl, kkel=kl, ffel=fl, ppel=pl, ssel=sl,
  ddel=dl, ttel=tl, mmel=ml, mmer=mr, ter=tr, ger=gr, ker=kr, ckel=ckl, eum=e, rium=ri, eln=el, olan=ola, atan=ata, uset=us, mm=m]
resumed: [återupptaget, återremitterat, återremiss, bordlagt, bordlagd, fortsatt, förnyad, behandling, återremitterad,
  återupptagen, bordlagda, uppskjutet, uppskjuten, fortsättning, sida]
procedural: [godkännande, godkänna, antagande, anta, fastställande, beslut, diskussion, förslag, reviderat, reviderad,
  slutligt, angående, gällande, avseende, ärende]
verbalEndings: [a, as, ar, ande, andet, ende, ing, ning, ingen, ningen, nad, else, ation, era, ering]
itemParts: [debatt, diskussion, överläggning, yrkanden, omröstning, beslut, beslutsgång, förslag till beslut]
measures: [lagförslag, proposition, förordning, föreskrift, detaljplan]
bodyMeasures: [motion, resolution]
measureLeads: [(antagande|godkännande|behandling) av, förslag till, svar på,
  (anta|antar|godkänna|godkänner|bordlägga|återremittera|bifalla|avslå)]
measureChanges: [ändring av, ändra, ändras, upphäv*]
firstReading: ['(första|1:a) (läsning|behandling)[en]']
secondReading: ['[första och] (andra|2:a) (läsning|behandling)[en]']
lastReading: ['(tredje|3:e|sista|enda) (läsning|behandling)[en]']
parties: [socialdemokraterna=s, moderaterna=m, centerpartiet=c, liberalerna=l, vänsterpartiet=v, miljöpartiet=mp,
  kristdemokraterna=kd, sverigedemokraterna=sd, svenska-folkpartiet=sfp]
spellings: [fv=v, hv=v, qv=kv, w=v, dt=t, ph=f, th=t]
minutes: [protokoll]
approving: [godkänns, godkändes, justering, föregående, förra, senaste]
otherMinutes: [slutet, slutna, anmälan, kännedom, inställt]
