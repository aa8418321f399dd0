# Swedish: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (*förslaget|yrkandet|motionen)
  thus: '[därmed|därför|således|alltså|därefter]'
rulings:
  - unseconded: [<motion> (fick|vann) (inget|inte) (stöd|understöd|gehör), ingen understödde, brist på understöd,
      '(förföll|föll) … (utan|i brist på) (stöd|understöd)']
  - short: ['(samlade|vann|kunde) <thus> (inte|ingen) [samla|få] majoritet',
      (fick|uppnådde|nådde|erhöll) <thus> (inte|ej) … majoritet*, majoritet* … (uppnåddes|nåddes) (inte|ej),
      majoritet* (inte|ej) uppnåddes]
  - casting-against: [utslagsröst* (mot|emot|för avslag), föll … utslagsröst]
  - lost: [majoritet* (röstade|röstar) (emot|mot|nej till) att, (vann|vinner|fick|får) (inte|ej|inget) bifall,
      <motion> (om|att) … (föll|vann inte|fick inte stöd), <motion> <thus> (föll|faller|röstades ned|röstades ner),
      <motion> (antogs|bifölls|godkändes) <thus> (inte|ej), (föll|faller) <motion>, <motion> (har|hade) <thus> fallit]
  - withdrawn: [(drog|drar) tillbaka sitt (*förslag|*yrkande), (återtog|återtar) sitt (*förslag|*yrkande),
      <motion> (drogs <thus> tillbaka|återtogs)]
  - casting-for: [utslagsröst* … (bifölls|antogs|godkändes), utslagsröst* för]
thresholds:
  - 2/3: [(erforderliga|kräver|krävs) (två tredjedelar|2/3), '(två tredjedel*|2/3) [-] (majoritet)']
  - 3/4: [(erforderliga|kräver|krävs) (tre fjärdedelar|3/4), '(tre fjärdedel*|3/4) [-] (majoritet)']
amendments: [ändringsförslag*, ändringsyrkande*, tilläggsyrkande*, motförslag*]
substitutes: [motförslag*, alternativt förslag]
mainMotions: [huvudförslag*, grundförslag*, (ursprungliga|liggande) förslag*]
reconsidering: [ompröv*, ny omröstning]
shortSubject: förslaget
longSubjects: ['[*] [*] (*förslag|*förslaget|yrkande|yrkandet|motionen) (om|att|från|till)']
carriedVerbs: [bifölls, antogs, godkändes]
clauses: [eftersom, då, när, sedan, (och|men) (det|den|ett|en)]
conditions: [ifall, såvida]
negations: [inte, ej, aldrig]
operative: [ska, skall, får, ges, '*as', '*s (till|med|enligt|från|in|ut|av|på)',
  (vi|*nämnden|*styrelsen|*fullmäktige|*utskottet|mötet) (*ar|*er)]
operativeOpenings: [att, ja, ok, '* [*] (*ar|*er)']
itemWords: [punkt, punkterna, ärende, ärendena, '§§', '§']
through: [t.o.m., till och med, till]
except: [utom, förutom, med undantag (av|för)]
consentLists: [en bloc, i klump, ärenden utan debatt]
pulled: [separat, lyftes ut, utgick]
disagreement: [oenig*, delade meningar]
addressed: ['(*styrelsen|*nämnden|*utskottet) föreslår [att] (*fullmäktige|*styrelsen)']
past: ['*des', antogs, bifölls, beslutade]
grounds:
  - rejected: [avvis*, avsl*, avslog*, avstyrk*, '*neka*', förkast*, föll, fall*, nedröst*, ingen, inga, nej, icke, ej,
      mot, emot, utan, ogill*]
  - withdrawn: [dra*, drog*, åter*, tillbaka, utg*, '*fall*', '*föll', avskr*, stry*, strök*, struk*, dagordning*]
  - postponed: [bordl*, '*skjut*', '*sköt*', '*vakta*', vänt*, vila*, nästa, senare, kommande, igen, ny, nytt, flytt*,
      ajourn*, anstå*, '*hänskj*']
  - elected: ['*val*', '*välj*', utse*, utsåg*, utnämn*, förordn*, konstitu*, '*ordförande*', '*justera*', sekreter*,
      '*revisor*', '*suppleant*', ersätt*, ledam*]
procedural: [streck i debatten, ordningsfråga*, (yrkande*|förslag*) om (ajournering|votering|sluten omröstning)]
effects:
  - postponed: [att (bordlägga|uppskjuta|skjuta upp)]
  - rejected: [att (avslå|avvisa)]
  - recommended: [att (rekommendera|tillstyrka)]
  - referred: [att (remittera|hänskjuta)]
unopposed: [(inget|intet) att (erinra|invända), (inga|ingen) (invändning*|erinran)]
