# Dutch: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (voorstel|motie|amendement)
  thus: '[daarmee|hiermee|dus|derhalve|daardoor]'
rulings:
  - unseconded: [<motion> (kreeg|krijgt|vindt|vond) (geen|onvoldoende) steun,
      <motion> (wordt|werd) niet (gesteund|ondersteund), bij gebrek aan (steun|ondersteuning)]
  - short: [(haalt|haalde|behaalt|behaalde|kreeg|krijgt) <thus> (niet|geen) … *meerderheid,
      '*meerderheid … niet (gehaald|behaald|bereikt)', (haalt|haalde|behaalde) … *meerderheid niet]
  - casting-against: [(doorslaggevende|beslissende) stem … tegen]
  - lost: [meerderheid (stemt|stemde) tegen, <motion> (is|werd|wordt) <thus> (verworpen|niet aangenomen),
      (is|werd|wordt) (het|de) <motion> verworpen, <motion> (haalt|haalde) het <thus> niet]
  - withdrawn: [<motion> (is|werd|wordt) ingetrokken]
  - casting-for: [(doorslaggevende|beslissende) stem voor]
thresholds:
  - 2/3: [(vereiste|benodigde) (twee derde|2/3), '(tweederde|twee derde|2/3) [-] (meerderheid)']
  - 3/4: [(vereiste|benodigde) (drie vierde|3/4), '(drievierde|drie vierde|3/4) [-] (meerderheid)']
amendments: [amendement*, tegenvoorstel*]
substitutes: [tegenvoorstel*, (vervangend|alternatief) voorstel]
mainMotions: [hoofdvoorstel*, (oorspronkelijke|geamendeerde|gewijzigde) voorstel, raadsvoorstel]
reconsidering: [herstemming, heroverweg*]
shortSubject: het voorstel
longSubjects: ['(het|de|een|zijn|haar|dit|deze) [*] (*voorstel|motie) (om|van|tot|voor|over)']
carriedVerbs: ['(is|werd|wordt) [unaniem] (aangenomen|goedgekeurd|aanvaard)']
clauses: [omdat, nadat, aangezien, waar, (en|maar) (het|de|een)]
conditions: [indien, tenzij]
negations: [niet, nooit]
operative: [wordt, worden, zal, zullen, moet, te (*en|gaan), (*raad|bestuur|college|vergadering) *t,
  (we|wij) (*en|gaan)]
operativeOpenings: ['*t (de|het|een)', dat, om, ja, ok, 'artikel #']
itemWords: [punt, punten, agendapunt*]
through: [tot en met, t/m, tot]
except: [behalve, met uitzondering van, uitgezonderd]
consentLists: [hamerstukken, hamerpunten, conformstukken, en bloc]
pulled: [afzonderlijk, bespreekstuk, afgevoerd]
disagreement: [verdeeld, geen overeenstemming]
addressed: [commissie adviseert (de|het) (*raad|college)]
past: [werd, werden]
grounds:
  - rejected: [verw*, (afwez*|afgewez*|aftewez*), (afwijz*|afgewijz*|aftewijz*), wijst, (afkeur*|afgekeur*|aftekeur*),
      weiger*, geweigerd, geen, nee, tegen, ongegrond, verval*, staken, af]
  - withdrawn: ['*trok*', '*trek*', terug*, (afvoer*|afgevoer*|aftevoer*), verval*, agenda, geschrapt]
  - postponed: [(aanhoud*|aangehoud*|aantehoud*), houdt, (uitstel*|uitgestel*|uittestel*), '*schov*', '*schuif*',
      '*schuiv*', '*wacht*', volgend*, later*, opnieuw, verdaag*, (opschort*|opgeschort*|opteschort*), terug*]
  - elected: ['*koz*', '*kies*', '*kiez*', '*noem*', (aanwez*|aangewez*|aantewez*), (aanstel*|aangestel*|aantestel*),
      '*voorzit*', secretar*, penningm*, lid, leden, '*commissie']
procedural: [ordevoorstel*, voorstel van orde, subamendement*, (sluiting van|sluiten van) de beraadslaging]
effects:
  - postponed: [aan te houden, uit te stellen]
  - rejected: [af te wijzen]
  - recommended: [aan te bevelen]
  - referred: [te verwijzen]
unopposed: [geen (bezwaar|bezwaren|bedenking*)]
