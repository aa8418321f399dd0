# English: the words that tell procedure and steps from business. Keys: extractors/languages/word-lists/procedure-words.ts.
parts:
  approve: (approv*|adopt*|accept*|confirm*|ratif*|sign|signed|signing|agree|agreed|receive|pass)
  approved: (approved|adopted|accepted|confirmed|ratified|signed|agreed|passed)
  closed: (closed|executive|private|confidential|non-public|nonpublic|in-camera|in camera|exempt)
  meeting: (meeting|meetings|session|agm)
  officer: (chair|chairman|chairperson|chairwoman|president|secretary|moderator|facilitator)
conduct: [to adjourn, (now|we|do|hereby|council|board|meeting) adjourn, (for|of) adjournment, adjournment (at|was),
  adjourned (at|the meeting), to (recess|reconvene), (take|call) a … (recess|break),
  '(meeting|council|board) [be|was] (recess|recessed|reconvene|reconvened)',
  '(close|end|extend|extending|continue|continuing|suspend|resume|conclude|reopen) the [regular|special|council|board] meeting',
  meeting (be|is|was) (closed|extended|concluded|ended), meeting … be closed to the public, meeting continue,
  '(proceed|continue|extend|go) (past|beyond) (#|the hour|curfew)',
  (go|move|moves|moved|meet|proceed|went) (in camera|in-camera), 'resume [the] (open|regular) <meeting>',
  rise (and|without) report*, '(into|out of) [the] committee of the whole',
  '(exclude|excluding|exclusion of|readmit) [the] [members of the] (press|public)',
  (press|public) … (excluded|be instructed to withdraw|be asked to leave|be readmitted),
  '(open|opened|close|closed|reopen|re-open) [the] [*] [public] (hearing|hearings)',
  '(open|opened|close|closed|reopen) [the] public (comment*|participation|portion|forum|meeting|input)',
  '(go into|enter|enter into|out of|exit|leave) [a|the] public hearing', '(close|closing|cease) [the] nominations',
  nominations (be closed|cease), call (the|for the) question, previous question,
  '(close|end|limit|extend) [the] (debate|discussion)', question be now put, divide the question,
  '(suspend|suspending|suspension of|waive|reinstate) [the] [council] (rules|standing order*|procedure rule*|charter requirement*)',
  '(rules|standing order*) [#] (be|were|was) (suspended|reinstated)',
  (allowed|permitted|leave|permission) to (speak|address), move to advance, 'excus* [the] absence*',
  '<approve> [the|these|their] (apologies|absence*)', (apologies|absence*) … (accepted|approved|excused),
  '(set|schedule|hold|move|reschedule|cancel) [the] next [*] meeting', '(set|schedule|call|hold) a special [*] meeting',
  (cancel|reschedule) the … meeting, (change|changing|move) the … meeting (date|to|from),
  '(meeting|session|council|board|committee|commission|we) [be|was|is|then|now|stand|stands|do now|is hereby] adjourned',
  adjourned (its|this|to meet|until|sine die), (move|moved|moves) adjournment, meeting … (be|was|stand) adjourned,
  closed the meeting,
  '(go|goes|going|went|move|moves|moved|recess*|adjourn*|retire*|enter*|convene*|proceed|resolve|meet|hold) [back] [itself] [in|into|to] [a|an|the] <closed> (session|meeting)',
  'to (exit|leave|end|close|extend|come out of|go out of|move out of|return from|rise from) [the] <closed> (session|meeting)',
  'motion (for|to) [an] <closed> session',
  '(to|we|council|board|committee|meeting) [now] (return|resume|reconvene|go back|come back|revert|move) (to|in|into) [an|the] (open|regular|public) [public] <meeting>',
  hearing be (opened|closed), (change|amend|alter|vary|suspend) the order of business, to excuse,
  be excused from … meeting, (remain|stay) in <closed> session, (exclusion|exclude) … (press|public) (from|and)]
