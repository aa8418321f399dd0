# English: decisions and outcomes. Keys: extractors/languages/word-lists/decision-words.ts.
parts:
  body: (board|council|commission|committee|conference|parties|cabinet|panel|subcommittee|sub-committee|membership|members|trustees|directors|commissioners|councillors|supervisors|association|corporation|meeting|bod|authority|agency|court|assembly|selectmen|township|congregation|delegates|officers|senate|synod|shareholders|stockholders|governors|regents|homeowners|agm|executive|group|forum|union|society|club)
  act: (approved|adopted|accepted|ratified|endorsed|confirmed|authorized|authorised|granted|denied|rejected|appointed|elected|re-elected|reelected|resolved|decided|deferred|postponed|tabled|referred|directed|awarded|waived|instructed|designated|passed|declined|withdrew|concurred|voted|amended|nominated|established|ruled|set)
  participle: (approved|adopted|accepted|ratified|endorsed|confirmed|authorized|authorised|denied|rejected|elected|re-elected|reelected|deferred|postponed|tabled|carried|passed|defeated|withdrawn|continued|reappointed|re-appointed|appointed|agreed)
  matter: (minutes|minute|agenda|report|reports|budget|accounts|statement|policy|calendar|resolution|ordinance|amendment|bylaws|by-law|bylaw|proposal|motion|application|applications|estimates|bills|payments|invoice|contract|update|programme|plan|request|nominations|slate|item|recommendation*|precept|agreement|document*)
