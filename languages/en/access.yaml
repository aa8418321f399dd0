# English: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '[the|this] (public|published|circulated|posted|website|online|noticeboard|members''|open) (copy|copies|version|minutes|notes|record)'
  omitted: '(omitted|removed|redacted|withheld|excluded|deleted|left out|left off|kept out|kept off|not recorded|not included|not reproduced)'
  leave: '((move*|go|went|come|came|adjourn*) out of|(return*|emerge*) from|exit*|leave|left|end|ended|adjourn|adjourned|conclude*)'
  use: (commercial|industrial|residential|office|retail|manufacturing|agricultural|multi-family|single-family)
  code: '(a|ag|b|bp|c|cp|i|m|mp|o|r|rp)-#'
  way: (road|street|lane|laneway|avenue|alley|highway|footpath|path|trail|bridge)
  open: '(open|public|regular) [public|council|board] (session|meeting)'
  closed: '((closed|executive|private|confidential|non-public|nonpublic|in camera|in-camera) (session|meeting)|in camera|in-camera)'
  private: (private|confidential|non-public|in camera|in-camera) (council|board|committee) meeting
ambiguous: [in private, nonpublic, closed, exempt, restricted, private]
itemMarkers: [(confidential|exempt|closed|restricted|private) (item|matter|minute)]
markers: [strictly confidential, (private|privileged) (and|&) confidential, non-public, nonpublic, not public,
  in confidence, in private]
closedParts: [(items|business|matters) not for publication,
  '(closed|executive|private|confidential|exempt|non-public|nonpublic|in camera|in-camera) (session|portion|part|section) [minutes|items|agenda]',
  (closed|private|confidential|exempt|restricted|reserved|non-public|in camera|in-camera|public excluded) (items|business|matters|minutes|agenda|reports|meeting),
  'part (ii|2|two|b) [-|:] (exempt|confidential|private|closed)', items … in private,
  '[the] following minutes are [strictly] (confidential|not for publication|private)',
  '[minutes of] [the|a] <private>', 'minutes of [the|a] <private> (held on|held|on)',
  'minutes of [the|a] <private> (held on|held|on) *']
numberedParts: ['part (ii|2|two|b) [items|business|minutes]']
openParts: ['(open|public) (session|portion|part|business|items) [resumed]', unrestricted items,
  'part (i|1|one|a) [-|:] (public|open) [items|business]']
mentions: [(internal use only|not for (circulation|distribution)), withheld from (publication|the public),
  (minute|item) … (not be|not to be|is not) published, (taken|considered|discussed) in part b, '\(part (ii|2|two)\)',
  exempt (under|by virtue of) (paragraph*|schedule|section 100*), exempt information, not open to the (public|press),
  (meeting|session) (was|is) (private|not public),
  (closed|executive|private|confidential|exempt|non-public|nonpublic) session,
  (closed|private|confidential) (meeting|part of the meeting), closed doors, closed-door, in camera, in-camera,
  not for (publication|public release|public disclosure), (exempt|confidential) (item|items|business|minute|minutes),
  (contains|contained|disclosure of) (exempt|confidential) information,
  (considered|discussed|held|taken|heard|dealt with|met) … in (private|confidence),
  (item|items|matter|discussion|minute|report|decision) … (is|are|was|were|as|remain|remains) (confidential|not public),
  (item|items) … (is|are|was|were) exempt, (taken|considered|discussed) (in|under) part (ii|2|two),
  absence of the (press|public), (item|session|discussion) … closed to the public,
  (confer|confers|conferred|conferring|deliberated|deliberate|consulted|caucused) … (privately|in private|confidentially),
  '(board|council|committee|commission|trustees|directors|members|councillors) [then] (met|meet|discussed|considered|heard) … (privately|confidentially)',
  privately (conferred|deliberated|consulted),
  (private|confidential|privileged) (conference|consultation|briefing|discussion) with … (attorney*|counsel|solicitor*|lawyer*),
  conference with (legal counsel|labor negotiator*|real property negotiator*),
  (attorney|solicitor|lawyer)(-| |/)client (privilege*|session|meeting|conference),
  (legally privileged|legal professional privilege),
  (out of|outside|without) the (presence|hearing|view) of the (public|press),
  '(without|with no) [members of] [the] (public|press) [and press|and public] (present|in attendance)',
  'exempt from (publication|[public] disclosure)', (54956.7|54956.75|54956.8|54956.9|54956.95|54957|54957.6|54957.8),
  'ilcs 120/2[ ]\(c\)',
  '(rcw 42.30.110|ors 192.660|rsa 91-a:3|mcl 15.268|551.071|551.072|551.074|2.2-3711|143-318.11|38-431.03|13d.05|610.021)',
  '(121.22[ ]\(g\)|19.85[ ]\(1\)|24-6-402[ ]\(4\)|239[ ]\(2\)|100a[ ]\(4\))', paragraph* … of schedule 12a]
