# English: details of decisions. Keys: extractors/languages/word-lists/detail-words.ts.
recommendations: [recommendation*, as (recommended|proposed|outlined|set out|detailed), recommended (action*|motion),
  'recommends:']
motions: [motion, motions, proposal, proposition, resolution, the amendment]
following: [following, below]
preceding: [above, above-mentioned, aforementioned, foregoing]
bareMotions: ['that (this|the) [*] [*] [*] be (approved|adopted|passed|accepted|denied) [as *](.|,)',
  'to (approve|adopt|pass|accept|deny) [as *](.|,)', 'to (approve|adopt|deny) (item *|the item|this item)(.|,)']
demonstratives: [this, these]
moving: [moved, moves, motioned, '(made|makes|make|offered|put forward) [a|the] motion', motion (to|that|by|from|for),
  'motion [was] [duly] (made|offered)', 'motion:', proposed, proposes, 'proposal (to|that|:)', be it resolved]
substance: [to, that, approving, authorizing, authorising, accepting, adopting, appointing, awarding]
points: ['recommendation[s]', 'point[s]', 'paragraph[s]', 'part[s]', 'clause[s]']
citing: [see, cf.]
ranges: [to, through]
rest: ['(other|remaining) (recommendation*|point*|part*)', the (rest|remainder)]
remarks: [with, subject, as, by]
readings: ['read (a|the|for a|for the) (first|second|third) … time[s]', '(first|second|third) reading[s]']
reasons: [reason*, background, rationale]
amounts:
  expenditure: [pay, pays, paying, paid, spend*, spent, purchas*, buy, buying, bought, donat*, grant, grants, granted,
    allocat*, appropriat(e|ed|ion|ions|ing), contribut(e|ed|ing), contribution (of|to|towards), award*,
    fund (the|this|a|an|up), funding (of|for), expenditure*, expense*, cost, costs, costing, quot(e|es|ation|ations),
    bid, tender, estimate, contract*, agreement with, 'not [to] exceed*', up to, reimburs*, sponsor*, give, giving,
    gift, hire, order, budget (of|for), earmark*, set aside, honorari*, stipend*, bonus*, scholarship*, premium,
    change order, repair*, replac*, install*, by (bank|bacs|wire|electronic) transfer, income tax,
    grant application (from|by), (total|purchase|contract) price, '(the|to) supply (of|and)',
    (quot*|bid|bids|tender*|estimate*) received]
  income: [income, revenue*, receipts, receiv(e|ed|ing), precept, levy, sale, sell, sold, proceeds,
    accept* … (donation*|grant*|gift*), '(grant*|donation*|funding|contribution*|gift*) from {name}',
    (grant|donation|gift) of … from … be accepted, '(apply|application) for [a|the] [*] (grant*|funding)', grant application,
    (grant application|apply) to … (grant|grants), refund from, borrow*, loan from]
  fee: [fee, fees, dues, subs, subscription*, membership*, rent, rents, charge, charges, tariff*, fare, fares,
    admission, ticket*, assessment*, fine, fines, penalt*]
  other: [balance*, surplus, deficit, overspend, underspend, in (the bank|hand), bank reconciliation,
    net (assets|worth), profit, loss, transfer*, (annual|operating|proposed|draft|final|total) budget,
    '(adopt*|approv*|accept*) the [#] budget', threshold, limit, insured, valued at, write off, forgive, savings,
    invest, no action]
payments: [(schedule|list) of (accounts|expenditure), 'statement[s] of accounts dated',
  payment*, cheque*, checks, 'check (for|#|no)', invoice*, bills, bill (for|from), warrants, vouchers, claims,
  disbursement*, payroll, accounts (payable|for payment), 'accounts … (totaling|totalling)',
  (to|be) (pay|paid), renew*]
transfers: ['transfer[s] (of|from|to|between|up to)', to transfer, transferring, 'transfer [the] (funds|sum|budget)',
  (budget|internal|interfund|inter-account|reserve) transfer*, vire, vired, virement*, reallocat*, re-allocat*,
  "(to|into) [the|its] [*|*'s] (reserves|(savings|deposit|reserve) account)", 'to move (£|$|€)* … from']
