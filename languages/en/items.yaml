# English: item headings and contents. Keys: extractors/languages/word-lists/item-words.ts.
words: [item, agenda item, minute, item no., item number, motion, motion no., report no., subject]
ordinals: []
contents: [contents, table of contents, index, order of business]
endMarks: [end of this project gutenberg, end of the project gutenberg, end of project gutenberg, end of this ebook]
agenda: [agenda, the agenda, meeting agenda, order of business, agenda items, proposed agenda]
ritual:
  - approval: [approval of, 'minutes [of …]', confirmation of …, adoption of, consent (agenda|calendar), approve …,
      minutes - previous meeting*, '[meeting] minutes approval']
  - election: ['election[s] [of …]', 'appointment[s] …', 'nomination[s]']
  - report: ['* report', '* reports', 'report[s] …', '* update[s]', treasurer*, correspondence, financial …, finance,
      communications, '* communications', committee reports]
  - information: [announcement*, information, information items, presentation*, introduction*, welcome*, mayor's …,
      chair's …, president's …]
  - question: ['public comment[s]', public (forum|participation|session|question time|questions|hearing|hearings),
      oral communications …, open forum, citizen*, 'question[s] …', hearing of …, deputations, petitions …,
      non-agenda …]
  - decision: ['resolution[s] …', 'ordinance[s] …', 'planning application[s] …', 'motion[s] …', 'proposal[s] …',
      budget …, planning …, policy …, accounts …, payments …]
  - formal: [call to order …, roll call …, pledge …, flag salute, invocation, opening …, apologies …,
      'declaration[s] …', adjournment, adjourn, closing …, old business, new business, (unfinished|other) business,
      any other …, aob, matters arising …, 'date of [the] next meeting', next meeting, quorum, executive session,
      closed session, attendance, convene, urgent business, regular agenda …, opening remarks, special orders …,
      in attendance, agenda changes …, convened, welcome …, regular business, good and welfare, adjourned, new items …,
      written communications, dates of …, apologies]
never: ['see [the] attached …', moved by …, seconded by …, presented by …, (yeas|nays|ayes|noes), agenda, signed,
  'signature[s]', certification, certificate, attest, contents, table of contents, present, absent, members present,
  draft, draft minutes, meeting minutes, directors present, others present, attendees, guests, staff present,
  note taker, also present, respectfully submitted, distribution, unapproved, approved, board members present]
closings: [respectfully submitted, respectfully, signed, signature,
  minutes (submitted|prepared|taken|recorded|approved) by, submitted by, certification, certificate, attest,
  i hereby certify, 'i, the undersigned', 'approved by:', prepared by, chairman …, dated]
kinds:
  - decision-list: [voting agenda, decision list, 'decision[s] notice', record of decisions, action agenda,
      action minutes]
  - minutes: [minutes, meeting minutes, minute of …, minutes of …, journal of …, council journal, proceedings,
      notes of …, meeting notes, record of proceedings, hansard]
  - agenda: [agenda, agenda packet, order of business, notice of meeting, meeting notice]
  - other: [report, policy, bylaws, newsletter, press release, budget, memorandum]
held: [called to order, (was|were) (approved|adopted|present|carried|elected|resolved|agreed),
  motion (carried|passed|by), moved by, seconded, absent, 'present:', adjourned, in attendance, resolved, agreed,
  granted]
closed: [closed session, executive session, closed portion, confidential, 'confidential item[s]', in camera,
  behind closed doors, exempt, restricted, closed]
open: [open session, open portion, unrestricted, unrestricted items, public session]
offAgenda: [urgent business, not on the agenda, added to the agenda, late item, off-agenda, add-on item, walk-on item,
  'item[s] not on the agenda']
caseLabels: [file, file no., file number, case no., case number, case, application, application no., application number,
  planning application, license, permit no., reference, ref, ref., bill no., council file, docket, docket no.,
  file reference, file ref., file ref]
referenceLabels: [resolution no., ordinance no., document, doc., report no., ref.]
sponsorLabels: ['sponsor*', co-sponsor*, 'applicant[s]', agent, 'presenter[s]', department, contact, staff contact, indexes,
  (presented|submitted|prepared|introduced|sponsored|requested) by, 'ward[s]', 'district[s]']
