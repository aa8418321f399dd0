// Finds items in minutes without headings: one item above the section labels, or one per paragraph.
//
//   Punkter til behandling          The agenda was approved after motion by Holm.
//   Åben sag                        Public comments were heard.
//   Sagsfremstilling
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { findDates } from '../../text/dates.ts';
import { phraseBook, wholeIn } from '../../text/phrase.ts';
import { phrasePattern } from '../../text/phrase-pattern.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { partCount } from '../../text/signs.ts';
import type { Span } from '../../text/span.ts';
import { headsPeople } from '../headings/header-labels.ts';
import type { ItemSegment } from '../model.ts';
import { labelRole, sectionLabel } from '../sections/labels.ts';
import { sectionsOf } from '../sections/sections.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { outerBullets } from './nested-bullets.ts';

/** Given a document without a chain of headings, returns its items. */
export function unheadedItems(layout: Layout, folded: string, lexicon: Lexicon, tail: number): ItemSegment[] {
  const labels = layout.blocks.filter(
    (block) => (block.cell?.column ?? 0) === 0 && sectionLabel(layout, folded, lexicon, block) !== null,
  );
  const labelled = labels.length >= t.loneItemLabels ? headingAbove(layout, folded, lexicon, labels[0]) : null;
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

function paragraphItems(layout: Layout, folded: string, lexicon: Lexicon, tail: number): ItemSegment[] {
  const bullets = outerBullets(layout, tail);
  const heads = bullets.size > 0 ? bullets : colonHeads(layout, folded, lexicon, tail);
  const first = layout.blocks.find((block) => heads.has(block))?.start ?? tail;
  const isItem = (block: Block) => heads.has(block) || (block.start < first && isBusiness(layout, block));
  const blocks = layout.blocks.filter((block) => block.end <= tail && isItem(block));
  return blocks.map((block, i) => {
    const end = blocks[i + 1]?.start ?? tail;
    const head = heads.get(block);
    if (head) return itemBelow(layout, folded, lexicon, itemFrom(layout, folded, lexicon, block, i, end, 0.4, head));
    const title = sentencesIn(layout.text, block, lexicon)[0] ?? block;
    return itemFrom(layout, folded, lexicon, block, i, end, 0.4, title);
  });
}

/** The text of an item begins after its title and the colon. */
function itemBelow(layout: Layout, folded: string, lexicon: Lexicon, item: ItemSegment): ItemSegment {
  const body = { start: Math.min(item.title.end + 1, item.body.end), end: item.body.end };
  const inside = layout.blocks.filter((block) => block.end > body.start && block.start < body.end);
  return { ...item, body, sections: sectionsOf(layout, folded, lexicon, body, inside) };
}

/**
 * Unstyled `Public comments: None`, `New business:`: these are headings if there are several and one is a
 * standard agenda title.
 */
function colonHeads(layout: Layout, folded: string, lexicon: Lexicon, tail: number): ReadonlyMap<Block, Span> {
  const found = layout.blocks.flatMap((block) => {
    const printed = layout.text.slice(block.start, Math.min(block.end, block.start + 100));
    const words =
      block.end > tail || block.cell ? undefined : /^\p{Lu}[^.:;!?\n]{2,80}(?=:(?:\s|$))/u.exec(printed)?.[0];
    if (!words) return [];
    const title = { start: block.start, end: block.start + words.length };
    const said = folded.slice(title.start, title.end);
    const after = folded.slice(title.end + 1, block.end).replaceAll(/^\s{1,9}|[\s.]{1,9}$/gu, '');
    const isStandardTitle = wholeIn(standardTitles(lexicon), said) !== null && partCount(said) < t.colonTitleWords;
    const isEmpty = after === '' || lexicon.language.general.none.includes(after);
    const isHead = (isStandardTitle || isEmpty) && !headsPeople(said, lexicon) && labelRole(said, lexicon) === null;
    return isHead ? [{ block, title, said, isStandardTitle }] : [];
  });
  const isRow = found.length >= t.minParts && found.some(({ isStandardTitle }) => isStandardTitle);
  const isRepeated = new Set(found.map(({ said }) => said)).size < found.length;
  return new Map(isRow && !isRepeated ? found.map(({ block, title }) => [block, title]) : []);
}

const standardTitles = perLexicon(({ language }: Lexicon) => phraseBook(language.items.ritual));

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

/** A paragraph that is a sentence, set as text. */
function isBusiness(layout: Layout, block: Block): boolean {
  if (block.contents || block.cell) return false;
  const text = layout.text.slice(block.start, block.end);
  return partCount(text) >= t.businessWords && /[.!?]["”)]?$/u.test(text) && !firstLine(block).bold;
}
