// Gives each decision outside all items an item of its own, titled with its first sentence.
//
//   Present: Ann Holm, Bo Ek
//   The agenda was approved unanimously.      ← no heading above it
//   1. The harbour
import type { Decision } from '../../../../schemas/record.ts';
import { type Block, firstLine } from '../../../layout/model.ts';
import type { FactContext } from '../../../parse/context.ts';
import { opensPage } from '../../../segment/document/appendices.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { sectionsOf } from '../../../segment/sections/sections.ts';
import { sentencesIn } from '../../../text/sentences.ts';
import type { Span } from '../../../text/span.ts';
import { overlaps } from '../../../text/span.ts';
import type { MeetingHead } from '../meeting/meeting.ts';
import { decisionsOf } from './decisions.ts';

/** Raw confidence of such an item: its extent is a guess. */
const confidence = 0.4;

/** Head and tail keep their spans, because attendance and signatures are still read from them. */
export function withUnheadedDecisions(segmented: Segmented, meeting: MeetingHead): Segmented {
  if (segmented.kind === 'agenda' || segmented.kind === 'other') return segmented;
  const context: FactContext = {
    personId: () => null,
    attendanceStatements: [],
    meetingDate: meeting.date,
    bodies: [meeting.body, meeting.organization].filter((name) => name !== null),
  };
  const above = headPassages(segmented).flatMap((blocks) => itemsIn(segmented, blocks, context, isStated));
  return withStrayItems(segmented, above, itemsIn(segmented, lastPage(segmented), context, isFormal));
}

/** Adds items before and after the outline, and numbers all again. */
export function withStrayItems(
  segmented: Segmented,
  above: readonly ItemSegment[],
  below: readonly ItemSegment[],
): Segmented {
  if (above.length + below.length === 0) return segmented;
  // A postscript may continue a closed item, so it goes under the last item and is withheld with it.
  const last = segmented.items.at(-1);
  const postscripts = below.map((item) => (last ? { ...item, level: 2, parent: last.parent ?? last.id } : item));
  const items = [...above, ...segmented.items, ...postscripts];
  const ids = new Map(items.map(({ id }, i) => [id, `i${i + 1}`]));
  return {
    ...segmented,
    items: items.map((item, i) => ({ ...item, id: `i${i + 1}`, parent: ids.get(item.parent ?? 'none') ?? null })),
  };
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
function isFormal({ votes, evidence }: Decision): boolean {
  return votes.length > 0 || evidence.some(({ rule }) => rule === 'decision-label' || rule === 'decision-resolution');
}

/** Also a whole deciding sentence, but not a stamp such as "Approved" or a formality such as "Apologies were noted." */
function isStated(decision: Decision): boolean {
  return (
    isFormal(decision) ||
    (decision.evidence[0]?.rule === 'decision-formal' && decision.text.endsWith('.') && decision.outcome !== 'noted')
  );
}

function itemsIn(
  segmented: Segmented,
  blocks: readonly Block[],
  context: FactContext,
  accepts: (decision: Decision) => boolean,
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
  const { decisions, votes } = decisionsOf(whole, segmented, context);
  const items: ItemSegment[] = [];
  for (const decision of decisions.filter(accepts)) {
    const [text] = decision.evidence;
    if (!text) continue;
    const label = whole.sections.find(({ role, body }) => role === 'decision' && overlaps(body, text))?.heading;
    const voting = votes.filter(({ id }) => decision.votes.includes(id)).flatMap(({ evidence }) => evidence);
    const spans = [...decision.evidence, ...voting, ...(label ? [label] : [])];
    const sentences = sentencesIn(layout.text, whole.body, lexicon).filter((own) =>
      spans.some((span) => overlaps(own, span)),
    );
    const title = sentences.find((own) => overlaps(own, text));
    const body = { start: sentences[0]?.start ?? text.start, end: sentences.at(-1)?.end ?? text.end };
    if (title && body.start >= (items.at(-1)?.body.end ?? 0)) items.push(itemOver(segmented, blocks, body, title));
  }
  return items;
}

/** An item without a printed heading. Its id is set later. */
export function itemOver(
  { layout, folded, lexicon }: Segmented,
  blocks: readonly Block[],
  body: Span,
  title: Span,
): ItemSegment {
  const sections = sectionsOf(
    layout,
    folded,
    lexicon,
    body,
    blocks.filter((block) => overlaps(block, body)),
  );
  return {
    id: '',
    number: null,
    numberSpan: null,
    title,
    heading: title,
    level: 1,
    parent: null,
    body,
    sections,
    confidence,
  };
}
