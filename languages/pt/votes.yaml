# Portuguese: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  voices: (voto|votos)
motions: []
moving: []
dropped: [(retirou|retiraram) (a|a sua) (moção|proposta)]
unvoted: [sem votação, não houve votação, não foi (votado|votada), não foi (submetido|submetida) a votação]
noMotions: []
moverBefore: [apresentou a proposta, propôs, apresentou a moção, subscreveu a proposta]
moverAfter: [proposta subscrita por, proposta subscrita pelo, proposta subscrita pela, proposta apresentada por,
  proposta apresentada pelo, proposta apresentada pela, moção apresentada por, apresentada pelo grupo municipal,
  proposta de, proposto por, proposta por, de autoria de, de autoria do vereador, da autoria de, autoria]
seconderBefore: []
seconderAfter: [secundada por, secundado por, apoiada por, subscrita também por]
proposals: [(a|esta) (proposta|moção|emenda)]
agents: [por, pelo, pela, de]
pairAfter: []
firstPerson: [proponho]
results: []
carried: []
verdicts: []
beside:
  - fail: ['(rejeitad*|reprovad*|chumbad*) [por|com]', (proposta|moção|emenda) … (rejeitad*|reprovad*), reprovad*]
  - tied: [empate, empatad*]
  - pass: [unanimidade, unanimemente, unânime, '(por|com) maioria [absoluta|simples|de votos|qualificada]',
      por aclamação, '(aprovad*|aprovou|aprovar) [,] (por|com) …', 'com # votos', 'por # votos',
      com os votos (a favor|favoráveis), com o voto (favorável|a favor|de qualidade), '* votos (a favor|favoráveis)',
      'deliberou, com (a|as) abstenç*', com (a abstenção|as abstenções|o voto contra|os votos contra) d*,
      por escrutínio secreto]
held: [votos (a favor|favoráveis|contra), voto (a favor|contra|favorável),
  (votou|votaram) (a favor|contra|favoravelmente), '(colocad*|post*|submetid*) [a|à|em] votação', abstenç*,
  resultado da votação, escrutínio secreto, (votação|voto) (nominal|secret*|por escrutínio), absteve-se, abstiveram-se,
  votos em branco]
tallyLeads: [votação, resultado da votação, resultado, com o seguinte resultado, com a seguinte votação, votos,
  feita a votação, escrutínio, obteve o seguinte, votaram a favor, votaram contra, abstiveram-se,
  com a votação seguinte, efetuada a votação]
majorities:
  - casting-vote: [voto de qualidade, voto de minerva, voto de desempate]
  - qualified: [maioria (qualificada|absoluta|de dois terços|de 2/3), dois terços, '2/3']
  - unanimous: [unanimidade, unanimemente, unânime, aclamação]
  - majority: ['maioria [simples|de votos|dos presentes]', por maioria]
methods:
  - secret-ballot: [escrutínio secreto, votação secreta, voto secreto, votação por escrutínio]
  - roll-call: [votação nominal, nominalmente, chamada nominal, voto nominal]
  - show-of-hands: [braço no ar, braços no ar, mão no ar, mãos levantadas, votação simbólica, levantar de mãos]
  - electronic: [votação eletrónica, votação eletrônica, voto eletrónico, painel eletrônico]
  - voice: [aclamação]
  - written: [por escrito, voto por correspondência, por correspondência]
counts: ['(aprovad*|rejeitad*) por {won} x {lost}',
  '(aprovad*|rejeitad*|votação) (por|:) {tally}', '(por|com) {won} (voto|votos) (a|contra) {lost}',
  '(a abstenção|abstenção) de {abstain} (vereador*|membro*|deputad*|eleito*|conselheir*|associad*|sócio*)',
  '{yes} <voices> (a favor|favoráveis|sim) [*|do *|da *|dos *] [*] [,|e|;] {no} <voices> (contra|não) [[,|e|;] {abstain} abst*]',
  '{yes} <voices> (a favor|favoráveis|favorável|sim) [*|do *|da *|dos *] [*] [,|e|;] {abstain} (abst*|votos em branco)',
  '{yes} <voices> (a favor|favoráveis|favorável|sim)', '{no} <voices> (contra|não|desfavoráveis|contrários)',
  '{no} (contrário|contrários)', 'unanimidade [dos|das|de] {yes} [*] [*] (presentes|membros|vereadores|votantes)',
  '{abstain} abstenç*', '{abstain} abstenções', '{abstain} abstenção', '{abstain} <voices> em branco',
  '[votos] a favor [:|-] {yes}', '[votos] contra [:|-] {no}', 'abstenç* [:|-] {abstain}',
  '{yes} a favor[,] [e] {no} contra', '{yes} a favor', '{no} contra', 'por {yes} <voices> contra {no}']
