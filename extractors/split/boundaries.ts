// Finds where the meetings of a volume start.
import type { Position } from '../../schemas/input.ts';
import { fallbackLexicon, lexicons } from '../languages/languages.ts';
import type { Layout } from '../layout/model.ts';
import { detectLanguage } from '../segment/document/language.ts';
import { meetingHeads } from '../segment/document/meeting-headers.ts';
import { bodyDays } from '../segment/headings/body-dates.ts';
import { fold } from '../text/folding.ts';
import { boundaryAt } from './position.ts';

/** Where the second and later meetings start, in order. */
export function findBoundaries(layout: Layout): Position[] {
  const folded = fold(layout.text);
  const lexicon = detectLanguage(folded, lexicons)?.lexicon ?? fallbackLexicon;
  const { further } = meetingHeads(layout, folded, lexicon, bodyDays(layout, folded, lexicon));
  return further.map(({ start }) => boundaryAt(layout, start));
}
