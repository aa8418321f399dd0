# English: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [attachment, appendix, exhibit, enclosure, annex, annexure, schedule]
open: [public, open]
closed: [confidential, closed, exempt, restricted, not for publication, confidential attachment]
closedTitles: [confidential, not for publication,
  '(closed|exempt|restricted) (session|meeting|minutes|report|information|paper|item|appendix|annex|attachment|exhibit)']
items: ['[to|for|under|re] (item|agenda item|minute) [no.] #']
files: [file, document]
dated: [dated, date]
titleHeads: [title, name, file name, description, document]
columnHeads: [handout, handouts, 'handout\(s\)', papers, paper, documents, supporting papers, pre-read*,
  '(meeting|agenda|supporting|reference) material*']
notListed: [none, nil, no attachments, view all attachments, application/pdf icon, '(verbal|oral) [report|update]',
  to follow]
attached: ['(is|are|was|were) [also|hereto|included as] (attached|appended|enclosed|annexed|attachments)',
  attached (hereto|as|to these|to the minutes|to this), copy attached,
  '(attached|annexed|appended) [hereto] [to] and forming part of', appended to (these|the) minutes,
  are included as attachments]
bracketed: [attached, see attached, copy attached, appended, 'see attachment [#]', copy appended, enclosed,
  copy enclosed]
attachedBefore: [(attached|enclosed|appended) (is|are), enclosed please find, attached please find]
pointers: [see attached, see the attached, see enclosed, 'refer to [the] attached',
  '(in|on|per|with|of|to) [the] attached']
mentions: ['(see|refer to|as set out in) (appendix|attachment|exhibit|enclosure|annex|annexure|schedule) #',
  '(appendix|attachment|exhibit|enclosure|annex|annexure|schedule) #',
  (appendix|attachment|exhibit|enclosure|annex|annexure) (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['(attached|annexed|appended|an appendix|an annex|an attachment) to the [*] (contract|agreement|lease|regulations|handbook|bylaws)']
negations: [not, will be, 'no', to be]
verbs: [is, are, was, were, be, been, has, have, had, which, that, who, attached, appended, enclosed, see, provided,
  will, shall]
actives: [presented, submitted, distributed, reviewed, gave, showed, discussed, read, approves, approve, adopt, adopts,
  adopted, endorse, endorses, endorsed, approved, accepted, received, noted, reported, included, provided, passed,
  read aloud]
stops: [for, from, regarding, with, about, 'on']
makers: [by, from, of which]
lead: [a copy of, copies of, copy of, the, a, an, his, her, their]
articles: [the, a, an, his, her, their, its, our]
joining: [of, for, to, 'on', by, from, with, and]
pronouns: [it, this, that, these, those, they, which, he, she, we, copy, copies, there, also]
pages: ['{number} (pages|page|pp.|p.)']