unspent: [discontinu*, rescind*, revok*, '(cancel*|terminat*|withdraw|cease|stop) [the|its] [*] (grant|contract|order|funding|paying)',
  (be|is|was) (cancelled|canceled|terminated), (line|letter) of credit, credit (line|facility|limit), overdraft,
  (grant|funding) application to, (submit*|submission of) … (grant|funding) (application|request|bid),
  apply (to|for) … (grant|funding), (bid|offer|tender) … sale of, sale of … (bid|bidder),
  'not [to|be] (renew*|extend*|continu*)',
  sell … cost, 'accept* [the|a] payment of … from', to invoice the, be (asked to pay|invoiced|billed),
  applies (to|for) … (grant|funding), (ask|asks) … for the (£|$|€)*, to (claim|reclaim|recover|demand),
  (reclaims|recovers), (council|board|committee|association|club) (claims|demands), (sum|amount|price) offered,
  (offered|offer) … to the (council|board|association), '(council|board|association) [:] (is|be) paid',
  (spend*|expenditure*) … before the budget]
budgets: [budget (amendment*|adjustment*|revision*), (amended|revised|interim|provisional) budget, before the budget]
penalties: ['fine[s] (of|for|in the|totalling|totaling|to|against|on)', '(a|the|civil|administrative|#) fine', fines,
  fined, penalt*, forfeiture*]
imposing: [impos*, levy, levied, assess*, fined, 'to fine', 'issu*', '(ordered|required|ordering|requiring) … to pay',
  '(shall|must) pay',
  '(paid|payable|pay|pays) … to the (city|town|township|county|village|council|board|commission|association|district)',
  respondent*, licensee*, violat*, uphold, upheld]
refusing: [refus(e|es|ed|ing), den(y|ies|ied), declin(e|es|ed), reject, rejects, rejected, 'turn(ed|s) down', turn down,
  'not [to|be] (grant|granted|award|awarded|approve|approved|fund|funded|support|supported|donate|contribute|give|given|make|made|pay|paid|accept|accepted|purchase|buy|spend|proceed)',
  'no (grant|donation|contribution|funding|award) [of] … [be|is|was] (made|given|awarded|granted)', unsuccessful]
asked: ['(requested|requesting|requests|request|asked|asking|applied|applying|application) [for|of] [a] [grant|donation|contribution|sum] [of]']
contracts: [contract, contracts, bid, tender, agreement with, change order]
cover: [maximum expenditure, budget (amendment|adjustment), amend* … budget, appropriat(e|ion|ing)]
accounts: ['(revenue*|income) of … and (expenditure*|expenses)', 'budget with … (revenue*|income|expenditure*|expenses)', 'amend* … budget (from|by)',
  to balance the budget, annual (accounts|return), financial statements,
  accounts for the year]
tax: [vat, gst, hst, net, gross, (before|after|plus|including|excluding) tax*]
totals: [total, totals, subtotal, totalling, totaling, in all]
offers: [
  (the|this|their|that) (quote|quotation|tender|bid|estimate|invoice|purchase|expenditure|expense|donation|grant),
  granted]
breakdown: [of which, 'including [*] (check|cheque)', (funded|financed|met|paid|taken) from, made up of, consisting of, comprising, broken down,
  '(bringing|for) (a|the) [new|revised] total [contract|agreement] (amount|value|of|to)']
rates: [
  (per|a|an|each|/) (hour|hr|member|person|head|household|unit|lot|student|adult|child|mile|acre|foot|metre|gallon|litre|night|day|ton|load|share|ticket),
  each]
former: [from, instead of, rather than, over, under, above, below, more than, less than, 'vat [of]', including, incl.,
  inc.,
  (award*|contract*|purchase*|expenditure*|expense*|payment*|invoice*|bill|bills|claim*|check*|cheque*|total|value) greater than]
committees: ['*committee', subcommittee, working (group|party)]
superiors: [council, cabinet, board, general meeting]
cents: [cents, cent, pence]
magnitudeLinks: []
repetitions: [times, x]
sharedSigns: ['$', dollars]
regions:
  USD: [united states, u.s.a, pledge of allegiance, flag salute, brown act, irs, '501\(c\)*',
    board of (selectmen|supervisors), alabama, alaska, arizona, arkansas, california, colorado, connecticut, delaware,
    florida, hawaii, idaho, illinois, indiana, iowa, kansas, kentucky, louisiana, maine, maryland, massachusetts,
    michigan, minnesota, mississippi, missouri, montana, nebraska, nevada, new (hampshire|jersey|mexico|york),
    (north|south) (carolina|dakota), ohio, oklahoma, oregon, pennsylvania, rhode island, tennessee, texas, utah,
    vermont, virginia, washington, wisconsin, wyoming, los angeles, san francisco, chicago, boston, seattle]
  CAD: [canada, canadian, ontario, quebec, british columbia, alberta, manitoba, saskatchewan, nova scotia,
    new brunswick, newfoundland, prince edward island, yukon, nunavut, toronto, ottawa, montreal, winnipeg, calgary,
    edmonton, vancouver, hst, strata property act]
  AUD: [australia, australian, new south wales, nsw, queensland, tasmania, sydney, melbourne, brisbane, adelaide,
    canberra, abn, traditional (owners|custodians)]
  NZD: [new zealand, aotearoa, auckland, christchurch, dunedin, karakia]
  SGD: [singapore]
  HKD: [hong kong]
