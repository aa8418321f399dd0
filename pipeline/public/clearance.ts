// Decides whether a person has released a document for publication. The review app uses this module too.
import type { MinutesRecord } from '#schemas/record.ts';

/** Cleared, by itself or by a review, and nothing has become public since. The public view may still withhold it. */
export function isCleared({ review }: Pick<MinutesRecord, 'review'>): boolean {
  return review?.clearance ? review.clearance === 'cleared' : review?.status === 'reviewed' && !review.uncleared;
}
