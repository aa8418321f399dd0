# Portuguese: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [proposta*, orçamento de, contrato*, adjudic*, subsídio*, donativo*]
instalments: [adiantamento*, sinal, pagamento (parcial|final), prestação, tranche, parcela, auto de medição]
confirming: [ratific*, confirm*, assinar, assinatura, minuta]
completing: [(receção|recepção) (definitiva|provisória), conta final]
recurring: [salário*, vencimento*, renda, rendas, aluguer*, aluguel*, mensal*]
purposes: [para]
