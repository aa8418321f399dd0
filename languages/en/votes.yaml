# English: motions and votes. Keys: extractors/languages/word-lists/vote-words.ts.
parts:
  carried: (carried|carries|passed|passes|approved|adopted|agreed|accepted|ratified)
  lost: (lost|failed|fails|defeated|rejected|not carried|not approved|not passed|not adopted)
  voters: (members|directors|commissioners|councillors|councilmembers|trustees|votes|people|homeowners|owners)
motions: [motion to … (was made|made) by,
  '(made|makes|making|make|put forth|put forward|offered|proposed) (a|the|another|following|his|her) [following|substitute|subsidiary|main] motion',
  'motion (was|is|were) [then|duly|also] (made|offered|proposed|put forward)',
  '(a|the|another) motion [was|is] [duly] made', motion made by, 'motion [was made|made] by',
  motion to (approve|accept|adopt|adjourn|close|receive|appoint|amend|recommend|table|continue|ratify|authorize|give|enter|go|pay|deny|award),
  motion to (form|establish|create|hire|purchase|sell|set|extend|allow|remove|refer|postpone|send|direct|waive|reconsider|suspend|convene|recess|place|file|transfer|elect|renew|terminate|cancel|schedule|rescind|reject|excuse|dispense|hold|request|support|restore|increase|reduce|change|designate|install|repair|replace|move|keep|spend),
  was made to … by, motion (of|from) … second*, 'motion: ', 'moved: ', '(proposed|proposer|prop): ', mover, moved by,
  'moved \(', 'motion \({name}[/{name2}]\) (to|that)', 'motion \({name}\)(:|/)', (motion|moved)/second*, it was moved,
  (it was|was) proposed by,
  "(i|i'll|i will|i would|i'd like to|i hereby) [like to] (move|make a motion|propose a motion)", m/s,
  (m/s/c*|m/s/p*|m/s/u|msc|mscu), 'motion *, second', 'motion * *, second', (was|were) nominated by,
  'on [a|the] (motion|proposal|proposition) (of|by)', 'upon [a|the] motion of', after motion by,
  '(on|upon) [a|the] motion (of|by)', moved for (approval|adoption) by, 'moved, seconded']
moving: [moved (to|that|approval|adoption|acceptance|for|and|the|a|its|continuation|ratification|adjournment|we),
  moves (to|that|approval|adoption), (motioned|motions) (to|for|that), 'proposed [and|by] … second*',
  '(proposed|moved), … second*', (proposed|moved) and … second*, nominated … second*]
dropped: [(in the absence|for (lack|want)|due to (lack|want|the absence)) of a second*,
  (there was|found|received|had) no second*, no seconder, there was not a vote, no vote was (taken|held),
  (withdrew|withdrawing) (his|her|the|their) motion, motion was withdrawn, the motion was not voted]
unvoted: ['no [formal] (vote|votes) [was|were|is] (taken|held|required|needed|necessary)', there was (no|not a) vote,
  'without [taking] a [formal] vote', not (voted on|voted upon|put to a vote|put to the vote)]
noMotions: [(the|a|its|each|original|that) mover*, entertain* a motion,
  (requested|requests|called|calls|calling|asked|asks|looking|ask) for a motion,
  (requested|requests|suggested|recommended|need|want|wanted) a motion, no motion*, (is|was) there (a|any) motion,
  if there (is|was) a motion, any motion*, (whether|if) … motion, support the motion, speak* to the motion,
  'on the (main|original|amended|substantive) motion: (aye*|yea*|yes|for|in favo*|nay*|#)',
  'motion: (passes|passed|carries|carried|fails|failed|defeated|lost)', on the motion, moved on, moved (in|out|from|into|away|here|there|back|forward),
  (being|be|been|has|have|had|who|which|they|she|he|people|residents|was|were|is|are) moved (to|from|into|the|a|in|out),
  (being|be|been|has|have|had|who|which|they|she|he|people|residents|were|are) moved and]
moverBefore: [moved, so moved, moves, motioned, motions, made a motion, makes a motion, made the motion,
  made another motion, made the following motion, 'made a [2nd|3rd|second|subsidiary|substitute] [subsidiary] motion',
  proposed, nominated, proposed a motion, offered the following, put forward a motion]
