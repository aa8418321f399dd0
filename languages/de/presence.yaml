# German: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '[dem|den] (top|tops|punkt*|tagesordnungspunkt*|traktand*) #'
absences:
  - other: [entschuldig* sich (für|bei|dafür)]
  - partial: [entschuldig* … verspätung]
  - excused: [entschuldigt, entschuldigte, entschuldigung*,
      (hat|haben|hatte|hatten|lässt|lassen|ließ|ließen) sich … entschuldig*,
      (ist|sind|war|waren) … (entschuldigt|verhindert), (fehlt|fehlen|fehlte|fehlten) … entschuldigt, verhindert,
      '(kann|können|konnte|konnten) … nicht [an der sitzung] (teilnehmen|anwesend sein|zugegen sein|erscheinen|kommen)',
      (hat|haben|hatte|hatten) abgesagt, beurlaubt]
  - absent: [abwesend, unentschuldigt, nicht (anwesend|erschienen), es (fehlen|fehlten|fehlte), (zu den|unter den|die) abwesenden,
      gefehlt (hat|haben)]
attending: [teil, teilnehmen, teilgenommen, zugegen, erschien*, erscheinen, gekommen, kam, kamen, kommen, dabei,
  beiwohnen]
away: [gehindert, abmelden, abgemeldet, fehlten, fehlen, fehlend, gefehlt, fern, ferngeblieben, verreist, auf (dienstreise|kur)]
absence: [abwesenheit]
absentee: [(abwesenheit|fernbleiben|fehlen|verhinderung) (von|des|der),
  (den|die|der|des) (abwesend|verhindert|erkrankt|entschuldigt)(e|en)]
displaced: [anstelle, an stelle, (vertretung|vertreter|vertreterin|ersatz) (für|von)]
auxiliaries: [war, waren, ist, konnte, konnten, kann, können, nahm, nahmen, nimmt, nehmen, sein, blieb, blieben, bleibt, leider,
  beide, alle, heute, heutigen, dieser, diesmal, wegen]
without: [ohne, außer, ausser, ausnahme (von|des|der), bis auf, ausgenommen]
alongWith: [sowohl, zusammen mit, als auch, wie auch, ebenso wie, oder, noch]
but: [aber, jedoch, während]
besides: [bei, mit, ohne]
likewise: [ebenso, ebenfalls, nämlich, desgleichen]
representedBy: [vertreten (durch|von), vertretung durch, vertr. (durch|d.)]
onBehalf: [von, vom]
insteadOf: [f.]
proxies: [vollmacht an, bevollmächtigte*, vertreten durch]
visitors: [polizei*]
titles: []
couples: ['(herr|herrn|hr.) (und|u.|&) (frau|fr.)']
sentBy: [vom]
councillors: []
singleItems: ['(bei|zu|für|während) [den] (tops|top|punkten|tagesordnungspunkten|traktanden) #',
  (bei|zu|für|während) (diesem|diesen|dieses) (tagesordnungspunkt*|punkt*|top|traktandum*),
  '(bei|zu|für|während) (top|tagesordnungspunkt|punkt|traktandum) #', (während|bei) der (beratung|behandlung),
  zeitweise]
resumed: [fortsetzung der sitzung, fortgesetzt, fortgeführt,
  (wieder aufgenommen|wiederaufgenommen|wieder eröffnet|wiedereröffnet), wiederaufnahme der sitzung,
  zweite* (tag|sitzungstag), 2. sitzungstag]
changes:
  - departure: ['{name} (verlässt|verließ|verliess) die sitzung (während|bei) <item>']
  - absence: ['{name} (ist|war|sind|waren) (bei|zu|während|für) <item> … (abwesend|nicht anwesend|entschuldigt)',
      '{name} (fehlt|fehlte|fehlen|fehlten) (bei|zu|während) (<item>|diesem (punkt|top|tagesordnungspunkt))']
  - attended: ['{name} (ist|war|nimmt|nahm) nur (bei|zu|an) <item> … (anwesend|teil)']
  - missed: ['{name} (nimmt|nahm|nehmen|nahmen) (an|bei|zu) <item> … nicht teil',
      '{name} (ist|war|erklärt sich|erklärte sich) [für] befangen und (verlässt|verließ|verliess)']
  - recusal: ['{name} (ist|war|erklärt sich|erklärte sich) (bei|zu|für) <item> … befangen',
      '{name} (ist|war) … wegen befangenheit … ausgeschlossen',
      '{name} (ist|war) (bei|zu|für) <item> … wegen befangenheit']
  - arrival: ['{name} (betritt|betrat) [wieder] den (sitzungssaal|sitzungsraum|raum|saal)']
turns:
  - recusal: [befangen*, ausstand]
  - absence: [ohne]
  - arrival: ['ab tagesordnungspunkt #']
  - departure: ['bis [zum|zu] (top|punkt|tagesordnungspunkt) #']
returns: [(kehrt|kehrte|kehren|kehrten|kommt|kam) … zurück, (nimmt|nahm|nehmen|nahmen|betritt|betrat) … wieder,
  (ist|war) … wieder … (anwesend|da|zugegen)]
attendedFor: ['[anwesend] [nur] (zu|bei|für|während|von) [den|dem]', nur]
itemWords: [pkt., top (ö|n)]
inPerson: [in präsenz, persönlich, vor ort]
sitting: [besteht … aus, setzt sich … zusammen, (bleiben|bleibt) im amt]
interests: [mitwirkungsverbot*, ausschließungsgr*, persönlich* beteilig*, interessenkonflikt*, sonderinteresse*, widerstreit*]
standingOffices: [vorsitz*, schriftführ*]
