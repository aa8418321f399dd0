// Reads what Word's headers and footers hold besides running text: page numbers, and a meeting's attendance.

import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Block, type Paragraph, paragraphsIn, plainText, withoutMatches } from '../model.ts';
import { footerLines } from '../pages.ts';

/** A noncharacter that stands for the saved result of a page-number field, which is right for one page at most. */
export const pageNumberMark = '\uFDD1';

const pageWord = lexicons.flatMap(({ language }) => language.general.page.map(RegExp.escape)).join('|');
const pageCount = String.raw` ?(?:/|\(|of|af|av|von|van|de|sur) ?(?:${pageNumberMark}|\d{1,4})\)?`;
const numbered = String.raw`(?:(?<!\p{L})(?:${pageWord})[.:]?\s{0,3})?${pageNumberMark}(?:${pageCount})?`;
/** `Page 7 of 9`, `7 (9)`, `- 7 -`, `7 | Page`. */
const pageLabel = new RegExp(String.raw`[-–—(\[] ?${numbered} ?[-–—)\]]|${numbered}(?: ?\| ?p ?a ?g ?e)?`, 'giu');
/** In characters. */
const lineLength = 80;

export function withoutPageNumbers(blocks: readonly Block[]): Block[] {
  const cleaned = (paragraph: Paragraph): Paragraph[] => {
    if (!plainText(paragraph).includes(pageNumberMark)) return [paragraph];
    const rest = withoutMatches(paragraph, pageLabel);
    return /[\p{L}\p{N}]/u.test(plainText(rest)) ? [rest] : [];
  };
  return blocks.flatMap((block): Block[] => {
    if (!('rows' in block)) return cleaned(block);
    const rows = block.rows.map((row) =>
      row.map((cell) => ({ ...cell, paragraphs: cell.paragraphs.flatMap(cleaned) })),
    );
    return [{ rows: rows.filter((row) => row.some(({ paragraphs }) => paragraphs.length > 0)) }];
  });
}

/** True if it says who attended, and is more than a running line can hold. A letterhead's board is no attendance. */
export function holdsAttendance(margin: readonly Block[]): boolean {
  const lines = paragraphsIn(margin).flatMap((paragraph) => plainText(paragraph).split('\n'));
  if (lines.reduce((sum, { length }) => sum + Math.ceil(length / lineLength), 0) <= footerLines) return false;
  return lines.some((line) =>
    lexicons.some((lexicon) => {
      const label = labelOf(fold(line.trim().split(/[:\t]/, 1)[0] ?? ''), lexicon, false);
      return label?.kind === 'list' && (label.of === 'people' || /^(?:absent|excused)$/.test(label.status));
    }),
  );
}

/** Puts a footer's details where minutes have them: below the title, if the text starts with one. */
export function withDetails(body: readonly Block[], details: readonly Block[]): Block[] {
  const [first] = body;
  const title = first && 'runs' in first ? plainText(first).trim() : '';
  return body.toSpliced(Number(/^\p{L}{2}/u.test(title) && title.length <= 2 * lineLength), 0, ...details);
}
