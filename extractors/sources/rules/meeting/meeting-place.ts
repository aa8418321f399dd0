// Labels, title lines and sentences → the place of the meeting as printed.
//
//   Sted: Rådhuset, lokale 2                                             ← label
//   … held in the Village Hall, Oakfield, on Tuesday, 5 March 2024       ← sentence
//   Afholdt torsdag den 3. maj kl. 18.00 i fælleshuset                   ← behind date and time

import { meetingThresholds as t } from '../../../parse/meeting/thresholds.ts';
import type { Segmented } from '../../../segment/model.ts';
import { bestOf, type Claim, type Verdict } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import { besidesMoments, placeClaim, withoutMoments } from './place-spans.ts';

export function meetingPlaceOf(segmented: Segmented, fields: readonly HeadField[]): Verdict<string> | null {
  return bestOf(fieldPlaces(segmented, fields), (place) => place.toLowerCase());
}

function fieldPlaces(segmented: Segmented, fields: readonly HeadField[]): Claim<string>[] {
  return fields.flatMap(({ label, value }) => {
    if (label !== 'place' && label !== 'time-and-place') return [];
    const span = label === 'place' ? withoutMoments(segmented, value) : besidesMoments(segmented, value);
    return placeClaim(segmented, span, t.strength.label, 'place-label');
  });
}
