# Portuguese: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [sessão, reunião, ata, ordem, dia, pauta, ponto, item, anexo, deliberação, deliberou, decidiu, aprovar,
  aprovado, aprovação, unanimidade, proposta, voto, votação, favor, contra, abstenção, apresentou, presente, informou,
  pergunta, assunto, presidente, secretário, conselho, conselheiro, membro, assembleia, associação, senhor, senhora,
  ser, sendo, ter, fazer, feito, pode, deve, dar, novo, primeiro, segundo, último, seguinte, anterior, cada, assim,
  ainda, sobre, após, todos, outros, parte, ano, hora, euros, reais, dois, três, quatro, cinco]
meetings: [reunião, sessão]
assemblies: [assembleia]
qualifiers: [ordinária, extraordinária, anual]
annual: [anual]
drafts: [rascunho, projeto, preliminar, provisória, minuta, esboço]
revisions: [corrigida, retificada, revista, definitiva, assinada, aprovada]
redactions: [anonimizada]
negations: [não]
documents: [ata]
placeholders: [mês, ano, dia, data, nome, título, inserir, aqui, modelo, ordem, pauta, ata, acta, definitiva, aprovada,
  cópia, página]
attachments: [anexo, apêndice]
agendaItems: [ponto]
folders: [documentos, arquivos, ficheiros, relatórios, convocatórias, pautas]
titles: [sr, sra, srª, senhor, senhora, dr, dra, drª, ver, verª, vers, vereador, vereadora, presidente]
particles: [da, de, do, das, dos]
offices:
  - chair=presidente
  - vice-chair=vice-presidente
  - treasurer=tesoureiro=tesoureira
  - secretary=secretário=secretária=1º-secretário=2º-secretário=1ª-secretária=2ª-secretária
presiding: [sob-a-presidência-name, presidida-name, name-declarou-aberta]
fillers: [os, de, do, da, dos, das, lda, ltda]
neutral: [geral, municipal]
bodies: [comissão, comitê, conselho, grupo]
boards: [diretoria, direção]
councils: [câmara, municipal]
joint: [conjunta]
conjunctions: [e, com, entre]
organizations: [associação, município, condomínio, freguesia]
municipalities: [município, prefeitura]
jurisdictions: [república, estado, município, prefeitura, câmara]
questions: [onde, aonde, quais, quanto, quanta, quantos, quantas, porque, porquê, quê, é, sobre, algum, alguma,
  aconteceu, decidiu, decidiram, decidido, decidida, que, quem, qual, quando, como]
derivations: [agem]
compoundParts: []
inflections: [cao=coes, sao=soes, iao=ioes, al=ais, vel=veis, m=ns]
resumed: [continuação, adiado, adiada, retomada, reapreciação, retomado, adiamento, transitado,
  pendente, página]
procedural: [aprovação, aprovar, deliberação, decisão, discussão, apreciação, votação, proposta, revisto, revista,
  alterado, alterada, relativo, relativa, assunto, ponto]
verbalEndings: [a, o, e, ar, er, ir, ação, ição, ção, ão, amento, imento, agem, ado, ada]
itemParts: [debate, discussão, intervenções, intervenção do público, votação, deliberação]
measures: [projeto de lei=projecto de lei=projeto de lei ordinária=pl, projeto de lei complementar=plc,
  projeto de resolução, projeto de decreto=projeto de decreto legislativo, regulamento]
bodyMeasures: [requerimento, resolução]
measureLeads: ['(aprovação|votação|discussão|apreciação|leitura|adiamento) [do|da|o|a]',
  '(aprova*|aprovou|rejeita*|adia*|retira*) (o|a)']
measureChanges: [altera, alterar, alteração (de|da|do), revog*]
firstReading: ['(primeira|1ª|1.ª) (leitura|discussão|votação)', '(primeiro|1º|1.º) turno']
secondReading: ['[(primeira|1ª) e] (segunda|2ª|2.ª) (leitura|discussão|votação)',
  '[(primeiro|1º) e] (segundo|2º|2.º) turno']
lastReading: ['[(primeira|1ª) e] (terceira|3ª|última|única) (leitura|discussão|votação)', (discussão|votação) única,
  turno único]
parties: [partido-socialista=ps, partido-social-democrata=psd, bloco-de-esquerda=be, partido-dos-trabalhadores=pt]
spellings: [ph=f, th=t, y=i, pp=p, ll=l, nn=n, mm=m, ff=f, cc=c, tt=t]
minutes: [ata, acta]
approving: [aprovada, realizada, anterior, dia, nº]
otherMinutes: [secreta, conhecimento, solene, cancelada]
