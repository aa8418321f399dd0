// Finds and scores item heading candidates.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import {
  type Block,
  firstLine,
  type Layout,
  type Line,
  lastLine,
  type PrintColumn,
  sameRow,
} from '#extractors/layout/model.ts';
import { type NumberMark, numberMark } from '#extractors/layout/number-marks.ts';
import { casedLetters } from '#extractors/text/characters.ts';
import { phraseMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { misreadRoman, withMarkRepaired } from '../numbering/ocr-alternatives.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { isSentenceTitle } from '../titles/sentence-titles.ts';
import { isSubjectCode, titleBlock } from '../titles/title-block.ts';
import { titleSpan } from '../titles/titles.ts';
import { bodyStyles } from './body-style.ts';
import type { BodyStyle, Candidate, HeadingStyle } from './heading.ts';
import { headingScore, isNumberedProse, isStyled } from './heading-score.ts';

const standardTitleMatcher = perLexicon(({ language }: Lexicon) => phraseMatcher(language.items.ritual));

/** Given the laid-out document, returns its heading candidates in reading order. */
export function candidatesOf(layout: Layout, folded: string, lexicon: Lexicon): Candidate[] {
  const bodies = bodyStyles(layout);
  const found: Candidate[] = [];
  let taken = -1;
  layout.blocks.forEach((block, at) => {
    if (block.contents || at <= taken || isIllegible(layout, block)) return;
    const candidate = candidateAt(layout, folded, lexicon, bodies(firstLine(block).page), at);
    if (!candidate) return;
    const above = found.at(-1);
    if (above && isSecondLine(layout, above, candidate)) found[found.length - 1] = joined(above, candidate);
    else found.push(candidate);
    taken = at + candidate.blocks - 1;
  });
  return found;
}

/** Pages with very low OCR confidence, such as drawings or handwriting, yield no headings. */
function isIllegible({ pages }: Layout, block: Block): boolean {
  const confidence = pages[firstLine(block).page - 1]?.ocrConfidence ?? null;
  return confidence !== null && confidence < t.legiblePage;
}

/** A heading over two lines, centred or in one cell: the same style, close below, nothing between. */
function isSecondLine(layout: Layout, above: Candidate, below: Candidate): boolean {
  if (above.mark || below.mark || below.at !== above.at + above.blocks || above.runIn) return false;
  const [a, b] = [above.style, below.style];
  if (a.bold !== b.bold || a.caps !== b.caps || Math.abs(a.size - b.size) > 0.6) return false;
  const [upper, lower] = [layout.blocks[below.at - 1], layout.blocks[below.at]];
  if (!upper || !lower) return false;
  if (sameRow(upper, lower) && upper.cell?.column === lower.cell?.column) return true;
  if (!a.centred || !b.centred) return false;
  const distance = firstLine(lower).baseline - lastLine(upper).baseline;
  return distance > 0 && distance < t.headingPitch * b.size;
}

function joined(above: Candidate, below: Candidate): Candidate {
  return {
    ...above,
    blocks: above.blocks + below.blocks,
    title: { start: above.title.start, end: below.title.end },
    heading: { start: above.heading.start, end: below.heading.end },
    score: Math.max(above.score, below.score),
    standardTitle: above.standardTitle || below.standardTitle,
  };
}

function candidateAt(layout: Layout, folded: string, lexicon: Lexicon, body: BodyStyle, at: number): Candidate | null {
  const block = layout.blocks[at];
  if (!block || isSubjectCode(firstLine(block).text)) return null;
  const printed = layout.text.slice(block.start, block.end);
  const mark =
    misreadRoman(block) ?? numberMark(withMarkRepaired(block, folded.slice(block.start, block.end)), lexicon, printed);
  const own = mark ? afterMark(layout, block, mark) : block.start;
  const titledAt = mark ? titleBlock(layout, folded, lexicon, at, { ...mark, end: own - block.start }) : at;
  const titled = titledAt === null ? undefined : layout.blocks[titledAt];
  if (titledAt === null || !titled) return null;
  const start = titledAt === at ? own : titled.start;
  const title = titleSpan(layout, folded, lexicon, titled, start, mark !== null);
  if (!title) return null;
  const style = styleOf(titled, layout, title.span, body);
  if (!mark && !title.runIn && !isStyled(style, body)) return null;
  const candidate = {
    at,
    blocks: titledAt - at + 1,
    mark,
    number: mark ? { start: block.start + mark.numberStart, end: block.start + mark.numberEnd } : null,
    title: title.span,
    heading: { start: block.start, end: title.span.end },
    line: firstLine(titled),
    style: titledAt === at ? style : { ...style, indent: firstLine(block).box[0] - (block.print?.shift ?? 0) },
    runIn: title.runIn,
    standardTitle:
      startsWithPhrase(standardTitleMatcher(lexicon), folded.slice(title.span.start, title.span.end)) !== null,
  };
  const context = { layout, folded, lexicon, body, block: titled };
  const score = headingScore(candidate, context);
  if (score === null) return null;
  const stopped = isSentenceTitle(layout, folded, lexicon, title.span, titledAt + 1);
  return { ...candidate, score, prose: isNumberedProse(candidate, context), stopped };
}

/** `Item 3 — Title`, `3. PC 22-061 Title`: the title starts after a dash, a file number or the number repeated. */
function afterMark({ text }: Layout, block: Block, mark: NumberMark): number {
  const start = block.start + mark.end;
  const rest = text.slice(start, Math.min(block.end, start + 30));
  const again = ` ${mark.text}. `;
  if (rest.startsWith(again) && /\p{Lu}/u.test(rest[again.length] ?? '')) return start + again.length;
  return (
    start +
    (/^\s{1,3}(?:[–—|]|(?:\p{Lu}{2,4} )?(?:\d{2}[-/]\d{3,6}|\d{3}\/\d{2}\.))\s(?=\p{Lu})/u.exec(rest)?.[0].length ?? 0)
  );
}

function styleOf(block: Block, layout: Layout, title: Span, body: BodyStyle): HeadingStyle {
  const line = firstLine(block);
  const text = layout.text.slice(title.start, title.end);
  const { letters, capitals } = casedLetters(text);
  const titleWords = line.words.filter((placed) => placed.end > title.start && placed.start < title.end);
  const page = layout.pages[line.page - 1];
  const allBold = titleWords.length > 0 && titleWords.every((placed) => page?.styles[placed.word.style]?.bold);
  const middle = line.box[0] + line.box[2] / 2;
  return {
    bold: block.caption === true || (allBold && !body.bold),
    caps: letters >= t.capitalLetters && capitals > t.capitalShare * letters,
    underlined: line.underlined || (line.underlinedLead > 0 && line.underlinedLead >= titleWords.length),
    measured: line.source === 'ocr',
    size: Math.round(sizeBeside(line, body) * 2) / 2,
    indent: line.box[0] - (block.print?.shift ?? 0),
    centred: block.print
      ? line.box[0] > block.print.from + t.columnCentredPt &&
        Math.abs(middle - middleOf(block.print)) < t.columnCentredPt
      : line.box[0] > body.left + 25 && Math.abs(middle - body.width / 2) < 12,
  };
}

function middleOf({ from, to }: PrintColumn): number {
  return (from + to) / 2;
}

/**
 * The font size of a line. OCR sizes are imprecise, so one not clearly larger than the body size counts as
 * equal.
 */
function sizeBeside({ source, size }: Line, body: BodyStyle): number {
  return source === 'ocr' && size <= (1 + t.scannedSize) * body.size ? body.size : size;
}
