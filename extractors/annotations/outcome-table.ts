// Gives a proposal its outcome and the reason. No other module writes the outcome of a decision that was read offline.
import type { Outcome } from '#schemas/record.ts';
import type { DecisionAnnotation } from './annotation.ts';
import { carried, type Fate, type Proposal, passing } from './proposal.ts';

interface Conclusion {
  readonly outcome: Outcome;
  /** The key of the last row that applied. */
  readonly reason: string;
}

/** The first row that applies decides. A row gives undefined if it does not apply. */
type Rows = Readonly<Record<string, (proposal: Proposal, answer: Outcome) => Outcome | undefined>>;

const outcomeOfFate: Readonly<Record<Fate, Outcome | undefined>> = {
  carried: undefined,
  lost: 'rejected',
  withdrawn: 'withdrawn',
  postponed: 'postponed',
  'not-voted': 'no-decision',
};

/** What the meeting answered. If no row applies, that is the `reading` of the verdict. */
export const answerRows: Rows = {
  /** "That the clerk be authorised to reject late bids.", "Approved, and sent to the Council for information." */
  misleadingWords: ({ wording }) => (wording === 'agrees' ? 'adopted' : undefined),
  /** "No report." */
  noVerdict: ({ wording }) => (wording === 'unproven' ? 'unknown' : undefined),
  /** "Dropped for lack of time." */
  passedOver: ({ wording }) => (wording === 'lapses' ? 'no-decision' : undefined),
  /** "The consent agenda was approved as amended." amends no entry, and only notes "Receive the report". */
  consentMotion({ onList, reading }) {
    if (!carried.has(onList)) return onList;
    const isKept = reading === (onList === 'elected' ? 'elected' : 'noted');
    return isKept ? reading : 'adopted';
  },
  /** "Ek moved to sell the boat. The motion was withdrawn." */
  resultWords: ({ result }) => result && outcomeOfFate[result.fate],
  /** "Ek moved to sell the boat. For: 2. Against: 5." */
  lostVote({ votes = [], result, reading }) {
    const isLost = votes.length > 0 && votes.every((vote) => vote === 'fail');
    return isLost && !result && reading !== 'withdrawn' ? 'rejected' : undefined;
  },
  /** "Ek moved to sell the boat." */
  noResult: ({ isOpen, votes = [], result }) => (isOpen && !result && !votes.includes('pass') ? 'unknown' : undefined),
  /** "The amendment was carried. The motion was then adopted." */
  carriedAmendment: (proposal) =>
    proposal.amendments?.includes('carried') && meaningOf(proposal) === 'adopted' ? 'adopted-amended' : undefined,
  /** "It was agreed to defer the plan." */
  mainVerb: (proposal) => (verbOutranks(proposal) ? proposal.mainVerb : undefined),
  /** "Ek moved to go into closed session. For: 5. Against: 0." */
  wonVote: (proposal) => (adoptsByVote(proposal) ? 'adopted' : undefined),
};

/** What that answer does to what was asked. If no row applies, the answer is the outcome. */
export const askRows: Rows = {
  /** "That the grant be refused. Approved." */
  carriedRefusal: ({ asks }, answer) => (asks === 'refuse' && passing.has(answer) ? 'rejected' : undefined),
  /** "That the grant be refused. Not approved." does not say what is done instead. */
  lostRefusal: ({ asks }, answer) =>
    (asks === 'refuse' || asks === 'put-off') && answer === 'rejected' ? 'unknown' : undefined,
  /** "That the report be noted. Approved." */
  notedAsAsked: ({ asks }, answer) => (asks === 'note' && answer === 'adopted' ? 'noted' : undefined),
  /** "Approved, subject to ratification by the Council.", in the minutes of a committee. */
  superiorConfirms: ({ isFinal }, answer) =>
    isFinal === false && carried.has(answer) && answer !== 'elected' ? 'recommended' : undefined,
  /** "That the matter be deferred. Approved." */
  putOffAsAsked: ({ asks }, answer) => (asks === 'put-off' && answer === 'adopted' ? 'postponed' : undefined),
  /** "That the matter be referred to the budget talks. Approved." */
  referredAsAsked: ({ asks }, answer) => (asks === 'refer' && answer === 'adopted' ? 'referred' : undefined),
};

/** A verb of adoption corrects a misreading, but loses no detail. Any other verb corrects only an assumed adoption. */
function verbOutranks({ mainVerb, reading }: Proposal): boolean {
  if (mainVerb === undefined || mainVerb === reading) return false;
  return mainVerb === 'adopted' ? !carried.has(reading) : carried.has(reading) || reading === 'unknown';
}

function adoptsByVote({ reading, isPlain = false, votes = [], result }: Proposal): boolean {
  const isWon = votes.length > 0 && votes.every((vote) => vote === 'pass');
  return reading === 'unknown' && ((isWon && isPlain) || result?.fate === 'carried');
}

/** The outcome of the motion if it was carried without an amendment. */
function meaningOf(proposal: Proposal): Outcome | undefined {
  if (verbOutranks(proposal)) return proposal.mainVerb;
  return adoptsByVote(proposal) ? 'adopted' : proposal.reading;
}

function applied(rows: Rows, proposal: Proposal, before: Conclusion): Conclusion {
  for (const [reason, row] of Object.entries(rows)) {
    const outcome = row(proposal, before.outcome);
    if (outcome) return { outcome, reason };
  }
  return before;
}

export function outcomeOf(proposal: Proposal): Conclusion {
  return applied(askRows, proposal, applied(answerRows, proposal, { outcome: proposal.reading, reason: 'reader' }));
}

/** The `outcomeWords` of the given decision are those of the proposal's `reading`. */
export function decided<Decision extends DecisionAnnotation>(decision: Decision, proposal: Proposal): Decision {
  const { outcome, reason } = outcomeOf(proposal);
  const ownWords = outcome === proposal.reading ? decision.outcomeWords : undefined;
  const outcomeWords = ownWords ?? (reason === 'resultWords' ? proposal.result?.words : undefined);
  return { ...decision, proposal, outcome, reason, outcomeWords };
}
