# English: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (motion|proposal|proposition|resolution|recommendation|amendment)
  thus: '[therefore|thus|then|accordingly|consequently|thereby|narrowly]'
rulings:
  - unseconded: [for a (second|seconder) … none,
      (not|failed to) (receive|get|find|attract|obtain|gain|secure) a (second|seconder),
      (not|never|nobody|no one|no-one|no member) seconded, unseconded, no seconder,
      '(lack|want|absence) of [a] (second|seconder)',
      '(there was|there being|received|found|hearing|had|with) no second(.|,| and| to| for| the)', no second(.| was),
      '(without|lacking|lacked) a (seconder|second.|second,)',
      '(died|dies|failed|fails|lapsed|lapses) (for|due to|from|through) [a|the] (lack|want) of [a] (support|2nd|seconding)',
      '(no|without a) second was (made|offered|given|received|heard|forthcoming)']
  - short: [majority was (lacking|missed),
      '(not|failed to|failing to|fails to|not having) (obtain*|achiev*|reach*|receiv*|secur*|gain*|get|meet|met|attain*|attract*) … (majority|supermajority|two-thirds|three-quarters|four-fifths|(required|necessary|requisite) [*] [*] vote*)',
      (majority|supermajority|two-thirds|three-quarters) … (was not|not having been|not being|had not been) (obtained|achieved|reached|met|attained|secured),
      (short of|lack of|want of|lacked|lacking) … (majority|supermajority|two-thirds|three-quarters|four-fifths)]
  - casting-against: [
      '(casting|deciding|tie-breaking) vote [was] [cast|used] [,] [and voted|to vote|voting] (against|no|nay|in the negative|in opposition|to (reject|defeat))',
      (broke|breaking) the tie … (against|no|nay), '(voted|voting) (no|nay|against) [,] (to break|breaking) the tie',
      (lost|defeated|fell|failed) … casting vote]
  - lost: [<motion> was <thus> not successful,
      (did not|failed to) (find|gain|win) (favour|favor) with (members|the council|the committee|the board),
      be *ed (did not|failed to) (find|gain|win|receive|attract|carry|pass|succeed),
      be *ed (was|is) not (carried|supported|accepted|agreed),
      'motion … and [therefore|so|thus] (did not (pass|carry)|failed|fell|was lost)',
      '(motion|proposal|proposition|this|put) [,] was not (supported|agreed|approved|adopted|passed)',
      voted (it|the motion|the proposal) down, vote went against, majority voted against,
      <motion> <thus> (fell|falls|failed|fails|died|dies|lapsed),
      '<motion> <thus> [was|is] <thus> [declared|deemed] (lost|defeated|negatived|unsuccessful|voted down|not carried)',
      (<motion>|it|this) <thus> (did|does) not (carry|pass|prevail|succeed),
      '(it|this|vote) was <thus> [declared] (lost|defeated|negatived|not carried)',
      '(put|vote|hands) [,] and [was] [declared] (lost|defeated|negatived)', declared (it|the <motion>) (lost|defeated),
      '(tied|tie vote) [,|-] (lost|defeated)']
  - withdrawn: [(retracted|withdraws) (his|her|their|the) <motion>,
      '<motion> [was] [then|later|subsequently] withdrawn', withdrew (his|her|their|the) <motion>]
  - casting-for: [
      '(casting|deciding|tie-breaking) vote [was] [cast|used] [,] [and voted|to vote|voting] (in favo*|in support|for|yes|aye|in the affirmative)',
      (broke|breaking) the tie … (in favo*|yes|aye),
      '(voted|voting) (yes|aye|in favo*) [,] (to break|breaking) the tie']
thresholds:
  - 2/3: [(required|necessary|requisite|requires|needed) (two-thirds|two thirds|2/3),
      '(two-thirds|two thirds|2/3) [-] (majority|vote)']
  - 3/4: [(required|necessary|requisite|requires|needed) (three-quarters|three-fourths|3/4),
      '(three-quarters|three quarters|three-fourths|3/4) [-] (majority|vote)']
amendments: [amendment*, to amend, motion be amended, substitute motion, counter-proposal]
substitutes: [(substitute|alternative|alternate|replacement|superseding) (motion|proposal), 'as a substitute (,|to|that)', in substitution,
  'to substitute [a|the] motion', (offered|moved|made) a substitute, (counter-proposal|counterproposal|counter-motion|counter motion)]
mainMotions: ['(main|original|substantive|principal|underlying|initial) (motion|proposal|proposition|resolution|question|recommendation)',
  '(motion|proposal|resolution|ordinance) [,] as amended', amended (motion|proposal|resolution),
  (carried|carries|passed|passes) as amended]
