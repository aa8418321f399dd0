# English: the words that place a sum of money. Keys: extractors/languages/word-lists/sum-words.ts.
recitals: [whereas, and whereas]
changes: [change order*, 'amendment* (no|no.|#|to|with|in)', 'amendment-#',
  (contract|agreement) (amendment|modification|variation|increase), variation order, supplemental agreement, addendum,
  (amend|amending|increase|increasing) … (contract|agreement|purchase order)]
wholes:
  ['(new|revised|amended|adjusted|total|original|current|final|cumulative) [total] (contract|agreement|project|aggregate|not-to-exceed)',
  (new|revised|amended|contract|cumulative) total, (revised|original) (amount|sum|price|cost),
  (bringing|brings|making|makes|taking) the]
fromTo: [from to]
decreases: [decreas*, deduct*, reduc*, credit of]
cuts: ['(reduc*|decreas*|lower|lowers|lowered|lowering) [*] [*] [*] [*] [*] [*] [*] [*] by', '(be|is|was) (cut|reduced|lowered) (by|to)',
  '(cut|cutting|reduce|reducing|lower) … (grant|funding|subsidy|contribution|budget|donation) … by',
  '(cut|cutting|reduce|reducing|lower) … (grant|funding|subsidy|contribution|budget|donation) to',
  'a (reduction|decrease|cut|saving|savings) of', '(reduction|cut) in … (grant|funding|subsidy|budget)']
contingencies: [contingency, contingencies, unforeseen, (allowance|reserve) (of|for)]
costs: [(will|would|to) cost, costs, costing, '(total|overall|whole|full|estimated|project) (cost|budget)', cost (is|was|being), estimated at, has a budget]
shares: [towards, toward, (our|its|council's) share, contribut*, match funding]
payments: [payments, 'payment[s] (out|made|list|schedule|run)', expenditure (for approval|to be approved), (money|paid) out, for payment,
  (above|following) payment, cheques,
  checks, invoices, bills, warrants, (warrant|check|payroll) register, claims, disbursements, accounts payable,
  'accounts … (be paid|to pay|totaling|totalling)', (schedule|list) of (accounts|expenditure),
  following (accounts|expenditure), direct debits, standing orders]
receipts: [receipts, receipt, income, '(payment*|cheque*|check*|monies|money) (received|banked)', '(payment|payments|money|monies|paid) in', credits, already (made|paid),
 
  'payment[s] outstanding', invoices (raised|issued), (unpresented|uncleared|outstanding) (cheques|checks|payments),
  balance, balances, 'bank (account[s]|reconciliation)', financial position, transfers, deposits]
offers: [tenders, bids, quotes, quotations, bidder, tenderer]
spending: [(for|at) a fee, '(bids|quotes|quotations|tenders|proposals) [were] received',
  settlement of … (lawsuit|claim),
  (approve|approves|accept|accepts|execute) … (agreement|proposal) (with|from|of), services agreement,
  agreement in the amount, work order,
  task order, additional funding, expend, to (work|proceed) with, '(engage|employ|instruct) {name}']
bids: [bid, offer, tender, bidder]
sales: [sale of, for sale, to sell, offer to (purchase|buy), (high|highest|upset) (bid*|offer|tender), surplus (property|equipment)]
unpaid: [trade-in*, trade in, part exchange,
  '(will|shall|would) (pay|reimburse) the (city|town|village|township|borough|district)', claim* back, (temporary|improvement|anticipation|obligation|promissory) notes, interest cost,
  'offer of (£|$|€)* … (grant|funding)',
  'for [the] receipt of … (grant|grants|funds|funding)', (award|awards|awarding) … financing,
  (lease-purchase|lease purchase|lease|loan) financing,
  per (meeting|session|diem|shift), earmark*,
  '(donation|gift|bequest) of (£|$|€)* … from', increas* … appropriations, bonds, bond (issue|issuance|proceeds), (a|performance|surety) bond of,
  (guarantee|guarantees|guaranteeing|be guaranteed), guaranteed (by|investment*|loan*), investment of,
  '(move|invest) (£|$|€)*', loan agreement, (who|which) (will|shall) (pay|contribute|reimburse)]
tariffs: [stipend*, honorari*, allowance*, salary, salaries, wage, wages, compensation, remuneration, per diem, fee, fees, dues,
  rate, rates]
setting: ['increas(e|es|ed|ing)', 'rais(e|es|ed|ing)', 'reduc(e|es|ed|ing)', 'decreas(e|es|ed|ing)', adjust*, establish*,
  '(set|sets|setting|fix|fixes|fixing) (the|a|an|its|new|annual|monthly)', (set|fixed|remain|remains) at,
  '(shall|will|to) be (£|$|€)*', 'new [*] (stipend*|allowance*|salary|fee|fees|rate|rates)']
replacing: [rescind*, supersed*, instead, in (place|lieu) of, (previously|earlier|originally) (approved|awarded|authori*|ordered),
  (previous|earlier|original) (motion|resolution|award|order|purchase|approval), cancel* … (order|purchase|award)]
further: [additional, another, a second, further, extra, supplement*, remaining, phase, stage, renew*]
limits: [(greater|more|less) than, in excess of, exceeding, '(threshold|limit) (of|to|at)',
  '(grants|purchases|payments|contracts|orders|expenditures|invoices) [of] (over|above|under|below)',
  '(may|can) (spend|approve|authori*|incur|commit) … (up to|maximum of)', '(may|can) (spend|approve|authori*|incur|commit) up to',
  'delegat* … (spend|approve|authori*|incur|commit) … (up to|maximum of)',
  'delegat* … (up to|maximum of)']
ceilings: ['(no|not) [to|be] [be] (greater|more|exceeding|in excess)', (up to a|upper|cost) limit]
budgeting: ['(adopt*|approv*|accept*|pass|passed|ratif*) … budget[s]', 'budget … (be|is|was) (adopted|approved|set)', '# [*] [*] budget (of|totaling|totalling|with)',
  'budget for [the] [fiscal|financial] [year] #']
budgetSources: [from, in, within, under, against, into, over, out of, to the, for the … budget, with … budget, subject to, amend*, increas*, project, 'approv* (a|an)', accept* a]
grantTables:
  asked: [requested, request, applied for, sought]
  recommended: [recommended, recommendation, proposed]
  granted: [awarded, award, granted, approved, agreed]
  earlier: [previous*, last, prior]
  others: [loan*, guarantee*, rate, rates, fee, fees, hours, allowance*, salar*]
  sharing: [allocat*, distribut*]