opposing: ['[who] (voted|voting|votes|vote) (against|no|nay|in opposition|in the negative)',
  '[was|were] (opposed|opposing|against the (motion|proposal|resolution))', dissent(ed|ing|s), (objected|objecting),
  in opposition, (could|did) not support,
  (recorded|registered) (his|her|their) (dissent|opposition|objection|vote against),
  '(asked|requested|wished) … (dissent|opposition|objection|vote[s] against) [to] be (recorded|noted|minuted)',
  'cast (a|the) [only|lone|sole] (no|nay|dissenting) vote', '(also objected|spoke against|protested)']
opposedBy: [
  '(nay|nays|noes|nos|no|against|opposed|opposing|dissenting|dissent|no votes|those opposed|voting (no|nay|against)) [:|-] [#] (:|-|\()',
  (nays|noes), '# (against|opposed|no|nay|nays) (\(|-)', (opposed|voted against) by, 'dissenting vote[s] (by|from|of)',
  objected to by]
groups: [group, groups, party, caucus]
parties: [labour, conservative*, liberal democrat*, lib dem*, greens, snp, plaid cymru, reform uk, sinn féin,
  fianna fáil, fine gael]
genitive: null
electing: ['[re|re-]elect(ed|s)', '[re|re-]elect', '[re|re-]election of', '[re|re-]appoint(ed|s)', '[re|re-]appoint',
  '[re|re-]appointment of', co-opt*, coopt*, voted (in|on|onto),
  '(chosen|selected|confirmed|returned|acclaimed) [as|to]', named (as|to), (was|were|be|been|is|are) named,
  '(chair|president|mayor) named', unopposed, by acclamation,
  (continue|remain|serve|act|stay on) as, nominated, nominate, called to the chair]
nominating: [nominat*, propos*, volunteer*, (stood|stand|standing|stands) (for|as|again), candidate*,
  (agreed|willing|offered) to]
notElected: ['not [be|been|being] [re|re-](elected|appointed|stand*|seek*|present|considered)', declin*,
  withdr(ew|awn|aws), resign(ed|s|ing), step* down, st(ood|anding) down, thank*, congratulat*, unsuccessful,
  (took|takes|assumed|vacated) the chair, signed, sworn, outgoing, retiring]
defeated: ['(was|were) [therefore] not [re|re-](elected|appointed)', '(failed|fails) to (be elected|gain election|win)',
  'did not (receive|get|obtain|gain) (enough|sufficient|a majority) [votes] [to be elected]',
  '(nobody|no one|no-one) was elected', 'nomination (failed|was lost|was defeated)', 'lost the (election|ballot)']
offices: [
  '[first|second|1st|2nd|acting|interim|temporary|honorary|hon.|assistant|deputy|vice|co|board|general|membership|recording|social|events|parish|internal|executive|meeting|returning|past] [-] [vice] [-] (chair|chairman|chairwoman|chairperson|president|secretary|treasurer|mayor|clerk|auditor*|director*|trustee*|officer|councillor*|supervisor|captain*|representative*|rep|delegate*|alternate*|convenor|convener|commissioner*|teller*|scrutineer*|moderator|coordinator|webmaster|editor|liaison|examiner|governor*|warden|librarian) [pro tem*|pro-tem*|protem*|-pro-tem*|- pro tem*|elect|-elect|emerit*]',
  vp, '[ordinary|general|executive] (committee|board|council) member*', 'member*[-]at[-]large',
  member* at large,
  board of (directors|trustees), committee, board, council, councilor*, counselor*]
