# Danish: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (*forslaget|indstillingen|vedtægtsændringen)
  thus: '[dermed|derfor|hermed|således|herefter|derved]'
rulings:
  - unseconded: [ingen (støttede|sekunderede) <motion>,
      <motion> (fik|fandt|vandt|opnåede) (ingen|ikke) (støtte|tilslutning|opbakning), ikke sekunderet,
      '(bortfaldt|faldt) … (manglende|uden) (støtte|sekundering)']
  - short: ['kunne <thus> ikke (samle|få|finde|opnå) [et] flertal',
      (opnåede|opnår|fik|opnåedes|samlede) <thus> ikke … (flertal|majoritet),
      ikke (opnået|opnåede|opnås|opnå) … (flertal|majoritet),
      '(flertal|majoritet) … ikke [blev|var] (opnået|nået|til stede)']
  - casting-against: [(afgørende|udslagsgivende) stemme (imod|mod), '(formandens|borgmesterens) stemme [var] imod',
      (afgørende|udslagsgivende) … stemte imod]
  - lost: ['(godkendes|vedtages|tiltrædes)[,] (faldt|bortfaldt|(fik|fandt|vandt|opnåede) ikke)',
      <motion> <thus> (faldt|falder|bortfaldt|bortfalder|forkastedes|nedstemtes),
      '<motion> [blev|er|var] <thus> (faldet|bortfaldet|forkastet|nedstemt|ikke vedtaget)', (faldt|bortfaldt) <motion>,
      (blev|er|var) <motion> (faldet|forkastet|nedstemt|ikke vedtaget)]
  - withdrawn: [(trak|trækker|frafaldt) … (sit|deres) *forslag, (trak|frafaldt) forslagsstille* <motion>,
      '<motion> [blev] <thus> trukket', trak <thus> (<motion>|sit forslag)]
  - casting-for: [formandens stemme … … (vedtaget|godkendt), (afgørende|udslagsgivende) stemme for,
      (formandens|borgmesterens) stemme for, (afgørende|udslagsgivende) … stemte for]
thresholds:
  - 2/3: [(krævede|nødvendige|fornødne|kræver) (to tredjedele|2/3),
      '(to tredjedele*|2/3) [-] (flertal|majoritet|af stemmerne)']
  - 3/4: [(krævede|nødvendige|fornødne|kræver) (tre fjerdedele|3/4),
      '(tre fjerdedele*|3/4) [-] (flertal|majoritet|af stemmerne)']
amendments: ['*ændringsforslag*', ændringsforslag*, modforslag*]
substitutes: [modforslag*, alternativt forslag]
mainMotions: [hovedforslag*, oprindelige (forslag|indstilling), indstillingen]
reconsidering: [genoptag*, omafstemning, fornyet afstemning]
shortSubject: forslaget
longSubjects: ['[*] [*] (*forslag|*forslaget|indstillingen) (om|fra|til|stillet)']
carriedVerbs: ['blev [enstemmigt] (vedtaget|godkendt|tiltrådt)', vedtoges, godkendtes]
clauses: [fordi, da, efter at, når, hvor, (og|men) (det|den|et|en)]
conditions: [hvis, såfremt, medmindre]
negations: [ikke, aldrig]
operative: [skal, bliver, får, må, der *es,
  '*es (til|med|på|i|af|for|fra|og|om|en|et|ud|op|som|ved|efter|pr.|hurtigst)', '*es.',
  (vi|*udvalget|*rådet|*bestyrelsen|*forvaltningen|direktionen|administrationen|formanden|kassereren) *er]
operativeOpenings: [at, ja, ok, (vi|*en|*et) (*ker|*ter|*der|*ber|*per|*ger|*ler|*rer|*ner|*ver|*ser)]
itemWords: [punkt, punkterne, pkt., pkt, sag, sagerne, dagsordenspunkt*]
through: [t.o.m., til og med, til]
except: [undtagen, undtaget, med undtagelse af, bortset fra, på nær, dog ikke]
consentLists: [en bloc, (sager|punkter) uden (debat|drøftelse), samlet (godkendelse|afstemning)]
pulled: [særskilt, taget ud, udgik]
disagreement: [delte meninger, meningerne, uenig*]
addressed: [
  (*udvalget|udvalg|*rådet|direktionen|bestyrelsen) (indstiller|indstillede|anbefaler|anbefalede) (til|over for|overfor) (*rådet|*bestyrelsen|*udvalget|borgerrepræsentationen|generalforsamlingen)]
past: [blev, godkendte, vedtog*, tiltrådte, godkendt, vedtaget, tiltrådt]
grounds:
  - rejected: [afvis*, afsl*, '*nægt*', negt*, forkast*, '*fald*', nedstem*, ingen, intet, nej, imod, uden, drop*,
      opgiv*, skrinl*, henl*, frab*, fraråd*, mindretal*, stemmelighed]
  - withdrawn: [træk*, trak, truk*, '*tagen', tilbage*, udg*, '*fald*', aflys*, annul*, dagsorden*, opgiv*, fjern*,
      slet*]
  - postponed: [uds*, henst*, '*vent*', bero*, næste, senere, kommende, igen, ny, nyt, genopt*, henl*, flyt*, ryk*,
      skub*, videre, foreløbig*, indtil, nå*, pause]
  - elected: ['*valg*', '*vælg*', udpeg*, udnævn*, konstitu*, indtr*, forts*, ansat*, antag*, beskik*, blev,
      '*formand*', '*suppleant*', '*revisor*', dirigent*, referent*, kasserer*, repræsent*]
procedural:
  [forslag* om (afslutning af debatten|at afslutte debatten|navneopråb|skriftlig afstemning|pause|delt afstemning),
  procedureforslag*]
effects:
  - postponed: [at (udsætte|udskyde)]
  - rejected: [at (afslå|afslaa|afvise|nægte)]
  - recommended: [at anbefale]
  - referred: [at (henvise|oversende|overlade)]
unopposed: [intet at (indvende|erindre), ingen (indvending*|indsigelse*)]
