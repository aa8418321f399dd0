# German: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  granted: (genehmigt|bewilligt|gewährt|erteilt|zugestimmt|stattgegeben|entsprochen|befürwortet|angenommen|unterstützt|gefolgt|weiterverfolgt|weiter verfolgt|zugelassen|hergestellt|in aussicht gestellt|beigetreten|nähergetreten)
  grant: (zu genehmigen|zu bewilligen|zu gewähren|zu erteilen|zuzustimmen|stattzugeben|zu entsprechen|zu befürworten|anzunehmen|zu unterstützen|zu folgen|weiterzuverfolgen|weiter zu verfolgen|zuzulassen|herzustellen|beizutreten|teilzunehmen|zu beteiligen)
  grants: (genehmigt|bewilligt|gewährt|erteilt|befürwortet|unterstützt|entspricht|folgt)
  leave: (*zuschuss|*förderung|*zustimmung|*genehmigung|einvernehmen|*befreiung|spende|zuwendung|entlastung)
refusing: [lehnt, lehnen, abzulehnen, ablehnen, abzuweisen, zurückzuweisen, zu versagen, zu verweigern, zu verwerfen,
  versagt, verweigert, verwirft, widerspricht, (wird|werden) … … … (abgelehnt|abgewiesen|zurückgewiesen|verworfen),
  (weist|weisen) … … … (ab|zurück), (spricht|sprechen) sich … … gegen,
  '(empfiehlt|beschließt|beschliesst|beantragt|bestätigt) [*] die (ablehnung|abweisung|zurückweisung)',
  (ablehnende|negative|negativ) (stellungnahme|beurteilt), (sieht|sehen) von … … ab, (wird|werden) … … abgesehen,
  nicht (<granted>|<grant>), (stimmt|stimmen) … … … nicht zu, (gibt|geben) … … … nicht statt,
  (nimmt|nehmen) … … nicht an, <grants> … … … nicht(.|;), (kein|keinen|keine) <leave> … (<granted>|<grant>),
  <grants> … (kein|keinen|keine) <leave>]
verdicts: [ablehnung]
granting: [genehmigt, bewilligt, gewährt, erteilt, zugestimmt, stattgegeben, entsprochen, befürwortet, angenommen,
  vergeben, vergibt, folgt, stimmt, zu genehmigen, zu bewilligen, zu gewähren, zu erteilen, zuzustimmen, stattzugeben,
  anzunehmen, zu vergeben, zu kaufen, zu erwerben]
acting: [ermächtigt, beauftragt, zu ermächtigen, zu beauftragen, gebeten, vertagt, zu vertagen, aufgehoben,
  aufzuheben, zu prüfen, zur kenntnis, kenntnis]
asides: [weil, da, obwohl, nachdem, ob, sofern, soweit, welche*]
lookAlikes: [lehnt sich, nicht zu *nde*, (weist|weisen) … … darauf hin,
  '(recht|befugnis|vorbehalten|ermächtigt)[,] … (abzulehnen|zurückzuweisen)',
  im übrigen … … (abgelehnt|zurückgewiesen), (übrigen|anderen|weiteren) … (abgelehnt|abzulehnen|zurückgewiesen)]
lapsed: [zeitmangel, zeitgründen, fortgeschrittene* zeit, nichts zu berichten]
contrary: [(entgegen|abweichend (von|vom)|trotz) … (*vorschlag*|*empfehlung*|*vorlage)]
subordinates: [magistrat, gemeindevorstand, ortsrat]
forwarding: [vorbehaltlich … (zustimmung|genehmigung|beschluss*|bestätigung|entscheidung),
  'zur [endgültigen|abschließenden] (beschlussfassung|entscheidung|genehmigung|bestätigung)', weitergeleitet,
  weitergegeben, überwiesen, vorgelegt, geht … an, (empfiehlt|empfehlen) (dem|der), wird empfohlen,
  entscheidet (abschließend|endgültig), (endgültige|abschließende) entscheidung,
  bedarf der (zustimmung|genehmigung|bestätigung)]
competence: ['(zuständigkeit|zuständig|entscheidung|beschlussfassung|entscheidungsgremium|beschlussorgan|beschlussgremium|entscheidendes gremium) [durch]:',
  beratungsfolge, (vorberatung|vorberatend) für]
informing: [zur (kenntnis|kenntnisnahme|information)]