outcomes:
  - rejected: [turned down, thrown out, (idea|plan|proposal|project|scheme) was (dropped|abandoned), not to proceed,
      'failed to (get|obtain|reach|secure) (a|the) [required|necessary|*] majority',
      (motion|amendment|proposal|resolution) … (lost|failed|defeated|rejected|not carried),
      not (approved|adopted|carried|accepted|granted|supported|agreed|passed), should not be granted, voted down,
      died for (lack|want) of a second, (motion|proposal|amendment) fell, fell for (lack|want) of a second*,
      'no second* [and|,|;]', (decided|agreed|resolved|voted) (against|not to), declined, denied, refused, rejected,
      defeated, reject, deny, motion lost, disapproved, no support for]
  - adopted-amended: ['with (condition|paragraph|clause|section) # (amended|deleted|modified)',
      as (amended|modified|revised|corrected|edited), (as|was|were|be|been) amended and (approved|adopted|accepted),
      amended (minutes|agenda|resolution|motion|ordinance|budget) … (were|was|is|are) … (approved|adopted|accepted),
      'with [the] [following|some|one|two|three|several|minor|these|an|suggested|proposed] [minor|small] (amendment|amendments|change|changes|correction|corrections|revision|revisions|edit|edits|modification|modifications|addition|additions|deletion)',
      with … (amendment|correction|corrections|amendments|edits|changes),
      'subject to [the|some|one|two|a|an|these|those] [above|following|minor|small] (amendment*|correction*|change*|modification*|alteration*)',
      'subject to [the] (inclusion|addition|removal|deletion|omission|insertion|substitution) of',
      subject to (paragraph|minute|page|item|section|clause) … (reading|being|to read|stating),
      subject to … being (replaced|amended|corrected|changed|deleted|removed|added|inserted), subject to * * reading,
      'with (a|an|one) [further|new|extra|additional] (paragraph|clause|sentence|condition) added', the amended minutes,
      'with [the] (inclusion|addition|omission|substitution) of',
      'with (one|an|a) [minor|small] (amendment|correction|change|alteration)',
      'with (the removal|removal|removing) [of]', 'amended in [today*]', approved with comments and,
      'with [the] exception of', with this adjustment, amended so that, following several amendments]
  - withdrawn: [taken off the agenda, withdrawn, withdrew, (removed|pulled|struck|deleted) from the agenda,
      item was removed, withdraw (the|this|item)]
  - referred: [
      '(referred|refer|sent|remitted) [it|this|the *] back to [the|its] … [sub-committee|subcommittee|committee|staff|officers|board|clerk|panel|*] [committee|panel|*] for (further|more|additional)',
      'back to [the] (staff|administration|officers|clerk|administrator|manager)',
      '(send|refer|return) the * back to (the|its) [*] [*] (committee|sub-committee|panel|staff)',
      (staff|administration|clerk|officers|manager|director) … (return|come back|report back|bring back)]
  - returned: [(sent|send|returned|return|remanded|referred|remitted) back to,
      (referred|returned|sent|remitted) (the|this) * back to, remanded,
      '(moved|motion) to return … to the * [commission|committee|board]']
  - postponed: [shelved, put on hold, parked, left (over|until), put off,
      '(considered|discussed|decided|voted on|dealt with) at (an|a) (extraordinary|special|separate) [general|members] meeting',
      postpone, postponed, postponing, deferred, defer, deferring, tabled, table the, to table, laid on the table,
      (lay|lie|lies) … on the table, held over, held (on docket|in committee), carried over to,
      'continu* (the|this) (item|matter|hearing|application|case|public hearing|discussion) [to|until]',
      continued (to|until), 'be continued for (#|one|two|three|four) (day*|week*|month*)', continuing the (item|matter),
      (adjourned|adjourn) to (the next|a future|a later|item),
      '(item|matter|report|motion|application|consideration|debate|discussion|decision) [be|was|is|were|of … be] [further] adjourned (to|until|till|for)',
      (make|move on|making|take|reach) a decision (at|next|in),
      '(will|would|to) be (decided|discussed|considered|revisited|addressed|reviewed) … (next|future|later|subsequent) [regular|board|council] (meeting|month)',
      will be decided at, 'at a (future|later|subsequent) [regular|board|council|committee] meeting', to be rescheduled,
      brought forward for the meeting in, await* the (decision|outcome), under advisement, carry over,
      carry (this|the) (item|matter|application|discussion|report) (over|forward) to,
      (item|matter|report|motion|application|decision|discussion) (was|be|is|were) carried (forward|over)]
  - referred: [referred to, referredto, refer (the|this|it|to|back), report back, reports back, remitted to, considered again,
      '(bring|brings|brought) [this|it|the] [matter|item|issue] back', to bring (this|the) … back,
      requested a (fuller|full|further|detailed|revised), refer … to the,
      come back to (the|this) (board|council|committee|commission), be referred]
  - adopted: [
      '(adopt*|approv*|accept*|endors*|agreed to|agreed with|concur* with) the [*] recommendation* (of|from|by|made)']
  - recommended: ['recommend* … (to|that) [the] … (council|board|commission|committee|assembly|membership)',
      recommended (that|to), 'recommend [that|to|adoption|approval]', motion to recommend, be recommended (for|to),
      (recommend|recommends|recommended) … (approval|adoption|denial) to (council|the council|the board|the city council|cabinet),
      commended to]
  - noted: ['<body> [unanimously|also|then] received (the|a|an)',
      noted with (appreciation|thanks|satisfaction|regret|regrets|concern|interest|pleasure|gratitude),
      '(agreed|resolved) [that] … be noted', (agreed|resolved) to note]
  - elected: [elected, co-opted, coopted, re-elected, reelected, elect, elects, appointed, appoint, appoints,
      reappointed, re-appointed, nominated by, nominated, nominees, appointment of, was selected as, votes as follows,
      election of]
  - adopted: [approved, approve, approves, approval, adopted, adopt, adopts, adoption, agreed, agree, agrees, decided,
      accept*, carried, carries, passed, granted, grant, ratif*, confirm*, endors*, authoriz*, authoris*,
      (delegate|delegates|delegated|delegating), enact*, no objection*, consent to, content with, correct record,
      true record, true copy, direct, directs, directed, instruct*, award*, transfer, sign off, contribute, donate,
      forgive, allow, adjourn*]
  - noted: [note, notes, noted, be noted, receive, received, received and filed, receive and file, taken as read,
      acknowledged, took note, take note, comment]
  - adopted: [resolved that, be it resolved, support, supports, should, will, was signed, vote of, by unanimous,
      is asked to, are asked to]
  - referred: [referred]
  - no-decision: ['no action [was] [taken]', no motion made, no motion was made, no decision, no reportable action,
      discussion only, for information only, not voted]
