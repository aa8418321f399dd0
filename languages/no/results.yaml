# Norwegian: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (*forslaget|framlegget|innstillingen|innstillinga)
  thus: '[dermed|derfor|således|difor|deretter]'
rulings:
  - unseconded: [ingen støttet <motion>, <motion> (fikk|fekk) (ingen|ikke|ikkje) (støtte|tilslutning),
      '(falt|bortfalt) … (manglende|uten) støtte']
  - short: ['(samlet|samla|vant|kunne) <thus> (ikke|ikkje) [samle|få] (flertall|fleirtal)',
      (oppnådde|fikk|fekk) <thus> (ikke|ikkje) … (flertall|fleirtal),
      '(flertall|fleirtal) … (ikke|ikkje) [ble] oppnådd']
  - casting-against: [(dobbeltstemme*|dobbeltrøyst*) (mot|imot) (<motion>|.), falt … dobbeltstemme]
  - lost: [(flertall*|fleirtal*) (stemte|røysta) (mot|imot) (at|å),
      '(godkjennes|vedtas|innvilges)[,] (falt|(fikk|oppnådde) ikke)', <motion> <thus> (falt|fall|faller),
      '<motion> [ble|er|vart|blei] <thus> (forkastet|nedstemt|ikke vedtatt|ikkje vedteke)', (falt|fall) <motion>]
  - withdrawn: [(trakk|trekker|frafalt) … (sitt *forslag|forslaget sitt), '<motion> [ble] <thus> trukket',
      trakk <thus> (<motion>|sitt forslag)]
  - casting-for: [dobbeltstemme* … (vedtatt|godkjent), (dobbeltstemme*|dobbeltrøyst*) for]
thresholds:
  - 2/3: [(nødvendige|påkrevde|krever) (to tredjedeler|2/3), '(to tredjedel*|2/3) [-] (flertall|fleirtal)']
  - 3/4: [(nødvendige|påkrevde|krever) (tre fjerdedeler|3/4), '(tre fjerdedel*|3/4) [-] (flertall|fleirtal)']
amendments: [endringsforslag*, tilleggsforslag*, motforslag*, alternativt forslag]
substitutes: [motforslag*, alternativt forslag]
mainMotions: [hovedforslag*, opprinnelige (forslag*|innstilling*), innstillingen, innstillinga]
reconsidering: [gjenoppta*, omvotering, ny (votering|avstemning)]
shortSubject: forslaget
longSubjects: ['[*] [*] (*forslag|*forslaget|framlegget|innstillingen) (om|fra|frå|til)']
carriedVerbs: ['(ble|vart) [enstemmig|samrøystes] (vedtatt|vedteke|godkjent)']
clauses: [fordi, da, etter at, når, (og|men) (det|den|et|en)]
conditions: [hvis, dersom]
negations: [ikke, ikkje, aldri]
operative: [skal, blir, vert, får, må, ber, gis, det *es,
  '*es (til|med|på|i|av|for|fra|og|om|en|et|ut|opp|inn|som|ved|etter)', '*es.', '*ast',
  (vi|*utvalget|*rådet|*styret|formannskapet|kommune) (*er|*ar|gir)]
operativeOpenings: [at, å, ja, ok, (vi|*en|*et) (*ker|*ter|*der|*ber|*per|*ger|*ler|*rer|*ner|*ver|*ser)]
itemWords: [sak, sakene, punkt, punktene, pkt.]
through: [t.o.m., til og med, til]
except: [unntatt, med unntak av, bortsett fra]
consentLists: [en bloc, saker uten debatt, samlet (behandling|votering)]
pulled: [særskilt, tatt ut, trukket]
disagreement: [delte meninger, meningene, uenig*]
addressed: [
  '(formannskapet|*utvalget|*rådet|styret) (innstiller|tilrår|anbefaler) [overfor|til] (*styret|*tinget|årsmøtet)']
past: [ble, vart, vedtok, vedtatt, godkjent]
grounds:
  - rejected: [avvis*, avsl*, '*nekt*', forkast*, fal*, fell*, nedstem*, ingen, nei, ikkje, mot, imot, drop*, skrinl*,
      henl*, mindretal*]
  - withdrawn: [trek*, truk*, trakk*, tilbake*, utg*, '*fal*', avlys*, saksl*, sakl*, stry*, strøk*, fjern*]
  - postponed: [uts*, ut, '*vent*', bero*, neste, senere, seinare, kommende, igjen, ny, nytt, flytt*, '*skyv*', '*skjøv*',
      videre, inntil, rakk]
  - elected: ['*valg*', '*velg*', '*vald*', '*valt*', vel, utpek*, '*nevn*', '*nemn*', konstitu*, forts*, ble,
      '*leder*', '*leiar*', vara*, '*revisor*', referent*, represent*]
procedural: [(sette|satt) strek, forslag* om (skriftlig avstemning|navneopprop|gruppemøte|pause),
  forslag til forretningsorden]
effects:
  - postponed: [å (utsette|utsetje)]
  - rejected: [å (avslå|avvise)]
  - recommended: [å (anbefale|tilrå)]
  - referred: [å (oversende|henvise)]
unopposed: [ingen (innvending*|merknad*)]
