# English: what a carried decision does to its matter. Keys: extractors/languages/word-lists/effect-words.ts.
parts:
  refuse: (reject|deny|refuse|decline|disapprove|disallow|oppose|turn down|object to|object strongly to)
  refused: (rejected|denied|refused|declined|disapproved|disallowed|opposed|turned down|withheld)
  grant: (approve|grant|accept|award|support|fund|adopt|allow|permit|endorse|ratify|renew|issue|uphold|pursue|proceed|go ahead|accede|agree|consent|participate|take part|contribute|donate|purchase|recommend|appoint|reappoint|authorize|authorise|waive|enter into|take up)
  granted: (approved|granted|accepted|awarded|supported|funded|adopted|allowed|endorsed|ratified|renewed|upheld|pursued|proceeded with|taken forward|taken up|acceded to|recommended)
  plea: (appeal|appeals|application|claim|complaint|grievance|objection|objections|petition|protest|request)
  leave: (permission|consent|approval|support|grant|donation|funding|contribution|award)
refusing: [<refuse>, rejects, denies, refuses, declines, disapproves, disallows, opposes, turns down,
  (dismiss|dismisses) … <plea>, '<plea> … (be|is|are) [hereby] dismissed',
  objects to,
  '(council|committee|board|commission|members|cabinet|trustees) [unanimously|strongly|therefore] (<refused>|objected to)',
  '(be|is|are) [hereby|respectfully|politely] <refused>', turn … down, to object,
  '[adopt|adopting|adoption of|approve] [a|the] (resolution|order|ordinance) [no.] [#] [- #] (denying|rejecting|refusing|declining|disapproving)',
  (motion|approval of) (denying|rejecting|refusing|declining), (council|committee|board|commission) not <grant>,
  '(recommend*|move*|motion|vote*) [for|of] [the] (denial|refusal|rejection|disapproval)',
  recommend* … … (denial|refusal|rejection|disapproval) of, recommend* against,
  (uphold|upholding|affirm|affirming|sustain|approve|confirm) … (denial|refusal|rejection),
  (negative|unfavorable|unfavourable|adverse) (recommendation|opinion),
  (raise|lodge|submit|register) (an|a strong|its) objection,
  (not to|to not|do not|does not|cannot|unable to|will not|shall not|would not|should not) <grant>,
  (not be|be not|is not|are not) <granted>, 'withh(old|olds) [its] <leave>',
  no <leave> … (be|is) (made|given|awarded|granted|offered), (make|give|award) no <leave>, (ought not to|ought not|do not) pass]
verdicts: ['[maintain] objection [maintained|ratified|upheld]', object, strong objection, refusal, denial]
granting: [approve, approves, approved, approving, grant, grants, granted, granting, accept, accepts, accepted,
  accepting, award, awards, awarded, awarding, adopt, adopts, adopted, adopting, allocate*, appoint, appoints,
  appointed, purchase, buy, pay, hire, allow, allows, allowed, endorse*, ratif*, approval of]
acting: [authori*, direct, directs, directed, instruct*, delegate*, empower*, note, notes, noted, receive, receives,
  received, ask, asks, asked, asking, urge*, urging, requesting, write, amend, rescind, reconsider, overturn, overrule, reverse, appeal against,
  to appeal, postpone*, defer*, to table, to continue, refer, referred, consider, investigate, require*]
asides: [because, since, whereas, although, which, who, whether, after, following, as a result of, in view of, despite]
lookAlikes: [non-elected, elected official*, deferred (maintenance|compensation|revenue|income|tax*),
  'deferred [matters|items] list',
  (the|of|for|and|on|a|new|annual|garden|bulk|household) refuse,
  refuse (collect*|bin|bins|contract*|disposal|vehicle*|truck*|service*|sack*|site*|container*|and recycling|rate*|fee*|charge*),
  '(right|power|authority|discretion) to [accept or] <refuse>', (approve|accept|grant) or <refuse>, first refusal,
  '(concerning|regarding|entitled|titled) [*] [*] [*] <refuse>', accept/decline,
  '(declines|opposes)(.|:)', (appeal|review) … … decision … to <refuse>,
  (authori*|delegat*|empower*) … to (reject|deny|refuse|decline), (recently|previously) <refused>,
  (not be|be not) allowed (on|in|into|at|near), (in|a|the) decline, dismiss the (meeting|*session),
  '(be|is|are) not [to] be (approved|allowed) (to|unless|until|without)',
  (request|application|petition|proposal) … to <grant>,
  '(a|the|for|of|this|small|community|#) (grant|grants|award|awards|purchase)',
  grant (application*|request*|of|fund*), for approval of, (uphold*|affirm*) … approval of, (as|previously) (approved|adopted),
  (the|an) (approved|adopted)]
lapsed: [lack of time, time constraints, (ran|run) out of time, nothing to report]
contrary: [(contrary to|against|despite|notwithstanding|overturn*|overrul*|overrid*|revers*) … (recommendation*|advice),
  recommendation* … (overturned|overruled|overridden|reversed)]
subordinates: [commission, (planning|advisory|zoning|review) board, panel, cabinet]
forwarding: [(subject to|pending|conditional on|conditional upon|contingent on|contingent upon) … (approval|ratification|confirmation|endorsement|agreement),
  '(for|requires|needs) [its|their] [final|formal|full|council|board] (approval|ratification|confirmation|adoption|decision|determination|action)',
  '(forward*|sent|send|referred|goes|go|passed) … [on] to [the] [full|city|town|parish|county|village] (council|board|cabinet)',
  '(recommend|recommends|recommended|recommendation) … (to|that) [the] [full|city|town|parish|county|village] (council|board|cabinet)',
  be recommended to, (has|makes|takes|will make|will take) the final (decision|say),
  (must|to) be (ratified|confirmed) by]
competence: ['(final decision|decision maker|decision-maker|deciding body|final approval|final action|decision) [by|rests with]:',
  (to be|will be) (decided|determined) by, final decision (by|rests with)]
informing: [for (information|noting|its information|their information), under delegated, delegated (authority|powers)]