formal: [(committee|council|board|members) refused (the|to|permission),
  (council|board|committee|members) (has|have) voted to, minutes (approved|adopted) (by|as|with|without),
  voted on and (granted|approved|denied),
  '(letter*|correspondence|circular*|resolution*|report*) … re. … … (was|were) [then|also|both|duly] noted',
  (discharge|release) (was|is) (granted|given) to,
  '(item|matter) (was|were) [then] (taken off|removed from|withdrawn from|deleted from) the agenda',
  'failed to (get|obtain|reach|secure) (a|the) [required|necessary|*] majority',
  <body> … … and (decided|resolved) (to|that),
  (withdrew|withdraws) (his|her|their|its) (motion|referral|amendment|application|proposal|request),
  '(cheque|cheques) … … (was|were) [duly] signed', no action as,
  'a [new] (sub-committee|subcommittee|working group|working party|task force) (was|is) (formed|established|set up|created)',
  the (application|matter|item|decision) was (deferred|adjourned|held over) (to|until),
  we (agreed|decided|voted) (to|that|on),
  '(item|matter|report|motion|application|decision|discussion|consideration) … (was|were|be) [then|therefore] carried (forward|over) to',
  <body> noted that (this|the) (application|item|report|matter|motion) had been withdrawn,
  '<body> [members] [also|then|further|duly|both] noted (the|this|its|and approved|a|an|with|receipt|item*|agenda)',
  '(members|councillors|trustees|directors|governors) [also|then|duly] noted the',
  '(approval|adoption|consideration|decision|determination|discussion|debate|appointment|election|item) [of|on|for|about|regarding] … (was|were|be) [therefore|then] (deferred|postponed|adjourned|tabled|held over|carried over|carried forward)',
  '(approval|permission|consent|authority|authorisation|authorization|leave) (was|were|be) [unanimously|therefore|then|duly] (given|granted|refused|denied|withheld)',
  '<body> [unanimously|then|also] (gave|granted|refused) [its|their|the] (approval|consent|permission|agreement|authority)',
  '(cathaoirleach|chair|chairman|chairperson|mayor|president|returning officer) [then|duly|therefore] (declared|deemed) … [duly] (elected|appointed|co-opted)',
  (minutes|report|reports) … (was|were) taken as read, 'having been circulated [, …] (was|were) [then] taken as read',
  (letter*|correspondence|report*|update*|accounts|statement*|presentation|information) noted with (thanks|interest|appreciation),
  <matter> (deferred|postponed|tabled|carried over|held over|adjourned) (to|until|till|for|pending),
  '<matter> … (was|were) [then] moved to the next [regular|board|council|committee] (meeting|agenda)',
  (subscription*|fee|fees|dues|levy|precept|salary|salaries|rent|honorarium) … (was|were) (set|fixed) at,
  '(proposal|proposals|recommendation*|suggestion) (was|were) [then] put to [the|a] vote and [it|was|were|they] [was|were] [duly|then] (carried|agreed|approved|passed|adopted|rejected|lost|defeated|accepted)',
  '(everyone|everybody|all present) [unanimously] (agreed|voted) (that|to)',
  '[there was] no (action|decision|vote) taken',
  '(minutes|record) … (was|were|as|be) [then|duly] (confirmed|approved|agreed|accepted) [as|and] [read|signed|correct]',
  '(minutes|minute|agenda|report|accounts) [of … ] stood approved',
  'it was the [unanimous] (decision|consensus|agreement) of',
  'there was [a] [general|unanimous] (consensus|agreement) (to|that)', 'no [further|formal] action was taken',
  no (action|decision|vote) was (taken|made),
  '<body> [, |also|then|has|hereby|further|formally|both] [unanimously|formally|also|therefore|then] <act>',
  <body> … (upon|on|by) motion … <act>, '<body> [also|further|then|unanimously] took note of',
  '<body> [also|further|then|unanimously] (noted|received) (with (appreciation|thanks|satisfaction)|the (status|report|reports|minutes))',
  '<body> [also|further|then|unanimously] received (the|a|an) * [*] with (appreciation|thanks)',
  'it [also|further|then] (decided|resolved) (to|that)', '(it was) [also|further|then] (decided|resolved) (to|that)',
  '<body> [hereby] [, by motion … ,] (adopts|approves|authorizes|accepts|ratifies|elects|appoints|resolves|resolved)',
  '<matter> … (was|were|be|is|are|stand|stands) [then|also|both|hereby|duly|deemed|all|each] [unanimously|formally|duly|again] <participle>',
  '<matter> … … (was|were) [then|also|both|hereby|duly|all|each] [unanimously|formally|duly|again] <participle>',
  'minutes … … … (was|were) [then|also|both|hereby|duly|all|each] [unanimously|formally|duly|again] <participle>',
  '(quotation*|quote*|tender*|offer) … … (was|were) [then|also|both|duly] [unanimously] <participle>',
  '<matter> … (was|were|be|is|are|stand|stands) [then|also|both|hereby|duly|deemed|all|each] [unanimously|formally|duly|again] noted',
  '(letter*|correspondence|circular*|communication*|response*|reply|replies) … … (was|were) [then|also|both|duly] noted',
  '(was|were) [then|also|both|each|duly] [unanimously] (re-elected|reelected|elected)',
  '(was|were) [then|also|both|each|duly] [unanimously] (appointed|reappointed|re-appointed) (as|to|chair*|president|vice|secretary|treasurer|clerk)',
  '(was|were) [then|also|both] unanimously <participle>',
  '(was|were) [then|also|both] <participle> (unanimously|by|after|with|on|upon|as [submitted|presented|written|amended|corrected|circulated|printed]|without|subject)',
  (was|were|is) (deferred|postponed|tabled|withdrawn|continued|held over|referred|adjourned) (to|until|from|by),
  'and [was|were] [then|also] [unanimously] <participle> [unanimously|by unanimous consent]',
  'stand[s] (approved|adopted|adjourned)', passed a (motion|resolution),
  unanimously (passed|agreed|resolved|approved|adopted|supported|endorsed|recommended),
  (agreed|resolved|approved|adopted|supported) unanimously (to|that), by unanimous consent, unanimous votes as follows,
  there was a vote of,
  '<body> [members] [then|also] [unanimously] voted [unanimously] (to|in favor|in favour|for|against)',
  confirmed as a (true|correct|accurate),
  '(were|was|be) [taken|accepted|agreed|confirmed|approved|signed] [and signed] as a (true|correct|accurate)',
  '(was|were|be) (sent|referred|remitted|returned) back [to]',
  '(was|were) [then|also|duly|unanimously] (co-opted|coopted)', by motion duly made … adjourned,
  signed by the chair* as a (correct|true), were a true record, after motion by, on (the|a) motion of,
  upon motion duly made, by motion duly made, 'it was [unanimously|then|further|also] (resolved|decided|ordered)',
  resolved unanimously, 'it was [therefore] (moved|proposed) … (carried|agreed|resolved)', councillors noted the,
  received and (noted|filed|accepted|approved|placed on file), was (confirmed|agreed) by all,
  (hearing|appeal) (board|panel) ruled,
  '(application|applications|request|appeal|grant|licence|license|petition|permit) … (was|were|be|is) [unanimously] (granted|refused|denied|dismissed|allowed|upheld)',
  'it was [further|also|then] agreed unanimously',
  recommended (to|that) (council|the council|cabinet|full council|the board|city council|town council),
  '<body> [unanimously|therefore|also] (recommended|recommends) (that|to|approval|adoption)',
  '(clerk|chair*|president|treasurer|secretary|manager|staff|administration|attorney|mayor|officers|solicitor) (was|were|is|are|be) [also|then|duly] (authorised|authorized|directed|instructed|delegated) to',
  '(motion|amendment|proposal|resolution) (was|is) [therefore|then|duly] lost',
  '(council|committee|members|councillors) [had|has|raised|have] (objects|objected|supports|no objection|no objections|no comment|no comments) [to]',
  (elected|re-elected|reelected|appointed) (by acclamation|unopposed),
  '(grant|grants|donation|sum|contract|tender) … (was|were|be|is) [duly] awarded']
