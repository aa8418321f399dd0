// The public view of the text that belongs to no item: the header, appendices, or a whole document without items.

import { blanked, harmlessIn } from '../../extractors/languages/closures/harmless.ts';
import { lexiconFor } from '../../extractors/languages/closures/phrases.ts';
import { isOpening, signalOf } from '../../extractors/languages/closures/signals.ts';
import { sentencesIn } from '../../extractors/text/sentences.ts';
import { type Span, sliceOf } from '../../extractors/text/span.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { restrictionsOf } from './restrictions.ts';
import type { PublicView } from './view.ts';

/**
 * The canonical text with masks applied, identity numbers masked and offsets unchanged, or null if `lines` must be withheld. They are
 * withheld if anything in the document is closed, since a printed agenda or an appendix may describe that business in
 * any words.
 */
export function publicTextOutsideItems(
  record: MinutesRecord,
  view: PublicView,
  text: string,
  lines: readonly Span[],
): string | null {
  const { language } = record;
  if (view.record === null) return null;
  const { hasClosed, maskedText } = restrictionsOf(view.withoutWording?.() ?? record, text);
  if (hasClosed) return null;
  if (view.withoutWording) return maskedText();
  const rest = blanked(text, harmlessIn(text, language));
  const sentences = lines.flatMap((line) => sentencesIn(rest, line, lexiconFor(language)));
  const signals = sentences.flatMap((sentence) => signalOf(sliceOf(rest, sentence), language, 'meta') ?? []);
  if (!signals.every(isOpening)) return null;
  return maskedText();
}
