# German: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  adopted: (angenommen|beschlossen|genehmigt|zugestimmt|zu|gewählt|wiedergewählt|verabschiedet|bestätigt|entlastet|erteilt|bewilligt|empfohlen|festgelegt|gebilligt|zugesichert|gutgeheissen|gutgeheißen|erheblich erklärt)
  rejected: (abgelehnt|nicht angenommen|verworfen|nicht erheblich erklärt|ab|nicht zugestimmt)
motions: []
moving: []
dropped: []
unvoted: ['(ohne|keine) [förmliche|formelle] abstimmung', nicht (darüber abgestimmt|zur abstimmung),
  (wird|wurde) nicht abgestimmt, abstimmung (entfällt|erfolgt nicht|erfolgte nicht)]
noMotions: []
moverBefore: [beantragt, beantragte, stellt den antrag, stellte den antrag, stellt folgenden antrag,
  stellte folgenden antrag, schlägt vor, schlug vor, stellt einen antrag]
moverAfter: [antrag von, antrag des, antrag der, auf antrag von, antrag gestellt von, beantragt von, motion von,
  postulat von, interpellation von, vorschlag von, auf vorschlag von, änderungsantrag von, änderungsantrag der,
  eingereicht von]
seconderBefore: [unterstützt den antrag, unterstützte den antrag]
seconderAfter: [unterstützt von, unterstützt durch, mitunterzeichnet von]
proposals: [
  (der|dieser|diesem|den|diesen) (antrag|gegenantrag|änderungsantrag|zusatzantrag|ordnungsantrag|rückweisungsantrag|abänderungsantrag)]
agents: [von, durch]
pairAfter: []
firstPerson: []
results: []
carried: [überstimmt, niedergestimmt]
verdicts: []
beside:
  - fail: ['<rejected> [mit|bei] … (stimmen|gegenstimme*|enthaltung*|mehrheit)',
      (mehrheitlich|einstimmig|grossmehrheitlich) <rejected>, 'mit # … stimmen <rejected>',
      mit stimmenmehrheit abgelehnt, (findet|fand|erhält|erhielt) keine mehrheit, bei stimmengleichheit abgelehnt,
      'mit # : # … (abgelehnt|ab)', lehnt … (mehrheitlich|einstimmig) ab, lehnt … (mit|bei) … stimmen … ab]
  - tied: [stimmengleichheit, stimmengleich, patt, gleiche stimmenzahl]
  - pass: [einstimmig*, einhellig, per akklamation, durch akklamation, mit akklamation, mehrheitlich, grossmehrheitlich,
      großmehrheitlich,
      mit (großer|grosser|überwiegender|klarer|knapper|einfacher|deutlicher|offensichtlicher) mehrheit,
      mit stimmenmehrheit, <adopted> (mit|bei|durch) … (stimmen|gegenstimme*|enthaltung*|mehrheit),
      (mit|bei) … (stimmen|gegenstimme*|enthaltung*|mehrheit) <adopted>,
      (per|durch|mit|in) (handzeichen|handaufheben|abstimmung|geheimer wahl|offener abstimmung|*abstimmung) … <adopted>,
      'mit #:# [stimmen] … <adopted>', ohne gegenstimme*, keine gegenstimme*, nahmen … die wahl an,
      ungeändert beschlossen ; ja, beschlossen; ja, 'bei # enthaltung*',
      bei (einer|einem|zwei|drei|vier|fünf|sechs|sieben|acht|neun|zehn) (enthaltung*|gegenstimme*)]
held: [abgestimmt, abstimmung, stimmte (dafür|dagegen|für|gegen), stimmten (dafür|dagegen|für|gegen),
  stimmt (dagegen|gegen), ja-stimmen, nein-stimmen, ja-stimme, nein-stimme, gegenstimme*, enthaltung*, enthält sich,
  enthielt sich, enthalten sich, enthielten sich, 'mit # stimmen', 'mit #:# stimmen', dafür, per handzeichen,
  durch handzeichen, geheime wahl, in geheimer wahl, '# stimmen']
tallyLeads: [abstimmung, abstimmungsergebnis, abstimmungsergebnisse, die abstimmung ergab, die abstimmung ergibt,
  die abstimmung (erfolgte|erfolgt), es erfolgte eine abstimmung, ergebnis der wahl, wahlergebnis, stimmabgabe,
  abgegebene stimmen, auszählung, die auszählung ergab, stimmverhältnis, abstimmungsverhältnis, beschlossen; ja,
  ja-stimmen, stimmen, 'ja: #', 'dafür: #']
majorities:
  - casting-vote: [stichentscheid*, stimme des vorsitzenden, stimme der vorsitzenden, stimme des präsidenten]
  - qualified: [qualifizierte mehrheit, qualifizierter mehrheit, zweidrittelmehrheit, '2/3-mehrheit', '2/3 mehrheit',
      dreiviertelmehrheit, '3/4-mehrheit', zwei-drittel-mehrheit]
  - unanimous: [einstimmig*, einhellig, akklamation, (ohne|keine) gegenstimme*]
  - majority: [mehrheitlich, grossmehrheitlich, großmehrheitlich, mit stimmenmehrheit,
      (großer|grosser|einfacher|überwiegender|klarer|knapper|absoluter|relativer|deutlicher) mehrheit, mehrheit]
