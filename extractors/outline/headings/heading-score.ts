// Scores how likely a candidate is to be an item heading.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '#extractors/layout/model.ts';
import { partCount, spacePartCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { isAloneInRow } from '../tables/lone-cells.ts';
import { headingPoints as points, segmentThresholds as t } from '../thresholds.ts';
import { resultMatcher } from '../titles/results.ts';
import { isDoublyStyled } from '../titles/titles.ts';
import { type BodyStyle, type HeadingStyle, isWorded, type UnscoredHeading } from './heading.ts';

const nonItemMatcher = perLexicon(({ language }: Lexicon) => listMatcher(language.items.never));

export interface HeadingContext {
  readonly layout: Layout;
  readonly folded: string;
  readonly lexicon: Lexicon;
  readonly body: BodyStyle;
  /** The block that holds the title. */
  readonly block: Block;
}

/** Sums the feature scores; null if it cannot be a heading. */
export function headingScore(candidate: UnscoredHeading, context: HeadingContext): number | null {
  return candidate.mark === null ? plainScore(candidate, context) : numberedScore(candidate, context);
}

function plainScore(candidate: UnscoredHeading, context: HeadingContext): number | null {
  const { standardTitle, style, runIn } = candidate;
  const title = titleOf(candidate, context);
  const words = partCount(title);
  if (
    words > (isDoublyStyled(context.block) ? t.headingWords : t.plainHeadingWords) ||
    isNever(title, context.lexicon) ||
    !isWorded(title)
  )
    return null;
  const isLarge = style.size > context.body.size * t.biggerSize;
  const isStandalone = standardTitle || isLarge || context.block.caption === true;
  if (!isStandalone && startsWithPhrase(resultMatcher(context.lexicon), title) !== null) return null;
  if (opensEntry(printedTitle(candidate, context))) return null;
  if (isSmall(style.size, context.body)) return null;
  const styled = styleScore(style, context.body);
  if (styled < 1) return runIn && !context.block.cell ? points.lead : null;
  const isCell = !isAloneInRow(context.layout, candidate.at);
  const isSentence =
    /[.!?]$/u.test(title) && !(words <= t.stoppedLead && (runIn || (style.underlined && title.endsWith('.'))));
  if (!standardTitle && (isCell || isSentence)) return null;
  if (/[,;]$/u.test(title)) return null;
  return (
    styled +
    (standardTitle ? points.standardTitle : 0) +
    gapScore(candidate, context) +
    (words > t.shortTitle ? points.longPlain : 0)
  );
}

/** `▪ Trips`, `o Holm asks …`, `(absent)`, `and the harbour`: an entry of a list or the middle of a sentence. */
function opensEntry(title: string): boolean {
  return /^[\p{Ll}\p{S}•▪‣◦·*–—(\p{Co}]/u.test(title) || /^[-–—]\s/u.test(title);
}

function numberedScore(candidate: UnscoredHeading, context: HeadingContext): number | null {
  const title = titleOf(candidate, context);
  if (!/\p{L}{2}/u.test(title) || isReference(candidate, context) || isCount(candidate, context)) return null;
  if (isSmallPrint(candidate, context) || isDate(candidate, context)) return null;
  if (candidate.mark?.word !== '' && /^[,;]/u.test(title)) return null;
  if (candidate.mark?.close === '' && candidate.mark.word === '' && /^\([^()]{1,80}\)?$/u.test(title)) return null;
  const styled = styleScore(candidate.style, context.body);
  const words = partCount(title);
  const features: [boolean, number][] = [
    [isItemMark(candidate), points.itemWord],
    [candidate.standardTitle, points.standardTitle],
    [isNever(title, context.lexicon), points.never],
    [candidate.blocks > 1, points.loneNumber],
    [words > t.headingWords, points.longTitle],
    [words <= t.shortTitle, points.shortTitle],
    [/[,;]$/u.test(title), points.openEnd],
    [candidate.style.indent > context.body.left + t.deepIndentPt && !candidate.style.centred, points.deepIndent],
    ...numeralFeatures(candidate, context, styled),
  ];
  const sum = features.reduce((total, [holds, value]) => total + (holds ? value : 0), 0);
  return points.numbered + Math.min(styled, points.maxStyle) + sum + gapScore(candidate, context);
}

/** `Punkt 3`, `§ 42`, `42 §`: the marker explicitly denotes an item. */
function isItemMark({ mark }: UnscoredHeading): boolean {
  return mark !== null && (mark.word !== '' || mark.close === '§');
}

/** Features that depend on the numeral type. */
function numeralFeatures(candidate: UnscoredHeading, context: HeadingContext, styled: number): [boolean, number][] {
  const { mark } = candidate;
  const arabic = mark?.numeral === 'arabic';
  const lower = /^\p{Ll}/u.test(context.layout.text.slice(candidate.title.start));
  return [
    [mark?.numeral === 'letter', points.letter],
    [arabic && lower, points.lowerCase],
    [arabic && styled < 1 && isProse(candidate, context), points.prose],
    [(arabic || mark?.numeral === 'roman') && styled < 1 && mark?.close === '' && mark.word === '', points.bareNumber],
  ];
}

function isSmall(size: number, body: BodyStyle): boolean {
  return size < t.smallPrintPt && size < t.smallHeading * body.size;
}

/** A number set smaller than the text: an amount in a table, a note. */
function isSmallPrint({ at }: UnscoredHeading, { layout, body }: HeadingContext): boolean {
  const block = layout.blocks[at];
  const line = block ? firstLine(block) : null;
  return line !== null && line.source !== 'ocr' && isSmall(line.size, body);
}

/** `18. February 2026`: the number is a day. */
function isDate({ heading }: UnscoredHeading, { folded, lexicon }: HeadingContext): boolean {
  const text = folded.slice(heading.start, heading.end);
  return (
    /^\d{1,2}\.? \p{L}{3,12}\.? \d{4}(?! \p{L}{4})/u.test(text) && findDates(text, lexicon.calendar)[0]?.start === 0
  );
}

function titleOf(candidate: UnscoredHeading, { folded }: HeadingContext): string {
  return folded.slice(candidate.title.start, candidate.title.end);
}

/** The start of the title, as printed. */
function printedTitle({ title }: UnscoredHeading, { layout }: HeadingContext): string {
  return layout.text.slice(title.start, Math.min(title.end, title.start + 40));
}

/** True where the whole title is one of the headings that are never items. */
export function isNever(title: string, lexicon: Lexicon): boolean {
  const found = startsWithPhrase(nonItemMatcher(lexicon), title);
  if (!found) return false;
  return found.phrase.endsWith('…') || found.end >= title.replace(/[\s:.]{1,9}$/u, '').length - 1;
}

/** A numbered paragraph rather than a heading: many words, most of them after the title or in one long sentence. */
function isProse({ standardTitle }: UnscoredHeading, { layout, block }: HeadingContext): boolean {
  return !standardTitle && spacePartCount(layout.text.slice(block.start, block.end)) > t.proseWords;
}

/** An unstyled numbered block whose title is a sentence, as in the paragraphs of a report. */
export function isNumberedProse(candidate: UnscoredHeading, context: HeadingContext): boolean {
  const { mark, standardTitle } = candidate;
  if (mark?.numeral !== 'arabic' || mark.word !== '' || mark.value.length > 1 || standardTitle) return false;
  if (styleScore(candidate.style, context.body) >= 1) return false;
  const title = titleOf(candidate, context);
  return partCount(title) >= t.proseTitleWords && (/[.!?:;]["”)]?$/u.test(title) || isProse(candidate, context));
}

/** `3 members of the board`: a bare number before a word in lower case counts something; `**4.1 locatie**` is a heading. */
function isCount({ mark, title, style }: UnscoredHeading, { layout }: HeadingContext): boolean {
  const bare = mark?.close === '' && mark.word === '' && mark.numeral === 'arabic';
  const outlined = style.bold && (mark?.value.length ?? 0) > 1;
  return bare && !outlined && /^\p{Ll}/u.test(layout.text.slice(title.start, title.end));
}

/** `(Item 3)`, `Item 4 was taken first.`: text that refers to an item. */
function isReference({ mark, heading, title, style }: UnscoredHeading, { layout, block }: HeadingContext): boolean {
  if (!mark || mark.word === '') return false;
  const isSubject = mark.close === '' && !style.bold && /^\p{Ll}/u.test(layout.text[title.start] ?? '');
  return layout.text[heading.start] === '(' || (isSubject && layout.text[block.end - 1] === '.');
}

/** A heading that is neither numbered nor run-in must be styled, so plain text can be rejected early. */
export function isStyled(style: HeadingStyle, body: BodyStyle): boolean {
  return styleScore(style, body) >= 1;
}

/** The score for bold, capitals, underline and larger size. */
function styleScore(style: HeadingStyle, body: BodyStyle): number {
  let score = 0;
  if (style.bold) score += points.bold;
  if (style.caps) score += points.caps;
  if (style.underlined) score += points.underlined;
  if (style.size > body.size * t.biggerSize && style.size >= body.large - 0.3) score += points.bigger;
  return score;
}

/** The score for space above the heading, or for starting a page. */
function gapScore(candidate: UnscoredHeading, { layout, block }: HeadingContext): number {
  const line = firstLine(block);
  const previous = layout.blocks[candidate.at - 1]?.lines.at(-1);
  if (!previous || previous.page !== line.page) return points.pageTop;
  const gap = (line.baseline - previous.baseline) / Math.max(1, line.size);
  if (gap > t.wideGapEm) return points.wideGap;
  return gap < t.noGapEm && gap > 0 ? points.noGap : points.someGap;
}
