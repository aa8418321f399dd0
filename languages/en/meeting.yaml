# English: the header of the minutes. Keys: extractors/languages/word-lists/meeting-words.ts.
titles: [
  '[official|open|draft|approved|adopted|unadopted|unapproved|unconfirmed|confirmed|action|meeting|summary|final|revised|corrected|proposed] minutes',
  minute of, meeting notes, summary record, minutes of proceedings, journal of proceedings, journal, proceedings,
  council proceeding*, record of proceedings, official proceedings, meeting summary, report of the, voting agenda,
  agenda, notes, official, action summary, annotated agenda, transcript, verbatim record, voting hearing agenda,
  hearing minutes, meeting report, record of decisions, decision list, notice of meeting]
meetings: [
  '[regular[ly]|special|ordinary|extraordinary|scheduled|adjourned|joint|emergency|organizational|monthly|quarterly|annual|virtual|in-person|public|open|closed|hybrid|first|second|third|fourth] [scheduled] (meeting|meetings|session|sessions|sitting)',
  regular, special, ordinary, scheduled, meeting, session, hearing, sitting, work session, workshop, retreat,
  reconvened, regularly, regularly scheduled, regular scheduled]
stamps:
  - provisional: ['(not [yet] approved|unofficial|preliminary|until approved|to be approved)']
  - approved: [approved]
status:
  - corrected: [corrected minutes, revised minutes, amended minutes, as corrected]
  - provisional: [unconfirmed, provisional, subject to approval, subject to confirmation, published subject to approval]
  - draft: [draft, draft minutes, unapproved, unadopted, proposed, unofficial, not approved, not yet approved,
      not official until]
  - approved: [approved, approved minutes, adopted minutes, confirmed minutes, approved meeting minutes, approved by,
      approved on, adopted on, confirmed on, final minutes]
classification:
  - extraordinary: [special, extraordinary, emergency (meeting|session)]
  - constitutive: [organizational (meeting|session), organisational meeting, inaugural, statutory meeting,
      founding meeting, reorganization meeting]
  - joint: [joint (meeting|session)]
  - ordinary: [regular, ordinary, regularly scheduled, annual]
labels:
  - date: [date, meeting date, date of meeting, date and time, date/time, date & time, hearing date, date held]
  - time: [start (/|and) end, start/end, time, meeting time, time of meeting, times]
  - start: [start, start time, time started, meeting started, commenced, opened, meeting commenced, called to order,
      started at, convened, time called to order, meeting start, time of meeting start, call to order time]
  - end: [end, end time, finish, finish time, closed, meeting closed, adjourned, time adjourned, time ended,
      meeting ended, meeting adjourned, adjournment, meeting end, time of adjournment, close of meeting, time closed,
      finished]
  - place: [place, location, venue, held at, meeting place, meeting location, where, place of meeting, meeting venue,
      held in, room]
  - time-and-place: [time and place, 'date, time and place', place and time, date and place, time & place,
      date/time/place]
  - body: [committee, body, name of committee, meeting of, group, forum, meeting type]
  - organization: [organisation, organization, company, association, authority]
  - number: [meeting no., meeting number, 'meeting #', minute no., minutes no.]
  - next: [next meeting, date of next meeting, date of the next meeting, next meeting date, next ordinary * meeting,
      next regular meeting]
  - previous: [previous meeting, last meeting, date of last meeting]
  - other-date: [approved, date approved, posted, published, date published, printed, updated, last updated,
      distributed, prepared, date prepared, issued, signed, adopted, revised, created, due, filed, date posted,
      circulated]
  - other: [present, members present, absent, apologies, attendees, attendance, in attendance, also present, staff,
      staff present, guests, guest, chair, chairman, secretary, minutes, minutes by, recorded by, taken by, clerk, to,
      from, cc, subject, re, regarding, phone, tel, email, contact, note taker, status, roll call, agenda,
      video call link, or dial, dial-in, more phone numbers, members, others present, excused, visitors, facilitator,
      quorum, pin, fax, purpose, type, commissioners, executive secretary, call to order, convene, directors present,
      flag salute]
headEnds: [present, members present, absent, apologies, attendees, attendance, in attendance, also present, roll call,
  contents, directors present, '* members present', board members, council members, members, staff, guests, officers,
  note taker, regarding, pledge of allegiance, attending, honorable, call to order]
rescheduledFrom: [
  '(rescheduled|re-scheduled|postponed|moved|adjourned|continued|deferred|rearranged|changed|recessed|reconvened) [meeting] from',
  '(originally|initially|previously|first) (scheduled|planned|called|set|convened|noticed|due) [to be held|to take place]',
  originally, 'original [meeting] date',
  '(instead of|in place of|in lieu of|replaces|replacing) [the] [regular] [meeting]', (cancelled|canceled) meeting]
