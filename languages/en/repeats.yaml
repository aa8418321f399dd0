# English: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [quot*, tender*, bid, bids, estimate*, contract*, award*, grant*, donat*, contribution*]
instalments: [deposit, balance, instalment*, installment*, retention, retainage, 'pay (application|request|estimate|voucher)',
  '(part|partial|stage|interim|progress|advance|first|second|third|final|1st|2nd|3rd) (payment|invoice|half)', on account, remainder]
confirming: [ratif*, 'confirm(s|ed|ing)', confirm, (to|and|shall|will) sign, '(sign|signs) (the|a|an|it|this)', signed, signing,
  execut(e|es|ed|ing|ion)]
completing: [final acceptance, 'accept* … as complete*', 'accept* … (completed|finished) (work|works|project)', close-out, closeout,
  '(notice|certificate) of [final|substantial|practical] completion', acceptance of … (work|works|project|improvements)]
recurring: [salar*, wage*, payroll, rent, rents, rental, lease, retainer, subscription*, monthly, quarterly]
purposes: [for, towards]
