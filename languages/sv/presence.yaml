# Swedish: absences in sentences, and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
absences:
  - partial: [anmäl* sen ankomst]
  - excused: [förhinder, återbud, förhindrad, förhindrade,
      'kunde [tyvärr] (inte|ej) (närvara|delta|deltaga|komma|vara med|vara närvarande)', hade inte möjlighet att (närvara|delta|komma),
      '(anmäl*|meddela*) [sin] frånvaro', sjukskriven]
  - absent: ['[bland de] frånvarande', uteblev,
      utan anmält förhinder, (inte|ej) närvarande, närvarade (inte|ej),
      deltog inte i mötet, frånvaron (omfattade|gällde)]
onBehalf: [från, av, för]
visitors: [kommunpolis*]
titles: []
couples: ['(herr|hr) (och|o|&) fru']
sentBy: [från]
councillors: []
