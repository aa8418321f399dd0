// Counts what a public output leaves out, for its report.
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';

/** What the public does not get of one document. */
export interface Omission {
  readonly items: number;
  readonly answer: PublicationAnswer | undefined;
  /** It is left out because it lacks an approval, and its file needs one or has no answer. */
  readonly awaitsApproval: boolean;
  /** For the website's report: it was approved, but its words have changed. */
  readonly hasLapsed?: true;
  /** Likewise: the items on these pages are left out. */
  readonly uncheckedPages?: readonly number[];
}

/** Each is omitted if it is 0. */
export interface LeftOutCounts {
  /** Items that the public does not get, including those of documents that are left out as a whole. */
  readonly leftOutItems?: number;
  /** Those of them in files without an answer. */
  readonly unansweredItems?: number;
  /** Documents that are left out because nobody has said whether the public may see their files. */
  readonly unanswered?: number;
  /** Documents that are left out until a person approves them, because their files need approval. */
  readonly awaitingApproval?: number;
}

export function withOmission(counts: LeftOutCounts, omission: Omission | undefined): LeftOutCounts {
  if (omission === undefined) return counts;
  const { items, answer, awaitsApproval } = omission;
  const { leftOutItems = 0, unansweredItems = 0, unanswered = 0, awaitingApproval = 0 } = counts;
  const isUnanswered = awaitsApproval && answer === undefined;
  return {
    ...counts,
    ...(items > 0 && { leftOutItems: leftOutItems + items }),
    ...(items > 0 && isUnanswered && { unansweredItems: unansweredItems + items }),
    ...(isUnanswered && { unanswered: unanswered + 1 }),
    ...(awaitsApproval && !isUnanswered && { awaitingApproval: awaitingApproval + 1 }),
  };
}