soft: [seconded … and resolved (to|that),
  '<body> [, |all|also|then|and|both] [unanimously|generally|therefore|representatives|further] (agreed|agrees)',
  'it was [unanimously|then|further|also|generally|therefore] agreed', both the <body> and … agreed,
  '<body> [members] (will|would) [have|discuss] [further] [discuss*] [further] and (move on|make|reach) a decision',
  <body> … happy to sign off, <body> reached (consensus|agreement), will be decided at, 'consensus was [reached] to',
  (leader|chair|chairman) and <body> agreed, all agreed to,
  <body> will (alert|adopt|fund|pay|purchase|contribute|donate), deferred to allow, by consensus,
  it was the consensus of]
bare: ['voted [unanimously] [:|,] [to|that]', (removed|withdrawn|deleted|pulled) from the agenda, granted, denied,
  approved, adopted, accepted, acknowledged, deferred, postponed, continued, withdrawn, dismissed, rejected, noted,
  agreed, ratified, received and filed, finally passed, tabled, carried, received, to be rescheduled, no motion made,
  no motion was made, referred to, referred, recommended, refused, no objection, no objections, remitted to]
openings: ['(agreed|decided|voted) [unanimously|also|further|therefore] (that|to)', '(agreed|decided|voted) \(']
fragments: ['(report*|update*|accounts|statement*|presentation) (was|were) [duly|also|then] received [with thanks]',
  approved, adopted, accepted, granted, denied, carried unanimously, withdrawn, finally passed,
  approved as (presented|submitted|written|amended|corrected|circulated)]
