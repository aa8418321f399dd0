// Finds a model's quotation in the text of the meeting that it names.
import type { DatabaseSync } from 'node:sqlite';
import type { QuoteCitation } from '../../schemas/assist/answer.ts';
import { textOrNull } from '../links/values.ts';
import { isPassages, passagesSuffix } from '../search/definitions.ts';
import { select, sourceOf } from './facts.ts';
import { documentOf, withFullIds } from './ids.ts';
import { type Part, partsOf } from './text.ts';

export interface FoundQuote {
  readonly citation: QuoteCitation;
  /** The text of its item, with the number and title. */
  readonly context: string;
}

/** Spacing, punctuation and case are not compared, because models tidy them. */
const words = /[\p{L}\p{N}\p{M}█]+/gu;
const folded = (word: string): string => word.normalize('NFKC').toLowerCase();

/** Characters on each side of a quote that count as its context outside the items. */
const passageContext = 1_000;

/** Null unless the meeting has the words. It looks first in the item that `source` names. An ellipsis skips text. */
export function findQuote(db: DatabaseSync, source: string, quote: string): FoundQuote | null {
  const id = withFullIds(db, source.trim());
  const document = documentOf(id);
  const pieces = quote
    .split(/…|\.{3}/)
    .map((piece) => (piece.match(words) ?? []).map(folded).join(''))
    .filter(Boolean);
  const items = select(
    db,
    `SELECT i.id, i.number, i.title FROM meetings own JOIN meetings m USING (meeting_key) JOIN items i ON i.meeting = m.id
      WHERE own.id = ? AND (m.id = own.id OR own.part NOT NULL AND m.part NOT NULL) ORDER BY m.id <> own.id, i.position`,
    document,
  );
  const isNamed = (owner: unknown): number => Number(`${id}.`.startsWith(`${owner}.`));
  const owners = [...items, { id: document + passagesSuffix, number: null, title: null }];
  for (const { id: owner, number = null, title } of owners.sort((one, other) => isNamed(other.id) - isNamed(one.id))) {
    const parts = partsOf(db, String(owner));
    const found = pieces.length > 0 && locate(parts, pieces);
    if (!found) continue;
    const { part, at, text, length } = found;
    const { body = null, date = null, file } = sourceOf(db, part.owner) ?? {};
    const start = part.start === null ? null : part.start + at;
    const isOutside = isPassages(part.owner);
    return {
      citation: {
        type: 'quote',
        quote: text,
        document: documentOf(part.owner),
        item: isOutside ? null : part.owner,
        ...{ title: textOrNull(title), body: textOrNull(body), date: textOrNull(date), file: String(file) },
        ...{ page: part.page, pageEnd: part.pageEnd ?? null },
        span: start === null ? null : { start, end: start + length },
      },
      context: isOutside
        ? `${part.text.slice(Math.max(0, at - passageContext), at + length + passageContext)}\n${text}`
        : [number, ...parts.map((each) => each.text)].join('\n'),
    };
  }
  return null;
}

interface Word {
  readonly part: Part;
  readonly start: number;
  readonly end: number;
}

/** Each piece must begin and end with a whole word. The place is that of the longest one, on its first page. */
function locate(parts: readonly Part[], pieces: readonly string[]) {
  const [starts, ends] = [new Map<number, Word>(), new Map<number, Word>()];
  let all = '';
  for (const part of parts)
    for (const { 0: printed, index } of part.text.matchAll(words)) {
      const word = { part, start: index, end: index + printed.length };
      starts.set(all.length, word);
      all += folded(printed);
      ends.set(all.length, word);
    }
  const found: { first: Word; last: Word; text: string }[] = [];
  let from = 0;
  for (const piece of pieces) {
    let at = all.indexOf(piece, from);
    while (at >= 0 && !(starts.has(at) && ends.has(at + piece.length))) at = all.indexOf(piece, at + 1);
    from = at + piece.length;
    const [first, last] = [starts.get(at), ends.get(from)];
    if (!first || !last) return null;
    const text = parts
      .slice(parts.indexOf(first.part), parts.indexOf(last.part) + 1)
      .map((part) => part.text.slice(part === first.part ? first.start : 0, part === last.part ? last.end : undefined));
    found.push({ first, last, text: text.join(' ').replaceAll(/\s+/g, ' ') });
  }
  const { first, last } = found.reduce((one, other) => (other.text.length > one.text.length ? other : one));
  const text = found.map((each) => each.text).join(' … ');
  // The heading of a section has no place of its own.
  if (first.part.start === null && last.part.start !== null) return { part: last.part, at: 0, length: last.end, text };
  const end = first.part === last.part ? last.end : first.part.text.length;
  return { part: first.part, at: first.start, length: end - first.start, text };
}
