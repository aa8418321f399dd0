// Gives the assembled facts their kind of document.

import { enclosesMinutes } from '#extractors/outline/document/agenda-packet.ts';
import { isIndexOfMeetings } from '#extractors/outline/kind/index-of-meetings.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { DocumentKind } from '#schemas/record.ts';
import type { SourceNotes } from '../facts.ts';
import { type Weighed, weighKind } from './weighing.ts';

type Facts = Pick<Weighed, 'meeting' | 'attendance' | 'items'>;

/** The kind that the document itself shows. A correction leaves it as it was, unless it adds a decision. */
export function shownKindOf(facts: Facts, segmented: Segmented, notes: SourceNotes): DocumentKind {
  if (facts.meeting.date === null && isIndexOfMeetings(segmented)) return 'other';
  const settled = notes.kind ?? notes.corrections?.uncorrected.shownKind;
  if (settled) return settled;
  const { layout, lexicon } = segmented;
  if (segmented.kind === 'agenda' && enclosesMinutes(layout)) return 'agenda';
  const [body = '', margins = ''] = layout.text.split('\f');
  return weighKind({ ...facts, body, margins, lexicon, isPart: Boolean(layout.info.slice) }).kind;
}
