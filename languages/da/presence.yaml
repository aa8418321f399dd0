# Danish: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(punkt*|pkt.|pkt|sag|sagerne|dagsordenspunkt*) [nr.] #'
absences:
  - other: [undskyld* for]
  - partial: [meld* forsinke*]
  - excused: [afbud, afbuddet, forfald, forhindret, forhindrede,
      'kunne [desværre] ikke (deltage|komme|møde|give møde|være til stede|være tilstede|være med)',
      havde ikke mulighed for at (deltage|komme|være til stede), afbuddene,
      fraværende (med afbud|pga*|på grund af|grundet), sygemeldt, meld* fra, (er|var) undskyldt, (har|havde) orlov]
  - absent: ['[blandt de] fraværende', uden afbud, fraværende uden afbud, '(udeblev|udeblevet|udeblevne) [uden afbud]',
      ikke (til stede|tilstede|mødt|fremmødt), mødte ikke, deltog ikke i mødet, (fraværet|fravær) omfattede]
attending: [deltog*, deltage*, mødte, møde, mødt, komme, kom, kommet, dukkede op, 'var [ikke] med', være med,
  tilstedeværelse]
away: [forhindrede, bortrejst*, syg, syge, sygdom, ferie, manglede, mangler, savnedes, barsel, indlagt, i udlandet,
  på (rejse|kursus|tjenesterejse)]
absence: [fravær]
absentee: [fravær af, (for|den|de) fraværende, (den|de) (sygemeldte|forhindrede)]
displaced: [i stedet for, (stedfortræder|suppleant) for]
auxiliaries: [kunne, havde, haft, været, mulighed, desværre, begge, alle, heller, derimod, aften, aftenens, dag, dagens, denne,
  gang, i, op, frem]
without: [uden, undtagen, undtaget, undtagelse af, bortset fra, på nær, ingen af]
alongWith: [såvel, sammen med, såvel som, som, eller, samt også, og også]
but: [men, mens]
besides: [med, uden]
likewise: [ligesom, ligeledes, det samme, nemlig, heller ikke]
representedBy: [(repræsenteret|erstattet|afløst) (ved|af)]
onBehalf: [fra, på vegne af]
insteadOf: []
proxies: [fuldmagt til, fuldmagtshaver]
visitors: [landbetjent*, politiassistent*]
titles: []
couples: ['(hr|hr.) (og|&) (fru|fr.)']
sentBy: [fra]
councillors: []
singleItems: ['(under|ved|til|for|i) [behandlingen af|behandling af] (punkterne|sagerne|pkt|punkt) #',
  '(under|ved|til|fra|for) [behandlingen af|behandling af] (dette|denne) (punkt|sag|dagsordenspunkt)',
  '(under|ved|til|for) [behandlingen af|behandling af] (punktet|sagen|sagens behandling|punkt #|pkt. #|sag #)',
  en del af mødet]
resumed: [genoptag*, genoptog*, 'mødet [blev] (fortsat|fortsatte|fortsætter|fortsættes)', anden (dag|mødedag), dag 2]
changes:
  - departure: ['{name} (forlod|forlader) mødet under [behandlingen af|behandling af] <item>']
  - absence: ['{name} (var|er) (fraværende|ikke til stede|ikke tilstede) (under|ved|til|i) [behandlingen af|behandling af] (<item>|dette punkt|punktet)',
      '{name} (havde|meldte) afbud til <item>']
  - attended: ['{name} (deltog|var til stede|var tilstede) kun (i|under|ved|til) <item>']
  - missed: ['{name} (var|er|erklærede sig|blev erklæret) inhabil* … og (forlod|forlader|deltog ikke)']
turns:
  - recusal: [inhabil*]
  - departure: ['(til|indtil|frem til) (punkt|pkt.|pkt|sag) #']
returns: [(kom|kommer|vendte|vender) tilbage, (var|er) tilbage, genindtrådte, genindtræder,
  '(indtrådte|indtræder|deltog|deltager|[kom|trådte] ind|ankom) [i mødet] igen']
attendedFor: ['[deltog|deltager|til stede|tilstede] [kun] (under|i|ved|til)', kun]
itemWords: [punkter, sag nr., punkt nr.]
inPerson: [fysisk, personligt, fysisk fremmøde]
sitting: [består … af, (ser|så) … således ud, (er|var) … sammensat, ikke på valg]
interests: [habilitet*, interessekonflikt*, personlig* interesse*]
standingOffices: [sekretær]