occupations: [elder, elders, deacon, bishop, squire, major, general]
respectively: [respectively]
prepositions: [of, for, at, in, 'on', with]
othersAfter: [
  (moved|proposed|seconded|second|nominated|supported|support|made|offered|motion|motioned|vacated|held|nomination|introduced|recommended|appointed|led) (by|from),
  '(moved|mover|proposed|proposer|prop|prop.|seconded|seconder|second|sec.|2nd|motion) [:|-]',
  '(proposed|nominated) (for|as) [*] * by', '(approved|agreed|accepted|carried) [unanimously] by the',
  (replace|replacing|replaces|succeed|succeeding|succeeds), in place of, in succession to,
  (resignation|retirement|absence|death|motion|nomination|proposal) of, from, representing,
  '(ayes|yeas|noes|nays|abstain*|absent|against|opposed) [:]', term of]
othersBefore: [
  '[then|also] (moved|moves|motioned|proposed|proposes|seconded|seconds|nominated|nominates|supported|appointed|appoints|recommended|asked|called|declared|announced|reported|said|stated|noted|explained|opened|abstained|abstaining|opposed|voted (against|no))',
  '(made|makes) [a|the|the following|these] (motion|nomination*|appointment*|reappointment*)']
unvoted: ['[the] [*] motion [was] (passed|carried) [,] so (this|the) [*] motion was not (necessary|needed|put)',
  (this|the) motion (was|is) (not necessary|not needed|unnecessary|moot),
  'no [formal|final|official|roll call|further] (vote|voting|roll call|ballot|poll) [was|is|being|will be|has been] (taken|held|called|conducted|required|needed|necessary|occurred|took place|followed|requested|sought|on|at this|tonight)',
  'no votes [were] (taken|held)', '(took|held|called|there was|with|requires|required) no [formal] vote(.|,| on| at)',
  (vote|voting|roll call) (was|is|did) not (taken|held|called|conducted|required|needed|necessary|occur|take place),
  '(council|board|committee|commission|meeting|the members|trustees) (did not|does not|declined to|chose not to) vote(.|,| on| at| tonight)',
  '(not|never) (put|brought|come|came|go|went|proceed*|taken|submitted|called) [up] (to|for) (a|the) vote',
  (not|never) voted(.| on| upon), not (take|hold|call|require) a vote, there was not a vote,
  (not|never) (call*|ask*) for (a|the) (vote|ayes|yeas|roll|show of hands),
  (refrained from|stopped short of|without) voting, '(vote|roll call): (none|n/a|not taken)']
undecided: [not heard, 'no [formal|final|official] (action|decision*|motion*|appointment*|election|resolution) [was|were|is] (taken|made|reached|offered|held|passed)',
  '(took|made|reached|came to) no [formal|final|official] (action|decision)',
  '(did not|declined to) (take [any] action|act on|(make|reach) a decision)', not (acted (on|upon)|decided),
  nothing was (decided|approved|adopted|resolved),
  'not [yet] (ready|available|presented|submitted) for (approval|adoption)']
nothing: ['no', none, nothing, not any]
awaiting: ['(to|for) [be] (approv*|adopt*|accept*|ratif*|confirm*|consider*|decide*|vote*|authori*|sign*)',
  (require*|need*|await*) approval, (was|were) (presented|submitted|available)]
undoing: [reconsider*, re-consider*, revote, re-vote,
  'to (rescind|repeal|revoke|reverse|overturn|annul|undo|vacate|reopen|re-open|revisit|set aside)(.|,| it| failed| was)',
  '(rescind*|repeal*|revok*|revers*|overturn*|annul*|undo|vacate|reopen*|re-open*|revisit*|set aside) (the|that|this|its) [*] (vote|decision|motion|approval|adoption|action|resolution|ordinance|matter|item|question|award)',
  (decision|vote|motion|approval|resolution) be (rescinded|revoked|reversed|overturned|annulled|set aside), rescission]
things: [site*, location*, option*, alternative*, scenario*, model, design, route, layout, venue, date, colo*r, logo,
  bid, tender, quote, quotation, supplier, vendor, system, area, (choice of|new) name]
places: [at, near, in, 'on']
objections: [object*, opposition, correction*, change*, amendment*, comment*, question*, against]
withholding: ['(consent|permission|approval|support) [should|shall] (be|is|was) withheld',
  'withh(old|olds|eld) [its] (consent|permission|approval|support)',
  '(unable|not|cannot) [able|minded|prepared|in a position] [to] [be] (acced*|entertain*|oblige|assist|countenance*)']
deciding: [decid*, resolve*, '(agree*|voted) [*] (to|that)']
