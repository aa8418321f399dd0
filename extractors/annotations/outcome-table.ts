// Turns a linked matter into its outcome. No other module writes the outcome of a decision that was read offline.
import type { Outcome } from '#schemas/record.ts';
import type { DecisionAnnotation } from './annotation.ts';
import { carried, type Fate, type LinkedMatter } from './matter.ts';

/** Undefined if the row does not apply. */
type Row = (matter: LinkedMatter) => Outcome | undefined;

const outcomeOfFate: Readonly<Record<Fate, Outcome | undefined>> = {
  carried: undefined,
  lost: 'rejected',
  withdrawn: 'withdrawn',
  postponed: 'postponed',
  'not-voted': 'no-decision',
};

/** The first row that applies decides, and its key is the reason. If none does, the reader's proposal stands. */
export const outcomeRows: Readonly<Record<string, Row>> = {
  /** "Recommendation: That the grant be refused. Decision: Approved." */
  carriedRefusal: ({ effect }) => (effect === 'refusal' ? 'rejected' : undefined),
  /** "Approved, subject to ratification by the Council.", in the minutes of a committee. */
  superiorConfirms: ({ effect }) => (effect === 'advice' ? 'recommended' : undefined),
  /** "That the clerk be authorised to reject late bids.", "Approved, and sent to the Council for information." */
  misleadingWords: ({ effect }) => (effect === 'adoption' ? 'adopted' : undefined),
  /** "No report." */
  noVerdict: ({ effect }) => (effect === 'unproven' ? 'unknown' : undefined),
  /** "Dropped for lack of time." */
  passedOver: ({ effect }) => (effect === 'none' ? 'no-decision' : undefined),
  /** "The consent agenda was approved as amended." amends no entry, and only notes "Receive the report". */
  consentMotion({ onList, proposed }) {
    if (!carried.has(onList)) return onList;
    const isKept = proposed === (onList === 'elected' ? 'elected' : 'noted');
    return isKept ? proposed : 'adopted';
  },
  /** "Ek moved to sell the boat. The motion was withdrawn." */
  resultWords: ({ result }) => result && outcomeOfFate[result.fate],
  /** "Ek moved to sell the boat. For: 2. Against: 5." */
  lostVote({ votes = [], result, proposed }) {
    const isLost = votes.length > 0 && votes.every((vote) => vote === 'fail');
    return isLost && !result && proposed !== 'withdrawn' ? 'rejected' : undefined;
  },
  /** "Ek moved to sell the boat." */
  noResult: ({ isOpen, votes = [], result }) => (isOpen && !result && !votes.includes('pass') ? 'unknown' : undefined),
  /** "The amendment was carried. The motion was then adopted." */
  carriedAmendment: (matter) =>
    matter.amendments?.includes('carried') && meaningOf(matter) === 'adopted' ? 'adopted-amended' : undefined,
  /** "It was agreed to defer the plan." */
  mainVerb: (matter) => (verbOutranks(matter) ? matter.mainVerb : undefined),
  /** "Ek moved to go into closed session. For: 5. Against: 0." */
  wonVote: (matter) => (adoptsByVote(matter) ? 'adopted' : undefined),
};

/** A verb of adoption corrects a misreading, but loses no detail. Any other verb corrects only an assumed adoption. */
function verbOutranks({ mainVerb, proposed }: LinkedMatter): boolean {
  if (mainVerb === undefined || mainVerb === proposed) return false;
  return mainVerb === 'adopted' ? !carried.has(proposed) : carried.has(proposed) || proposed === 'unknown';
}

function adoptsByVote({ proposed, isPlain = false, votes = [], result }: LinkedMatter): boolean {
  const isWon = votes.length > 0 && votes.every((vote) => vote === 'pass');
  return proposed === 'unknown' && ((isWon && isPlain) || result?.fate === 'carried');
}

/** The outcome of the motion if it was carried without an amendment. */
function meaningOf(matter: LinkedMatter): Outcome | undefined {
  if (verbOutranks(matter)) return matter.mainVerb;
  return adoptsByVote(matter) ? 'adopted' : matter.proposed;
}

export function outcomeOf(matter: LinkedMatter): { outcome: Outcome; reason: string } {
  for (const [reason, row] of Object.entries(outcomeRows)) {
    const outcome = row(matter);
    if (outcome) return { outcome, reason };
  }
  return { outcome: matter.proposed, reason: 'reader' };
}

/** The `outcomeWords` of the given decision are those of the proposed outcome. */
export function decided<Decision extends DecisionAnnotation>(decision: Decision, matter: LinkedMatter): Decision {
  const { outcome, reason } = outcomeOf(matter);
  const ownWords = outcome === matter.proposed ? decision.outcomeWords : undefined;
  const outcomeWords = ownWords ?? (reason === 'resultWords' ? matter.result?.words : undefined);
  return { ...decision, matter, outcome, reason, outcomeWords };
}
