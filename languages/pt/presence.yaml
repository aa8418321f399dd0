# Portuguese: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '(ponto|pontos|item|itens) [n.º|nº] #'
absences:
  - other: [falta de]
  - partial: [justific* o atraso]
  - excused: ['justific* [a|as] [sua|suas] (falta*|ausência*)', (falta*|ausência*|ausente*) justificad*,
      (faltou|faltaram) (justificadamente|por motivo*),
      não (pôde|pode|puderam|podem) (comparecer|estar presente*|participar)]
  - absent: [ausente*, (faltou|faltaram), (a|as) ausência*, não (compareceu|compareceram),
      não (estava|estavam|esteve|estiveram) presente*]
attending: [particip*, comparec*, presentes, assist*, veio, vieram]
away: [doente*, de (férias|licença), em (viagem|férias)]
absence: []
absentee: [ausência (de|do|da)]
displaced: [em substituição (de|do|da), no lugar (de|do|da)]
auxiliaries: [pôde, puderam, pode, podem, esteve, estiveram, estava, estavam, está, estão, estar, a, à, da, de, ambos, hoje]
without: [sem, salvo, exceto, excepto, (exceção|excepção) (de|do|da|dos|das), nenhum (de|dos)]
alongWith: [juntamente com, assim como, ou, nem]
but: [mas, embora]
besides: [com, sem]
likewise: [assim como, tal como, igualmente, a saber, tampouco]
representedBy: [(representad*|substituíd*) (por|pelo|pela)]
onBehalf: [de, do, da, dos, das]
insteadOf: []
proxies: [procurador, representado por]
visitors: [polícia]
titles: [ver., vers., verª, verª., ver.ª]
couples: ['(sr|sr.|senhor) (e|&) (sra|sra.|senhora)']
sentBy: [representando]
councillors: []
singleItems: ['(nos|durante os|para os) (pontos|itens) #',
  (neste|nesse|durante este|para este|deste) (ponto|item|assunto),
  '(no|durante o|para o) (ponto|item) #', parte da (reunião|sessão)]
resumed: [retomad*, reabert*, reiniciad*, continuação da (reunião|sessão), segundo dia]
changes:
  - departure: ['{name} (saiu da|abandonou a|deixou a) (reunião|sessão) (durante o|no) <item>']
  - absence: ['{name} (esteve|estava|estiveram) ausente* (no|nos|durante o|durante os) <item>',
      '{name} (esteve|estava|estiveram) ausente* neste ponto',
      '{name} não (esteve|estava|estiveram) presente* (no|nos) <item>']
  - attended: ['{name} (só|apenas) (esteve presente|participou) (no|nos) <item>']
  - missed: ['{name} não (participou|participaram|tomou parte) (no|nos) <item>']
turns:
  - recusal: [impedid*, impedimento, conflito de interesse*]
  - arrival: ['desde o ponto #']
  - departure: ['até o (ponto|item) #']
returns: [regress*, reentr*, voltou, voltaram, retorn*]
attendedFor: ['[presente] [só|apenas] (no|nos|para o|para os|do|dos|durante o|durante os)', só, apenas]
itemWords: [(ponto|pontos) (n.º|nº)]
inPerson: [presencial, presencialmente]
sitting: [(é|fica) (compost*|constituíd*)]
interests: [escusa]
standingOffices: [president*, secretári*]
