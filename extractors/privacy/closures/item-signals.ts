// Reads what a title or sentence of an item says about closure, in the light of the text around it.

import { isOpening, type Signal, signalOf } from '#extractors/languages/closures/signals.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { isHeldBeforehand } from './other-meeting.ts';
import { namesEarlierMinutes } from './private-minutes.ts';
import { approvesClosedMinutes } from './session-end.ts';
import type { ItemText, Source } from './source.ts';

/** Sentences below a heading in which a template may print a marker. */
const metaSentences = 6;

/** What a sentence still says if the session may not have ended with it. */
export function withoutReopening(signal: Signal | null, mayBeClosed: boolean): Signal | null {
  if (signal?.kind !== 'reopening') return signal && !isOpening(signal) ? signal : null;
  if (mayBeClosed && signal.bare) return null;
  // The sentence closes the meeting itself, or shows that it was closed in words that were not understood.
  return { ...signal, kind: 'closing', bare: false };
}

/** As `signalOf`, but a closed session at another time closes only the item that reports it. A title's `index` is -1. */
export function itemSignal(
  text: string,
  { item }: ItemText,
  body: string[],
  index: number,
  language: string,
): Signal | null {
  const signal = signalOf(text, language, index < 0 ? 'title' : index < metaSentences ? 'meta' : 'text');
  if (signal?.kind === 'mention' && approvesClosedMinutes(text)) return null;
  const isOver =
    (signal?.kind === 'closing' && isHeldBeforehand(text, signal, language)) ||
    (signal?.kind === 'closed-part' && namesEarlierMinutes(text.trim().slice(signal.at), item, body, index, language));
  return isOver ? { kind: 'mention', bare: false, at: signal.at } : signal;
}

/** It is in a row of a closed attachment of an item that is marked as open. The public view leaves out that list. */
export function isInClosedList({ text }: Source, { item }: ItemText, span: Span): boolean {
  if (item.public !== true) return false;
  const rowOf = ({ start, end }: Span): Span => ({
    start: text.lastIndexOf('\n', start) + 1,
    end: Math.max(end, text.indexOf('\n', end)),
  });
  const list = item.sections.flatMap(({ role, evidence }) => (role === 'attachments' ? evidence : []));
  const rows = item.attachments.flatMap((each) => (each.public === false ? each.evidence.slice(0, 1).map(rowOf) : []));
  return [list, rows].every((spans) => spans.some((each) => overlaps(each, span)));
}
