# German: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (genehmig*|billig*|bestätig*|annahme|feststell*|festleg*|festsetz*|abnahme|verabschied*|anerkenn*|beschluss|beschlussfassung)
  approved: (genehmigt|gebilligt|bestätigt|angenommen|festgestellt|beschlossen|verabschiedet|anerkannt|abgenommen|verdankt|zugestimmt|genehmigen)
  minutes: (protokoll|protokolls|protokolle|protokolles|niederschrift|niederschriften|sitzungsniederschrift*|sitzungsprotokoll*|verhandlungsschrift*|ergebnisprotokoll*|beschlussprotokoll*)
  agenda: (tagesordnung|traktandenliste|traktanden)
  officer: (versammlungsleit*|sitzungsleit*|protokollführ*|protokollant*|stimmenzähl*|stimmzähl*|wahlleit*|zählkommission*|tagespräsident*|tagungsleit*|tagungspräsidium*|redeleit*|protokollprüf*|urkundsperson*)
conduct: ['(sitzung|versammlung) [wird|wurde] … (geschlossen|unterbrochen|beendet)',
  '(schließt|schliesst|unterbricht|unterbrechung der|schließung der) [die] (sitzung|versammlung)',
  sitzungsunterbrechung*, (ausschluss|herstellung|wiederherstellung) der (öffentlichkeit|nichtöffentlichkeit),
  öffentlichkeit … (ausgeschlossen|auszuschließen|wiederhergestellt|hergestellt),
  (schluss|ende|schließung) der (debatte|aussprache|rednerliste|redeliste|beratung), rederecht, redezeit*,
  auf (namentliche|geheime|getrennte|sofortige) (abstimmung|wahl), gäste … (zugelassen|zuzulassen),
  zulassung (von|der) gäste*,
  '(nichtöffentlich*|nicht öffentlich*|nicht-öffentlich*) [sitzung|teil] zu (behandeln|beraten)']
besides: [(beschlussvorschlag|vorlage|satzung) … (beschlossen|zugestimmt|angenommen)]
formalities: [(tagesordnungspunkte*|tops) … (vorzuziehen|vorgezogen|tauschen|getauscht),
  '<approve> [über] [der|des|die|das|von] [*] [*] <minutes>', <minutes> … <approved>,
  '<minutes> (der|des|vom|über|zur|von) … (*sitzung|*versammlung|#) … <approved>',
  <minutes> (der|des|über die|zur) (letzten|letzte|vorigen|vergangenen|vorherigen),
  '(einwände|einwendungen) (gegen|zur|zum) [die|das] (<minutes>|<agenda>)', 'stimmt (der|dem) [*] (<minutes>|<agenda>)',
  '<approve> [über] [der|die] [*] <agenda>', <agenda> … (<approved>|geändert|erweitert|ergänzt),
  '(wahl|bestimmung|bestellung|ernennung) [der|des|eines|einer|von] [*] [*] <officer>', (als|zum|zur|zu) <officer>,
  <officer> (übernimmt|wird|ist), (übernimmt|führt) (die|das) (<officer>|protokoll), beschlussfähigkeit,
  (ordnungsgemäß*|ordnungsgemäss*|fristgerecht*) (ladung|einladung|einberufung|eingeladen|geladen|einberufen),
  (auf|in|von) (die|der) <agenda> … (aufgenommen|aufzunehmen|gesetzt|abgesetzt|abzusetzen|genommen),
  (auf|in|von) (die|der) <agenda> (aufgenommen|aufzunehmen|gesetzt|abgesetzt|abzusetzen|genommen),
  (änderung*|erweiterung|ergänzung) (der|zur) <agenda>,
  'nächste [*] (*sitzung|treffen|*versammlung) (findet|ist|wird|am|soll)', termin (der|für die|des) nächste*,
  (sitzungstermine|sitzungskalender*|sitzungsplan*), '(übernimmt|übernahm) [*] [*] (die|das) (<officer>|protokoll)',
  <minutes> vom, '(verlesen|verlesung|mitunterzeichnung) (des|der) [*] <minutes>', '<minutes> [*] bestätigen',
  tagesordnungsänderung*, beschlussfähig]
business: ['*haushalt*', jahresrechnung*, jahresabschluss*, kassenbericht*, entlastung, budget*, agenda 21,
  <agenda> (der|für die) (nächsten|nächste|kommenden|mitgliederversammlung), (in|auf|bis zur) (die|der) nächste*,
  bekanntgabe, gemeindewahl*, kommunalwahl*, satzung*,
  (laut|dieser|im|ins|zu|anlage zur|anlage zum|bestandteil der|bestandteil des) <minutes>, beigefügt*, beiliegend*,
  zur tagesordnung über*]
topics: [<minutes>, <agenda>, <officer>, formalia, formalien, regularien, eröffnung, begrüßung, begrüssung,
  nächste* (*sitzung|termin|treffen), protokollkontrolle, protokollgenehmigung, formalitäten]
fillers: [<approve>, '*sitzung*', '*versammlung*', treffen*, wahl, letzte*, vorige*, vergangene*, vorherige*,
  öffentliche*, nichtöffentliche*, ordentliche*, teil*, termin*, kontrolle, anträge, änderungsanträge, sowie, '*rat*',
  '*ausschuss*']
lists: [(alle|sämtliche|folgenden) (tagesordnungspunkte|punkte|vorlagen)]
amendments: [änderungsantr*, abänderungsantr*, ergänzungsantr*, zusatzantr*, gegenantr*]
amended: [(mit|einschließlich|inklusive|inkl.|berücksichtigung|fassung) … (änderungsantr*|ergänzungsantr*|zusatzantr*),
  geänderte* (fassung|form|antrag|beschlussvorschlag), änderungsantr* zur (satzung|beitragsordnung)]
statutes: [satzungsänderung*, statuten*, vereinssatzung*]
readings:
  - later: ['(zweite*|2.|dritte*|3.) lesung (findet|erfolgt|folgt|soll)', '(zweite*|2.|dritte*|3.) lesung … (angesetzt|festgesetzt|terminiert|vorgesehen)',
      '(in|zur) [die] (zweite*|2.) lesung (verwiesen|überwiesen)']
  - final: [schlussabstimmung, (verzicht*|verzichtet) … lesung, (erster|erste|1.) und (zweiter|zweite|2.) lesung]
  - third: [(dritte*|3.) lesung]
  - second: [(zweite*|2.) lesung]
  - first: [(erste*|1.) lesung]
