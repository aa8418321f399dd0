// Checks the place of the meeting against the labelled rows of the header.
//
//   Time and place       ~The Glade~, 13 March at 7 pm
//   Place of signing     Town Hall
import type { FieldAnnotation } from '../annotations/annotation.ts';
import { hull } from '../annotations/spans.ts';
import { headZoneOf } from '../parse/meeting/head-zone.ts';
import { headFieldsOf } from '../rules/meeting/head-fields.ts';
import { meetingPlaceOf } from '../rules/meeting/meeting-place.ts';
import type { Tagging } from '../tagger/decode/choice.ts';
import { overlaps, type Span, sliceOf } from '../text/span.ts';

/** The network says where a place ends. The label says which row has it, and that row is read if the network has none there. */
export function resolvePlace(
  likeliest: FieldAnnotation | undefined,
  { rules: { segmented }, isAdapted }: Tagging,
): FieldAnnotation | undefined {
  if (isAdapted) return likeliest;
  const fields = headFieldsOf(segmented, headZoneOf(segmented));
  const label = likeliest && fields.find(({ value }) => overlaps(value, likeliest))?.label;
  const isElsewhere = label === 'other-date' || label === 'next' || label === 'previous';
  const labelled = meetingPlaceOf(segmented, fields)?.claims[0];
  const row = labelled && fields.find(({ value }) => overlaps(value, hull(labelled.spans)));
  const isOwn = likeliest && (row ? overlaps(row.value, likeliest) : !isElsewhere);
  const ruled = labelled && { ...hull(labelled.spans), source: 'tagger' as const, confidence: labelled.strength };
  const place = isOwn ? likeliest : ruled;
  // "No room booked", "Note! Bring your pass"
  const isNote = (span: Span): boolean =>
    /^\S{1,20}!/u.test(sliceOf(segmented.folded, span)) ||
    segmented.lexicon.language.general.none.includes(sliceOf(segmented.folded, span).split(' ')[0] ?? '');
  return place && !isNote(place) ? { ...place, role: 'location' } : undefined;
}
