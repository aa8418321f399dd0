# German: earlier handling, referrals and tasks. Keys: extractors/languages/word-lists/handling-words.ts.
history:
  - body: [gremium, ausschuss, beratungsgremium, beratungsfolge, behandelt in, organ]
  - date: [datum, sitzungsdatum, sitzungstermin, termin, sitzung vom, behandelt am]
  - number: [top, tagesordnungspunkt, punkt, beschluss-nr., beschluss nr., traktandum]
referred: [
  '(verwiesen|überwiesen|verwiesen wird|überwiesen wird|weitergeleitet|zurückverwiesen|abgegeben) an [den|die|das]',
  an (den|die|das) … (verwiesen|überwiesen|weitergeleitet|zurückverwiesen|gegeben),
  (verweist|überweist|leitet) … an (den|die|das),
  zur (beratung|weiteren beratung|entscheidung|beschlussfassung|vorberatung|kenntnis) an (den|die|das),
  zur (beratung|behandlung|weiteren beratung) (in den|in die|im|in der),
  (wird|soll) (im|in der|in den|vom|von der) … (beraten|behandelt), empfiehlt (dem|der|den),
  rückverweisung an (den|die|das)]
dateLinks: [am, vom, in der sitzung am, in seiner sitzung am, in ihrer sitzung am, in der sitzung vom, bis zum,
  zur sitzung am, auf den, sitzung am]
actions:
  - text: [aufgabe, maßnahme, massnahme, to do, to-do, todo, was, arbeitsauftrag, auftrag, aktion, tätigkeit, aufgaben]
  - responsible: [verantwortlich, verantwortliche, zuständig, wer, verantw., erledigung durch, zuständigkeit, durch,
      federführung, bearbeiter]
  - deadline: [termin, frist, bis, bis wann, wann, fällig, deadline, zu erledigen bis, erledigt bis, datum]
tasked: [wird gebeten, werden gebeten, wurde gebeten, wurden gebeten, wird beauftragt, werden beauftragt,
  wurde beauftragt, wurden beauftragt, wird aufgefordert, werden aufgefordert, erhält den auftrag, erklärt sich bereit,
  erklärte sich bereit, sagt zu, sagte zu, soll klären, soll prüfen, ist aufgefordert, sind aufgefordert,
  wird dies klären, übernimmt die aufgabe]
taken: [klärt, prüft, kümmert sich, erstellt, übernimmt, besorgt, organisiert, kontaktiert, nimmt kontakt, fragt nach,
  fragt an, schreibt an, lädt ein, informiert die, holt angebote ein, holt ein angebot, stimmt sich ab, recherchiert,
  bereitet vor, aktualisiert, schickt, verschickt, bestellt]
assigning: [soll, sollen, wird, werden]
nobody: [es, die sache, das thema, der punkt, dieser punkt, der antrag, das, dies, dieses, man, wir, ich, alle, wenn,
  falls, wer, sie, er, was, daher]
deadlines: [bis, bis zum, bis spätestens, spätestens, spätestens bis, frist, vor dem, bis ende, termin]
