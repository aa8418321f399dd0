# English: keywords, search and the comparison of names. Keys: extractors/languages/word-lists/catalogue-words.ts.
common: [meeting, minutes, agenda, item, attachment, attached, motion, move, moved, second, seconded, carried, passed,
  unanimous, unanimously, approve, approval, adopt, accept, resolve, resolution, agree, decide, decision, recommend,
  propose, vote, aye, nay, 'yes', abstain, absent, present, presentation, report, update, discuss, note, state, said,
  say, ask, question, answer, comment, explain, advise, inform, request, review, consider, receive, provide, include,
  continue, follow, regard, chair, chairman, president, secretary, board, council, councillor, cllr, commissioner,
  committee, trustee, director, member, staff, mrs, business, matter, action, make, made, take, taken, give, given, get,
  got, go, going, come, came, need, want, like, use, put, see, look, thank, call, order, held, also, however, therefore,
  whereas, hereby, per, via, upon, within, without, none, new, old, next, last, first, previous, current, additional,
  possible, several, many, much, well, good, one, two, three, four, five, year, month, week, day, time, date, number,
  part, way, still, yet, now, just, back, another, since, around, done, sent, favor, favour]
meetings: [meeting, session]
assemblies: [assembly, agm]
qualifiers: [regular, special, ordinary, extraordinary, annual, monthly, emergency]
annual: [annual]
drafts: [draft, unapproved, unadopted, unconfirmed, provisional, preliminary, not-approved]
revisions: [corrected, correction, amended, revised, updated, final, signed, approved]
redactions: [redacted, anonymised, anonymized]
negations: [not, not-yet, to-be, un, non]
documents: [minutes, mins, agenda, notes, budget, version, final, first, second]
placeholders: [month, year, day, date, time, name, title, insert, enter, here, logo, template, untitled, document, tbd,
  tba, xx, xxx, xxxx, dd, mm, yy, yyyy, agenda, minutes, notes, final, revised, amended, approved, adopted, official,
  corrected, copy, version, page, confidential]
attachments: [attachment, appendix, exhibit, enclosure, annex, annexure, schedule, app, appx, att, enc, encl]
agendaItems: [item]
folders: [papers, documents, docs, files, pack, packet, supporting, background, scans, pdf, word, originals, public, notices]
titles: [cllr, cllrs, clr, councillor, councilor, councilmember, councilman, councilwoman, alderman, commissioner, trustee,
  supervisor, director, mayor, deputy, vice, chair, chairman, president, mr, mrs, ms, miss, dr, rev, revd]
particles: []
offices:
  - chair=chairman=chairwoman=chairperson=convener
  - president=council-president=board-president
  - vice-chair=vice-chairman=vice-chairwoman=vice-chairperson=vice-president=deputy-chair=deputy-chairman
  - mayor=town-mayor=reeve
  - deputy-mayor=vice-mayor=deputy-reeve=mayor-pro-tem=mayor-pro-tempore=acting-mayor
  - president-pro-tem=president-pro-tempore=president-protem=council-president-pro-tem=council-president-pro-tempore
  - treasurer
  - secretary=recording-secretary
presiding: [name-called-any-to-order, to-order-any-by-name, name-presiding, name-presided, name-chaired,
  name-in-the-chair, name-took-the-chair, name-opened-the-any-meeting, name-convened-the, presiding-name,
  chaired-by-name, presided-over-by-name, convened-any-by-name]
fillers: [the, of, for, 'on', and, inc, ltd, llc, plc, limited]
neutral: [directors, trustees, supervisors, general, city, town, township, village, parish, full, members, membership]
bodies: [committee, commission, board, council, group, panel, authority, agency]
boards: [board, committee, executive, management]
councils: [council, commission, commissioners, aldermen, selectmen, governing, body, education, municipal, borough,
  county]
joint: [joint, combined]
conjunctions: [and, with, between]
organizations: [association, homeowners, hoa, society, club, city, town, township, parish, council, district]
areas: [historic district, historical district, heritage district]
jurisdictions: [commonwealth, state, province, county, city, town, township, borough, village]
questions: [whose, whether, many, much, ever, anyone, anybody, anything, happen, happens, happened, decide, decides,
  decided, who, whom, what, which, when, where, why, how, did, does]
derivations: [age]
compoundParts: []
inflections: [us=uses, us=usses, gas=gases, ias=iases, lens=lenses, ysis=yses, isis=ises, lf=lves, eaf=eaves, ife=ives, man=men,
  child=children, ndum=nda, rion=ria, dix=dices, dex=dices, foot=feet]
resumed: [continued, resumed, deferred, postponed, tabled, revisited, reconsideration, continuation, continuance,
  carried, adjourned, held, reconsidered, resubmitted, referred, returned, page]
procedural: [approve, approval, approving, adopt, adoption, adopting, consider, consideration, considering, discuss,
  discussion, decide, decision, possible, action, proposal, proposed, revised, amended, updated, draft,
  further, regarding, concerning, re, item]
verbalEndings: [e, ed, ing, ion, ation, ating, ate, ition, tion, sion, sh, shing, nd, nding, nsion, de, ding, ment,
  ance, ure, ve, ving, val, wing, wal, se, sing, sal, ify, ifying, ification, bing, ption, cing, ction, ping]
itemParts: ['(public|citizen|citizens|audience|resident|staff|board|council|commission|committee|trustee) (comment|comments|input|testimony|discussion|deliberation*|question*|action|presentation|recommendation*)',
  '(comments|questions) from [the] (public|audience|floor|board|council)', '[open|close] public hearing', staff report,
  '(comment|comments|discussion|deliberation*|debate|motion|action|vote|decision|recommendation)']
measures: [ordinance=ord.=zoning ordinance, bylaw=by-law=bye-law, local law, bill=council bill]
bodyMeasures: [resolution=res.=reso.]
measureLeads: ['(adopt*|approv*|pass*|enact*|introduc*|consider*|reconsider*|discuss*) [of] [the|a|an]',
  '(postpon*|table|tabled|tabling|defer*|continu*|refer|referred|reject*|deny|withdr*|accept*|read) [of] [the]',
  '(reading|hearing|action|vote) (of|on|for) [the]', reading, that, proposed, draft, emergency]
measureFields: ['enactment (no|no.|number|#):']
measureChanges: [amend, amends, amending, 'amendment[s] (to|of)', '(be|is|was|hereby) amended', repeal*, rescind*, resciss*,
  revok*, revocation]
firstReading: ['(first|1st) (reading[s]|consideration)', 'read (a|the|for a|for the) first time']
secondReading: ['[(first|1st) (and|&)] (second|2nd) (reading[s]|consideration)',
  'read (a|the|for a|for the) [first and] second time']
lastReading: ['[(first|1st)[,]] [(second|2nd)[,]] [and|&] (third|3rd|final|last|only) reading[s]',
  final (passage|adoption), 'read (a|the|for a|for the) … (third|final) time',
  '(waiv*|dispens*) … (second|2nd|further|subsequent) … reading[s]', 'first reading … (waiv*|dispens*|suspend*)', 'waiv* [the] first reading',
  first reading and (adopt*|passage)]
parties: [labour=lab, conservative=con, liberal-democrat=lib-dem=ld, republican=r, democrat=democratic=d]
minutes: [minutes]
approving: [accept, accepted, accepting, confirm, confirmed, confirmation, approved, adopted, held, dated, previous,
  last, prior, corrected, moved, sign, review]
otherMinutes: [closed, executive, confidential, workshop, retreat, hearing, subcommittee, received, receive, receipt,
  noted, cancelled, canceled, adjourned, reconvened, continued]