restrictions: ['<omitted> [from|of|in] <copy>',
  (item|minute|section|discussion|details|names) … <omitted> (from|of|in) (the|this) (copy|version),
  leave … (off|out of) <copy>, '\[redacted',
  '(notes|details|discussion) (are|is|will) not [be] (published|circulated|made public)',
  (board|committee|trustees|directors)(-| )only (session|item|notes|minute*|discussion),
  (board|committee|trustees|directors) eyes only, '\((board|committee|trustees|directors|voting members) only',
  '(section|item|minute|part) is for [the] (board|committee|trustees|directors) only', members-only session,
  separate (minute|minutes|record|note) … (only|confidential*),
  (confidential|private) (annex|appendix|addendum) to (the|these) minutes,
  (notes|minutes|details) … in the private (repo*|minute*|file|folder),
  (observers|guests|visitors|strangers|reporters|non-members) … (asked|directed|required|requested) to (leave|withdraw),
  (asked|directed) to withdraw for this item, (press|public|reporters) (having withdrawn|shut out|not admitted),
  gallery was cleared, closed the meeting … to (evaluate|discuss|consider), (talked|spoke) … in private,
  private to the (board|committee|council), (agreed|resolved) … (be kept|remain) confidential]
recesses: [
  (recess*|adjourn*|retire*|withdrew|withdraw*|left|went) … (confer*|consult*|deliberat*|discuss*|meet|consider*|speak|talk) … (privately|in private|confidentially|in confidence),
  (recess*|adjourn*|retire*|withdrew|withdraw*) … (private|confidential|closed|privileged) (conference|consultation|discussion|deliberation*|caucus|briefing),
  '(recess*|adjourn*|retire*|withdrew|withdraw*) … (confer|consult|meet) with [its|the|their] … (attorney*|counsel|solicitor*|lawyer*)']
returns: [returned, returning, reconvened, reconvening, resumed, resuming, came back]
wholeDocument: ['(these minutes are|this document is) [strictly] (confidential|not for publication|private)']
closing: ['the public [then] withdrew', (close|closed) the meeting (pursuant to|under section|to discuss|to consider),
  meeting (be|was) closed (pursuant to|under section|to discuss|to consider),
  (went|go|move|moved) into (a closed meeting|private.), (went|go|move|moved|moving) (into|to) part b,
  (went|go|move|moved|moving) into (private|confidential|exempt) (business|items), (chamber|gallery|room) was cleared,
  (continued|proceeded) (without|in the absence of) the (press|public),
  (public|press) … (asked|required|requested|instructed) to (leave|withdraw), met in (closed|executive) session at,
  '(public|press) … (be|were|was|are|is|being) [now|then|temporarily] excluded', (public|press) excluded,
  '(exclude|excluded|excluding|exclusion of) [the] [members of] [the] (press|public)',
  (press and public|public and press) … (left|leave|withdraw|withdrew),
  (enter*|went|go|going|move*|adjourn*|recess*|convene*|reconvene*|retire*|continue*|proceed*|resolve*) … (closed|executive|private|confidential|non-public|nonpublic) session,
  '(went|go|move|moved|continued) [into] (in camera|in-camera|in private|behind closed doors)',
  (went|go|move|moved) (into|to) part (ii|2|two), meeting … closed to the (public|press),
  (close|closed) the meeting to the (public|press), (closed|executive) session (began|commenced|convened)]
reopening: ['(following|after) [the] (closed|executive) session[,] … reconvened',
  '(returned|return|reconvened|reconvene|resumed|back) [the meeting] (to|in|into) (open|public|regular) (session|meeting)',
  '(open|public|regular) session [was] (resumed|reconvened)',
  '(resumed|reconvened) [the] (open|public|regular) session', meeting (resumed|reconvened) in public,
  '(public|press) [were|was|be] [then] (readmitted|re-admitted|invited back)',
  '(readmission|re-admission) of [the] (press|public)',
  '(came out of|come out of|exited|rose from) [the] (closed|executive|private) session',
  '(closed|executive|private) session [was] (ended|adjourned|concluded)',
  'meeting [was] (reopened|re-opened) to the (public|press)',
  '(board|council|committee|commission|members|trustees) [then] returned to the (dais|chamber|chambers|public meeting)']
