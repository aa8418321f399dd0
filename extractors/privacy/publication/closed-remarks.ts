// Finds the passages outside the items that tell of closed business. They close no item, so no closure records them.
//
//   The Board met in closed session first. A bill was read.    ┐ a remark, up to the reopening
//   The Board returned to open session at 7 pm.                ┘
//   1. Roads

import { blanked, harmlessIn } from '#extractors/languages/closures/harmless.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { closuresOf } from '../closures/closures.ts';
import { closedPartsOf } from './closed-parts.ts';
import { linesOutsideItems, paragraphsIn } from './outside-lines.ts';

export interface Remark extends Span {
  /** It tells nothing of the business, like the heading "Part II (closed)". */
  readonly isBare: boolean;
}

/** A remark ends where the session is reopened before the next item, or else with its paragraph. */
export function closedRemarks(record: MinutesRecord, text: string): Remark[] {
  const { language, items } = record;
  const rest = blanked(text, harmlessIn(text, language));
  const margins = text.includes('\f') ? paragraphsIn(text, { start: text.indexOf('\f'), end: text.length }) : [];
  const signals = [...linesOutsideItems(record, text), ...margins].flatMap((line) =>
    sentencesIn(rest, line, lexiconFor(language)).flatMap((sentence) => {
      const signal = signalOf(sliceOf(rest, sentence), language, 'meta');
      return signal ? { sentence, line, signal } : [];
    }),
  );
  const limits = [...items.flatMap(({ evidence }) => evidence.slice(0, 1)), ...margins].map(({ start }) => start);
  return signals.flatMap(({ sentence, line, signal }) => {
    if (isOpening(signal)) return [];
    const { start } = sentence;
    const next = signals.find((each) => each.signal.kind === 'reopening' && each.sentence.start > start)?.sentence
      .start;
    const end = next === undefined || limits.some((limit) => start < limit && limit <= next) ? line.end : next;
    return { start, end, isBare: signal.bare && !/\p{L}/u.test(text.slice(sentence.end, end)) };
  });
}

/** The first remark, if nothing else is closed, so that no withheld item shows why text is missing. */
export function withheldForRemark(record: MinutesRecord, text: string): string | undefined {
  const [first] = closedPartsOf(record, closuresOf(record, text)).hasClosed ? [] : closedRemarks(record, text);
  return first && sliceOf(text, first).trim();
}
