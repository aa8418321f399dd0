# Portuguese: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: [parecer, recomendação, recomendações,
  '(nos termos|de acordo com|conforme) [d]a (proposta|informação)', conforme proposto, com o proposto,
  proposta de deliberação]
motions: [proposta, moção, requerimento, emenda]
following: [seguinte*, abaixo]
preceding: [acima, supra]
demonstratives: [este, esta, estes, estas, esse, essa]
moving: [propõe, propôs, propuseram, propõe-se, proponho, foi proposto, 'proposta [#] :',
  '(apresentou|apresenta) (a|uma) [seguinte] (proposta|moção)', sugeriu]
substance: [que, para, sobre, de (*ar|*er|*ir)]
points: [ponto, pontos, alínea, alíneas, item, itens]
citing: [ver, vide, cfr.]
ranges: [até]
rest: ['(demais|restantes) (pontos|alíneas|itens)', o restante]
remarks: [com, por]
readings: ['em (primeira|segunda|terceira) leitura']
reasons: [justificação, justificativa, fundamentação]
amounts:
  expenditure: [despesa*, subsídio*, apoio*, atribu*, conced*, adjudic*, compra*, aquisi*, adquirir, pagar, gast*,
    destin*, doar, custo*, contrat*, verba*, comparticipa*, aporte*, reembols*, teto, orçamento de]
  income: [receita*, venda*, vender, aliena*, empréstimo*, arrecad*]
  fee: [quota*, cota*, taxa*, tarifa*, mensalidade*, anuidade*, renda, aluguel, joia, ingresso*, multa*, caução]
  other: [saldo*, superávit, défice, déficit, resultado*, lucro*, prejuízo*, balanço*, património, capital, caixa]
payments: [fatura*, factura*, pagamento*]
transfers: [transferência* (entre|interna*), remaneja*, 'para [a] [conta] poupança']
unspent: [(revogar|cancelar|cessar) … (subsídio|apoio), linha de crédito,
  (reclamar|reaver), (quantia|valor|montante) (oferecida|oferecido), duodécimos]
budgets: [(alteração|revisão|modificação) (orçamental|orçamentária|ao orçamento|do orçamento), duodécimos]
penalties: [multa, multas, coima, coimas, penalidade*]
imposing: [aplic*, impor, impost(a|as), infraç*, contraordenaç*, 'deverá pagar']
refusing: [indefer*, recus(ar|ado|ada|ou), rejeit*, neg(ar|ado|ada|ou), 'não (conceder|atribuir|aprovar|apoiar)']
asked: ['(solicita|solicitou|solicitando|pedido de) [um] [subsídio|apoio] [de|no valor de]']
contracts: [contrato, adjudic*]
cover: [crédito suplementar]
accounts: [conta de gerência, prestação de contas]
tax: [iva, líquido, bruto]
totals: [total, subtotal, soma]
offers: [o orçamento apresentado, a (despesa|fatura)]
breakdown: [dos quais, das quais, distribuíd*, repartid*, financiad*]
rates: [(por|/) (pessoa|sócio|associado|membro|hora|aluno|habitante)]
former: [em vez de, ao invés de, mais de, menos de]
committees: [comissão, comité, comitê, câmara municipal, junta de freguesia]
superiors: [assembleia, plenário]
cents: [cêntimos, centavos]
magnitudeLinks: [de]
repetitions: []
sharedSigns: ['$', dólares]
regions: {}
opposing: [(vota|votam|votou|votaram|votando) contra, (opôs-se|opuseram-se|se opôs), (votou|votaram) vencid*,
  (manifestou-se|manifestaram-se) contra]
opposedBy: ['voto* contra [:] [#] (do|da|dos|das|de|\(|:)', voto* contrário* (do|da|dos|das|de),
  'contra [:] [#] (\(|:)', '(votou|votaram) contra [:]', 'voto* [de] vencido* (do|da|de)']
groups: [grupo, grupos, partido, bancada, coligação]
parties: [ps, psd, cds*, cdu, pcp, be, chega, il, pan, pt, psdb, mdb, psol]
genitive: null
electing: ['[re]eleit(o|a|os|as)', '[re]eleg(er|eu|e|eram)', nome(ar|ou|ia|ado|ada|ados|adas),
  design(ar|ou|ado|ada|ados|adas), indicad*, escolhid*, empossad*, reconduzid*, posse]
nominating: [propôs, propost*, candidat*, indicou, se ofereceu]
notElected: ['não [foi|foram] [re]eleit*', renunci*, demit*, cessante*, agradec*]
defeated: ['não (foi|foram|é) [re]eleit*', 'não (obteve|alcançou) [a] maioria']
offices: [
  '[#º|primeiro|primeira|segundo|segunda|vice|diretor|diretora] [-] (president(e|a)|secretári(o|a|os)|tesoureir*|vogal|vogais|diretor*|director*|representante*|conselheir*|delegad*|coordenador*|suplente*|titular*|membro*|relator*) [geral|interin*|em exercício|financeir*|administrativ*|suplente*|titular*]',
  conselho fiscal, direção, diretoria]
occupations: [cidadão, cidadãos, capitão, tenente, coronel, padre, lavrador]
respectively: [respetivamente, respectivamente]
prepositions: [de, do, da, para, em, 'no', na]
othersAfter: [(proposto|proposta|indicado|indicada) (por|pelo|pela), '(substituição|lugar) (a|ao|à|de|do|da) [*]',
  proposta (de|do|da)]
othersBefore: [(propôs|propõe|indicou|nomeou|agradeceu), '(obteve|recebeu) # voto*']
unvoted: [não (chegou a ser|foi) votad*, não foi (submetid*|post*|colocad*|sujeit*) (a|à) votação,
  'não (houve|se procedeu (a|à)|se realizou [a]) votação']
undecided: ['não (foi tomada|houve) [qualquer|nenhuma] (deliberação|decisão)', nenhuma (deliberação|decisão)]
nothing: [não (há|houve|havia), nenhum, nenhuma, nada]
awaiting: [(a|para|por) aprovar, para aprovação]
undoing: [reconsider*, reapreci*, (revogar|anular) a (deliberação|votação|decisão), repetir a votação]
things: [localização, o local, terreno, opção, alternativa, modelo, traçado]
places: [rua, em]
objections: [objeç*, observaç*, opor, obsta]
withholding: [não (dar provimento|atender ao pedido)]
deciding: [deliber*, decid*]
