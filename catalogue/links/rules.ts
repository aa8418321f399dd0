// Thresholds for linking documents.
import { proposalDays } from '#extractors/assemble/same/compare.ts';

export const rules = {
  /** Full names that two meetings of an unnamed organization must share to be of one body: two may be chance or staff. */
  sharedMembers: 3,
  /** What a shared surname or first name counts beside a full name, so that four of them are needed. */
  shortNameWeight: 0.75,
  /** Share of the shorter list that these must be: half of a board may be new after an election. */
  sharedPart: 0.5,
  /** Share of the longer list that must attend both meetings where the names do not show that they are of one body. */
  samePart: 0.7,
  /** Template similarity within one organization. Documents of different development organizations reach 0.08. */
  sameTemplate: 0.12,
  /** Template similarity of a document and its copy. */
  copyTemplate: 0.6,
  /** Meetings that stand for one spelling of a body: about one for each term of office in a century. */
  sampledMeetings: 24,
  /** Earlier meetings that each meeting is compared with. */
  neighbours: 6,
  /** Meetings that make a series, or a regular attendee. What only one document says cannot outvote these. */
  series: 3,
  /** A name that at most this share of a series prints is taken for a misreading, if the members are the same. */
  outvotedPart: 0.2,
  /** A name that at most this share of a person's meetings print is no rival to that person. */
  slipPart: 0.1,
  /** Share of an organization's meetings that must print a name for it to be the organization's. */
  namingPart: 0.05,
  /** Meetings from which a file is a bound volume, whose first page speaks for all of it. */
  volumeMeetings: 10,
  /** A file name or body name that more series than this have in common points to none of them. */
  commonSign: 20,
  /** Share of the meetings with one kind of file name that a body must hold for that name to point to it. */
  fileNamePart: 0.9,
  /** A shortened name in at most this many documents may be an extraction error. */
  rareName: 2,
  /** A name that its meetings never print more confidently than this may be a mention in passing. */
  clearName: 0.5,
  /** Letters that a word needs before one edit counts as a misspelling. */
  minFuzzyWord: 6,
  /** Share of word pairs at which two documents are copies, even if a time or number differs. */
  sameText: 0.85,
  /** Share of a document's word pairs that the preferred one must contain. One misread word in five leaves 0.64. */
  containedText: 0.6,
  /** Share of the titles that a revision keeps, and of the shorter text. */
  sameItems: 0.65,
  revisedText: 0.3,
  /** Share of the text that outweighs one differing field, such as the closing time, and the business that it takes. */
  amendedText: 0.75,
  someBusiness: 20,
  /** The same where that field is the date, and may be that of the next meeting on the same template. */
  unchangedText: 0.95,
  ampleBusiness: 60,
  /** Days between two meetings of a weekly series. Dates that are closer are more often a slip than a template. */
  shortestInterval: 7,
  /** Meetings of a file whose dates its next version may correct. If more are gone, it is another volume. */
  redatedMeetings: 3,
  /** Other meetings of a body, on either side, that show its standing wording, and how many of them must have it. */
  standingNeighbours: 3,
  standingMeetings: 2,
  /** Share of the other word pairs that versions have in common. Consecutive meetings of a body rarely reach it. */
  sameBusiness: 0.45,
  /** Word pairs beyond the standing wording that a document needs for them to show its business. */
  minBusiness: 8,
  /** Word pairs of an item that another document must lack for the item to be business of its own. */
  ownItemPairs: 4,
  /** Amounts, dates and references that two documents need for them to be compared, and the share that versions keep. */
  minFigures: 4,
  sameFigures: 0.5,
  /** Attendees that show two documents to be of one meeting, although they name different bodies. */
  sameAttendees: 3,
  /** Minutes between the starts of two sittings on one day. Meetings that start closer may be one that is misdated. */
  sittingMinutes: 10,
  /** Colleagues that two spellings of a name must share where no party is printed. */
  sharedColleagues: 2,
  /** Years around a person's known meetings in which initials or a misread letter may mean that person: one term. */
  yearsAround: 4,
  /** Days before the first and after the last appearance in which a short name may still mean that member. */
  termSlackDays: 366,
  /** Days without an appearance, and meetings missed in them, that together end a term of office. */
  termGapDays: 730,
  termGapMeetings: 3,
  /** Occurrences of a name needed before a variant counts as a misspelling. */
  minCorrectSpellings: 3,
  /** Maximum frequency of a misspelling relative to the correct name. */
  maxMisspellingRate: 0.2,
  /** Minimum name length; in shorter names one letter makes a different name. */
  minFuzzyLength: 8,
  /** Title similarity needed to link two items. */
  sameTitle: 0.6,
  /** Share of the shorter title that must recur when two items have the number of one paper or measure. */
  relatedTitle: 0.5,
  /** Title similarity needed when the item number also matches. */
  sameTitleWithNumber: 0.3,
  /** Required margin of the best title over the runner-up. */
  titleMargin: 0.1,
  /** Days within which a title alone identifies a returning matter: an annual meeting may skip a year. */
  returnDays: 800,
  proposalDays,
  /** Days within which an annual title shows that it recurs. */
  routineDays: 400,
  /** Distinct words that two items need for their texts to be compared. */
  comparedWords: 25,
  /** A text with fewer may be a stock formula, which it proves by being printed twice. */
  paperWords: 50,
  /** Share of their words that makes them one matter, and its margin over the text that recurs at every meeting. */
  sameWords: 0.5,
  wordsMargin: 0.05,
  /** The share within one body, whose next report has most words of the last. */
  repeatedWords: 0.85,
  /** The share that confirms a rare title. Unrelated items of one council have about a tenth. */
  relatedWords: 0.3,
  /** The same for the share of the shorter text, since one body may print only the summary. */
  containedWords: 0.8,
  /** Of so many words of a title, one may be missing from the other item. */
  titleWordsPerSlip: 8,
  /** Content words that make a title specific to one matter. */
  specificTitle: 2,
  /** Content words that the text of a standing item needs to have a subject, and the share of them that must recur. */
  subjectWords: 5,
  sameSubject: 0.3,
} as const;
