// Parses an attendance mark in a grid cell and any remark after it.
//
//   x      Deltog (til kl. 13.10)      X, secretary

import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import type { ZoneBlock } from '../chunks/zone.ts';

const marksOf = perLexicon(({ language }) =>
  language.attendance.marks.map(([status, symbols]) => ({
    status,
    symbols: new Set<string>(symbols.map((symbol) => fold(symbol))),
  })),
);

/** The status of a mark on its own, or null. */
export function markIn(printed: string, lexicon: Lexicon): AttendanceStatus | null {
  const symbol = fold(printed)
    .trim()
    .replace(/[.:,]$/u, '');
  return marksOf(lexicon).find(({ symbols }) => symbols.has(symbol))?.status ?? null;
}

/**
 * "Present from item 4", "Deltog (til kl. 13.10)": a word mark with a qualifying remark. Any text may follow
 * a symbol mark.
 */
export function markWithRemark(text: string, cell: Span, lexicon: Lexicon): AttendanceStatus | null {
  const after = wordsAfterMark(text, cell, lexicon);
  const mark = after ? markIn(text.slice(cell.start, after.start).replace(separator, ''), lexicon) : null;
  if (!after || mark === null) return null;
  const isOffice = officeAfterMark(text, cell, lexicon) !== null;
  const remarks = isOffice ? [] : remarksIn(text, after, lexicon);
  const isSymbol = symbolMark.test(text.slice(cell.start, after.start));
  return remarks.length > 0 || isSymbol || isOffice ? statusWith(mark, remarks) : null;
}

/** `X, chair § 61–67`: the office after a mark, without the items it was held for; null where there is none. */
export function officeAfterMark(text: string, cell: Span, lexicon: Lexicon): Span | null {
  const after = wordsAfterMark(text, cell, lexicon);
  const words = after ? (/^[^§\d]{1,60}/u.exec(text.slice(after.start, after.end))?.[0] ?? '') : '';
  if (!after || officesIn(fold(words.trim()), lexicon).length === 0) return null;
  return trimmed(text, { start: after.start, end: after.start + words.length });
}

/** What follows the mark that a cell begins with; null where it is no such cell. */
function wordsAfterMark(text: string, cell: Span, lexicon: Lexicon): Span | null {
  const printed = sliceOf(text, cell);
  const words = /^(\p{L}{4,20})[\s,(–-]{1,4}/u.exec(printed) ?? symbolMark.exec(printed);
  if (!words?.[1] || markIn(words[1], lexicon) === null) return null;
  const start = text.indexOf(words[0], cell.start) + words[0].length;
  return start < cell.end ? { start, end: cell.end } : null;
}

/** `X, secretary`, `✓ (online)`: a comma or bracket must follow, because a lone letter may be an initial. */
const symbolMark = /^([xX✓✔√☒☑]|\p{Lu}(?=\s{0,2}\())\s{0,2}[,(–-]\s{0,2}/u;
const separator = /[\s,(–-]{1,4}$/u;

/** The person whom a cell names, if it holds nothing else. */
export function onePerson(text: string, cell: ZoneBlock, lexicon: Lexicon): NameSpan | null {
  const parts = cell.parts ?? listParts(text, cell, lexicon);
  const [first] = parts;
  return parts.length === 1 && first?.kind === 'person' && markIn(sliceOf(text, cell), lexicon) === null
    ? first.person
    : null;
}
