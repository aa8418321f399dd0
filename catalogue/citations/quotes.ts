// Finds a model's quotation in the text of the meeting that it names.
import type { DatabaseSync } from 'node:sqlite';
import { lexiconFor } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { isNegated } from '#extractors/parse/empty-fields.ts';
import { fold } from '#extractors/text/folding.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { QuoteCitation } from '#schemas/assist/answer.ts';
import { textOrNull } from '../links/values.ts';
import { isPassages, passagesSuffix } from '../search/definitions.ts';
import { select, sourceOf } from './facts.ts';
import { documentOf, withFullIds } from './ids.ts';
import { type Part, partsOf } from './text.ts';

export interface FoundQuote {
  /** Its span is only an estimate, which `placeIn` settles. */
  readonly citation: QuoteCitation;
  /** The same for all quotes from one sentence. */
  readonly sentenceKey: string;
  /** Of its item. */
  readonly number: string | null;
  readonly lexicon: Lexicon;
}

/** Spacing, punctuation and case are not compared, because models tidy them. */
const words = /[\p{L}\p{N}\p{M}█]+/gu;
const folded = (word: string): string => word.normalize('NFKC').toLowerCase();
const lettersOf = (text: string): string => (text.match(words) ?? []).map(folded).join('');

/** Characters that an ellipsis may skip within one citation, which then shows them. */
const maxSkipped = 300;

/** Empty unless the meeting has the words. It looks first in the item that `source` names. An ellipsis skips text, but no negation. */
export function findQuote(db: DatabaseSync, source: string, quote: string): FoundQuote[] {
  const id = withFullIds(db, source.trim());
  const document = documentOf(id);
  const pieces = quote
    .split(/…|\.{3}/)
    .map(lettersOf)
    .filter(Boolean);
  const items = select(
    db,
    `SELECT i.id, i.number, i.title FROM meetings own JOIN meetings m USING (meeting_key) JOIN items i ON i.meeting = m.id
      WHERE own.id = ? AND (m.id = own.id OR own.part NOT NULL AND m.part NOT NULL) ORDER BY m.id <> own.id, i.position`,
    document,
  );
  const isNamed = (owner: unknown): number => Number(`${id}.`.startsWith(`${owner}.`));
  const owners = [...items, { id: document + passagesSuffix, number: null, title: null }];
  const lexicon = lexiconFor(String(select(db, 'SELECT language FROM documents WHERE id = ?', document)[0]?.language));
  for (const { id: owner, number = null, title } of owners.sort((one, other) => isNamed(other.id) - isNamed(one.id))) {
    const parts = partsOf(db, String(owner));
    // A title may be cut from a sentence of the text, which has the rest of it.
    const found = [parts.filter(({ kind }) => kind !== 'title'), parts]
      .values()
      .map(joined)
      .map((whole) => ({ ...whole, places: locate(whole.text, pieces) }))
      .find(({ places }) => places.length > 0);
    if (!found) continue;
    const { text, placed, places } = found;
    // A short line can end a paragraph of the layout in the middle of a sentence.
    const sentences = sentencesIn(text.replaceAll(/\n(?=\p{Ll})/gu, ' '), { start: 0, end: text.length }, lexicon);
    if (skipsNegation(text, places, sentences, lexicon)) continue;
    const { body = null, date = null, file } = sourceOf(db, String(owner)) ?? {};
    const isOutside = isPassages(String(owner));
    return merged(places).map(({ start, end }) => {
      const touched = placed.filter((part) => part.at < end && start < part.at + part.text.length);
      // The heading of a section has no place of its own.
      const part = touched.find((each) => each.start !== null) ?? touched[0];
      const offset = part && part.start !== null ? Math.max(0, part.start + start - part.at) : null;
      const from = Math.min(start, sentences.find((each) => each.end > start)?.start ?? start);
      const to = Math.max(end, sentences.findLast((each) => each.start < end)?.end ?? end);
      return {
        citation: {
          type: 'quote',
          ...{ before: text.slice(from, start), quote: text.slice(start, end), after: text.slice(end, to) },
          document: documentOf(String(owner)),
          item: isOutside ? null : String(owner),
          ...{ title: textOrNull(title), body: textOrNull(body), date: textOrNull(date), file: String(file) },
          ...{ page: part?.page ?? 1, pageEnd: part?.pageEnd ?? null },
          span: offset === null ? null : { start: offset, end: offset + end - start },
        },
        sentenceKey: `${owner} ${from}`,
        number: textOrNull(number),
        lexicon,
      };
    });
  }
  return [];
}

