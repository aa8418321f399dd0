// Tells the words under a marker, which wait for a decision, from a person's masks. The review app uses this module too.
import type { MinutesRecord, Review } from '#schemas/record.ts';

type Reviewed = Pick<MinutesRecord, 'review'>;

export function markedPlaces({ review }: Reviewed): NonNullable<Review['masks']> {
  return review?.masks?.filter(({ underMarker }) => underMarker) ?? [];
}

/** True if a person's mask applies, even if the text does not have its words. A marker concerns only its own place. */
export function hasOwnMasks({ review }: Reviewed): boolean {
  const { masks = [], maskedQuotes = [], maskedAreas = [] } = review ?? {};
  return masks.some(({ underMarker }) => !underMarker) || maskedQuotes.length + maskedAreas.length > 0;
}