moverAfter: [moved by, motion by, motion was made by, motion made by, motion was offered by, proposed by, offered by,
  introduced by, nominated by, motion of, proposal of, motion from, proposition of, moved for approval by, was made by,
  made by, 'moved:', 'motion:', mover, 'mover:', 'motion \(', 'motion to (approve|accept|adopt|adjourn):', 'proposer:',
  'proposed:', 'prop:', '\(proposed', '\(prop.', it was moved by]
seconderBefore: [seconded, seconds, second the motion, seconding, supported the motion, seconded the motion]
seconderAfter: [seconded by, second by, supported by, support by, 'seconded:', 'second:', 'second \(', seconder,
  'seconder:', 'sec:', '2nd:', 2nd by, ', seconded (cllr|councillor|cr|mr|mrs|ms|miss)',
  and seconded (cllr|councillor|cr|mr|mrs|ms|miss), ', sec.', second was made by, a second by, second from]
proposals: [(the|this) (amendment|proposal|counter-proposal)]
agents: [by]
pairAfter: [m/s, (m/s/c*|m/s/p*|m/s/u|msc|mscu), motion/second, moved/seconded, '(moved|motion) \(',
  '(adopted|by|amending) motion [#|#a|#b|#c|#d]']
firstPerson: [
  "(i|i'll|i will|i would|i'd) [hereby|like to|so] [like to] (move|make a motion|propose a motion|make that motion)",
  so moved]
results:
  - fail: ['(motion|amendment|question|vote) … [was|is|has been] <lost>', (motion|amendment) died,
      (motion|amendment|proposal) fell, (there was|found|received|had) no second*, died for (lack|want) of a seconder,
      died for (lack|want) of a second, declared the (motion|proposal|amendment|resolution) … (lost|defeated|rejected),
      noes have it, nays have it]
  - tied: [motion … tie vote, tie vote, the vote was tied]
  - pass: ['motion* … <carried> [unanimously]',
      '(amendment|question|vote|resolution|main motion|proposal|recommendation*|proposition) [was|were|is|has been] [then|duly] [unanimously] (carried|passed|passes|carries)',
      declared the (motion|proposal|amendment|resolution) … (carried|passed|adopted),
      (motion|amendment|proposal|recommendation*|resolution) … put to the vote … (carried|agreed|approved|passed),
      'motion [was|is] [then|also] unanimous*', motion prevail(ed|s), 'all (were|was|are|voted|in) [in] (favor|favour)',
      all in (favor|favour), all (ayes|aye|yes|yeas), '(ayes|yeas)[:|,|-] all', ayes have it,
      so ordered, unanimously voted in (favor|favour),
      voted unanimously in (favor|favour), 'voted [unanimously] in (favor|favour)', it carried, carried unanimously,
      carries unanimously, passed unanimously, agreed unanimously, (m/s/c*|m/s/p*|msc|mscu),
      '(it|which|and|motion) (was|is) [then] (carried|agreed unanimously|approved unanimously|unanimously approved|unanimously agreed)',
      none opposed, 'opposed: none']
carried: [carried, not carried, passed, lost, failed, defeated, motion lost, motion failed]
verdicts:
  - fail: [lost, failed, defeated, motion lost, motion failed, not carried, rejected]
  - pass: [carried, passed, approved, agreed, adopted, unanimous, unanimously, so ordered, accepted, and agreed,
      and resolved]
beside:
  - fail: ['<lost> [by] [a] [vote|roll call vote|voice vote|recorded vote|of|#]', voted down,
      voted against the (motion|proposal|resolution|amendment), motion … not seconded]
  - pass: ['second* [the motion] [, |and] [it was|which was|which|was] [and] [unanimously] <carried>',
      '(<carried> after motion by|<carried> … on [a] motion (by|of))',
      '<carried> [unanimously] [the …] [by|with|on] [a|an] [unanimous|roll call|voice|recorded|hand|electronic|the following] … vote*',
      vote* … <carried>, 'on [a] (motion|proposal) (of|by) … <carried>', (upon|by|on) motion duly made,
      motion … (was|were) <carried>, '(on|upon) [a|the] motion (of|by)', after motion by, motion <carried>,
      'seconded by … and [it was] [unanimously|duly] (resolved|agreed)', by acclamation]