hypothetical: [not, if, when, will, would, shall, until, before, failed, lost, defeated]
following: [(following|remaining|next|subsequent) … (item|items|business|matter|matters), (rest|remainder) of]
thisItem: ['this [agenda] (item|matter)']
exceptions: ['(member|# members) of the public [then] withdrew', '(hearing|nominations|voting) [-|:] closed',
  'public hearing (was|is) [then|declared] closed',
  no (closed|executive|private) session, no (confidential|exempt) (item|items|business), no need (for|to) … session,
  '(closed|executive) session [was] not (held|needed|required)', '(closed|executive) session (:|-) none',
  '(approve|approved|approval of) … (closed|executive) session [meeting] minutes',
  (approve|approved|approval of) … minutes of … (closed|executive) session, '54957.(1|2|5|7|9|95)',
  'restricted [business|<use>] [<use>][\)] (district*|zone*|zoning|overlay)', 'restricted [light] <use>',
  '(zoned|zoning|zone|district|rezon* from|rezon* to) [classification] [<code>][,|:] [\(]restricted [business]',
  '<code>[,|:] [-] [\(]restricted [business]']
denials: ['no (item|items|business|matters) (was|were) [deemed|considered] (confidential|exempt)',
  '(closed|private) (section|portion|part) of [the|a|an|said|that] [*] [*] <way>',
  'no (item|items|business) (required|requiring) the exclusion of the [press and] (press|public)',
  '(unnecessary|not necessary|no need) to exclude the [press and] (public|press)',
  nothing … require … (closed|executive) session, 'review of (closed|executive) [session] minutes',
  reserved matters … (application|approval), application (for|of) … reserved matters]
everyday: [closed, exempt, restricted, private]
classified: [public, unrestricted,
  access, classification, publication, confidentiality, report*, paper*, document*, appendi*, annex*, agenda,
  minute*, session, title, subject, matter*, case*]
statusLabels: [status, type, category]
intended: [be, to (exclude|go|move|enter|close), will, would, shall, propos*, resolved, agreed, excluding, exclusion of]
later: [later (in|on|for|during|to|when|that evening|this evening), later., (will|would) later,
  at a later (point|stage), at the (end|close|conclusion) of (the|this) (meeting|agenda),
  at the appropriate (point|time)]
immediate: [now, immediately, forthwith, at this (point|stage), until, (brought|bring|moved) forward,
  '(was|were) [*] (excluded|asked)', left, withdrew, went, entered]
onwards: ['from [agenda] item', after, following, onward*, (starting|beginning) (at|with), before, prior to]
resumptions: ['(resum*|reconven*|revert*) [back] [the meeting] (to|in|into|as) [a|an|the|our|its] <open>',
  '(we|council|board|committee|commission|members|trustees|meeting) [do|now|then|be|was|is] [now|then] (return*|move*|go|went|came|come|called) [back] (to|into) [a|an|the|our|its] <open>',
  '(go|going|went|move*|moving|came|come|coming) back (to|in|into) [a|an|the] <open>',
  '(motion|moved|voted|resolved) to (return|revert) to [a|an|the] <open>',
  '(resum*|reconven*|reopen*|re-open*) [of] (the|our|its) <open>',
  '<open> [be|was|is] [then|now] (resumed|reconvened|reopened|re-opened|called back to order)',
  '(meeting|council|board|committee|commission) [be|was|is] [then|now] (resume*|reconvene*|continue*) in (public|open)',
  'meeting (be|was|is) [then|now] (opened|open|reopened|re-opened) [again] to the (public|press) again',
  'meeting (be|is) [now] (reopened|re-opened) to the (public|press)',
  (reopen*|re-open*) the meeting to the (public|press),
  '(rise|rises|rose|arise|arose|risen|rising) [and report] from [the|its|our] <closed>',
  '(council|board|committee|commission|members|trustees|meeting|we) [do|now|then] [now] <leave> [the|its|our] <closed>',
  '(motion|moved|voted|resolved) … to <leave> [the|its|our] <closed>', <closed> (was|is|be) (terminated|lifted),
  'end of [the] <closed> :', '(reconvene|reconvened|reconvening|return|resume|resumption) from [the] <closed>',
  '(public|press) [were|was|are|be] [then|now] (readmitted|re-admitted|allowed back|let back|returned to the (room|meeting|chamber)|rejoined the meeting|re-joined the meeting)',
  (readmit|re-admit) the (press|public), doors (were|be) (reopened|re-opened)]