rescheduledTo: ['\((cancelled|canceled|postponed) [… *]\)',
  '[meeting] (rescheduled|re-scheduled|postponed|moved|rearranged|changed) (to|for|until)',
  '[postponed and|rescheduled and|actually] held']
filing: [approved, adopted, confirmed, ratified, accepted, signed, certified, received, filed, posted, published,
  printed, amended, corrected]
otherDates: [next, approved, confirmed, adopted, posted, published, printed, updated, signed, due, deadline, dated,
  effective, copyright, revised, circulated, received, filed, issued, prepared, scheduled for, will be held, ending,
  ended, through, until, expire*, since, as of, no later than, before, respectfully submitted, continued (to|from),
  postponed to, deferred to, appointed, born, previous, last (meeting|month|year), version, upcoming]
next: [
  'next [regular[ly]|ordinary|scheduled|regular scheduled|regularly scheduled|board|council|committee|annual|monthly] [board|council|committee] meeting',
  'date of [the] next meeting', next meeting, next session, meet again, next scheduled, following meeting]
previous: [minutes (of|from|for), previous (meeting|minutes), last meeting, approval of, prior meeting]
clocks: ["{time} o'clock"]
opened: [call* … to order, call* to order, convened, convene, commenc*,
  meeting (started|began|opened|was opened|starts|begins|met|was convened), (opened|started) (the|this|our) … meeting,
  (council|board|committee|commission) met, declared the meeting open*, meeting open*, met at, opened the meeting,
  began at, started at, (meeting|session|council|board|committee|commission) to order,
  (which|he|she|chair*|mayor|president|reeve) opened at,
  '(opened|commenced|convened|began) the [regular|public|board|council] (meeting|session)',
  (meeting|session) (came|brought) to order, (council|board|committee|commission) (convened|assembled)]
closed: [meeting was terminated, to (close|end) the meeting at, adjourn*,
  meeting (closed|ended|concluded|finished|terminated|closes|ends|was closed|was concluded|was ended|was declared closed),
  (closed|ended|concluded) (the|this) … meeting, declared the meeting closed, 'end of [the] meeting',
  session (ended|closed|concluded), proceedings (ended|closed|concluded), concluded at, closed at, ended at,
  council rose, finished at, meeting close*, rose at, adjourn* to meet again,
  (meeting|session) (rose|stood adjourned|dissolved), (declared|pronounced) the meeting (adjourned|closed),
  (motion|moved) to (close|end) the meeting, close of meeting, meeting finish*]
pauses: [recess*, reconvene*, 'adjourn* (to|into|for) [a|an|the|go] (closed|executive|lunch|special|work)',
  (closed|executive|work) session (was|is|were|be),
  (closed|executive) session (adjourned|ended|began|started|opened|convened), lunch, next meeting,
  motion to adjourn failed, arrived, left the meeting, public hearing (was|is), from closed session,
  hearing was (opened|closed), 'close[d] the public', opened the public]
held: ['[was|were|is|be] held', took place, occurred, 'met [in|at|on]', convened, call* … to order, conducted,
  meeting of, was opened]
placeLinks: [in, at]
articles: [the, a, an, our]
genitives: [["'s", ''], ['’s', '']]
places: [room, rooms, chamber, chambers, hall, building, floor, suite, center, centre, library, school, church, house,
  residence, home of, clubhouse, street, avenue, road, st., ave, ave., blvd, boulevard, drive, lane, plaza, square,
  hotel, campus, auditorium, theatre, conference room, offices, office, lodge, pavilion, grounds, gymnasium, cafeteria,
  complex, courthouse, town hall, city hall, village hall, community, council chamber*, board room, boardroom, lounge]
media: [teleconference, tele-conference, telephone, videoconference, video conference, video, conference call, zoom,
  '[microsoft|ms] teams', webex, online, virtual, virtually, 'remote[ly]', google meet, gotomeeting, skype, internet,
  youtube]
numbers: ['meeting (no.|number|no) {number}', 'minutes no. {number}', 'session no. {number}',
  '{number} (st|nd|rd|th) meeting of', 'meeting # {number}', 'meeting #{number}', 'minutes # {number}',
  '{number} (st|nd|rd|th) [regular|ordinary|annual|special|board|council] (meeting|session)',
  '(minutes|session) (number|no) {number}']
