# Portuguese: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (aprovação|aprovar|aprova|aprovou|aprovad*|votação|ratific*)
  minutes: (ata|atas|acta|actas)
  meeting: (sessão|sessões|reunião|reuniões|assembleia|assembléia)
  agenda: (ordem do dia|ordem de trabalhos|pauta)
conduct: [justificativa de (ausência|falta),
  '(encerrad*|encerrou|encerrar|suspens*|suspender|prorrog*|interromp*) [a|da] (sessão|reunião)',
  (sessão|reunião) foi (encerrada|suspensa), sessão (secreta|reservada), à porta fechada,
  encerramento (do debate|da discussão), (questão|ponto) de ordem,
  '(justifica*|justificação d*) [a|as] (falta|faltas|ausência*)', (falta|faltas|ausência*) … justificad*,
  'dispensa* [d*|a] (leitura|interstício*|intervalo)', (supressão|suspensão) do intervalo,
  (quebra|dispensa) de interstício, regime de urgência (aprovad*|foi),
  <meeting> … seja (transferida|antecipada|realizada)]
besides: [e (aprovar|autorizar|adjudicar|conceder)]
formalities: ['<approve> [da|das|a|as|de] [*] [*] <minutes>', '<minutes> [foi|foram] [*] aprovad*',
  <minutes> (da|das|n*) … aprovad*, '<minutes> [da] [<meeting>] anterior', <minutes> … em minuta,
  '<approve> [da|a] <agenda>', '<agenda> [foi] aprovad*',
  '(presidir|secretariar) [a|os] (sessão|reunião|assembleia|trabalhos)',
  (president*|secretári*) (da|desta) (sessão|reunião), escrutinador*,
  (havendo|verificação d*|existência de) (quórum|quorum), (inclu*|retira*|adita*|inversão|altera*) … (na|da|à) <agenda>,
  próxima <meeting> (será|terá|realiza*|fica*|no dia|foi marcada), data da próxima <meeting>, calendário d* <meeting>]
business: [orçament*, contas, <minutes> (de registro|de registo|do júri|de recepção|de receção),
  '(para|na|à) [a] próxima', (em|na|à|desta) <minutes>]
topics: [<minutes>, quórum, próxima <meeting>, abertura, faltas]
fillers: [<approve>, <meeting>, leitura, apreciação, discussão, anterior*, última, ordinária*, extraordinária*, solene,
  especial, pública, geral, realizada*, dia, data, minuta, (nº|n|n°), câmara, municipal]
lists: [todos os (pontos|itens|requerimentos)]
amendments: [emenda, emendas, subemenda*, contraproposta*]
amended: [(com|incluída*|incluindo) … (emenda|emendas), emenda (à|a) lei orgânica,
  emenda* (parlamentar*|impositiva*|constitucional), emendad*]
statutes: [estatuto*, estatutária*]
readings:
  - later: [(segund*|2ª|2º) (votação|discussão|turno) (será|ocorrerá|fica marcada)]
  - final: [(única|único|final) (votação|discussão|turno), (votação|discussão|turno|redação) (única|único|final),
      (primeir*|1ª|1º|1a) e (segund*|2ª|2º|2a)]
  - third: [(terceir*|3ª|3º) (votação|discussão|turno)]
  - second: [(segund*|2ª|2º|2a|2°) (votação|discussão|turno)]
  - first: [(primeir*|1ª|1º|1a|1°) (votação|discussão|turno|leitura), na generalidade]
