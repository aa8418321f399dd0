// How the network's scores are decoded. The values were chosen on organisations left out of training.
import type { Role } from '../labels.ts';

export interface Decoding {
  /** The share of their words from which two spans are the same fact. */
  readonly sameFrom: number;
  /** The weight, 0..1, of the rules' verdicts against the network. */
  readonly rules: number;
  /** What is added to that weight if the network confirms every verdict. */
  readonly trust: number;
  /** A less likely candidate is rejected. F1 is highest at about half the F1 of the role. */
  readonly minProbability: number;
}

const field: Decoding = { sameFrom: 0.6, rules: 0.12, trust: 0, minProbability: 0.3 };
const part: Decoding = { sameFrom: 0.6, rules: 0, trust: 0, minProbability: 0.5 };
const passage: Decoding = { ...part, sameFrom: 0.3 };

export const decoding: Readonly<Record<Role, Decoding>> = {
  heading: { sameFrom: 0.6, rules: 0.15, trust: 0.4, minProbability: 0.45 },
  itemNumber: { sameFrom: 0.9, rules: 0.3, trust: 0, minProbability: 0.3 },
  decision: { sameFrom: 0.75, rules: 0.15, trust: 0.5, minProbability: 0.39 },
  vote: { sameFrom: 0.1, rules: 0.2, trust: 0.5, minProbability: 0.45 },
  attendee: { sameFrom: 0.6, rules: 0.1, trust: 0.25, minProbability: 0.5 },
  attachment: { sameFrom: 0.75, rules: 0.15, trust: 0.5, minProbability: 0.25 },
  closed: { sameFrom: 0.1, rules: 0, trust: 0, minProbability: 0.35 },
  organization: { ...field, minProbability: 0.18 },
  body: { ...field, minProbability: 0.18 },
  number: field,
  // The rules know of rescheduled meetings and of weekdays, so their date counts more.
  date: { ...field, rules: 0.35, minProbability: 0.1 },
  startTime: field,
  endTime: field,
  location: field,
  yes: part,
  no: part,
  abstain: part,
  mover: part,
  seconder: part,
  // Without one, the assembler searches by itself, and is seldom wrong.
  operative: { ...part, sameFrom: 0.75, minProbability: 0.8 },
  recommendation: passage,
  earlierDecision: passage,
};

export const thresholds = {
  /** Divides the scores of spans, as the network is too sure of itself on new organisations. */
  temperature: 1.35,
  /** The share of confirmed verdicts is raised to this power, so that only a high share earns trust. */
  trustPower: 4,
  /** The share of their words from which a candidate and a verdict differ only in their edges. */
  sameVerdict: 0.9,
  /** The share of a decision or vote that lies in an earlier decision if it is only quoted. */
  quoted: 0.6,
} as const;
