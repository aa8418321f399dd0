# Portuguese: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (proposta|moção|emenda)
  thus: '[assim|portanto]'
rulings:
  - unseconded: [<motion> não foi (secundada|apoiada), ninguém (secundou|apoiou),
      <motion> não (teve|obteve|recebeu) apoio, por falta de (apoio|apoiamento)]
  - short: ['não [foi|se|tendo] (obt*|alcanç*|ating*|reun*) … (maioria|dois terços)',
      maioria … não foi (atingida|alcançada|obtida)]
  - casting-against: [voto de (qualidade|minerva|desempate) … contra]
  - lost: [maioria (vota|votou) contra, <motion> (foi|é|ficou) <thus> (rejeitada|reprovada|chumbada),
      <motion> (caiu|não passou)]
  - withdrawn: [<motion> foi retirada]
  - casting-for: [voto de (qualidade|minerva|desempate) … a favor]
thresholds:
  - 2/3: [(exige|necessários) (dois terços|2/3), maioria de (dois terços|2/3)]
  - 3/4: [(exige|necessários) (três quartos|3/4), maioria de (três quartos|3/4)]
amendments: [emenda*, contraproposta, proposta de alteração]
substitutes: [contraproposta, substitutivo, (proposta|emenda|moção) (substitutiva|alternativa|de substituição)]
mainMotions: [(proposta|moção|projeto) (principal|original|inicial), o projeto de lei]
reconsidering: [reconsider*, nova votação]
shortSubject: a proposta
longSubjects: ['(a|uma|sua|esta) [*] (proposta|moção) (de|do|da|para|sobre|apresentada)']
carriedVerbs: ['(foi|é) aprovad*']
clauses: [porque, quando, onde, (e|mas) (o|a|os|as)]
conditions: [caso, a menos que]
negations: [não, nunca]
operative: ['*rá', '*rão', deve, fica, (*ar|*er|*ir) (o|a|os|as|ao|um|uma|que)]
operativeOpenings: [que, '*ar', '*er', '*ir']
itemWords: [ponto, pontos, item, itens]
through: [até ao, até o, ao, a, até]
except: [exceto, excepto, salvo, (com|à) exceção]
consentLists: [em bloco, votação conjunta]
pulled: [em separado, retirad*, destaque]
disagreement: [dividid*, desacordo]
addressed: [(propor|recomenda) à assembleia]
past: [foi, foram, aprovou]
grounds:
  - rejected: [rejeit*, indefer*, recus*, reprov*, chumb*, neg*, desfavor*, não, nenhum*, contra, sem]
  - withdrawn: [retir*, desist*, anul*, cancel*, ordem]
  - postponed: [adia*, suspen*, próxim*, seguinte, posterior*, pendente*, aguard*, vista*, posterg*]
  - elected: ['*eleit*', '*eleg*', '*eleiç*', nome*, design*, indic*, '*president*', secretári*, tesoureir*, represent*,
      membro*]
procedural: [ponto de ordem, questão de ordem, encerramento (do debate|da discussão)]
effects:
  - postponed: [adiar]
  - rejected: [indeferir, rejeitar]
  - recommended: [recomendar]
  - referred: [remeter (a|à|ao)]
unopposed: [(sem|nenhuma|não tem|não há|não houve) (objeção|objeções|oposição), nada a opor]
