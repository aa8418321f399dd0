# English: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: [report, reports, update, news, newsletter, briefing, bulletin, memorandum, notes from]
inquorate: [no longer quorate, (lost|losing) (its|the|a) quorum, 'loss of [a|the] quorum', 'want of [a] quorum',
  quorum was lost, (was|being) no longer a quorum,
  quorum (not being|could not be|had not been|has not been|was no longer) (present|met|reached|established|achieved),
  quorum not (present|met|reached|established|achieved), (did|does|do) not (constitute|form|make|reach|have) a quorum,
  (lacked|lacking|short of) a quorum, 'quorum [present] : no', non-quorate]
otherQuorums: ['(last|previous|earlier) [*] meeting*',
  (january|february|march|april|may|june|july|august|september|october|november|december) meeting,
  had been (cancelled|canceled|postponed|abandoned),
  second (call|notice), (this|that) (application|item), in the event, to avoid, risk of]
laterQuorums: [(quorum|quorate|inquorate) until,
  '(was|being) (at first|initially) (inquorate|not quorate|no quorum)', recessed … when]
nobody: ['no', none, nobody, not]
noBusiness: ['no [formal|official|further] (action*|decision*|business|vote*|resolution*) … (taken|made|transacted|conducted|passed|held)',
  '(could not|unable to|cannot) (transact|conduct|take|make) [any] [formal|official] (business|action*|decisions)',
  none of the (items|business|matters), (items|business) … not (considered|taken|heard|transacted),
  (meeting|session) was (cancelled|canceled|abandoned|not held)]
adjourning: [adjourn*, reconven*, reschedul*, recess*, (new|further|another|special) meeting]
drafts: [approves, adopts, authorizes, authorises, resolves, be it resolved]
submitted: [following … (presented|submitted) … for (consideration|approval)]
minutes: [minute, minutes]
corrections: ['(should|shall|must|to) [have] [instead|now] (read|state|say|stated|said)', should have been,
  (corrected|amended|changed|altered|reworded) (to|as follows),
  (correct|corrected|amended|revised) (wording|text|resolution|minute), replaced (by|with),
  (was|is) (recorded|minuted) as]
announced: [(decisions|actions) (taken|made) (under delegat*|by (officers|the clerk|the mayor)|between meetings|since the last meeting|out of session),
  (delegated|officer) decisions, (business|actions|decisions) (conducted|taken|made) (via|by) (email|e-mail),
  appeal (decision*|result*|outcome*), appeals (decided|determined)]
annualReports: [annual report, (chair*|president*) report, report (of|on) the year]
planning: [planning, appeal*]
notified: [decision* … (notified|received),
  'decision* [made|taken|issued] (by|from|of) … (council|authority|inspector*)',
  (application*|permission*|consent*) (granted|approved|refused|determined|decided|permitted) by,
  '(result*|outcome*) of [previous|earlier|recent] [planning] applications', notification* of decision*,
  planning appeal*]
results: [decisions, results, outcomes, determinations, decision notice*,
  applications (determined|decided|granted|approved|refused)]
applications: ['(new|current) [planning] applications', applications (received|for|to be)]
permits: [granted, grant (permission|with), permitted, permit, approved, approve, refused, refuse, refusal, dismissed,
  allowed, upheld, withdrawn]
grants: ['(permission|consent|application) [has been|had been|was] (granted|refused)',
  'appeal [has been|had been|was] (dismissed|allowed|upheld)',
  (*dc|*bc|*cc|lpa) decision,
  'decision : (granted|refused|dismissed|allowed|permitted)']
consultees: [(parish|community|town) council, parish meeting]
granting: [planning (committee|sub-committee|board|commission|panel), development (control|management), licensing,
  zoning, appeals]
committees: [committee, sub-committee, subcommittee, commission,
  (planning|zoning|park*|library|advisory|review|preservation) board, board of (zoning appeals|adjustment|appeals),
  working (group|party)]
authorities: [(district|borough|county|unitary) council, cabinet, planning authority, inspector, inspectorate,
  secretary of state]
deciding: ['[has|had|have] [also|already|previously|unanimously|since|now] [met and|reviewed and|considered and] (approved|adopted|agreed|resolved|decided|voted|endorsed|rejected|refused|denied|granted|dismissed|allowed|awarded|deferred|tabled)',
  had no objection*, met … and (approved|agreed|resolved|decided|voted)]
advising: ['[has|had] [also|previously|unanimously] [voted to|voted unanimously to|voted … to] (recommended|recommends|recommend)']
rulings: [decision*, decided, determined, ruled, ruling*]
agents: ['(approved|adopted|granted|refused|rejected|denied|dismissed|allowed|permitted) [unanimously] by']
own: [resolved, agreed, decided (to|that), proposed (by|that), moved, seconded, motion, ratif*, object*, support*,
  recommend*, no comment*]
allDecisions: ['all [of] [the] [above] (decisions|votes|resolutions) [above|at …|of …|taken|made] (were|was) … (unanimous*|without dissent|by consensus)', 'all [the] decisions']
