# Dutch: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (goedkeur*|vaststel*|keurt|stelt|aanneming)
  approved: (goedgekeurd|vastgesteld|aangenomen|gearresteerd|goedkeuren|goedkeuring|vaststellen|vaststelling|akkoord)
  minutes: (notulen|conceptnotulen|besluitenlijst*|zittingsverslag*|conceptverslag*|vergaderverslag*)
  officer: (notulist*|stemopnemer*|stembureau|stemcommissie|dagvoorzitter*|technisch voorzitter|vergadervoorzitter)
conduct: ['(vergadering|zitting) [wordt|werd|is] … (gesloten|geschorst|heropend)',
  (sluit|schorst|heropent|schorsing van) de (vergadering|zitting|beraadslaging*),
  (vergadering|zitting) te (schorsen|sluiten), (besloten|geheime) (zitting|vergadering) (te|over te),
  (in beslotenheid|achter gesloten deuren) te, deuren te sluiten, ordevoorstel*, voorstel van orde,
  (sluiting|sluiten) van de beraadslaging*, spreekrecht, (toevoeg*|agender*) … (hoogdringend*|spoedeisend*)]
besides: [(voorstel|raadsvoorstel) … (aangenomen|vastgesteld)]
formalities: ['<approve> [van] [de|het] [*] <minutes>', <minutes> … <approved>,
  <minutes> van … *vergadering … <approved>, '(<minutes>|verslag) [van] [de|het] (vorige|laatste|voorgaande)',
  '<approve> [van] [het] verslag [van] [de] (*vergadering|zitting|alv)',
  verslag van de (*vergadering|zitting|alv) … <approved>, 'verslag van # … <approved>',
  '<approve> [van] [de] (agenda|dagorde)', '(agenda|dagorde) [wordt|is|werd] [*] [*] <approved>',
  '(benoeming|aanwijzing|aanstelling|verkiezing|instelling) [van] [de|het|een] <officer>', (als|tot) <officer>,
  voorzitter van (de|deze) vergadering, quorum (is|wordt|aanwezig),
  (aan|van|op) de (agenda|dagorde) (toegevoegd|toe te voegen|afgevoerd|af te voeren|gehaald|te halen),
  (toegevoegd aan|afgevoerd van) de (agenda|dagorde), 'volgende [*] *vergadering (is|wordt|vindt|zal|op)',
  'datum [van de] volgende *vergadering', (vergaderschema*|vergaderdata|vergaderkalender*|vergaderrooster*)]
business: [begroting*, jaarrekening*, jaarverslag*, financ*, decharge,
  (agenda|dagorde|agendapunten) … (algemene|buitengewone) vergadering,
  (algemene|buitengewone) … (agenda|dagorde|mandaat), (naar|tot|in|op|voor) de volgende, (in|bij) de <minutes>]
topics: [<minutes>, agenda, dagorde, <officer>, opening, sluiting, quorum, volgende *vergadering, verslag *vergadering,
  vorig* verslag]
fillers: [<approve>, '*vergadering*', '*zitting*', alv, vorige, laatste, voorgaande, openbare, besloten, concept, datum,
  d.d., gehouden, welkom, '*raad', actielijst, keer]
lists: [(alle|volgende|bovenstaande) (agendapunten|voorstellen|stukken)]
amendments: [amendement*, subamendement*, tegenvoorstel*, wijzigingsvoorstel*]
amended: [(met|inclusief|inbegrip|inachtneming) … amendement*, geamendeerd*]
statutes: [statuten*, huishoudelijk reglement]
readings:
  - later: [tweede lezing (volgt|vindt|zal), tweede lezing … (gepland|geagendeerd)]
  - final: [definitie*]
  - second: [tweede lezing]
  - first: [eerste lezing]
