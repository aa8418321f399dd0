# Norwegian: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(sak|sakene|saka|punkt*|pkt.|ps) [nr.] #'
absences:
  - partial: [meld* forsinke*]
  - excused: [forfall, avbud, forhindret, forhindra,
      'kunne [dessverre] (ikke|ikkje) (møte|delta|komme|kome|stille|være til stede|være tilstede|vere til stades)',
      hadde (ikke|ikkje) (anledning|høve) til å (møte|delta|komme), sykmeldt, sykemeldt,
      (hadde|fikk|har|fekk) permisjon]
  - absent: ['[blant de] fraværende', '[blant dei] fråverande',
      'uten [å melde|meldt] forfall', '(uteble|uteblitt) [uten forfall]',
      (ikke|ikkje) (til stede|tilstede|til stades|møtt), møtte (ikke|ikkje), 'deltok ikke [på|i] møtet', som ikke møtte,
      (fraværet|fravær) (omfattet|gjaldt)]
attending: [delta*, deltok, møte, kom, komme, stilte, stille, 'var [ikke] med', være med, 'dukket [ikke] opp']
away: [bortreist*, syke, sjuke, manglet, mangla, i utlandet, på (reise|kurs)]
absence: [fravær, fråvær]
absentee: [fravær av]
displaced: [i stedet for, (vara|varamedlem|vararepresentant) for]
auxiliaries: [kunne, hadde, hatt, vært, anledning, mulighet, dessverre, begge, alle, heller, i, dag, dagens, kveld, kveldens, denne,
  gangen, møtte]
without: [uten, utan, unntatt, unntak av, bortsett fra, utenom, ingen av]
alongWith: [sammen med, så vel som, eller]
but: [men, mens]
besides: [med, uten]
likewise: [i likhet med, likeså, det samme, nemlig, heller ikke]
representedBy: [(representert|erstattet) (ved|av)]
onBehalf: [fra, frå, for, på vegne av]
insteadOf: []
proxies: [fullmakt til, fullmektig]
visitors: [politikontakt*]
titles: []
couples: ['(herr|hr|hr.) (og|&) fru']
sentBy: [fra, frå]
councillors: []
singleItems: ['(under|ved|i|for) [behandlingen av|behandling av] (sakene|punktene) #',
  '(under|ved|i|for) [behandlingen av|behandling av] (denne|dette) (sak|saken|saka|punkt|punktet)',
  '(under|ved|i|for) [behandlingen av|behandling av] (saken|saka|sak #|punkt #)', deler av møtet]
resumed: [gjenoppt*, 'møtet [ble] (fortsatte|fortsatt|fortsetter|satt igjen)', møtet settes igjen,
  andre (dag|møtedag), dag 2]
changes:
  - departure: ['{name} (forlot|forlét) møtet under [behandlingen av|behandling av] <item>']
  - absence: ['{name} (var|er) (fraværende|fråverande|ikke til stede|ikke tilstede) (under|ved|i) [behandlingen av|behandling av] (<item>|denne saken|saken)',
      '{name} hadde (forfall|permisjon) (i|til|under) <item>']
  - attended: ['{name} (deltok|møtte|var til stede) (bare|kun|berre) (i|under|ved|til) <item>']
  - missed: ['{name} (var|er|ble|erklærte seg|ble erklært|ble kjent) (inhabil*|ugild*) … og (forlot|fratrådte|gikk)']
  - arrival: ['{name} tiltrer']
turns:
  - recusal: [inhabil*, ugild*]
  - departure: ['(til|inntil|fram til|frem til) (sak|punkt|pkt.) #']
returns: [(kom|kommer|vendte) (tilbake|attende), gjeninntrådte,
  '(tiltrådte|tiltrer|deltok|[kom|trådte] inn|[tok] sete) [møtet] igjen']
attendedFor: ['[deltok|møtte|til stede|tilstede] [bare|kun] (under|i|ved|til)', bare, kun]
itemWords: [saker, saka, sak nr., ps]
inPerson: [fysisk, personlig, fysisk oppmøte]
sitting: [består … av, (er|var) … sammensatt, ikke på valg]
interests: [habilitet*, interessekonflikt*]
standingOffices: [sekretær, leder]