held: [voted to, voted (for|against|in), (voted|voting) (no|nay|yes|aye|yea), (abstained|abstains|abstaining),
  roll call vote, by a show of hands, by ballot, voice vote, unanimous vote*, '(was|were) [then] put to the vote',
  'vote of # (to|out of)', (was|were) a vote of, votes as follows, vote was as follows, vote as follows, 'the vote:',
  recorded vote, called for a vote]
tallyLeads: ['roll call [vote] [was taken|taken|vote|was] [as follows|resulted|resulting]', recorded vote was taken,
  '[upon|on] [a] roll call[,] … voted as follows', voted as follows, the following vote was (recorded|taken|cast),
  'the [roll call|recorded] vote [was] [as follows|resulted]', vot* was as follows, the vote,
  'by the following [roll call|recorded] vote', voice vote, (chair*|mayor|president) called for (a|the) vote,
  all those in (favor|favour), all in (favor|favour), opposed?, contrary?, any opposed, those opposed, put the motion,
  called the question, on the call for the question, called the roll]
majorities:
  - casting-vote: [casting vote, chair's casting vote, deciding vote]
  - qualified: [two-thirds majority, '2/3 majority', two thirds majority, qualified majority, three-quarters majority,
      super majority, supermajority]
  - unanimous: [unanimous*, nem con, nem. con., all (were|was) in (favor|favour), all in (favor|favour), all ayes,
      (all|everyone) (aye|voting aye), aye all, by acclamation]
  - majority: [majority (vote|of), 'by [a|the] [large|clear|substantial|simple] majority', majority of aye votes,
      on a majority]
methods:
  - roll-call: [roll call, roll-call, recorded vote, called the roll, vote by name, division was called, record vote]
  - show-of-hands: [show of hands, hand vote, raised hands, by hands]
  - voice: [voice vote, viva voce, by acclamation, all (were|was) in (favor|favour), all those in (favor|favour),
      all in (favor|favour), all ayes]
  - electronic: [electronic vote, electronic voting, voted electronically, online vote]
  - secret-ballot: [secret ballot, ballots were, paper ballot*, by ballot]
  - written: [written vote, written consent, email vote, e-mail vote, postal vote, by mail]
  - consent: [unanimous consent, by consent, consent vote]
counts: ['did not (pass|carry)[,] [\(]{tally}', '(roll call|voice|recorded) vote of {yes} to {no}',
  '(majority|margin) of {tally}', '(majority|margin) of {won} to {lost}',
  '(vote (result|results|was tied)|tied|voted [unanimously]|m/s/c* \({names}\))[:] [\(]{tally}',
  'vote (result|results)[:] {yes}/{no}', '(on|by|with) a {yes} to {no} (roll call|voice|recorded) vote',
  '(adopted|approved|carried|passed|accepted|amended|defeated|failed|postponed|tabled|referred) (\(|\[){yes} to {no}',
  'as amended[,|:] [\(]{tally}', '(vote was|voted) {yes} to {no}', 'vote[:] {tally}',
  '(carried|carries|passed|passes|failed|fails|lost|defeated|vote) [unanimously] (\(|\[){tally}',
  '(carried|carries|passed|passes|failed|fails|lost|defeated)[;|,|:] {yes}(:|/){no}',
  '{yes} (yea|yeas|aye|ayes) [,|;|and|to] {no} (nay|nays|no|noes) [[,|;|and] {abstain} abst*]',
  '(motion|resolution|amendment|vote|bylaw|ordinance) (carried|passed|failed|was defeated|lost|defeated) {yes} (to|-) {no}',
  '(carried|carries|passed|passes|approved|adopted|agreed|failed|fails|lost|defeated|accepted|granted|denied|vote|voted|vote:|seconded|unanimously) [by|with|on] [a|the] [roll call|voice|recorded|unanimous] [vote of|vote|of] [-|,|:] {tally}',
  '(carried|lost) [by [an] (absolute|simple|special) majority] [\(]{yes}/{no}',
  '{tally} [roll call|voice|recorded|unanimous] vote', '[a] vote [count] (of|was|:) {tally}',
  '{yes} to {no} (vote|in favor|in favour)',
  '{yes} [<voters>] (voted|voting) (for|in favor|in favour) [of it|of the motion|of the proposal] [,|;] [and|with] {no} [<voters>] [voted|voting] (against|opposed) [[,|;] [and] {abstain} [<voters>] abst*]',
  '[a] [vote of] {yes} [votes|members] (for|in favor|in favour|yes|aye) [of] [and|,|to|;] [with] {no} [votes|members] (against|opposed|no|nay|in opposition) [[and|,|;] [with] {abstain} abst*]',
  '{yes} (for|in favor|in favour|yes|aye|ayes) [,|;|and] {no} (against|opposed|no|noes|nay|nays) [[,|;|and] {abstain} abst*]',
  '[by] [a] [vote of] {yes} votes to {no}',
  '(carried|passed|approved|adopted|agreed) (by|with|on) [a vote of] {yes} [votes] to {no}',
  '(lost|defeated|rejected|failed|fell|refused) (by|with|on) [a vote of] {won} [vote|votes] to {lost}',
  '(by|with|on) a vote of {yes} to {no}', '{yes} out of # <voters>',
  '{yes} of [the] # <voters> (voted|voting|in favor|in favour)', 'unanimous [voice|roll call] vote - {yes}',
  '{yes} (voted|voting) (for|in favor|in favour|yes|aye)', '{no} (voted|voting) (against|no|nay)',
  '{yes} (aye|ayes|yea|yeas|in favor|in favour)', '{no} (nay|nays|noes)',
  '(with|and) {abstain} (abstention|abstentions|abstaining)', '{abstain} abstention*', '{no} opposed']
counters: [cast, vote, votes, voted, voting, member, members, councillor, councillors, councilmembers, commissioners,
  trustees, directors, were, was]
versus: [to]
subjectLeads: [to, 'on']
unlisted: [(general|annual|town|membership|members'|congregational) (meeting|assembly), agm, egm, convention,
  proxy, proxies, (postal|mail|absentee|online) (vote*|ballot*), poll, weighted, card vote, referendum, 'shareholder*',
  'stockholder*', shares, delegates, and others, (attendance|sign-in) (list|sheet|register),
  '{number} [*] [*] (members|residents|owners|homeowners|voters|electors|parishioners|people|others|attendees|votes)']
proxies: [proxy, proxies]
totals: [present, members present, total, total votes, votes cast, eligible]
noCounts: ['(2/3|3/4|3/5|4/5) [*] (majority|supermajority)',
  'majority of {yes}', '{yes} votes required', '{yes} vote* … (necessary|needed|required)']
shares: ['(received|receiving|receives|receive|got|polled|obtained) # vote*', 'elected (with|by) # vote*']
headings: [vote*, 'voting [record]', recorded vote, 'roll call [vote]', division, 'result of [the] vote', poll]
voterLeads:
  - no: ['those (voting|who voted) (against|no|nay) [were|was]', 'the following [members] voted (against|no|nay) [the same]',
      '<voters> voting (against|no|nay) [the motion]:',
      opposed (were|was), '(vote|votes|voting) (against|no|nay|in opposition) [was|were] [cast] (by|from)',
      '(dissenting|nay|negative|opposing|contrary) vote[s] [was|were|being] [cast] (by|from|of)',
      'no vote[s] [was|were] [cast] (by|from)', (opposed|voted against) by,
      (those|members|councillors) (opposed|against|dissenting) (was|were|being),
      '(voting|voted) (against|no|nay|in opposition|in the negative) [the motion] (was|were|:)', against (was|were)]
  - yes: ['voting (in favor|in favour|for|aye|yes|yea) [of] [the motion] (were|was)',
      'those (voting|who voted) (in favor|in favour|for|aye|yes|yea) [were|was]',
      'the following [members] voted (in favor|in favour|for|aye|yes|yea) [thereof]',
      '<voters> voting (in favor|in favour|for|aye|yes|yea) [of] [the motion]:',
      voted (in favor|in favour|for|aye|yes|yea) were, (voting|voted) in the affirmative (were|was),
      (those|members|councillors) (in favour|in favor|in support) (was|were|being),
      'vote[s] (in favour|in favor) (by|from)']
  - abstain: [abstaining (were|was), 'those abstaining [were|was]', 'abstention[s] (by|from|of)']
others: [the rest, remainder, remaining, (all|the) (other|others), (everyone|everybody) else]
groupLeads: []
options:
  - yes: [yea\(s\), aye\(s\), in support, supporting, those in (favour|favor) of the motion,
      (for|in favour of|in favor of) the (motion|amendment|proposal|resolution|recommendation|recommendations),
      ayes, aye, yeas, yea, 'yes', for, in favor, in favour, voting aye, voting yea, voting yes, voted yes, voted aye,
      in the affirmative,
      voting in favor, voting in favour, those in favor, those in favour, voting for, votes for, yes votes, affirmative,
      agree]
  - no: [nay\(s\), in opposition, opposing, those against the motion,
      against the (motion|amendment|proposal|resolution|recommendation|recommendations), nays, nayes, nay, noes, nos,
      'no', against, opposed, voting no, voting nay, voted no, in the negative,
      voting against, those opposed, those against,
      votes against, no votes, dissenting, negative, disagree]
  - abstain: [abstain, abstained, abstains, abstaining, abstention, abstentions, present, abst, ab]
  - absent: [absent, not present, absent from vote, absence]
  - excused: [excused, leave of absence]
  - recused: [recused, recusal, recusing, conflict, recusals]
  - not-voting: [not voting, did not vote, no vote, non-voting, pass]
sideNames:
  - yes: [ayes, yeas]
  - no: [nays, noes]
letters:
  - yes: ['y']
  - no: ['n']
spoken:
  - abstain: ['[who] abstained', abstaining, '[who] abstains', abstain]
  - no: [dissenting, voting no, '(voted|voting|answered|answering) ["](no|nay)["]',
      '(registered|registering|recorded|recording|entered|noted) (a|his|her|their) ["](no|nay)["] vote[s]', '[who] voted (no|nay)', 'opposed [the motion]', recorded a no vote,
      '[who] (voted|voting|votes|vote) (in opposition|in the negative|to oppose|contrary|nay|against)',
      '(was|were) [recorded as] [being|having] (opposed|against|voting against|voted against|voting no|in the negative)',
      dissented, '(cast|casting) [a|the] [only|lone|sole] (no|nay|negative|dissenting|opposing) vote[s]',
      (asked|requested|wished) … (vote|votes) against … (recorded|noted|minuted),
      (asked|requested|wished) … (recorded|noted|minuted) … (voted|voting) against]
  - recused: [recused, recused (himself|herself|themselves), recusing, was recused]
  - yes: ['[who|all|each] (voted|voting) (in favour|in favor|in the affirmative|in support|for the motion)',
      '[who|all|each] (voted|voting|answered|answering) ["](aye|yea|yes)["]', all (approved|in favor|in favour)]
titles: [ald, com, comm, commr, supv, all, none, nobody, everyone, crs, cr, councillors, councilors, councilmembers,
  members, commissioners, trustees, directors, supervisor, supervisors, highway, assessor, township, authority, agency,
  panel, worship, and, the, judge, liaison, chairs, mayor, deputy, board, council, committee, commission, cabinet,
  vice, city, pro, tem, tempore, his, her, member, president, chair, clerk, acting, senior, honorable, vote, votes,
  cllrs, clrs, clr, couns, coun, councilmen, councilwomen, councilpersons, aldermen, alderwomen, alderpersons, alders,
  selectmen, selectpersons, cms]
consent: [en bloc, en masse, omnibus, (in one|by one|single) (motion|vote), as a (block|group),
  '(approve|adopt|approval of) [agenda] items', 'items … (be|were) [all] (approved|adopted)',
  consent (calendar|agenda|items), consent]
