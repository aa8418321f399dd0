# German: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [weggelassen, ausgelassen, entfernt, gestrichen, geschwärzt, entfällt (im|in), fehlt (im|in),
  nicht (für|zur|zum|im|in), nicht (enthalten|aufgenommen|abgedruckt|wiedergegeben), nur (im|in)]
copies: [fassung, kurzfassung, mitgliederfassung, '*version', '*ausfertigung', '*exemplar', '*aushang*',
  (versandten|öffentlichen|veröffentlichten|internen) (*protokoll|niederschrift), homepage, '*webseite*', internet,
  veröffentlichung, weitergabe, versand]
subjects:
  - arrears: ['*rückstand*', '*rückstände*', schuldet, '*mietschulden', zahlungsverzug*, mahnverfahren*, mahnbescheid*,
      inkasso*, '*pfändung*', zwangsvollstreckung*, ratenzahlung*, stundung*, nicht (gezahlt|bezahlt), schulden,
      verschuldet, überschuldet, privatinsolvenz*, zahlungsunfähig*, zwangsversteigerung*, gerichtsvollzieher*,
      zwangshypothek*, (im|in) verzug, finanzielle* (schwierigkeiten|notlage)]
  - health: [krankgeschrieben, erkrank*, '*krankheit', krank, diagnose*, demenz, krebs, depression, psychisch*,
      alkoholsucht, drogensucht, attest*, schwerbehinder*, schwanger*, arbeitsunfähig*,
      (leidet|litt|leide) (an|unter|seit), '*erkrankung', '*krank', asthma*, '*allergie', allergisch, diabet*, epilep*,
      '*sklerose', parkinson*, alzheimer*, dement, autis*, adhs, hiv, aids, rheuma*, '*krebs', leukämie, chemo*,
      dialyse, schlaganfall*, herzinfarkt*, '*entzündung', angststörung*, depressionen, depressiv, burnout,
      schizophren*, suizid*, alkoholiker*, alkoholproblem*, (alkohol|drogen)abhängig*, entzug*klinik, '*behindert',
      pflegebedürftig*, pflegegrad*, rollstuhl, ist (blind|gehörlos|gelähmt), gesundheitlichen gründen,
      gesundheitszustand*, in (behandlung|therapie|reha), operiert, im (krankenhaus|pflegeheim), bandscheibenvorfall*,
      arthrose]
  - relief: [sozialhilfe*, armenunterstützung*, armenhaus*, fürsorge*, bürgergeld*, wohngeld*, grundsicherung*,
      bedürftig*, härtefall*, arbeitslosengeld*, hartz iv, erwerbsminderung*, obdachlos, wohnungslos, arbeitslos,
      unter betreuung]
  - children: [pflegekind*, pflegefamilie*, inobhutnahme*, sorgerecht*, vormundschaft*, vaterschaft*, unehelich*,
      kindeswohl*, (sein*|ihr*) (kind|kinder|sohn|tochter)]
  - discipline: [abmahn*, verwarnung*, disziplinar*, vereinsausschluss*, hausverbot*, suspendier*, strafanzeige*,
      diebstahl*, unterschlagung*, belästigung*, beschwerde* (über|gegen), räumungsklage*, verurteilt, vorbestraft,
      angeklagt, festgenommen, verhaftet, in haft, '*haftstrafe', freiheitsstrafe, geldstrafe, bußgeld,
      ermittlungsverfahren, betrug*, trunkenheit*, gestohlen, körperverletzung, angezeigt wegen]
  - employment: [kündigung*, gekündigt, entlassung*, entlassen, personalangelegenheit*, abfindung*, aufhebungsvertrag*,
      gehaltserhöhung*, höhergruppierung*, probezeit*, elternzeit]
  - belief: [muslim, muslimin, muslimisch*, jude, jüdin, jüdischen glaubens, katholik, katholikin,
      ist (katholisch|evangelisch|jüdisch), buddhist*, hindu, atheist*, zeug* jehovas, konvertiert,
      (sein*|ihr*) (glaube*|religion|konfession), religiösen gründen, aus der kirche ausgetreten, kirchenaustritt,
      gewerkschaftsmitglied, parteimitglied, mitglied der gewerkschaft]
  - private-life: [homosexuell, schwul, lesbisch, bisexuell, transgender, ist (flüchtling|geschieden), asylbewerber,
      asylbewerberin, aufenthaltserlaubnis, abschiebung, ethnische* herkunft, scheidung, frauenhaus, vergewaltig*,
      häusliche* gewalt]
pronouns: [er, sie, ihn, ihm, ihr, ihre, ihrer, ihrem, ihren, seine, seiner, seinem, seinen]
residents: [nachbar, nachbarin, mieterin, (der|dem|den) mieter, mieters, bewohnerin,
  (der|dem|ein) (bewohner|anwohner|eigentümer), anwohnerin, eigentümerin, antragsteller, antragstellerin, pächter,
  pächterin, familie, ehepaar, eheleute, witwe, schülerin, betroffene]
speech: [bericht*, informier*, erläuter*, erklär*, frag*, schlägt, schlug, meint*, sagt*, (stellt|stellte) … vor,
  (teilt|teilte), (weist|wies), verweist, betont*, ergänzt*, (regt|regte), merkt*, erkundigt*, (führt|führte) aus,
  referiert*, spricht]
policy: ['*politik', '*strategie*', '*kampagne*', '*konzept*', '*prävention*', '*statistik*', '*richtlinie*',
  '*satzung*', vortrag*, spende*, (menschen|personen|kinder|bürger|patienten) mit, anzahl, zahl der]
streets: [straße, strasse, str., weg, allee, platz, gasse, ring, damm]
streetEndings: [straße, strasse, str., weg, allee, platz, gasse, ring, damm, ufer, steig, pfad]
dwellings: ['(wohnung[en]|wohneinheit[en]|parzelle[n]|haus|garten) [nr.|nr] #']
beforePlaces: [in, im, am, beim, zum, zur]
placeWords: ['*straße', '*schule', '*zentrum', '*heim', '*amt', '*verein', gmbh]
beforeThings: [dieses, jenes, jede, jeder, jedes, jedem, jeden, solch*, welche, welches, sämtliche*, sämmtliche*,
  etwaige*, jährliche*, monatliche*, erneute*, vorläufige*, schriftliche*, mündliche*, öffentliche*, fristlose*,
  ordentliche*, außerordentliche*, ausserordentliche*, offene*, ausstehende*]
commonWords: [diese, dieser, diesem, diesen, jene, jener, alle, beide, einige, mehrere, andere*, weitere*, unser,
  unsere*, sein, seine*, ihr, ihre*, deren, dessen, '*genannte', '*genannter', besagte*, obige*, folgende*,
  vorstehende*, vorliegende*, erste*, letzte*, nächste*, neue, neuer, neues, '*arung', '*erung', '*igung', '*ellung',
  '*ndlung', '*ahlung', '*gelung', '*eilung', '*hnung', '*dnung', '*ärung', '*idung', '*tzung', '*altung', '*ungen',
  '*heit', '*keit', '*schaft', '*tion', '*vertrag*', '*verträge', '*antrag*', '*anträge', '*betrag*', '*beträge',
  '*beitrag*', '*beiträge', '*kosten', '*gesuch', '*schreiben', '*bericht', '*vorschlag', '*maßnahme*', '*abkommen',
  sache, fall, frist, summe]