elected: [elected, re-elected, reelected]
resolutions: [
  '[it was|therefore|now, therefore|now therefore|and|further] [,] [be it] [further|hereby|unanimously|also] resolved',
  'be it [further] resolved', it is hereby ordered, resolved unanimously]
clauses: []
void: [(officers|officer|staff) recommended that … be *ed,
  'it is [also|further|therefore|hereby] recommended (that|to)',
  '(if|when|once|after|until|unless|before|should|whether|where|had|having|has|have|could|can|may|might|must|would|will|needs|need|since|previously|recently|already|not yet|never) [it|they|this|the …] [was|were|is|are|been|have|had|be|has] [been|be] [previously|recently|already|finally|formally] <participle>',
  'to [be|have] [been] [finally|formally|previously] <participle>',
  '(has|have|had) [been|also|already|previously|recently|not] [been] <act>',
  (if|when|once|until|unless|whether) the <body> <act>,
  (approved|adopted|accepted|endorsed|denied|appointed|elected|agreed|confirmed) by (the city|the county|the state|the membership committee|congress|parliament|voters|the voters|will county|other|another|the department|ministers|the federal|the governor|the planning|the zoning),
  previously (approved|adopted|agreed), 'committee … (also|has) [also] approved',
  '(ordinance|resolution) [#] was tabled at',
  '(agreed|agree) (that this was a good|it was a good|this was a good|with [mr*|ms*|the …])',
  items so enacted or (approved|adopted), enacted or approved, would be (approved|adopted),
  set (of|up|out|forth|aside|by), set (the|a) (stage|tone), voting rights,
  to be (approved|adopted|ratified|elected|appointed), (recently|newly) (elected|appointed|adopted),
  not (yet|been) (approved|adopted), passed (away|by|out|on to|through|the),
  appointed (attorney|counsel|officer|member*|person|staff), the (approved|adopted|elected|accepted|appointed|agreed),
  an (approved|adopted|elected|accepted|appointed|agreed), confirmed that,
  (members|councillors|commissioners|directors|trustees) set, carried (out|over|forward), received and noted by the,
  'cabinet members, while', '<participle> … (in|since) 20##']
