// Finds items in minutes without headings: one item above the section labels, or one per paragraph.
//
//   Punkter til behandling          The agenda was approved after motion by Holm.
//   Åben sag                        Public comments were heard.
//   Sagsfremstilling
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout, lastLine, sameRow } from '#extractors/layout/model.ts';
import { partCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { hasPhrase, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { headsPeople } from '../headings/header-labels.ts';
import type { ItemSegment, SourceText } from '../model.ts';
import { sectionLabel } from '../sections/labels.ts';
import { sectionsOf } from '../sections/sections.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { hasDecisionCue } from './decision-cues.ts';

/** Given a document without a chain of headings, returns its items. */
export function unheadedItems(layout: Layout, folded: string, lexicon: Lexicon, tail: number): ItemSegment[] {
  const labels = layout.blocks.filter(
    (block) => (block.cell?.column ?? 0) === 0 && sectionLabel(layout, folded, lexicon, block) !== null,
  );
  const areResolutions = labels.every((block) => {
    const label = sectionLabel(layout, folded, lexicon, block);
    return label?.role === 'decision' && block.end - block.start > t.partNameChars;
  });
  const labelled =
    labels.length >= t.loneItemLabels && !areResolutions ? headingAbove(layout, folded, lexicon, labels[0]) : null;
  return labelled
    ? [itemFrom(layout, folded, lexicon, labelled, 0, tail, 0.6)]
    : paragraphItems(layout, folded, lexicon, tail);
}

const accessMarks = perLexicon(({ language }: Lexicon) => {
  const phrases = [...language.items.open, ...language.items.closed].map(phrasePattern);
  return new RegExp(`^[\\s(]{0,3}(?:${phrases.join('|')})[\\s):.]{0,3}$`, 'u');
});

/**
 * The last short block above the first label that is neither an open/closed marker nor a cell of the label's
 * table.
 */
function headingAbove(layout: Layout, folded: string, lexicon: Lexicon, label: Block | undefined): Block | null {
  const at = label ? layout.blocks.indexOf(label) : -1;
  const above = layout.blocks.slice(0, Math.max(0, at)).toReversed();
  return (
    above.find(
      (block) =>
        !(label?.cell && block.cell) &&
        !isHandling(folded.slice(block.start, block.end), lexicon) &&
        isTitle(folded.slice(block.start, block.end)) &&
        !accessMarks(lexicon).test(folded.slice(block.start, block.end)),
    ) ?? null
  );
}

function isTitle(text: string): boolean {
  const words = text.split(/\s+/u).length;
  return /\p{L}{3}/u.test(text) && words <= (/[.!?]\s*$/u.test(text) ? t.stoppedLead : t.plainHeadingWords);
}

/** `City Board 20.3.2017 § 10`: a body and a date, in a few words. */
function isHandling(text: string, lexicon: Lexicon): boolean {
  return (
    text.split(/\s+/u).length <= t.stoppedLead && findDates(text, lexicon.calendar).some(({ iso }) => iso !== null)
  );
}

/** One item per paragraph. */
function paragraphItems(layout: Layout, folded: string, lexicon: Lexicon, tail: number): ItemSegment[] {
  const source = { layout, folded, lexicon };
  const starts = paragraphsOf(source, tail).filter(({ block, end }) => isBusiness(source, block, end));
  return starts.map(({ block, end }, i) => {
    const title = firstSentence(source, { start: block.start, end });
    return itemFrom(layout, folded, lexicon, block, i, starts[i + 1]?.block.start ?? tail, 0.4, title);
  });
}

interface Paragraph {
  /** Its first block. */
  readonly block: Block;
  end: number;
}

/** Joins the blocks into which ragged or typewritten lines split a sentence, and a vote to the motion above it. */
function paragraphsOf(source: SourceText, tail: number): Paragraph[] {
  const { blocks } = source.layout;
  const paragraphs: Paragraph[] = [];
  blocks.forEach((block, at) => {
    const [above, open] = [blocks[at - 1], paragraphs.at(-1)];
    if (block.end > tail) return;
    if (above && open && continues(source, above, block)) open.end = block.end;
    else paragraphs.push({ block, end: block.end });
  });
  return paragraphs;
}

const results = perLexicon(({ language }: Lexicon) => phraseMatcher(language.votes.results));

function continues({ folded, lexicon }: SourceText, above: Block, block: Block): boolean {
  const [last, line] = [lastLine(above), firstLine(block)];
  if (/^[\p{Ll},]/u.test(line.text) || sameRow(above, block)) return true;
  if (line.words.length <= t.stoppedLead && hasPhrase(results(lexicon), folded.slice(block.start, block.end)))
    return true;
  const isClose = line.page === last.page && line.baseline - last.baseline < t.noGapEm * line.size;
  return (
    isClose && last.words.length > t.stoppedLead && /\s\p{Ll}{3}/u.test(last.text) && !/[.!?]["”)]?$/u.test(last.text)
  );
}

function firstSentence({ layout, lexicon }: SourceText, span: Span): Span {
  const closed = sentencesIn(layout.text, span, lexicon).find(({ end }) =>
    /[.!?:"”)]/u.test(layout.text[end - 1] ?? ''),
  );
  return { start: span.start, end: closed?.end ?? span.end };
}

/** An item headed by a block; with a `title` inside the block, the block is also the item's text. */
function itemFrom(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  block: Block,
  index: number,
  end: number,
  confidence: number,
  title?: Span,
): ItemSegment {
  const span = { start: block.start, end: block.end };
  const body = { start: title ? block.start : block.end, end };
  const inside = layout.blocks.filter(
    (other) => other.end > body.start && other.start < end && (title !== undefined || other !== block),
  );
  return {
    id: `i${index + 1}`,
    number: null,
    numberSpan: null,
    title: title ?? span,
    heading: title ?? span,
    level: 1,
    parent: null,
    body,
    sections: sectionsOf(layout, folded, lexicon, body, inside),
    confidence,
  };
}

/** A paragraph of body text that is not an attendance list, or one in any style that decides. */
function isBusiness(source: SourceText, block: Block, end: number): boolean {
  const text = source.folded.slice(block.start, end);
  if (block.contents || block.cell || partCount(text) < t.businessWords) return false;
  if (headsPeople(text.split(':', 1)[0] ?? '', source.lexicon)) return false;
  return (/[.!?]["”)]?$/u.test(text) && !firstLine(block).bold) || hasDecisionCue(source, block);
}
