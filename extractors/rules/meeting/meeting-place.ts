// Finds the place of the meeting after a label: `Sted: Rådhuset, lokale 2`.

import type { Segmented } from '#extractors/outline/model.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { type ClaimedValue, verdictsOf } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import { besidesMoments, placeClaim, withoutMoments } from './place-spans.ts';

export function meetingPlaceOf(segmented: Segmented, fields: readonly HeadField[]): ClaimedValue<string> | null {
  const claims = fields.flatMap(({ label, value }) => {
    if (label !== 'place' && label !== 'time-and-place') return [];
    const span = label === 'place' ? withoutMoments(segmented, value) : besidesMoments(segmented, value);
    return placeClaim(segmented, span, t.strength.label, 'place-label');
  });
  return verdictsOf(claims, (place) => place.toLowerCase())[0] ?? null;
}
