# English: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [with]
    after: [contract*, agreement*, (work|task|change|purchase) order*, amend*, renew*, (work|proceed|go|continue),
      subscription, engagement, policy]
  - words: [from, (submitted|provided|supplied|offered) by]
    after: [bid, bids, quot*, tender*, proposal*, estimate*, purchas*, buy*, bought, order*, invoice*, bill,
      (pay|payment) (application|request)*, acqui*, procure*, (grant|funding) (application|request)*]
  - words: [through]
    after: [purchas*, buy*]
  - words: [to]
    after: [award*, pay, pays, paying, paid, payment*, payable, grant, grants, granted, granting, donat*, contribut*,
      funding, reimburs*, refund*, cheque*, check, purchase order*, contract*, bid, tender, give, given, sponsorship,
      allocat*, subsidy, subscription, disburs*, honorarium, change order*]
  - words: [by]
    after: [(carried out|done|performed|undertaken|supplied|installed|completed)]
purposeLinks: [for, with, '(approve|approves|approved) … to']
organisations: [society, association, club, foundation, trust, charity, league, scouts, chamber of commerce, food bank, (senior|community) (center|centre)]
offers: [bid, quote, quotation, tender, proposal, estimate, invoice]
agreements: [agreement]
notLinks: [(improvement*|repair*|addition*|amendment*|change*|access|adjacent|next|related|relating|pursuant|subject|prior|due|according|regard|respect|back|charged|report*|referred|upgrade*|extension) to,
  'from * [*] (road|street|ave|avenue|rd.|st.) to', (grant|loan|lease|franchise|license) (agreement|contract) with,
  (accordance|conjunction|connection|compliance|consultation|associated|partnership|line|along) with,
  (funds|funding|funded|paid|money|monies|come|coming|taken|report|letter|motion|second|support|recommendation|grant|donation|reimbursement|transfer*) from]
leads: [(hire|hiring|engage|engaging|retain|retaining|pay|reimburse|award|awarding|appoint|select|instruct),
  '(vendor|supplier|contractor|payee|recipient|bidder) (:|,)', '(low|lowest) [*] [*] bidder',
  'settlement of [a|the] (lawsuit|claim) (entitled|of|by|filed by|brought by)', '(agreement|contract) between the * [of *] [*] and',
  (membership|dues) (in|of|with|to),
  (grant|donation) (request|application) (for|of|by), (bid|quote|quotation|tender|proposal|estimate|invoice) (of|by)]
follows: ['[has|had] quoted', be (appointed|instructed|awarded|paid|engaged|hired|granted|given|reimbursed),
  to (install|supply|provide|repair|replace|perform|carry out|undertake),
  (engineering|consulting|professional) services (agreement|contract)]
applying: [(request|application) (from|by), requested, requests, '[has] (asked|applied) for']
payers: [from, (sell|sale|sold|lease) … to, '(recommendation|advice|application) of [the]',
  '(recommended|prepared|owed) by [the]']
fillers: [the, '(firm|company|contractor|vendor) [of]', '(low|lowest|sole|successful) [*] [*] (bidder|tenderer)']
articles: [the]
connectors: [of, the, and, at, de, van, ste., mt.]
forms: [incorporated, corporation, company, llp, pllc, pc, cic, pty]
notPayees: [street, st., road, rd., avenue, ave., drive, lane, boulevard, highway, park, cemetery, building, plant,
  facility, project, phase, fund, funds, reserve, reserves, budget, account, accounts, register, payroll, salary,
  salaries, wages, expenses, total, subtotal, amount, balance, ordinance, resolution, by-law, bylaw, agreement, contract,
  amendment, order, bid, quote, grant, grants, program, programme, plan, policy, report, schedule, appendix, exhibit,
  attachment, item, section, option, no., voucher, estimate, invoice, payment, payments, claims, bills, checks, cheques, application,
  request, mayor, clerk, manager, administrator, director, treasurer, chair, chairman, attorney, engineer, chief,
  staff, department, division, public works, contractor, consultant, vendor, vat, hst, gst, majesty, queen, king, minister, ministry, government, province, state,
  authorization, authorisation, celebration, allowance, caretaker, landfill, fee, fees, rates, lease, tax, resolve, approve, authorize, accept, award,
  circle, terrace, trail, crescent, blvd, blvd., parkway, pkwy, addition, subdivision, contingency, outlay, 'parks (and|&) recreation', advisory committee]
subjects: [fund, funds, funding, project, work, works, study, reserve, reserves, budget, account]
ownNames: [city, town, township, village, county, borough, parish, district, municipality, council, board, committee,
  commission, association, corporation, club, authority, society, the, of]
grants: [grant, grants, donation*, contribution*, sponsorship*, subsid*]
columns: [payee*, vendor*, supplier*, recipient*, paid to, to whom, organi(s|z)ation, applicant, name, creditor]
purposes: [description, details, purpose, for, item, particulars, service, goods]
monthly: [(per|a|each|/) (month|mo), monthly, pcm]
yearly: [(per|a|each|/) (year|yr|annum), annually, yearly, p.a.,
  (annual|yearly) (cost|fee|amount|price|premium|subscription|rate|sum)]
methods: [dd, so, bacs, fpo, eft, ach]
