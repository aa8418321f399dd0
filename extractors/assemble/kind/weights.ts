// The signs of minutes and of papers, and what each of them weighs.

/** No sign but a title or a list of those present makes minutes by itself. */
export const weights = {
  minutesTitle: 4,
  attendance: 3,
  /** Names without a word of presence may be the members to whom an agenda is sent. */
  names: 2,
  oneName: 1,
  meetingHead: 1,
  proceedings: 2,
  votes: 1,
  manyVotes: 1,
  decisions: 1,
  manyDecisions: 1,
  /** Under a label such as "Decision:", on many of the items. An extract of one item may have no other sign. */
  labelledDecisions: 2,
  reported: 1,
  muchReported: 2,
  signatures: 1,
  /** Old minutes have no title and list nobody: they are dated entries in a book. */
  entry: 2,
  /** Or they open by saying that the body met. It counts only where they show no business. */
  heldOpening: 3,
  /** Terse minutes have only the heading of their meeting, and a few words under each item. */
  meetingNotes: 2,
  /** An agenda with much text and no proposals may have been filled in at the meeting. Only its neighbours can tell. */
  annotatedAgenda: 0,
  /** Its entries are decisions, and have no titles. The name of such a file says little. */
  decisionList: 0,
  noticeTitle: -4,
  agendaTitle: -2,
  paperTitle: -3,
  /** An annual report recalls the meetings and decisions of its year. */
  yearlyTitle: -2,
  /** Words of a title that may as well head a part of minutes. */
  paperHeading: -1,
  /** Nobody is present and nothing is decided. */
  noBusiness: -1,
  summons: -2,
  /** "To approve the accounts", under most items. */
  tasks: -2,
  letter: -1,
  drafts: -1,
  /** It outweighs the title and the file's name, which are those of the body's other minutes. */
  cancelled: -12,
} as const;
export type Sign = keyof typeof weights;

/** The least weight of minutes. It is low, because losing minutes is worse than keeping a paper. */
export const minutesWeight = 2;
