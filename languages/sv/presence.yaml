# Swedish: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(§|§§|punkt*|ärende*|paragraf*) #'
absences:
  - partial: [anmäl* sen ankomst]
  - excused: [förhinder, återbud, förhindrad, förhindrade,
      'kunde [tyvärr] (inte|ej) (närvara|delta|deltaga|komma|vara med|vara närvarande)', hade inte möjlighet att (närvara|delta|komma),
      '(anmäl*|meddela*) [sin] frånvaro', sjukskriven]
  - absent: ['[bland de] frånvarande', uteblev,
      utan anmält förhinder, (inte|ej) närvarande, närvarade (inte|ej),
      deltog inte i mötet, frånvaron (omfattade|gällde)]
attending: [delta*, deltog, närvar*, kom, komma, kommit, 'var [inte] med', vara med, 'dök [inte] upp']
away: [bortrest*, sjuka, saknades, saknas, föräldraledig*, utomlands, på (resa|tjänsteresa)]
absence: [frånvaro]
absentee: [frånvaro av]
displaced: [i stället för, istället för, ersättare för]
auxiliaries: [kunde, haft, möjlighet, tyvärr, båda, alla, heller, däremot, i, idag, dag, dagens, kväll, kvällens, denna, gång,
  sammanträdet]
without: [utan, utom, förutom, undantag (av|för), ingen av]
alongWith: [såväl, tillsammans med, såväl som, som, eller, liksom]
but: [men, medan]
besides: [med, utan]
likewise: [liksom, likaså, nämligen, inte heller]
representedBy: [(företrädd|företrädda|företräddes|företräds|representerad|representerades|ersatt|ersattes|ersätts) av]
onBehalf: [från, av, för]
insteadOf: []
proxies: [ombud, fullmakt till]
visitors: [kommunpolis*]
titles: []
couples: ['(herr|hr) (och|o|&) fru']
sentBy: [från]
councillors: []
singleItems: ['(under|vid) [behandlingen av|handläggningen av] (punkterna|ärendena|§§) #',
  '(under|vid|i|för) [behandlingen av|handläggningen av] (denna|detta|den här|det här) (punkt|punkten|paragraf|ärende|ärendet)',
  '(under|vid) [behandlingen av|handläggningen av] (ärendet|punkten|punkt #|§ #)', del av (mötet|sammanträdet)]
resumed: [återuppt*, (mötet|sammanträdet) (fortsatte|fortsätter|fortsattes), andra (dagen|sammanträdesdagen), dag 2]
changes:
  - departure: ['{name} (lämnade|lämnar) (mötet|sammanträdet) under [behandlingen av] <item>']
  - absence: ['{name} (var|är) (frånvarande|inte närvarande|ej närvarande) (under|vid|i) [behandlingen av] (<item>|denna punkt|detta ärende)']
  - attended: ['{name} (deltog|närvarade|var närvarande) (endast|bara) (i|under|vid) <item>']
  - missed: ['{name} (anmälde|anmäler) jäv … och (lämnade|lämnar|deltog inte|deltar inte)',
      '{name} (deltog|deltar) (inte|ej) (i|vid|under) <item>']
turns:
  - recusal: [jäv, jävig*]
  - arrival: ['från (§|punkt|ärende) #']
  - departure: ['(till|fram till) (§|punkt|ärende) #']
returns: [återkom, återkommer, återvände, återvänder, (kom|kommer) tillbaka, återinträd*]
attendedFor: ['[deltog|närvarande] [endast|bara] (under|i|vid)', endast, bara, tjänstgör*, tjg]
itemWords: [punkter, ärenden, paragraf*]
inPerson: [på plats, fysiskt]
sitting: [består … av]
interests: [intressekonflikt*]
standingOffices: [ordförande, sekreterare]
