# English: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [meeting (summary|record|report), summary record, (record|summary) of … meeting, action notes, notes from …]
notes: [notes]
notices: [notice of … meeting, meeting notice, public notice, notice of … hearing, summons, invitation,
  notice and agenda, agenda pack*, call for … meeting]
papers: [report, reports, newsletter, news, bulletin, budget, accounts, financial statement*, balance sheet, policy,
  plan, bylaws, by-laws, constitution, standing orders, regulations, terms of reference, memorandum, memo,
  press release, proposal, appendix, attachment, annex, enclosure, exhibit, presentation, guidance, guidelines,
  briefing, letter, draft resolution, proposed resolution, risk assessment, application form,
  (schedule|calendar) of meetings, meeting (dates|calendar)]
business: [(approve|approving|approval|approvals) (of|the), to (approve|confirm|receive|agree|sign),
  (confirmation|adoption|acceptance|reading|review|consideration|signing) of,
  '(confirm|adopt|accept|review) [the] minutes', previous, last meeting, prior meeting, matters arising,
  for approval, '\(# minutes', '(for|about|within|takes) # minutes',
  non-agenda, consent agenda, regular agenda items, (are|is) (published|available)]
tasks: [to (consider|discuss|note|decide)]
summons: ['(are|is) [hereby] (summoned|invited|requested to attend|required to attend)', hereby summon*,
  'notice is [hereby] given', give notice, meeting … will (be held|take place), meeting … to be held,
  will (meet|hold), you to attend, 'all [are] welcome']
letters: [dear, yours (sincerely|faithfully|truly), sincerely, (kind|best) regards, 'subject:', 'from:', 'sent:']
drafts: [(draft|proposed|suggested|recommended) (resolution*|motion*|decision*|action), recommendation,
  it is recommended, be it resolved]
presence: ['present:', (members|councillors|directors|trustees|those|also) present,
  '(was|were) [also] (present|absent)', 'absent:', in attendance, attendees, 'attendance:', 'apologies:',
  apologies (were|received), 'excused:', attended, 'participants:']
proceedings: [called … to order, called to order,
  '(meeting|session) [was] [then] (adjourned|closed|ended|concluded|opened|convened|commenced|finished)',
  (opened|closed|adjourned) the meeting, declared the meeting, adjourned at, there being no (further|other),
  meeting … was held, at a … meeting … held]
reported: [
  '(was|were) [unanimously|duly] (approved|adopted|carried|elected|resolved|agreed|noted|accepted|rejected|deferred|received|discussed|decided)',
  motion (carried|passed|failed|by), moved by, seconded, carried, 'resolved:', 'agreed:', resolved (that|to),
  (council|board|committee|members|we) (agreed|approved|noted|decided|discussed|voted), unanimously,
  all in (favour|favor)]
cancelled: [cancelled, canceled, cancellation of, called off, (was|were) not held, will not be held, did not take place,
  did not meet, 'no [*] meeting [was] held']
signatures: [respectfully submitted, minutes (submitted|prepared|taken|recorded|approved) by,
  (true|correct|accurate) record, minute taker, note taker, attest]
abbreviations: [min, mins, mom]
archives: [archive*, older, earlier, previous, past, prior, historic*]
more: ['[load|show|view|see] more [results|entries|meetings|minutes|documents|items|posts]',
  '(show|view|load) all', '(older|earlier) [entries|posts|meetings|minutes]', 'next [page]']
