# German: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: [beschlussvorschl*, '*empfehlung*', '*vorlage', verwaltungsvorschlag*, vorschlag der verwaltung,
  wie (vorgeschlagen|empfohlen)]
motions: ['*antrag', '*antrags', '*antrages', '*anträge*', '*vorschlag', antragsgemäß, wie beantragt]
following: [folgende*, nachstehende*]
preceding: [obige*, vorstehende*, oben genannte*]
demonstratives: [dieser, diesem, diese, diesen, dieses]
moving: [beantragt, beantragen, beantragte, (stellt|stellte|stellen) (den|einen|folgenden) antrag, den antrag gestellt,
  (schlägt|schlug|schlagen) … vor, wird vorgeschlagen, 'antrag [#] :', 'vorschlag [*] [*] :']
substance: [dass, daß, auf, zur, zum, für, über]
points: ['*punkt', '*punkte', '*punkten', ziffer, ziffern, ziff., nr.]
citing: [siehe, vgl.]
ranges: [bis]
rest: ['(übrigen|restlichen|übrige) (*punkt*|ziffer*)', im übrigen]
remarks: [mit, wie, bei]
readings: ['in (erster|zweiter|dritter|1.|2.|3.) lesung']
reasons: [begründung, sachverhalt]
amounts:
  expenditure: ['*zuschuss*', '*zuschüsse*', bewillig*, '*ausgabe*', '*kosten*', '*kauf', kaufen, gekauft, anschaff*,
    anzuschaffen, angeschafft, beschaff*, '*auftrag*', vergeben, '*angebot*', spenden, gespendet, budget*, '*kredit*',
    bereitgestellt, bereitstell*, zur verfügung, '*entschädigung*', förder*, unterstütz*, bis zu, ausgeben, ausgegeben,
    freigegeben, erstatt*, '€ für', euro für, subvention*, '*vorschuß', '*vorschuss', remuneration*, gratifikation*,
    '*gehalt', '*besoldung', unterstützung*]
  income: ['*einnahme*', ertrag*, erträge*, '(*sertrag*|*serträge*|mehrertr*|mietertr*|steuerertr*)',
    '*erlös*', verkauf*, verkauft, spende* von, darlehen*]
  fee: ['*beitrag*', '*beiträge*', '*gebühr*', '*miete*', '*entgelt*', '*mitgliedschaft*', '*tarif*', eintritt*,
    '*umlage*', '*steuer', pfand]
  other: ['*überschuss*', '*fehlbetrag*', '*gewinn*', '*verlust*', '*bestand*', kontostand*, saldo*, bilanz*,
    '*vermögen*', '*ergebnis*', rücklage*, bürgschaft*, satzung*, haushaltsplan*]
payments: [rechnung, rechnungen, zahlung, zahlungen, auslagen]
transfers: [umbuch*, umgebucht, umzubuchen, '*umschicht*', umgeschichtet, mittelübertrag*, zuführung (zur|an die) *rücklage]
unspent: ['*zuschuss* … (gestrichen|widerrufen|entfällt)', (streichung|widerruf|wegfall) … (*zuschuss*|förderung), kontokorrent*,
  kassenkredit*, kreditlinie*, kreditaufnahme*, (aufnahme|verlängerung) … *kredit*, annahme … (*spende*|zuwendung*),
  '*spende* … (angenommen|anzunehmen)', (förder*|*zuschuss*) … (zu beantragen|zu stellen), 'nicht [zu] verlänger*',
  (zurückzufordern|einzufordern|zurückgefordert|eingefordert), angebotene* (betrag|summe),
  vorläufige* haushaltsführung]
budgets: [nachtragshaushalt*, haushaltsänderung*, budgetänderung*, vorläufige* haushaltsführung]
penalties: [bußgeld*, bussgeld*, '*geldbuße*', '*strafe', ordnungsgeld*, zwangsgeld*]
imposing: [verhäng*, festgesetzt, festzusetzen, auferleg*, erhoben, hat … zu zahlen]
refusing: [abgelehnt, abzulehnen, ablehnen, lehnt, versagt, 'nicht [zu] (gewähr*|bewillig*|genehmig*)',
  '(kein|keinen|keine) (*zuschuss|förderung|spende)']
asked: ['(beantragt|beantragte|beantragten|antrag auf|bittet um) [einen|eine] [zuschuss|förderung] [in höhe] [von]']
contracts: ['*auftrag*', vergabe, vergeben, zuschlag]
cover: [kreditüberschreitung*, überplanmäßig*, außerplanmäßig*, nachtragskredit*]
accounts: [jahresrechnung*, jahresabschluss*, rechnungsabschluss*, haushaltssatzung*, haushaltsplan, wirtschaftsplan]
tax: [netto, brutto, mwst*, ust, umsatzsteuer, mehrwertsteuer]
totals: [summe, gesamt, gesamtsumme, gesamtbetrag, zwischensumme, insgesamt, zusammen, total]
offers: [(das|dem) angebot, den betrag, (der|den) zuschuss, bewillig*, verwillig*]
breakdown: [davon, hiervon, aufgeteilt, finanziert, deckung, gedeckt]
rates: [(pro|je|/) (mitglied|person|haushalt|stunde|stück|kind|teilnehmer|kopf)]
former: [statt, anstatt, bisher, über, unter]
committees: ['*ausschuss*', '*kommission', '*beirat', ortschaftsrat*]
superiors: [gemeinderat, stadtrat, (gemeinde|stadt)(rats|rates), rat, rates, kreistag(s|es),
  kreistag, gemeindevertretung, stadtverordnetenversammlung, mitgliederversammlung]
