// Keeps a correction or a review from restoring words that were found to be hidden or redacted after it was made.

import type { Layout } from '#extractors/layout/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { wordsIn } from '#extractors/text/word-changes.ts';
import type { FactValues, Target } from '#schemas/edits/correction.ts';

const keysIn = (text: string): Set<string> => new Set(wordsIn(text).map(({ key }) => key));

/** These hold no printed words. */
const enumerated = new Set(['outcome', 'result', 'status', 'role', 'option', 'kind', 'currency', 'change', 'timing']);

/** A value with such a word is left out, and so is read from the page again. */
export function withoutRemovedWords<Change extends Omit<Target, 'role'> & { role: string }>(
  target: Change,
  passages: readonly Span[],
  { info, pdfPages, text }: Layout,
): Change {
  if (!info.typeset?.revised && !pdfPages.some((page) => page.transcription && page.redactionMarks)) return target;
  if (['date', 'startTime', 'endTime'].includes(target.role)) return target;
  const quoted = keysIn(target.anchors.map(({ quote }) => quote).join(' '));
  const shown = keysIn(passages.map((span) => sliceOf(text, span)).join(' '));
  const removed = quoted.difference(shown).union(new Set(info.typeset?.removedWords));
  const isClean = ([name, value]: [string, unknown]): boolean =>
    typeof value === 'string'
      ? enumerated.has(name) || keysIn(value).isDisjointFrom(removed)
      : Object.entries(value ?? {}).every(isClean);
  const cleaned = (values: FactValues | undefined): FactValues | undefined =>
    values && Object.fromEntries(Object.entries(values).filter(isClean));
  return { ...target, values: cleaned(target.values), before: cleaned(target.before) };
}

/** True if none of the words of a quote is in the file any more, so that there is nothing left to mask. */
export function isRemoved(quote: string, { info }: Layout): boolean {
  const words = keysIn(quote);
  return words.size > 0 && words.isSubsetOf(new Set(info.typeset?.removedWords));
}