counters: [voto, votos, membros, vereadores, deputados, votaram]
versus: [a, x, contra]
subjectLeads: [a, à, ao, para]
unlisted: [(assembleia|assembléia) (geral|de condóminos), congresso, 'procuraç*', por correspondência, permilagem, votos ponderados,
  'acionista*', 'accionista*', (lista|livro) de presença*, e outros,
  '{number} [*] (membros|sócios|associados|presentes|pessoas|moradores|condóminos|condôminos|delegados|votos)']
proxies: ['procuraç*']
totals: [presentes, votantes, total]
noCounts: ['{yes} votos (necessários|válidos|expressos|entrados)', '{no} contra (a|o|os|as)', 'a {abstain} abst*',
  'as {abstain} abst*']
shares: ['(obteve|obtém|obtiveram|recebeu|receberam) # voto*', '(eleito|eleita) (com|por) # voto*']
headings: [votação*, resultado da votação, votações]
voterLeads:
  - no: [(votaram|votou) contra, '(votos|voto) contra[,] (de|do|da|dos|das)',
      '(voto|votos) (contrário|contrários|desfavorável|desfavoráveis|vencido|vencidos)[,] (de|do|da|dos|das)',
      (vencido|vencida|vencidos|vencidas) (o|a|os|as), (votou|votaram) (contrariamente|contrário|contrários)]
  - yes: [(votaram|votou) a favor, '(votos|voto) (a favor|favorável|favoráveis)[,] (de|do|da|dos|das)']
  - abstain: [(abstiveram-se|absteve-se|se abstiveram|se absteve), '(abstenções|abstenção)[,] (de|do|da|dos|das)']
others: [restantes, demais, os outros]
groupLeads: [a bancada do, a bancada da, os eleitos do, os eleitos da, os eleitos pelo]
options:
  - yes: [a favor, votos a favor, voto a favor, votaram a favor, votou a favor, votos favoráveis, sim, favor,
      favoráveis, votos sim]
  - no: [contra, votos contra, voto contra, votaram contra, votou contra, não, votos não, votos desfavoráveis,
      voto contrário, votos contrários, contrários]
  - abstain: [abstenções, abstenção, abstiveram-se, absteve-se, abstenção de]
  - blank: [votos em branco, em branco, brancos, votos brancos, votos nulos, nulos]
  - absent: [ausentes, ausente, faltas]
  - not-voting: [não votaram, não votou, não participou na votação, não participaram na votação,
      não tomou parte na votação]
letters:
  - yes: ['s']
  - no: ['n']
spoken:
  - abstain: [(absteve-se|abstiveram-se|abstendo-se|se absteve)]
  - no: [(votou|votaram|votando) contra,
      '[que] (votou|votaram|vota|votam) (contra|contrariamente|contrário|contrária|contrários|vencido|vencida|vencidos)']
  - yes: [(votou|votaram|votando) (a favor|favoravelmente)]
titles: [sr, sra, srs, senhor, senhora, senhores, senhoras, dr, dra, eng, vereador, vereadora, vereadores, vereadoras,
  deputado, deputada, deputados, membros, presidente, vice, grupo, grupos, partido, bancada, os, as, do, da, dos, das,
  e, eleitos, municipal, municipais, câmara, voto, votos, ver, vers, verª, veras, dep, deps, sras, edis, conselheiros,
  conselheiras]
consent: [conjuntamente, em bloco, votação em bloco, em conjunto]
