// An item's heading and the lines around it → its numbers, openness and kind.
//
//   Punkt 21: Lukket: Køb af ejendom     ← closed

import { harmlessIn } from '#extractors/languages/closures/harmless.ts';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Item } from '#schemas/record.ts';
import { tableValuesIn } from '../closures/table-values.ts';
import { itemNumbersOf, metaLines } from './case-numbers.ts';
import { handlingMatchers } from './matchers.ts';

export type ItemMeta = Pick<
  Item,
  'caseNumber' | 'references' | 'public' | 'closedReason' | 'offAgenda' | 'classification'
>;

/** Reads what is printed with the item but is not its text. */
export function itemMetaOf(item: ItemSegment, segmented: Segmented): ItemMeta {
  const access = accessOf(item, segmented);
  return {
    ...itemNumbersOf(item, segmented),
    public: access?.open ?? null,
    closedReason: access && !access.open ? access.reason : null,
    offAgenda: isOffAgenda(item, segmented),
    classification: classificationOf(item, segmented),
  };
}

/** Characters after a label that show whether its value is "No". */
const maxAnswerLength = 40;

interface Access {
  readonly open: boolean;
  readonly reason: string | null;
}

/** The item's own marker, in the title or on a line below it. `privacy/closures/closures.ts` handles wider scopes. */
function accessOf(item: ItemSegment, segmented: Segmented): Access | null {
  const values = tableValuesIn(segmented.layout, item.body, segmented.lexicon.language.code);
  const lines = metaLines(item, segmented).filter((line) => !values.some((value) => overlaps(value, line)));
  // "Confidential: No", whose answer may be in the next cell or line.
  const isDenied = ({ start, end }: Span): boolean =>
    harmlessIn(
      segmented.layout.text.slice(start, Math.min(item.body.end, end + maxAnswerLength)),
      segmented.lexicon.language.code,
    ).some((span) => span.start <= 1);
  const own = [item.title, ...lines].flatMap((span, i) =>
    markIn(segmented, span, i === 0).filter(({ open }) => open || i === 0 || !isDenied(span)),
  );
  return own[0] ?? null;
}

/** A title begins or ends with a mark, set off by a sign; another line is nothing but the mark and a reason. */
function markIn({ folded, layout, lexicon }: Segmented, span: Span, title: boolean): Access[] {
  const text = folded.slice(span.start, span.end);
  const marks = findPhrases(handlingMatchers(lexicon).access, text).sort((a, b) => b.end - b.start - (a.end - a.start));
  const mark = marks.find((found) =>
    title ? isSetOff(text, found) : found.start <= 1 && isAlone(text.slice(found.end)),
  );
  if (!mark) return [];
  // "Besloten: …" is a decision, and "Møtet ble lukket" or a part heading concerns what follows.
  const kind = signalOf(sliceOf(layout.text, span), lexicon.language.code, 'meta')?.kind;
  if (!title && !mark.meaning && (kind === undefined || kind === 'closing' || kind === 'closed-part')) return [];
  const rest = layout.text.slice(span.start + mark.end, span.end).replaceAll(/^[\s:,()–-]{1,5}|[\s).]{1,4}$/gu, '');
  return [{ open: mark.meaning, reason: title || rest === '' ? null : rest }];
}

function isSetOff(text: string, mark: Span): boolean {
  const before = text.slice(0, mark.start);
  const after = text.slice(mark.end);
  const atStart = before.length <= 1 && (/^\s?[:–-]/u.test(after) || /^\s?\)/u.test(after) || after.trim() === '');
  const atEnd = /^\s?\)?[.]?$/u.test(after) && /[(–-]\s?$/u.test(before);
  return atStart || atEnd;
}

/** Nothing behind it, or the ground behind a sign: "Lukket punkt, jf. § 10". */
function isAlone(after: string): boolean {
  return /^[\s.:)]{0,3}$/u.test(after) || /^\s?[,:(–-]\s?\S.{0,80}$/u.test(after);
}

/** The title, or the line above it, says that the item was added at the meeting. */
function isOffAgenda(item: ItemSegment, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  return hasPhrase(handlingMatchers(lexicon).offAgenda, folded.slice(item.heading.start, item.heading.end));
}

/** What kind of item its title shows it to be: the first ritual phrase that opens it, else one inside it. */
export function classificationOf(item: ItemSegment, { folded, lexicon }: Segmented): Item['classification'] {
  const { ritual } = handlingMatchers(lexicon);
  const title = sliceOf(folded, item.title);
  const found = findPhrases(ritual, title);
  return (found.find((match) => match.start === 0) ?? found[0])?.meaning ?? null;
}