methods:
  - secret-ballot: [geheime (wahl|abstimmung), geheimer (wahl|abstimmung), geheim abgestimmt, geheim gewählt]
  - written: [schriftliche (wahl|abstimmung), schriftlicher (wahl|abstimmung), stimmzettel*, umlaufverfahren,
      umlaufbeschluss, briefwahl, urnenabstimmung]
  - show-of-hands: [handzeichen, handaufheben, handheben, offene abstimmung, offener abstimmung, offene wahl, handmehr,
      per hand]
  - electronic: [elektronische (abstimmung|wahl), elektronischer (abstimmung|wahl), per mentimeter, online-abstimmung,
      abstimmungstool, elektronisch abgestimmt, abstimmungsanlage]
  - roll-call: [namentliche abstimmung, namentlicher abstimmung, namensaufruf, abstimmung unter namensaufruf]
  - voice: [akklamation, zuruf]
  - consent: [stillschweigend]
counts: ['für (den|die|das) * (stimmen|stimmten) {yes}', 'gegen (den|die|das) * (stimmen|stimmten) {no}',
  '{no} nein[-stimm*]', '{yes} x (ja|zustimmung|dafür)',
  '{no} x (nein|ablehnung|dagegen)', '{abstain} x enthaltung*',
  '(angenommen|beschlossen|abgelehnt|abstimmung*) [mit|:] [\(]{tally}', 'mit {tally} stimmen',
  'stimmen {yes} [mitglieder|personen|anwesende] dafür[,|und] {no} dagegen [[,|und] {abstain} (enthalten|enthielten) sich]',
  '{yes} stimme[n] (dafür|pro|für (den|die|das) *) [,|;|und|bei] {no} (gegenstimme[n]|stimme[n] (dagegen|contra|kontra)) [[,|;|und|bei] {abstain} (enthaltung*|stimmenthaltung*)]',
  '{yes} stimme[n] dafür', '{no} stimme[n] dagegen', '{yes} pro- (und|gegen|zu) {no} (contra|kontra)-stimme[n]',
  '{yes} ja-stimme[n] [,|und|;|bei|gegen] {no} nein-stimme[n] [[,|und|;|bei] {abstain} enthaltung*]',
  '{yes} ja- (gegen|zu|und|bei) {no} nein-stimme[n] [[,|und|;|bei] {abstain} enthaltung*]',
  '{yes} ja [,|/|;|und|gegen|zu|bei] {no} nein [[,|/|;|und|bei] {abstain} enthaltung*]',
  '{yes} (dafür|ja|zustimmung*) [,|/|;] {no} (dagegen|nein|ablehnung*|gegenstimme*) [[,|/|;|und] {abstain} enthaltung*]',
  '{yes} [stimmen] dafür [,|und|;] {no} [stimmen] dagegen [[,|und|;|bei] {abstain} enthaltung*]',
  '{yes} stimmen (für|dafür) [,|und] {no} [stimmen] (gegen|dagegen)', 'mit {won} (zu|gegen|:) {lost} stimmen',
  'mit {yes}:{no} [stimmen]', 'mit {yes} : {no} [stimmen]',
  '(abstimmungsergebnis|abstimmung|abgestimmt|stimmenverhältnis|stimmergebnis|ergebnis) [:] {yes} (:|zu|gegen) {no}',
  '{yes} : {no} (stimmen|angenommen|beschlossen|genehmigt|abgelehnt)', 'mit {won} (gegen|zu) {lost} [stimmen]',
  '{yes} stimmen gegen {abstain} (enthaltung*|stimmenthaltung*)',
  '{won} stimmen gegen {lost}', '{yes} ja-stimme[n]', '{no} nein-stimme[n]', '{no} gegenstimme[n]',
  '{abstain} enthaltung[en]', '{abstain} stimmenthaltung[en]', '{abstain} [stimmen] enthaltung',
  'bei {abstain} enthaltung*', 'mit {yes} stimmen', 'ja[-stimmen][:] {yes}', 'nein[-stimmen][:] {no}', 'dafür[:] {yes}',
  'dagegen[:] {no}', 'enthaltung[en][:] {abstain}', '{yes} dafür', '{no} dagegen']
counters: [stimme, stimmen, stimmten, stimmte, mitglied, mitglieder, ratsmitglieder, personen, x, mal, mit]
versus: [zu, gegen]
subjectLeads: [zu, zum, zur, für]
unlisted: ['*versammlung*', 'parteitag*', 'vollmacht*', 'stimmübertragung*', 'briefwahl*', 'urabstimmung*', 'stimmgewicht*',
  '*anteile*', 'aktionär*', 'delegierte*', anwesenheitsliste, teilnehmerliste, und weitere,
  '{number} [*] [*] (*mitglieder|*mitgliedern|stimmberechtigte*|anwesende*|teilnehmer*|personen|eigentümer*|stimmen)']