names:
  - organ: [
      'board [of (directors|trustees|governors|managers|commissioners|supervisors|selectmen|education|aldermen|management|regents|health)]',
      "annual [general|member*|membership|town|shareholder*|parish|owner*|homeowner*|members'|member's|owners'|homeowners'|shareholders'] meeting",
      '[extraordinary|special|annual] general [membership|member*] meeting [of [the] members]', general assembly,
      '[general|annual] membership meeting', member* meeting, executive committee, management committee,
      steering committee, executive board, executive council,
      '(special|annual) meeting of [the] (electors|members|owners)', staff meeting, management board, advisory board,
      supervisory board,
      board of (appeals|adjustment|review|works|public works|fire commissioners|registrars|assessors|visitors|curators|overseers|selectpersons|estimates|equalization|elections|ethics|park commissioners|library trustees|school directors|zoning appeals|zoning adjustment),
      (president|mayor|chairman) and board of (trustees|aldermen|commissioners|supervisors),
      '(mayor|reeve) and [city|town|village] council', governing (body|board), leadership team, management team,
      senior management team, body corporate, owners corporation]
  - both: [(parish|county|borough|district|community|shire|regional|metropolitan borough) council,
      (parish|county|borough|district) meeting, (municipal|borough|metropolitan) district, redevelopment authority,
      housing authority]
  - body: ['[city|town|village|common|municipal|ward|tribal|student[s]|academic|governing] council', committee,
      sub-committee, subcommittee, commission, cabinet, panel, authority, senate, assembly, parliament, task force,
      working group, working party, forum, tribunal, court, congress, synod, selectboard, select board, conference,
      advisory group, liaison group, project team, caucus, advisory panel]
  - opens: [(strata|condominium|units) plan,
      (city|town|township|county|village|borough|state|province|municipality|district|university|diocese|parish|commune|port|regional municipality) of,
      friends of, association of, society of, institute of, federation of, royal borough of, bank of,
      (shire|rural municipality|city and county|county and city|township|hamlet|charter township|consolidated city|parish|diocese|school district|board of education|roman catholic diocese|regional district|department|ministry) of]
  - closes: [(community|residents|neighborhood|neighbourhood|user|users) group, township, county, association,
      foundation, society, club, trust, corporation, company, cooperative, co-operative, union, federation, league,
      institute, university, college, school, district, church, alliance, network, partnership, guild, congregation,
      diocese, homeowners, condominium*, estates, ranch, village, hoa, inc., inc, llc, ltd, ltd., limited, plc, corp.,
      borough, agency, consortium, organization, organisation, charity, hospital, fund, fellowship, coalition, bank,
      community association, homeowners association, owners association, schools, public schools,
      '[school|water|sanitary|sanitation|fire|library|park|irrigation|hospital|utility|improvement|community services] district',
      academy, academy trust, hospitals, nhs trust, nhs foundation trust, foundation trust, care trust, isd, usd, csd,
      water company, credit union, housing association, residents association, residents' association,
      tenants association, property owners association, board of health, libraries, museum, chamber of commerce]
topics: [planning, zoning, library, school, licensing, park, parks, recreation, recreational, public, art, arts, health,
  safety, police, fire, water, sewer, housing, human, relations, social, service, services, civil, pension, retirement,
  finance, financial, audit, budget, personnel, transportation, transport, traffic, parking, highway, highways,
  historic, historical, heritage, preservation, advisory, review, appeals, appeal, adjustment, assessment, assessors,
  election, elections, education, economic, development, redevelopment, community, environment, environmental,
  conservation, energy, climate, golf, harbor, airport, port, tourism, culture, cultural, youth, senior, seniors, aging,
  disability, disabilities, ethics, rules, policy, governance, nominating, nominations, investment, investments,
  oversight, successor, agency, scrutiny, overview, regulatory, tree, cemetery, building, buildings, code, enforcement,
  design, architectural, landscape, utilities, utility, electric, power, solid, waste, city, town, county, village,
  municipal, state, regional, national, local, general, joint, standing, executive, steering, management, operations,
  technical, scientific, liaison, compliance, standards, membership, program, programs, academic, student, students,
  faculty, research, governing, property, road, roads, bridge, animal, control, labor, workforce, open, government,
  charter, inter-agency, interagency, corporate, parenting, children, young, people, adult, care, growth, communities,
  free, veterans, women, rent, resources, resource, natural, legislative, judicial, appointments, grants, reuse,
  licence, license, alcohol, liquor, cannabis, supervisory, strategic, information, technology, communications, media,
  wellbeing, welfare, township]
complements: [of, 'on', for, to]
owners: [of, for]
links: [of, the, for, at, in, 'on', by, to, a, an, from, with, held, our, this]
dayRanges: [to, till, thru, through, until]
joins: [and, '&', '-', '/']
forms: [inc., inc, ltd, ltd., llc, plc, corp., corp, co., limited, lp]
attributes: [member*, chamber*, hall, house, file*, officer*, bill, meeting room, president*, secretar*, chair*, clerk*,
  packet*, report*, room, policy, director, treasurer*, attorney, manager*, administrator*, action*, business, agenda,
  item*, tax, services, assistant*, liaison]
