# English: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '[agenda] (item|items|minute|minutes) [no.|nos.] #'
absences:
  - other: [no apolog*, apologi* for (the|not|any|this|that|a|an), apologi* to, absence of a quorum]
  - partial: ['apolog* for [his|her|their|the] (lateness|late arrival|early departure|arriving late|being late|leaving early)',
      apologi* … (be late|arrive late|leave early)]
  - excused: [apolog*, apolog* for (the absence*|not attending|not being able to attend), regrets,
      '[was|were] excused', (unable|not able) to (attend|be present|be with us|come|make it|make the meeting|join),
      (could not|couldn't|cannot|can't) (attend|be present|be with us|come|make it|make the meeting|join),
      (prevented|kept) from (attending|being present|coming), unavoidably (absent|detained), inability to (attend|be present),
      (leave of|excused) absence*, excuse the absence*, absent (with|due to|because of|owing to|through),
      absence* … (approved|excused)]
  - absent: [absent, 'absent without [an] (apolog*|notice|excuse)', unexcused, not (present|in attendance),
      (did not|didn't|failed to) attend, in the absence,
      '(absences|absentee|absentees) (included|include|were|was)', 'those (missing|not attending) (included|were)',
      among (those absent|the absentees)]
attending: [(be|been|was|were|not) at (the|this) meeting,
  attend*, there, with us, (take|takes|took|taking) part, participat*, join*, came, come, appear*,
  (show|showed|turn|turned) up, answer*, respond*, make it, seated, on hand, available]
away: [away, out of (town|state|the country|the office), unavailable, missing, missed, unwell, illness, in hospital, hospitali*ed,
  abroad, overseas, travel*ing, on business, (another|other|prior) (engagement*|commitment*), no-show*, excused,
  elsewhere]
absence: [absence]
absentee: [absence of, (for|the|of) absent, (presided|presiding) for]
displaced: [prevented, (in place|in the place|instead|in lieu) of,
  (substitute|substitutes|substituting|substituted|alternate|deputising|standing in|stood in|seated) for]
auxiliaries: [did, do, does, could, can, had, able, both, all, also, again, however, unfortunately, regrettably, currently,
  still, tonight, today, evening, whom, either, members]
without: [without, except, excepting, exception of, apart from, other than, none of, all but, (present|attended|in attendance) but, minus]
alongWith: [along with, together with, as well as, plus, or, nor, and also]
but: [but, although, though, while]
besides: [with, without]
likewise: [(as|so) (was|were|did|had|has|have), likewise, as well, too, namely, nor (was|were|did|could)]
representedBy: ['(represented|replaced|substituted) [at the meeting] by']
onBehalf: [from, for, of, on behalf of, for absence (from|of|for)]
insteadOf: []
proxies: [proxy, proxy holder, proxy held by, represented by]
visitors: [(district|county|borough|unitary) (councillor*|cllr*), constabulary, constable, pcso, police]
titles: [constable, sgt, sergeant, revd, major]
couples: ['(mr|mr.|dr|dr.|prof|prof.|rev|rev.|capt|capt.|col|col.|judge) (and|&) (mrs|mrs.)']
sentBy: [from, representing]
councillors: [councillor*, cllr*]
singleItems: ['(for|during|from) [agenda] (minute|minutes) #',
  '(for|during|from|on) [the] [consideration of|discussion of|duration of] (this|that) [agenda] (item|matter|point|hearing|discussion|debate)',
  '(for|during|from) [consideration of|discussion of] [agenda] (item|items) #',
  'during [the] (discussion|consideration|debate|hearing)', (for|during) part of the meeting]
resumed: [reconven*, re-conven*, reassembl*, resumed, resumption, second (day|sitting|evening), day (two|2),
  (adjourned|continued|recessed) (meeting|session|sitting), continuation of the (meeting|session),
  called back to order, '(meeting|session) [was] continued on']
changes:
  - departure: ['{name} left the meeting during [the] [discussion of|consideration of] <item>',
      '{name} (left|withdrew) [the meeting] (at|during) … and did not return']
  - absence: ['{name} (was|were) (absent|not present|not in attendance|excused|away) (for|during|from) [the] [discussion of|consideration of] (<item>|this item|this agenda item)']
  - attended: ['{name} (attended|was present|were present|was in attendance) [the meeting] [only] for <item>']
  - missed: ['{name} (left|withdrew) [the meeting|the room] for <item>',
      '{name} did not (participate|take part) (during|for) <item>',
      '{name} (declared|disclosed) [a|an] … interest … and took no part']
  - recusal: ['{name} (were|is) recused', '{name} recused themselves']
  - arrival: ['{name} (attended|was present|joined) from <item>']
turns:
  - recusal: [recus*, conflict of interest, (declar*|disclos*) … interest*, (pecuniary|prejudicial) interest*]
  - absence: ['absent from [agenda] (item|items) #', out of the room]
  - arrival: ['from [agenda] (item|minute) #']
  - departure: ['(up to|up until) [and including] [agenda] (item|minute) #', 'till item #']
returns: [returned, returning, returns to the (meeting|room), re-entered, rejoined, re-joined, rejoins,
  '(came|[was] invited|[was] called) back', resumed (his|her|their) seat*]
attendedFor: ['[present|attended|attending|in attendance] [only] for', '[present|attended] during', only]
itemWords: [agenda (item|items), '(minute|minutes) [no.|nos.]']
inPerson: [in person, in-person]
sitting: [consist* of, '(is|are) [now|therefore] (made up|composed) of', (sitting|continuing|remaining|current) (members|directors|trustees|officers|board|committee)]
interests: [conflict, conflicts, (personal|financial|registrable|registerable|disclosable) interest*, (an|his|her|their) interest]
standingOffices: ['chair[man|woman|person]', secretary]