reported: [
  '(he|she|i|staff|planner|engineer|manager|director|attorney|consultant|officer|officers|clerk) [also|then|therefore] (recommended|recommends)',
  (stated|states|inquired|asked|asks|suggested|suggests|responded|noted|notes|explained|commented|requested|requests|reported|said|mentioned|clarified|expressed|felt|questioned|urged|replied|believes|thinks|wondered|informed|advised|reiterated|queried|added|remarked|recalled|told)]
proposing: [(proposed|suggested|proposes|suggests) (an|a|the|that|to|moving|changing|using|having)]
proposed: [(the|this) (proposal|suggestion|motion|resolution)]
papers: [minutes, notes of, record of, report, accounts, financial statements]
otherTimes: [(last|previous|earlier|prior) (year|month|term),
  'at (its|their|our) (last|previous|prior|earlier) [board|council] meeting', in the past, years ago,
  last (fall|spring|summer|winter|week|night), was originally,
  '(council|board|commission|committee) had [also|then|already|previously|not] (recommended|approved|adopted|agreed|decided|resolved|voted|been|accepted|received|considered|asked|requested|set|made|given|taken|discussed)',
  had been <participle>, had already, has been (approved|adopted|accepted|denied|deferred|granted),
  at (that|which) (meeting|time), at the time, '(in|since|during) 19##', (had|have|has) previously,
  at (its|their|the) meeting (on|of|held), <participle> by the <body> on, reviewed and approved by]
announcing: []
standing: ['stand[s] [as] (approved|adopted|adjourned)',
  '(minutes|agenda|report*|budget) (was|were|are|is) [then] (approved|accepted|adopted)']
closings: ['meeting [was|is] [then] adjourned']
everybody: [both, all, everyone]
leaning: [
  (this|these|those|such) (expense*|request*|plan*|proposal*|project*|change*|suggestion*|idea*|matter|matters|issue*|purchase*|action|recommendation*|offer|bid|quote|arrangement*),
  (about|to do|with) (this|these),
  (approved|accepted|granted|denied|rejected|adopted) the (request|proposal|application|suggestion|recommendation).,
  agreed and, discuss further and, have further discussion, this will be decided,
  'this was [unanimously] (agreed|approved)', '(he|she|they) (was|were) [unanimously] (elected|approved|appointed)',
  '(both|all|all three|all four) were [unanimously] (elected|approved|appointed)']
dissent: [(voted|voting) against, abstained, abstaining, dissent*, (wished|asked|requested) … to be recorded,
  recorded (his|her|their) (dissent|opposition|abstention), voted no, voting no, in opposition, recused,
  could not support, did not support]
assemblies: []
numberLabels: [resolution number, resolution no., resolution no, council resolution, resolution, ordinance no.,
  ordinance no, ordinance, bylaw no., by-law no., motion no., motion no, motion number, decision no., minute no., res,
  res., res. no., res no.]
currencies:
  - USD: [us$, usd]
  - GBP: ['£', gbp, pounds]
  - EUR: ['€', eur, euro, euros]
  - AUD: [a$, au$, aud]
  - CAD: [cad, ca$, c$, cdn$, cad$]
  - NZD: [nz$, nzd]
magnitudes: {million: 1000000, millions: 1000000, m: 1000000, billion: 1000000000, thousand: 1000, k: 1000,
  mm: 1000000, mn: 1000000, mil: 1000000, mill: 1000000, mln: 1000000, b: 1000000000, bn: 1000000000, bil: 1000000000, bln: 1000000000, billions: 1000000000, trillion: 1000000000000}
decimal: '.'
