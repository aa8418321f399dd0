# Portuguese: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  grant: (aprovar|conceder|atribuir|autorizar|aceitar|admitir|deferir|apoiar|ratificar|aderir|renovar|acolher|atender|exercer|adjudicar|isentar|dar provimento|acatar)
  grants: (aprova|aprove|concede|conceda|atribui|autoriza|aceita|defere|apoia|acolhe|acata)
refusing: [indeferir, indefere, indefira, indeferiu, rejeitar, rejeita, rejeite, recusar, recusa-se, recusou, negar,
  nega, negou, reprovar, reprova, denegar, opor-se, (seja|sejam|é|são) (indeferid*|rejeitad*|recusad*|negad*),
  parecer* … (contrário|contrários|desfavorável|desfavoráveis|negativo),
  (pelo|pela|propõe o|propõem o|propondo o|propor o|propõe-se o|manter o|deliberou o) (indeferimento|rejeição|reprovação),
  intenção de indeferi*, (julgar|julga|considerar) … improcedente,
  (manifestar-se|manifesta-se|pronunciar-se|opinar|opina) … (contra|contrariamente|desfavoravelmente),
  'não [se|lhe] (<grant>|<grants>)', não (seja|sejam) (aprovad*|concedid*|atribuíd*|autorizad*|deferid*)]
verdicts: ['[o] indeferimento', desfavorável]
granting: [aprovar, aprova, aprovou, aprovada, aprovado, conceder, concede, atribuir, atribui, aceitar, aceita,
  deferir, defere, deferido, adjudicar, adquirir, ratificar, concordar, parecer favorável]
acting: [autorizar, autoriza, delegar, delega, encarregar, solicitar, adiar, recorrer, revogar, alterar,
  tomar conhecimento, tomou conhecimento, derrubar]
asides: [considerando, visto, porque, uma vez que, dado que, embora, apesar, após, cujo, cuja, em caso, face]
lookAlikes: [(direito|faculdade|poder|autoriza*) … (de|a) (rejeitar|recusar|indeferir),
  (deferir|aceitar|aprovar) ou (indeferir|rejeitar|recusar)]
lapsed: [falta de tempo, adiantado da hora, nada a informar]
contrary: [(contra|contrariando|apesar|contrariamente) … (parecer|proposta|informação|recomendação)]
subordinates: [câmara, executivo]
forwarding: [(submeter|submetê-la|submetê-lo|submetid*|remeter|remetid*|enviar|encaminhar|encaminhad*|segue) … … (à|ao|a|para),
  (sujeito|sujeita|condicionad*|pendente|dependente) … (aprovação|ratificação),
  para (aprovação|ratificação|deliberação|votação), (propor|propõe|recomendar|recomenda) (à|ao)]
competence: ['(órgão competente|competência|decisão final):']
informing: [(para|dar|dando) conhecimento]
