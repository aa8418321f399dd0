# Portuguese: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [memória da reunião, resumo da reunião, súmula da reunião]
notes: [notas]
notices: [convocatória, convocação, edital de convocação, convite]
papers: [relatório, orçamento, balanço, balancete, prestação de contas, boletim, informativo, circular, carta,
  ofício, estatuto*, regulamento, regimento, proposta, moção, parecer, anexo, comunicado, requerimento, apresentação,
  plano, projeto de (lei|resolução)]
business: [aprovação, aprovar, leitura, apreciação, votação, anterior, anteriores, última]
tasks: []
summons: [convoco, convoca, convocam-se, convoca-se, (ficam|são) convocad*, convidamos,
  (realizar-se-á|terá lugar|será realizada), a realizar, a realizar-se]
letters: [prezad*, (caro|caros|caras), exmo*, com os melhores cumprimentos, atenciosamente, 'assunto:', 'enviado:']
drafts: [proposta* de (deliberação|deliberações|resolução), propõe-se, proponho]
presence: [(estando|estavam|estiveram) presentes, 'presentes:', presenças, ausentes, compareceram, comparecendo,
  faltou, faltaram, com a presença]
proceedings: [(declarou|declarada|deu por) (aberta|encerrada), reuniu, reuniram, nada mais havendo,
  (foi|foram) (encerrad*|abert*), encerrou, realizou-se]
reported: [deliberou, deliberado, deliberaram, aprovou, (foi|foram) (aprovad*|eleit*|rejeitad*|decidid*),
  por unanimidade, por maioria, tomou conhecimento, votos a favor]
cancelled: [cancelada, cancelado, desconvocada, não se realizou, não foi realizada, não houve (reunião|sessão)]
signatures: [lavrou, lavrada, lavrei, a presente ata, a presente acta, secretariei]
abbreviations: []
archives: [arquivo, histórico*, anterior*, antigo*, antiga*]
more: ['(ver|mostrar|carregar) mais [resultados]',
  '[página] seguinte', 'próxima [página]']
