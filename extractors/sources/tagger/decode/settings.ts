// How the spans of each role are decoded. The values were chosen on organisations left out of training.
import type { Attribute, Role } from '../labels.ts';

export interface Decoding {
  /** The share of words from which two spans are the same fact. */
  sameFrom: number;
  /** The weight, 0..1, of the rules' verdict against the network. */
  rules: number;
  /** A less likely candidate is rejected. F1 is highest at about half the F1 of the role. */
  minProbability: number;
}

const field: Decoding = { sameFrom: 0.6, rules: 0.25, minProbability: 0.3 };
const part: Decoding = { sameFrom: 0.6, rules: 0, minProbability: 0.5 };

export const decoding: Readonly<Record<Role, Decoding>> = {
  heading: { sameFrom: 0.6, rules: 0.2, minProbability: 0.45 },
  itemNumber: { sameFrom: 0.9, rules: 0.3, minProbability: 0.3 },
  decision: { sameFrom: 0.75, rules: 0.15, minProbability: 0.36 },
  vote: { sameFrom: 0.1, rules: 0.2, minProbability: 0.4 },
  attendee: { sameFrom: 0.6, rules: 0.2, minProbability: 0.45 },
  attachment: { sameFrom: 0.75, rules: 0.15, minProbability: 0.25 },
  closed: { sameFrom: 0.1, rules: 0, minProbability: 0.5 },
  organization: { ...field },
  body: { ...field },
  number: { ...field },
  date: { ...field },
  startTime: { ...field },
  endTime: { ...field },
  location: { ...field },
  yes: { ...part },
  no: { ...part },
  abstain: { ...part },
  mover: { ...part },
  seconder: { ...part },
};

/** Added to the log-odds of the value that the rules give. */
export const ruleBonus: Record<Attribute, number> = {
  level: 0.5,
  outcome: 0.5,
  passage: 0,
  result: 2,
  status: 1.2,
  office: 3,
  scope: 0,
};
export const tune = {
  temperature: 1.2,
  snap: 0.9,
  unsure: 0.4,
  counts: 1,
  movers: 0,
  stated: 3,
  adopted: 1,
  unknown: 1,
  doubt: 0.35,
  further: 0.6,
  subset: 1,
  conf: 0,
  gap: 0,
};
