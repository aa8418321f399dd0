// Finds the block that holds the title of a numbered heading, skipping file numbers.
//
//   § 46      Dnr BMN 2024-000118          A. PC 22-061   Minutes of 9 May
//   The new clinic
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout, sameRow } from '#extractors/layout/model.ts';
import { type NumberMark, numberMark } from '#extractors/layout/number-marks.ts';
import { listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { isWorded } from '../headings/heading.ts';
import { isAloneInRow } from '../tables/lone-cells.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { isAccessPrefix } from './titles.ts';

/** The index of the heading's own block, or of one beside or below a lone number; null if no title follows. */
export function titleBlock(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  at: number,
  mark: NumberMark,
): number | null {
  const [block, below] = [layout.blocks[at], layout.blocks[at + 1]];
  if (!block || (mark.numeral === 'letter' && mark.end === 1 && !(below && sameRow(block, below)))) return null;
  const after = { start: block.start + mark.end, end: block.end };
  const isAccess =
    below && sameRow(block, below) && isAccessPrefix(folded.slice(after.start, after.end).trim(), lexicon);
  if ((isAccess || isFileNumber(layout, folded, lexicon, after)) && below && maybeTitle(block, below))
    return titleAfter(layout, folded, lexicon, at, mark) ?? at;
  const rest = folded.slice(after.start, after.end).trim();
  if (isWorded(rest) || (rest !== '' && below?.cell) || (/\p{L}{2}/u.test(rest) && standsOut(block, below))) return at;
  return titleAfter(layout, folded, lexicon, at, mark);
}

/** After a file number comes either the title or, if the number serves as the title, body text. */
function maybeTitle(block: Block, below: Block): boolean {
  return sameRow(block, below) || firstLine(below).bold || !below.lines.at(-1)?.text.endsWith('.');
}

function titleAfter(layout: Layout, folded: string, lexicon: Lexicon, at: number, mark: NumberMark): number | null {
  const block = layout.blocks[at];
  const closed = mark.close !== '' || mark.word !== '';
  let last = at + t.titleDistance;
  for (let next = at + 1; next <= last; next++) {
    const candidate = layout.blocks[next];
    if (!block || !candidate || candidate.contents) return null;
    // A bare number at the foot of a page is the page's.
    if (!closed && firstLine(candidate).page !== firstLine(block).page) return null;
    const beside = sameRow(block, candidate);
    if (beside && isSpeck(candidate)) {
      last++;
      continue;
    }
    if ((beside || closed) && isFileNumber(layout, folded, lexicon, candidate)) continue;
    const leaves =
      (isAloneInRow(layout, next) || isSpeck(layout.blocks[next + 1])) && block.cell?.column === 0 && closed;
    if (block.cell && !beside && !leaves) return null;
    const text = folded.slice(candidate.start, candidate.end);
    if (mark.word !== '' && filingPlanNumber.test(text)) continue;
    const own = numberMark(text, lexicon);
    // Beside `Item 3:` the title may itself start with a number: `1. supplement`, `Proposal A for the square`.
    if (own && !(beside && (mark.word !== '' ? own.word !== mark.word : own.word === '' && own.close === '')))
      return null;
    if (isWorded(text) || (!block.cell && !candidate.cell)) return next;
    if (leaves) return null;
  }
  return null;
}

/** `00.01.00-P35-1-19`: a case number that opens with a subject code of the Danish KLE filing plan. */
export function isSubjectCode(text: string): boolean {
  return /^\s?\d{2}\.\d{2}\.\d{2}[-.]?\p{Lu}\d{2}[\d/-]{0,16}$/u.test(text);
}

/** A stamp or a table rule that OCR read as a character or two. */
function isSpeck(block: Block | undefined): boolean {
  return block !== undefined && block.end - block.start <= 2 && firstLine(block).source === 'ocr';
}

/** `632.6` in the margin between `§ 46` and its title. */
const filingPlanNumber = /^\s?\d{2,4}[./]\d{1,3}(?:[./:-]\d{1,4}){0,3}\s{0,2}$/u;

const caseLabels = perLexicon(({ language: { items } }: Lexicon) => listMatcher(items.caseLabels));

/** `Dnr BMN 2024-000118`, `ORD 22-061`, `ID#19-0456`: nothing but the number, with or without a label. */
export function isFileNumber({ text }: Layout, folded: string, lexicon: Lexicon, { start, end }: Span): boolean {
  if (end - start > t.caseNumberChars || !/\d{2}/u.test(text.slice(start, end))) return false;
  const label = startsWithPhrase(caseLabels(lexicon), folded.slice(start, end));
  const number = text.slice(start + (label?.end ?? 0), end);
  return label ? labelledNumber.test(number) : prefixedNumber.test(number) || isSubjectCode(number);
}

const labelledNumber = /^[\s.:#]{0,4}(?:\p{Lu}{1,6}[\s-])?[\p{L}\d]{1,12}(?:[./_-][\p{L}\d]{1,16}){1,6}[\s.-]{0,2}$/u;
/** Not a range of years, as in `AGM 2023-24`. */
const prefixedNumber =
  /^\s{0,3}(?:\p{Lu}{1,5}[\s#.-]{0,3})?(?:\d{2}[/-]\d{2,6}|\d{4}[/-](?!20\d\d$)\d{3,6})\p{Lu}?\s{0,2}$/u;

/** A bold line above plain text: its few letters are a title ("9.1 DJ-Set", "13.2 Max [0/3]"). */
function standsOut(block: Block, below: Block | undefined): boolean {
  return below !== undefined && firstLine(block).bold && !firstLine(below).bold;
}
