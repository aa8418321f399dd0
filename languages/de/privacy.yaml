# German: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [weggelassen, ausgelassen, entfernt, gestrichen, geschwärzt, entfällt (im|in), fehlt (im|in),
  nicht (für|zur|zum|im|in), nicht (enthalten|aufgenommen|abgedruckt|wiedergegeben), nur (im|in)]
copies: [fassung, kurzfassung, mitgliederfassung, '*version', '*ausfertigung', '*exemplar', '*aushang*',
  (versandten|öffentlichen|veröffentlichten|internen) (*protokoll|niederschrift), homepage, '*webseite*', internet,
  veröffentlichung, weitergabe, versand]
subjects:
  - arrears: ['*rückstand*', '*rückstände*', schuldet, '*mietschulden', zahlungsverzug*, mahnverfahren*, mahnbescheid*,
      inkasso*, '*pfändung*', zwangsvollstreckung*, ratenzahlung*, stundung*, nicht (gezahlt|bezahlt)]
  - health: [krankgeschrieben, erkrank*, '*krankheit', krank, diagnose*, demenz, krebs, depression, psychisch*,
      alkoholsucht, drogensucht, attest*, schwerbehinder*, schwanger*, arbeitsunfähig*]
  - relief: [sozialhilfe*, armenunterstützung*, armenhaus*, fürsorge*, bürgergeld*, wohngeld*, grundsicherung*,
      bedürftig*, härtefall*]
  - children: [pflegekind*, pflegefamilie*, inobhutnahme*, sorgerecht*, vormundschaft*, vaterschaft*, unehelich*,
      kindeswohl*, (sein*|ihr*) (kind|kinder|sohn|tochter)]
  - discipline: [abmahn*, verwarnung*, disziplinar*, vereinsausschluss*, hausverbot*, suspendier*, strafanzeige*,
      diebstahl*, unterschlagung*, belästigung*, beschwerde* (über|gegen), räumungsklage*]
  - employment: [kündigung*, gekündigt, entlassung*, entlassen, personalangelegenheit*, abfindung*, aufhebungsvertrag*,
      gehaltserhöhung*, höhergruppierung*, probezeit*, elternzeit]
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
