# German: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (*antrag|*vorschlag|vorlage)
  thus: '[damit|somit|daher|deshalb|demnach]'
rulings:
  - unseconded: [<motion> (fand|findet|erhielt) keine unterstützung,
      <motion> (wurde|wird) (nicht|von niemandem) unterstützt, mangels unterstützung,
      'mangels (unterstützer*|sekundierung)']
  - short: ['*mehrheit … (nicht erreicht|verfehlt|nicht zustande)', verfehlt* … *mehrheit,
      (erreicht*|erhielt|erhält|fand|findet) <thus> (nicht die|keine) … *mehrheit, erreicht* … *mehrheit nicht]
  - casting-against: [(stichentscheid|ausschlag) … (dagegen|gegen den|abgelehnt)]
  - lost: [mehrheit (stimmt|stimmte) (dagegen|gegen den antrag),
      (fand|findet|erhielt|erhält) (der|die) <motion> <thus> keine (mehrheit|zustimmung),
      '<motion> (ist|war|wurde|wird|gilt) <thus> [als] (abgelehnt|gescheitert|gefallen|nicht angenommen)',
      '(ist|war|gilt) (der|die) <motion> <thus> [als] (abgelehnt|gescheitert)', <motion> scheitert*, <motion> (fiel|fällt) <thus> durch,
      (damit|somit|stimmengleichheit) abgelehnt]
  - withdrawn: ['(zieht|zog) … (seinen|ihren|den) <motion> [daraufhin] zurück',
      '<motion> (wurde|wird) [daraufhin] zurückgezogen']
  - casting-for: [stichentscheid* … (angenommen|genehmigt), (stichentscheid|ausschlag) … (dafür|für den)]
thresholds:
  - 2/3: [(erforderlichen|nötigen) (zwei drittel|2/3), '(zweidrittel|zwei-drittel|2/3) [-] mehrheit',
      zweidrittelmehrheit]
  - 3/4: [(erforderlichen|nötigen) (drei viertel|3/4), '(dreiviertel|drei-viertel|3/4) [-] mehrheit',
      dreiviertelmehrheit]
amendments: [änderungsantrag*, gegenantrag*, ergänzungsantrag*, geschäftsordnungsantrag*]
substitutes: [gegenantrag*, ersetzungsantrag*, alternativantrag*, gegenvorschlag*]
mainMotions: [hauptantrag*, ursprungsantrag*, ursprünglich* (antrag*|vorschlag*|vorlage), beschlussvorschlag*, schlussabstimmung]
reconsidering: [rückkommen*, wiedererwägung*, erneute* abstimmung]
shortSubject: der antrag
longSubjects: ['(der|ein|sein|ihr|dieser) [*] (*antrag|*vorschlag)[,]']
carriedVerbs: ['(wird|wurde) [einstimmig|mehrheitlich] (angenommen|beschlossen|genehmigt)']
clauses: [weil, nachdem, da, wenn, (und|aber) (der|die|das)]
conditions: [wenn, falls, sofern]
negations: [nicht, nie]
operative: [wird, werden, soll, sollen, erhält, erhalten, (ist|sind) … zu *en,
  (*rat|*ausschuss|vorstand|*versammlung|gemeinde|stadt|*vertretung|verwaltung) *t, wir *en]
operativeOpenings: [dass, ja, ok]
itemWords: [top, tops, punkt, punkte*, tagesordnungspunkt*, traktand*]
through: [bis einschließlich, bis]
except: [außer, ausser, mit ausnahme, ausgenommen]
consentLists: [en bloc, blockabstimmung, sammelabstimmung, konsensliste]
pulled: [gesondert, getrennt, abgesetzt, herausgenommen]
disagreement: [uneinig*, keine einigung]
addressed: [(dem|der) (*rat|*ausschuss|*vertretung|*versammlung|kreistag) wird empfohlen,
  '*ausschuss empfiehlt (dem|der)']
past: [wurde, wurden]
grounds:
  - rejected: [(ablehn*|abgelehn*|abzulehn*), lehn*, (abwies*|abgewies*|abzuwies*), (abweis*|abgeweis*|abzuweis*), abschläg*,
      verw*, versag*, verweiger*, zurück*, kein*, nein, gegen, dagegen, '*fallen', scheiter*, gescheitert, ab]
  - withdrawn: [zurück*, (absetz*|abgesetz*|abzusetz*), gestrichen, entf*, erledig*, tagesordnung*, verzicht*, hinfällig]
  - postponed: [vertag*, '*schob*', '*schieb*', zurück*, (aussetz*|ausgesetz*|auszusetz*), '*wart*', nächst*, später*,
      kommend*, erneut*, wieder*, lesung]
  - elected: ['*wähl*', '*wahl*', '*nann*', '*nenn*', bestell*, bestimm*, beruf*, entsend*, entsandt, bestätig*,
      '*vorsitz*', '*prüfer*', schriftführ*, stellvertr*]
procedural: [antrag zur geschäftsordnung, (schluss|ende) der (debatte|aussprache|rednerliste), sitzungsunterbrechung,
  ordnungsantrag*]
effects:
  - postponed: [zu vertagen, zurückzustellen]
  - rejected: [abzulehnen, abzuweisen]
  - recommended: [zu empfehlen]
  - referred: [zu (verweisen|überweisen)]
unopposed: [(keine|keinen) (einwand|einwände|einwendung*|bedenken), nichts (einzuwenden|zu erinnern)]