reconsidering: [reconsider*, re-consider*, revote, re-vote]
shortSubject: the motion
longSubjects: ['[a|an|this|that|his|her|their|the] [*] [*] (motion|proposal|proposition|recommendation) (to|that|by|for|from|of|on|made|moved|put)']
carriedVerbs: ['(was|is) [then|duly|unanimously] (carried|approved|adopted|agreed|passed|accepted)', carried, carries, passed]
clauses: [because, since, after, when, where, if, until, as (the|a|it|he|she|they),
  (and|but) (the|a|an|it|his|her|their)]
conditions: [if, unless, should, would]
negations: [not, never, cannot, unable to, failed to, refused to, nobody, little, insufficient, lack of]
operative: [shall, must, hereby, be (*ed|made|sent|bought|paid|held|given|put|set|taken|sold|sought|kept), (is|are) *ed,
  (is|are) to, (clerk|staff|officers|chair|secretary|treasurer|manager) to,
  (council|board|committee|commission|cabinet) (*es|*ts|*ds|*ns|*ys|*ls|*ks)]
operativeOpenings: [that, to,
  (send|sign|make|give|hold|install|order|repair|replace|renew|sell|set|add|ask|invite|create|extend|move|start|book),
  (buy|purchase|pay|proceed|hire|keep|continue|go ahead|increase|reduce|write|apply|use|yes|ok)]
itemWords: ['(item|items) [no.|nos.|number|numbers]']
through: [through, thru, to]
except: [except*, excluding, other than, apart from, save for, but not, minus, less]
consentLists: ['consent (agenda|calendar|docket|items|business|resolutions|matters|list)', (on|by) consent,
  (omnibus|routine) (agenda|vote|calendar|items), en bloc]
# Legistar prints "referredto" without a space.
resultLines: [this matter was, '[re-](referred to|referredto)', (continued|postponed|deferred|tabled|held) (to|until|in committee|on docket),
  'this [*] [*] [*] was (approved|adopted|passed|denied|referred|re-referred|continued|postponed|tabled|withdrawn)',
  '(approved|adopted|passed) (on|by|under|as part of) [the] consent']
arranging: ['to (remove|pull|move|add|place|strike) … (from|to|on) [the] consent', to amend the consent,
  'to (approve|adopt|accept|set) the agenda [,] (with|as|after)']
qualified: [
  '(approv*|adopt*) [of] [the] consent (agenda|calendar) [as *] [,] (with|noting|removing|pulling|after|except*)']
pulled: [pull*, removed, (remove|removing|removal of) item*, separate*, withdrawn]
wordings: [
  (failed|fails) to (address|take|consider|recogni*|provide|explain|mention|include|comply|reflect|deal|show|account),
  (fell|falls) (within|outside|under|into),
  'be [not|now|hereby] [* and] (approved|adopted|accepted|agreed|passed|ratified|rejected|granted|refused|denied|allowed|awarded|confirmed|endorsed|authori*)']
disagreement: [(split|divided), no (agreement|consensus)]
addressed: ['(forward|make|send) a [*] recommendation … … to [the] [*] (council|board|cabinet)',
  'recommend to [the] [*] (council|board|cabinet)', (council|cabinet) be recommended to]
past: [was, were]
grounds:
  - rejected: [reject*, refus*, den*, declin*, defeat*, lost, fail*, fell, fall*, die*, laps*, 'no', 'none', against,
      turned down, voted down, dismiss*, disapprov*, oppos*, object*, negativ*, drop*, lack*, veto*, overrul*]
  - withdrawn: [withdr*, pull*, remov*, struck, strick*, strike*, delet*, cancel*, drop*, retract*, rescind*, back,
      taken off]
  - postponed: [postpon*, defer*, table*, continu*, adjourn*, delay*, held, hold*, laid, lay, lie, next, later, future,
      until, pending, wait*, await*, over, resched*, forward, revisit*, abeyance, stand*]
  - elected: ['*elect*', '*appoint*', nominat*, '*opt*', chosen, chose, select*, named, acclaim*, design*, '*chair*',
      president*, secretar*, treasurer*, serve*, represent*, member*]
procedural: [call (the|for the) question, previous question, '(close|end|limit|extend) [the] debate',
  question be now put, '(suspend|waive) [the] (rules|standing orders|reading)',
  '(open|close|reopen) the [public] hearing', divide the question, subsidiary motion, 'to hold on [the] (docket|agenda|calendar)',
  to (recess|adjourn|amend the motion|amend the main motion)]
effects:
  - postponed: [to (postpone|defer|table), (approv*|grant*) … continuance (to|until),
      '(to continue|continuance of) [this|the] (ordinance|resolution|item|matter|case)']
  - rejected: [to (reject|deny|refuse|decline|turn down)]
  - recommended: [to recommend]
  - referred: [to refer]
unopposed: [no (objection*|opposition)]
undertakings: ['[also|then|kindly] (agreed|offered|volunteered|undertook|promised) to']
collectives: [the, it, we, they, all, both, everyone, cllrs, residents, owners, attendees, participants, parents]
unnamedMatters: [(the|this) (bill|claim|request|offer|suggestion) be (allowed|paid|granted|accepted|approved)]
