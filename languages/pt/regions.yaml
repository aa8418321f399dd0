# Portuguese: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: [relatório, boletim, informação (do|da)]
inquorate: [não (haver|houve|há|existir|existe) (quórum|quorum), (quórum|quorum) não foi (atingido|alcançado)]
otherQuorums: [(reunião|sessão|assembleia) anterior, segunda (convocação|convocatória|chamada)]
laterQuorums: [(início|iniciou*|realizou*|reuniu*) … segunda (convocação|convocatória|chamada)]
nobody: [nenhum*, ninguém, não]
noBusiness: [nenhuma (deliberação|decisão), 'não (foi|foram) tomada* [quaisquer|qualquer] (deliberaç*|decis*)',
  não (houve|haverá) (deliberaç*|votaç*), não se realizou,
  não (pode|pôde) deliberar]
adjourning: [(nova|próxima) (reunião|sessão|convocação), convocar, adia*]
drafts: [delibera, aprova, resolve, autoriza]
submitted: [seguintes … (apresentad*|submetid*) (para|a) (aprovação|apreciação)]
minutes: [ata, atas, acta, actas]
corrections: [(deve|deveria|devia) (ler-se|constar|dizer), leia-se, passa a ter a seguinte redação,
  (corrigid*|retificad*) para]
announced: [(decisões|despachos) (tomadas|proferidos) (ao abrigo|no uso|pelo presidente)]
annualReports: [relatório (anual|de atividades)]
committees: ['comissão [de] [*]', 'comité [de] [*]']
authorities: [tribunal de contas]
deciding: [(tinha|havia) (aprovado|deliberado|concedido|rejeitado), aprovou, deliberou, concedeu, rejeitou, indeferiu]
advising: [(tinha|havia) recomendado, recomendou]
rulings: [decidiu, decisão, decisões, acórdão*]
agents: [(aprovad*|concedid*|indeferid*|rejeitad*) (pelo|pela)]
allDecisions: [todas as (deliberações|decisões)]