expected: [expect*, intend*, intent*, plan, plans, planned, anticipat*,
  (may|might|can|could|must) (resume|reconvene|return|revert), once, thereafter, afterwards]
requests: [ask, asks, asked, asking, request*, suggest*, urged, urges, demand*, wanted, wants, wished, wishes, hoped, hopes,
  sought, tried, offered to, refused, declined, (is|are|was|were|due|scheduled|supposed|ready|about) to, should,
  (expect*|intend*|intent*|plan|plans|planned|planning|promised) to, (may|might|can|could|must) (resume|reconvene|return),
  (told|announced|informed|advised|said|stated|explained) … (reconvenes|resumes|returns), whether, unless,
  recommended that, called for … to, objected to, (voted|decided|argued|spoke) against, cannot, didn't, couldn't,
  never, (reconvenes|resumes|returns) … (provided|providing)]
granted: ['(at|on|upon) [the] request', asked back in, all (were|voted) in (favor|favour),
  'moved [back] (to|in|into) [a|an|the] <open>', 'moved out of [the] <closed>',
  '(and|whereupon) [then] the (board|council|committee|commission|meeting|members) [then] (agreed|reconvened|returned|resumed)']
reservations: [but, however, out of order, nobody, no one, after, following (the|a|an|item|completion|conclusion),
  as soon as, (at|on|upon) (completion|conclusion|the (end|close|conclusion)) of,
  'in (#|five|ten|fifteen|twenty|thirty) minutes']
closedWords: ['(confidential|exempt|restricted|non-public|nonpublic) [information|content]', confidentiality, closed,
  private, in camera, in-camera, not public, secret, executive]
publicWords: ['(public|open|unrestricted) [session|meeting|part]']
negatives: ['no', not, 'non', 'false']
publicVersions: [
  '[this is the] (public|open|published|redacted|non-confidential|website) (version|edition|copy|minutes)',
  (version|edition|copy|redacted|edited) for (publication|the public|the website)]
removals: [removed, omitted, redacted, left out, without, excluding, excludes, not included]
legends: [key, key to symbols, legend, symbols]
marked: [marked, asterisk*, denotes, indicates]
beforehand: [(before|prior to|ahead of|preceding) (the|this|tonight's) … (meeting|session), prior to … council,
  beforehand, meeting was preceded by, pre-meeting, earlier (that|in the|the same) (day|evening|afternoon)]
ownMeeting: [(this|these) (private|closed|confidential|was|is|are|were|document|record),
  (business|matter*|item*|report*|paper*) before, minutes, notes, record of, following, below, decid*, voted, hold]
minutesApproved: [
  'minutes (of|from) [the] [*] <closed> [meeting] … … (be|were|was|are) (adopted|approved|confirmed|accepted|signed)',
  '(<closed>|confidential|exempt|closed|in camera|in-camera) [meeting] minutes … … (be|were|was|are) (adopted|approved|confirmed|accepted|signed)',
  '(adopt*|approv*|confirm*|accept*) [of] [the] (minutes (of|from) [the] <closed>|(<closed>|confidential|exempt|closed) [meeting] minutes)']
minutesImplied: [(they|these|the same) be (adopted|approved|confirmed|accepted|signed|received|noted|taken as read),
  'to be [a] (true|correct|accurate|signed)', no (comments|corrections).,
  'to (approve|adopt|accept|confirm|receive) [them|these] [as *](.|,)']
resultEndings: ['as (a|an) (true|correct|accurate) [and correct|and accurate] record',
  as (presented|circulated|amended), and signed]
itemWords: [item, items]
rangeWords: [to, through]
idLabels: ['soc[.] sec', n.i, 'nat[.] ins', s.s, itin, ssn*, s.s.n, ss (no|number),
  social (security|insurance) (number*|no), social security, national insurance (number*|no), ni (number|no), nino,
  nhs (number|no), pps (number|no), ppsn, (passport|identity|identification|id) (number*|no),
  (national|personal|taxpayer) id, tax file number, (driver's|driving) (license|licence)]
phoneLabels: [tel, '*phone', mobile, cell, call, fax]
codeLabels: [account, acct, invoice, cheque, check, case, docket, file, ref, reference, order, permit, licence, license,
  application, parcel, apn, lot, title, policy, insurance, claim, contract, loan, project, meter, membership, company,
  charity, registration, vat, abn, iban, isbn, serial]
phoneCountries: [gb, us, ie, au, nz]
genitives: []
starts: ['[time] (entered|in|began|start|started) [at]']
ends: ['[and] [time] (exited|exit|ended|end|out|came out|concluded) [at]']
