// Counts what a public output leaves out, for its report.
import type { PublicationAnswer } from '../../schemas/edits/publication-answer.ts';

/** What the public does not get of one document. */
export interface Omission {
  readonly items: number;
  readonly answer: PublicationAnswer | undefined;
  /** It is left out because its file needs an approval that it lacks. */
  readonly awaitsApproval: boolean;
}

/** Each is omitted if it is 0. */
export interface LeftOutCounts {
  /** Items that the public does not get, including those of documents that are left out as a whole. */
  readonly leftOutItems?: number;
  /** Those of them in files of which nobody has said whether they are already public. */
  readonly unansweredItems?: number;
  /** Documents that are left out until a person approves them, because their files need approval. */
  readonly awaitingApproval?: number;
}

export function withOmission(counts: LeftOutCounts, omission: Omission | undefined): LeftOutCounts {
  if (omission === undefined) return counts;
  const { items, answer, awaitsApproval } = omission;
  const { leftOutItems = 0, unansweredItems = 0, awaitingApproval = 0 } = counts;
  return {
    ...counts,
    ...(items > 0 && { leftOutItems: leftOutItems + items }),
    ...(items > 0 && answer === undefined && { unansweredItems: unansweredItems + items }),
    ...(awaitsApproval && { awaitingApproval: awaitingApproval + 1 }),
  };
}