besides: [
  (to|and|then) (approve|adopt|authorize|authorise|award|deny|grant|pass|introduce|appoint|hire|purchase|pay|enact|recommend|uphold|accept the bid),
  (and|then) (postpone|table|defer|refer|reject|refuse|affirm|sustain|levy|set the (rate|rates|levy|fee|fees)),
  (and|then) continue (the|this) (item|matter|application|case),
  be (read|passed|enacted), (final|second|third) reading]
formalities: ['# [,] [*] [*] [*] [*] <meeting> minutes',
  '(participate|attend|join|take part|vote) [in] [the meeting|this meeting] (remotely|virtually|electronically|telephonically)',
  '(participate|attend|take part) [in] [the meeting|this meeting] (by|via) (phone|telephone|video*|teleconference|zoom)',
  '(receive|received) the minutes (of|from)', 'to add [agenda] item #',
  '<approve> [of] [the] [*] [*] [*] [*] [*] minutes', '<approve> [of] [the] … meeting minutes',
  '(dispense with|waive) [the] reading of [the] [*] minutes', minutes … <approved>,
  minutes (of|from|for) … (meeting|meetings|session) … <approved>, minutes (of|from) the (last|previous|prior),
  (true|correct|accurate) record, '(correct|amend|table|defer) the [*] minutes',
  '<approve> [of] [the|this] [amended|revised|final|regular|meeting|proposed|published] agenda',
  'that the [amended|revised] agenda', 'agenda [was|is|be] [unanimously] <approved>', agenda (for|as) … <approved>,
  quorum (was|is) (present|established|declared|met|reached), (declared|was|is) quorate,
  (duly|properly) (convened|constituted),
  (chair|preside over|preside at|facilitate) (the|this|today's|tonight's) meeting,
  <officer> (of|for) (the|this|today's|tonight's) (meeting|evening|agm), (temporary|meeting) <officer>,
  'confirm* [the] proceedings', (confirming|confirmatory|confirmation) (by-law|bylaw),
  '(add|adding|remove|removing|pull|strike|move|withdraw) … (to|from|onto|on) (the|tonight''s|today''s|this) [consent|regular] agenda',
  '(added to|removed from|pulled from) the [consent] (agenda|calendar)',
  '(amend|reorder|modify|revise|rearrange|change) the [order of the] agenda', meeting (schedule|dates|calendar),
  '(schedule|calendar|dates) of [*] meetings',
  'next [regular|board|council|committee] meeting (will|shall|is|be|was set|was scheduled|to be|would)',
  'date (of|for) [the] next [*] meeting',
  '(as|appoint*|elect*) [*] [*] (tellers|scrutineer*|vote counter*|minute taker|minute-taker|note taker|notetaker)',
  'as [a] teller', 'that the [*] [*] [*] minutes (of|from|for|be|as|were|are)', (take|takes) the (chair|minutes),
  '<approve> [the] (previous|last|prior) (month''s|year''s|meeting''s) minutes',
  '<approve> [the] … minutes (of|from|for|as)', (minutes|agenda) … ok'd, '<approve> [the] apology',
  apology … (accepted|approved), orders of the day, '<approve> [of] [the] order of [the] (agenda|business)']