proxies: ['vollmacht*', 'stimmübertragung*']
totals: [anwesend, anwesende, anwesende mitglieder, stimmberechtigt, stimmberechtigte, gesamt, insgesamt,
  mitgliederzahl, abgegebene stimmen]
noCounts: ['bis zu {yes} stimmen', 'hat {yes} stimmen', '{yes} stimmberechtig*', '{yes} stimmen pro',
  '{yes} stimmen je', '• {yes} stimmen:', 'von {yes} stimmen']
shares: ['(erhält|erhielt|erhalten|erhielten|bekommt|bekam|entfallen|entfielen) … # stimme*',
  '# stimme* (entfallen|entfielen|erhält|erhielt) *', 'gewählt … mit # stimme*', 'mit # stimme* … gewählt']
headings: [abstimmung*, abstimmungsergebnis*, stimmergebnis, stimmenverhältnis, abstimmungsverhältnis,
  schlussabstimmung, wahlergebnis]
voterLeads:
  - no: [(dagegen|gegen den antrag|gegen den beschluss|gegen den vorschlag|gegen die vorlage) (stimmen|stimmten|stimmt|stimmte|gestimmt haben|votieren|votierten),
      mit nein (stimmen|stimmten|stimmt|stimmte|haben gestimmt|gestimmt haben), gegen die (stimme|stimmen) (von|des|der),
      (gegenstimme|gegenstimmen|nein-stimme|nein-stimmen|neinstimme|neinstimmen) (von|der|des|durch),
      gegen die (stimme|stimmen)]
  - yes: [(dafür|für den antrag|für den beschluss|für den vorschlag|für die vorlage) (stimmen|stimmten|stimmt|stimmte|gestimmt haben|votieren|votierten),
      mit ja (stimmen|stimmten|stimmt|stimmte|haben gestimmt|gestimmt haben)]
  - abstain: [der stimme (enthalten sich|enthielten sich|enthält sich|enthielt sich),
      '(enthalten|enthielten|enthielt) sich [der stimme]', '[der stimme] enthalten (hat|haben) sich',
      (stimmenthaltung|stimmenthaltungen|enthaltung|enthaltungen) (von|der|des|durch)]
others: [der rest, restliche*, übrige*, (alle|die) anderen]
groupLeads: [die fraktionen, die fraktion, fraktion, fraktionen]
options:
  - yes: [ja, ja-stimmen, ja-stimme, jastimmen, jastimme, dafür, für, dafür stimmten, dafür stimmen, zustimmung, zustimmungen,
      für (den|die) (antrag|beschluss|beschlussvorschlag|vorschlag|vorlage), mit ja stimmten, pro, fürstimmen,
      prostimme, prostimmen, pro-stimmen, dafürstimmen, dafür-stimmen]
  - no: [nein, nein-stimmen, nein-stimme, neinstimmen, neinstimme,
      dagegen, gegen, dagegen stimmten, dagegen stimmen, gegenstimmen, gegenstimme,
      ablehnung, ablehnungen, mit nein stimmten, contra, kontra, contrastimmen, kontrastimmen,
      gegen (den|die) (antrag|beschluss|beschlussvorschlag|vorschlag|vorlage)]
  - abstain: [enthaltung, enthaltungen, enth., enth, enthalt., stimmenthaltung, stimmenthaltungen, enthalten,
      enthalten (haben|hat) sich, der stimme enthalten]
  - blank: [leer, leere stimmen, leer eingelegt]
  - absent: [abwesend, nicht anwesend]
  - recused: [befangen, befangenheit, im ausstand, persönlich beteiligt]
  - not-voting: [nicht abgestimmt, nicht teilgenommen, keine teilnahme, ungültig]
letters:
  - yes: ['j']
  - no: ['n']
  - abstain: ['e']
spoken:
  - abstain: [enthält sich, enthielt sich, enthalten sich, enthielten sich, enthält sich der stimme,
      '(hat|haben) sich [der stimme] enthalten']
  - no: [(stimmt|stimmte|stimmen|stimmten|votiert|votierte|votierten) (dagegen|mit nein|gegen (den|die|diesen|top|punkt|tagesordnungspunkt)),
      '(stimmt|stimmte|stimmen|stimmten) (bei|zu) [*] … (dagegen|mit nein)',
      (hat|haben) (dagegen|mit nein) gestimmt]
  - yes: [stimmte dafür, stimmten dafür, stimmt dafür, stimmte mit ja]
titles: [herr, frau, herrn, dr, dr., bürgermeister, bürgermeisterin, gemeinderat, gemeinderätin, stadtrat, stadträtin,
  ratsherr, ratsfrau, kantonsrat, kantonsrätin, fraktion, die, der, und, sowie, mitglied, gr, str, abgeordneter,
  abgeordnete, die fraktion, fraktionen, stimme, stimmen, stv, rm, grin, strin, gv, gemeinderäte, gemeinderätinnen,
  stadträte, stadträtinnen, ratsmitglieder, ratsherren, stadtverordnete, stadtverordneten, gemeindevertreter, herren]
consent: [en bloc, im block, blockabstimmung, sammelabstimmung, gemeinsam (abgestimmt|beschlossen|angenommen)]
