// Gives each decision outside all items an item of its own, titled with its first sentence.
//
//   Present: Ann Holm, Bo Ek
//   The agenda was approved unanimously.      ← no heading above it
//   1. The harbour
import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { passagesOf } from '#extractors/annotations/annotation.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { opensPage } from '#extractors/outline/document/appendices.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { itemOver, withStrayItems } from '#extractors/outline/stray-items.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps } from '#extractors/text/span.ts';
import { decisionsOf } from './decisions.ts';

/** Head and tail keep their spans, because attendance and signatures are still read from them. */
export function withUnheadedDecisions(
  segmented: Segmented,
  header: Pick<FactContext, 'meetingDate' | 'bodies'>,
): Segmented {
  if (segmented.kind === 'agenda' || segmented.kind === 'other') return segmented;
  const context: FactContext = { personId: () => null, attendanceStatements: [], ...header };
  const above = headPassages(segmented).flatMap((blocks) => itemsIn(segmented, blocks, context, isStated));
  return withStrayItems(segmented, above, itemsIn(segmented, lastPage(segmented), context, isFormal));
}

/** The runs of blocks above the first item, without the printed agenda and the contents. */
function headPassages({ layout, head, announced, items }: Segmented): Block[][] {
  const skipped = new Set(announced);
  const runs: Block[][] = [[]];
  for (const block of layout.blocks) {
    if (block.end > Math.min(head.end, items[0]?.body.start ?? Infinity)) break;
    if (skipped.has(block)) runs.push([]);
    else runs.at(-1)?.push(block);
  }
  return runs;
}

/** The tail up to the next page, where other documents may begin. */
function lastPage({ layout, tail, items }: Segmented): Block[] {
  const at = layout.blocks.findIndex(({ start }) => start >= tail.start);
  const first = layout.blocks[at];
  if (!first || opensPage(layout, at) || items.some(({ heading }) => heading.start >= tail.start)) return [];
  return layout.blocks.slice(at).filter((block) => firstLine(block).page === firstLine(first).page);
}

/** Voted on, labelled or worded as a resolution, unlike a note that these minutes were approved. */
function isFormal({ link, rule }: DecisionAnnotation): boolean {
  return link !== undefined || rule === 'decision-label' || rule === 'decision-resolution';
}

/** Also a whole deciding sentence, but not a stamp such as "Approved" or a formality such as "Apologies were noted." */
function isStated(decision: DecisionAnnotation, text: string): boolean {
  const { rule, end, proposal } = decision;
  return isFormal(decision) || (rule === 'decision-formal' && text[end - 1] === '.' && proposal?.reading !== 'noted');
}

function itemsIn(
  segmented: Segmented,
  blocks: readonly Block[],
  context: FactContext,
  accepts: (decision: DecisionAnnotation, text: string) => boolean,
): ItemSegment[] {
  const { layout, lexicon } = segmented;
  // Titles, fields and names make up most of a head, and parsing them for decisions is slow.
  const prose = blocks.findIndex(({ start, end }) =>
    /\s\p{Ll}{2,20}\s.{3,200}[.:]$|:\s.{3,80}\p{Ll}\.$/u.test(layout.text.slice(Math.max(start, end - 120), end)),
  );
  const [first, last] = [blocks[Math.max(0, prose - 1)], blocks.at(-1)];
  if (prose < 0 || !first || !last) return [];
  const whole = itemOver(
    segmented,
    blocks,
    { start: first.start, end: last.end },
    { start: first.start, end: first.start },
  );
  const { decisions, votes } = decisionsOf(whole, { segmented, context });
  const items: ItemSegment[] = [];
  for (const decision of decisions.filter((each) => accepts(each, layout.text))) {
    const [text] = passagesOf(decision);
    if (!text) continue;
    const label = whole.sections.find(({ role, body }) => role === 'decision' && overlaps(body, text))?.heading;
    const voting = votes.filter(({ link }) => link !== undefined && link === decision.link).flatMap(passagesOf);
    const spans = [...passagesOf(decision), ...voting, ...(label ? [label] : [])];
    const sentences = sentencesIn(layout.text, whole.body, lexicon).filter((own) =>
      spans.some((span) => overlaps(own, span)),
    );
    const title = sentences.find((own) => overlaps(own, text));
    const body = { start: sentences[0]?.start ?? text.start, end: sentences.at(-1)?.end ?? text.end };
    if (title && body.start >= (items.at(-1)?.body.end ?? 0)) items.push(itemOver(segmented, blocks, body, title));
  }
  return items;
}
