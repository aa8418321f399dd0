// Thresholds for decision extraction, with units and reasons.

export const decisionThresholds = {
  /** Characters between the names of the mover and the seconder of one motion: " SECONDED: ". */
  seconderReach: 16,
  /** This many label-value rows below a decision are a form, whose longer rows also belong to it. */
  fields: 3,
  /** Words of the longest line that is an outcome by its first word: "Deferred to allow the review of …". */
  bareWords: 12,
  /** Words of the longest fragment that is an outcome by its last word, and of the longest verdict: longer ones are sentences. */
  fragmentWords: 8,
  /** Words of the longest sentence that only states a result or a tally. */
  resultWords: 22,
  /** Words of the longest line of a list of people elected. */
  electedWords: 12,
  /** Maximum sentences in an election item; in longer ones, leading names are speakers. */
  electionStatements: 8,
  /** Words of the longest sentence under such a heading that adopts who was proposed, and nothing else. */
  adoptedCandidates: 7,
  /** Characters between such a name and its office: "er valgt som". */
  officeReach: 16,
  /** Characters after a deciding phrase in which "last year" still refers to it. */
  timeReach: 40,
  /** Characters at the start of a sentence in which a date dates the event ("On April 17, 2007, the Board …"). */
  openingDate: 5,
  /** Characters of a sentence looked at for such a date. */
  dateReach: 40,
  /** Characters before "RESOLVED" at the start of a resolution: numbers, "and". */
  resolutionLead: 12,
  /** Capitals in a row that a resolution in the middle of a sentence begins with at least. */
  resolutionCapitals: 4,
  /** Characters from the start of a sentence in which a tally's introduction begins. */
  tallyLead: 40,
  /** Characters before the first name of a tally that still belong to it. */
  tallyOpening: 3,
  /** Sentences under speakers' names that make a text a transcript. */
  speeches: 3,

  /** Statements between a motion and a line that still belongs to it: "The minutes stand approved". */
  reach: 2,
  /** Statements between a motion's result and its tally. */
  tallyReach: 4,
  /** Statements between "the board approved the following resolution" and the resolution. */
  resolutionReach: 6,
  /** Parts of a decision's text to which a confirming sentence is still added. */
  confirmedTexts: 4,

  /** Words of an entry of a list below a deciding sentence. */
  entryWords: 14,
  /** Entries of such a list. */
  entries: 40,
  /** Words of a short line that is read whole with the outcome it begins with. */
  lineWords: 30,
  /** Maximum statements in the wording that follows a line of movers. */
  motionStatements: 3,
  /** Leading words of a sentence searched for an anaphor. */
  anaphorWindow: 14,
  /** Maximum words after the anaphor; with more, the sentence is self-contained. */
  wordsAfterAnaphor: 15,
  /** Maximum sentences of discussion between a proposal and its outcome. */
  proposalReach: 3,
  /** Words of a line that refers back to a sentence which decides by itself: "Valgt ved akklamasjon". */
  mereWords: 4,
  /** Share of the words of a list of candidates that the sentence which elects them repeats. */
  repeatedShare: 0.4,
  /** Content words of a motion's line beside names and result that do not yet make a motion. */
  moverWords: 1,
  /** Characters after "I move" or "so moved" in which its mover is named: "so moved by Trustee Ek". */
  ofMover: 24,
  /** Words of a line under a label that only names the mover. */
  mereMover: 7,
  /** Words of a line that only says by which majority, under the label of a vote: "With unanimity of votes". */
  majorityWords: 6,
  /** Characters before the word for a majority on such a line: "met algemene stemmen". */
  majorityLead: 8,
  /** Words of a line that only gives the number of a decision: "Council Resolution No. 4184". */
  numberWords: 5,
  /** Words of a deciding sentence that names nothing: "Enstemmigt vedtaget!", and of a soft one: "The committee agreed." */
  subjectlessWords: 2,
  subjectlessSoftWords: 4,
  /** Words under a label that only says what became of the matter, beside another label: "Approved by electronic vote." */
  verdictWords: 8,
  /** Letters of a word that ties two sentences to one matter. */
  contentWordLength: 5,
  /** Words of the longest row of a table that is read as one unit. */
  rowWords: 16,
  /** Words before a function word at a line's end that make it a broken sentence, not a heading or cell. */
  brokenWords: 5,

  /** Characters from the start of a sentence in which it states the outcome; details follow. */
  outcomeReach: 160,
  /** Words of a line without a full stop that continues in the next block: shorter ones are headings. */
  brokenLineWords: 8,
  /** Minimum words in a full line of text, and its minimum width relative to the next line. */
  fullLineWords: 10,
  fullLineShare: 0.85,
  /** Words of a decision label that may report the vote: shorter ones are names of a section. */
  voteLabelWords: 3,
  /** Characters before a decision label in which the sentence that runs into it is looked for. */
  leadInChars: 400,
  /** Characters between the word for minutes and the meeting they are of: "minutes of the regular and last meeting". */
  ofMinutes: 30,
  /** Words of a separate line of counts under a decision: "7 voix pour, 2 voix contre". */
  numberLineWords: 12,
  /** Words of the longest paragraph that was put to the vote as a whole: a longer one reports the debate first. */
  votedWords: 60,
  /** Words of its last sentence: fewer are a label. */
  openSentence: 4,
  /** Words beside the numbers of a line that only counts: its label and an "and". */
  countingLabel: 3,
  /** Words of a result that says itself what was decided: "The motion is carried" does not. */
  ownResultWords: 7,
  /** Characters after a number searched for a month name. */
  monthLetters: 22,
  /** Words of a title that may be the deciding sentence of an item without a heading. */
  titleWords: 6,
  /** Minimum stem length for matching a body name; shorter stems start many words. */
  bodyStem: 5,
  /** Words before the verb of a sentence in which a body recommends: more are of something else. */
  subjectWords: 6,
  /** Words after that verb in which the other body is named: "anbefaler over for byrådet". */
  addresseeWords: 4,
  /** Distance below a baseline, in ems, beyond which a rule is not an underline. */
  ruleGapEm: 0.6,
  /**
   * Points of the shortest and the longest rule that separates a decision from the case below: longer ones
   * frame pages and tables.
   */
  separatorPt: [40, 200],
  /** Points by which such a rule may begin beside the text below it. */
  separatorEdgePt: 8,
} as const;