/** A sentence runs on from one page to the next. */
function joined(parts: readonly Part[]): { text: string; placed: (Part & { at: number })[] } {
  let text = '';
  const placed = parts.map((part, i) => {
    const previous = parts[i - 1];
    const runsOn = previous?.kind === 'text' && part.kind === 'text' && previous.page !== part.page;
    if (previous) text += runsOn ? ' ' : previous.kind === 'heading' && /\p{L}$/u.test(text) ? ': ' : '\n';
    const at = text.length;
    text += part.text;
    return { ...part, at };
  });
  return { text, placed };
}

/** Returns the places where some folded letters are printed. Each begins and ends with a whole word. */
function finderIn(text: string): (letters: string) => Span[] {
  const [starts, ends] = [new Map<number, number>(), new Map<number, number>()];
  let all = '';
  for (const { 0: printed, index } of text.matchAll(words)) {
    starts.set(all.length, index);
    all += folded(printed);
    ends.set(all.length, index + printed.length);
  }
  return (letters) => {
    const places: Span[] = [];
    for (let at = all.indexOf(letters); at >= 0 && at < all.length; at = all.indexOf(letters, at + 1)) {
      const [start, end] = [starts.get(at), ends.get(at + letters.length)];
      if (start !== undefined && end !== undefined) places.push({ start, end });
    }
    return places;
  };
}

/** The place of each piece. Empty unless the text has all of them, in their order. */
function locate(text: string, pieces: readonly string[]): Span[] {
  const find = finderIn(text);
  const places: Span[] = [];
  for (const piece of pieces) {
    const next = find(piece).find(({ start }) => start >= (places.at(-1)?.end ?? 0));
    if (!next) return [];
    places.push(next);
  }
  return places;
}

/** Places that are close together make one span. */
function merged(places: readonly Span[]): Span[] {
  const spans: Span[] = [];
  for (const next of places) {
    const last = spans.at(-1);
    if (last && next.start - last.end <= maxSkipped) spans.splice(-1, 1, { start: last.start, end: next.end });
    else spans.push(next);
  }
  return spans;
}

/** "was … approved" for "was not approved". Whole sentences between the pieces may say anything. */
function skipsNegation(text: string, places: readonly Span[], sentences: readonly Span[], lexicon: Lexicon): boolean {
  return places.slice(1).some((next, at) => {
    const last = places[at] ?? next;
    return sentences
      .filter((each) => overlaps(each, last) || overlaps(each, next))
      .some(({ start, end }) =>
        isNegated(fold(withoutNumbers(text.slice(Math.max(start, last.end), Math.min(end, next.start)))), lexicon),
      );
  });
}

/** "Resolution No. 12" denies nothing. */
const withoutNumbers = (words: string): string => words.replaceAll(/\bno\. ?\d/giu, '');

/** Given a document's canonical text, returns the place of a citation in it, nearest to the estimate. Masked words have none. */
export function placeIn(text: string): (citation: QuoteCitation) => Span | null {
  const find = finderIn(text);
  return ({ quote, span }) => {
    const distance = ({ start }: Span): number => Math.abs(start - (span?.start ?? 0));
    const places = find(lettersOf(quote));
    return span || places.length === 1
      ? (places.sort((one, other) => distance(one) - distance(other))[0] ?? null)
      : null;
  };
}