business: [bills, claims, accounts, payments, invoices, warrants, vouchers, payroll, disbursements, expenditures,
  treasurer*, financial*, matters arising, business arising, agenda 21, '# minutes (per|each|long)',
  (future|next|next month's) agenda, policy, publish, retention, release of, '<approve> [of] [the] [following] consent',
  'and [the] budget', (attached|appended|annexed|entered|included|recorded) … minutes,
  (five|ten|fifteen|thirty) minutes (per|each|long)]
topics: [minutes, agenda, quorum, apologies, absences, roll call, call to order, adjournment, adjourn, recess,
  next meeting, next meetings, next … meeting, future meetings]
fillers: [<approve>, <meeting>, consider*, review*, reading, read, correction*, amendment*, changes, additions,
  deletions, setting, previous, last, prior, preceding, draft, regular, special, annual, ordinary, extraordinary,
  general, monthly, held, dated, date, dates, time, place, board, council, city, town, parish, committee, commission,
  directors, work, workshop, <closed>, absence, motion, presented, establish*, determination, declaration,
  (st|nd|rd|th), moved, moves, move, second*, supported, made, proposed, motion*, carried, member, councillor, them,
  written, circulated, submitted, corrected, amended, year, years, month, months, resolved]
lists: ['all [of] [the] (items|by-laws|bylaws|ordinances|resolutions)',
  '(following|above|remaining) [*] (items|by-laws|bylaws|applications)',
  '(balance|remainder) of the [consent] (agenda|calendar)']
amendments: ['amend (the|his|her|their|this|that) [main|original|previous] motion', motion (be|is) amended,
  'amendment to the [main|original] motion', (moved|proposed|offered|made) (an|the following) amendment,
  as an amendment, (motion|moved) to amend (by|to|and), 'amendment [#] (failed|carried|lost|defeated|fell)',
  amending motion, substitute motion, (sub-amendment|subamendment), move to amend, vot* on the amendment,
  (the|this) amendment (was|failed|carried|passed|fell|died),
  (moved|motion) to amend (item|paragraph|clause|condition|the amendment),
  (moved|proposed|offered|made) a (friendly|floor) amendment]
amended: [(amending motion|amendment) be (postponed|deferred|referred),
  as (so|thus) amended, as amended, substantive motion,
  '(with|including|incorporating) (the|this|that|an|a) [friendly] amendment', amended motion,
  friendly amendment* accepted]
statutes: [constitution*, articles of (association|incorporation), statutes, bylaws (amendment*|change*|revision*), (amendment*|change*|revision*) (to|of) … (bylaws|by-laws)]
readings:
  - later: ['(set|sets|setting|(to|and) schedule|scheduled|scheduling|calendar*|advertis*|fix*) [a|the|its] [date for|date of] [a|the] [public hearing and|public hearing for|hearing and] [a|the] (second|2nd|third|3rd|final) (reading|passage|adoption)',
      '(advance*|forward*|proceed*|move*|pass*|sent|send|carr*|refer*) [*] [*] [*] to [a|the|its] (second|2nd|third|3rd|final) reading',
      '(back|return*|agenda|(to|and) schedule|scheduled|scheduling|(moved to|motion to|and|be|is|was) set) … for [a|the|its] (second|2nd|third|3rd|final) (reading|passage|adoption)',
      '(second|2nd|third|3rd|final) reading [and *] [hearing] (will|shall|to follow|to be (held|set|scheduled|heard)|be (held|set|scheduled)|is (set|scheduled)|was (set|scheduled)|set for|scheduled)',
      (second|2nd|third|3rd|final) reading … (next|following|future|later) … (meeting|session)]
  - final: [(final|last) (reading|passage|adoption), (waive*|waiving|dispens*|suspend*) … (second|2nd|three) reading*,
      (waiv*|dispens*|suspend*) … (first|1st) reading and adopt*,
      (first|1st) and (only|final), (second|2nd) reading and (adopt*|pass*), finally passed, emergency,
      (schedule|set|draw up|prepare|bring back) … (ordinance|reading) … (first|1st) reading,
      '(schedule|set) [a|the] (first|1st) reading', introduce* and (adopt*|pass*),
      '(adopt|adopted|enact*) [the] (ordinance|by-law|bylaw) … (second|2nd) reading']
  - third: [(third|3rd) (reading|time), three readings]
  - second: [(second|2nd) (reading|time)]
  - first: [read a first time, 'read [for] the first time', (first|1st) and (second|2nd) (time|reading*),
      '(introduce|introduced|introducing|introduction of) [the|an|of] (ordinance|bill|by-law|bylaw|local law)',
      (ordinance|bill) … (be|was) introduced,
      passed (to print|for publication), ordered published, (first|1st) (reading|read),
      (the|its|on|moved|approve|pass) first consideration, '(introduce|introduction of) [the] … ordinance']
