// Finds what a person must decide before a document is approved together with others. The review app uses this module too.

import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import { contradictoryVotes } from '#schemas/contradictory-votes.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { MaskSuggestionList } from '#schemas/edits/masks.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { undecidedMatches } from './undecided.ts';

export function recordedObstacle(record: MinutesRecord): string | undefined {
  if (record.review?.clearance === 'lapsed') return 'lapsed';
  if (undecidedMatches(record).length > 0) return 'undecided';
  if (garbledPages(record).length > 0) return 'garbled';
  if (undecidedDisputes(record).length > 0) return 'disputed';
  return contradictoryVotes(record).length > 0 ? 'contradictory' : undefined;
}

export function suggestedObstacle({ suggestions, people }: MaskSuggestionList): string | undefined {
  if (suggestions.length > 0) return 'suggestions';
  return people.length > 0 ? 'sensitive' : undefined;
}