cents: [cent, ct, pfennig, pf, pfg, rappen, rp]
magnitudeLinks: []
repetitions: []
sharedSigns: ['$', dollar, fl., gulden, thlr., thaler, taler, mark, mk.]
regions: {}
opposing: [(gibt|gab|geben|gaben) … (ablehnung|widerspruch|bedenken) zu protokoll,
  (stimmt|stimmte|stimmen|stimmten) (dagegen|mit nein|gegen), (hat|haben) dagegen gestimmt,
  (konnte|kann|können|konnten) … nicht zustimmen, (widerspricht|widersprach), (gibt|gab) ein sondervotum, protestiert*,
  '(spricht|sprach|sprechen|sprachen|erklärt|erklärte|erklären|erklärten) sich (dagegen|gegen)']
opposedBy: [gegen die stimme* (von|der|des),
  '(gegenstimme|gegenstimmen|nein-stimme|nein-stimmen|neinstimme*|nein|dagegen) [:] [#] (\(|:)',
  gegenstimme* (von|der|des), 'dagegen (stimmt|stimmte|stimmen|stimmten) [:]']
groups: ['*fraktion', '*fraktionen', gruppe, '*partei', '*liste']
parties: [cdu, csu, spd, fdp, afd, grüne*, linke*, bündnis*, freie wähler, övp, spö, fpö, neos, svp, glp]
genitive: null
electing: ['[wieder|neu]gewählt', wählt, wählte, wählten, wählen, bestimmt, bestellt, ernannt, berufen, benannt,
  bestätigt, entsandt, '(nimmt|nahm|nehmen|nahmen) [die] wahl an', übernimmt, übernahm, erwählt, nominirt, ernennt]
nominating: [vorgeschlagen, (schlägt|schlug) … vor, kandid*, (stellt|stellte|stellen|stellten) sich, zur wahl]
notElected: ['nicht [mehr|wieder] [*] (gewählt|zur wahl|zur verfügung|an)', (tritt|trat) … zurück, zurückgetreten,
  (scheidet|schied) … aus, dank*, lehnt*, entlast*]
defeated: ['nicht [wieder]gewählt', '(verfehlte|verfehlt) die [*] mehrheit',
  '(erhielt|erreichte) nicht die [*] mehrheit', 'niemand [wurde] gewählt']
offices: [
  '[#.|erste*|zweite*|dritte*|stellvertretende*|kommissarische*|stellv.|stv.] (*vorsitzende*|vorsitz|*präsident*|*leiter*|*leitung|*schriftführer*|protokollführ*|protokollant*|*wart|*wartin|kassier*|schatzmeister*|*prüfer|*prüferin|*prüferinnen|*revisor*|revisionsstelle|beisitzer*|stellvertreter*|*mitglied|*mitglieder|aktuar*|stimmenzähler*|*bürgermeister*|*vorsteher*|*sprecher*|delegierte*|*beauftragte*|*referent*|*vertreter*)',
  vorstand, vorstands, vorstandes, beirat, '*kommission', '*commission', '*ausschuss', '*ausschuß']
occupations: ['*meister', '*lehrer', '*besitzer', '*händler', '*fabrikant', pfarrer, pastor, helfer, landwirt,
  landwirth, gastwirt, gastwirth, ökonom, oekonom, hofrat, hofrath, baron, freiherr, graf]
respectively: [bzw., beziehungsweise]
prepositions: [für, bei, in, im, aus, zum, zur, des]
othersAfter: [(antrag|vorschlag) von, vorgeschlagen von, anstelle von, nachfolger* von, für den ausgeschiedenen]
othersBefore: [(schlägt|schlug|beantragt|dankt|dankte|eröffnet|eröffnete|fragt)]
unvoted: ['abstimmung [*] (fand|findet|erfolgt*|wurde|wird|war|ist) [daher|heute] nicht',
  auf (eine|die) abstimmung … verzichtet, (keine|keiner) abstimmung, 'nicht [mehr] (abgestimmt|zur abstimmung)',
  abgestimmt (wird|wurde) nicht, abstimmung (entfällt|entfiel|unterbleibt|unterblieb),
  'abstimmung (kommt|kam) es [*] nicht', 'von (einer|der) abstimmung (wird|wurde) [*] abgesehen',
  nicht zu einer abstimmung]
undecided: ['(beschluss|entscheidung|beschlussfassung) (wird|wurde|ist|war) [*] nicht (gefasst|gefaßt|getroffen|erforderlich)',
  beschlussfassung (erfolgt*|fand|findet) nicht,
  (kein|keinen|keine|ohne) (beschluss|beschlüsse|beschlussfassung|entscheidung)]
nothing: [kein, keine, nichts]
awaiting: [zur (genehmigung|beschlussfassung|entscheidung), zu (genehmigen|beschließen|entscheiden)]
undoing: [rückkommen*, wiedererwägung*, auf (wiederaufnahme|erneute (abstimmung|beratung)|wiederholung der abstimmung),
  aufhebung (des|dieses) beschlusses, 'beschluss [wieder] aufzuheben']
things: ['*standort*', '*variante*', alternative, '*modell*', '*entwurf*', angebot*, '*grundstück*', trasse*, termin*,
  den namen]
places: [am, im, an der, in]
objections: [einw*, bedenken, anmerkung*, änderung*]
withholding: [nicht (entsprochen|stattgegeben|nähergetreten), (wird|wurde) versagt]
deciding: [beschließ*, beschloss, 'beschlossen(,|:)']
