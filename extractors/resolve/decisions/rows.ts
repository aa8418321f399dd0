// Takes decisions from the rows of a table that has a column of verdicts, and from a list of options.

import { carried } from '#extractors/annotations/proposal.ts';
import { hull, overlap, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { rowsIn } from '../regions/rows.ts';
import { verdictTables } from '../regions/tables.ts';
import { type Decision, type DecisionContext, isFormal, itemAround } from './context.ts';

/** The confidence of a decision that only the structure shows. */
const structural = 0.6;
/** From this confidence, a sentence above a table is a decision of its own. */
const sureDecision = 0.85;

/** Each row of a table of verdicts has one decision, on what its first and its longest cell say. */
export function rowHasVerdict(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  // A table in the background of a case that has its own decision gives the verdicts of others.
  const backgrounds = context.rules.segmented.items
    .filter(({ sections }) => sections.some(({ role, heading }) => role === 'decision' && heading))
    .flatMap(({ sections }) =>
      sections.flatMap(({ role, heading, body }) => (role === 'background' && heading ? body : [])),
    );
  const isReported = (table: Span): boolean =>
    backgrounds.some((body) => body.start <= table.start && table.end <= body.end);
  const { reported = [], tables = [] } = Object.groupBy(verdictTables(context), (each) =>
    isReported(each) ? 'reported' : 'tables',
  );
  const rows = tables.flatMap((table) => table.rows);
  const verdicts = rows.flatMap(({ verdict, cells, start, end }) => {
    const [found] = spansIn(decisions, verdict);
    const isInRow = found && found.start >= start && found.end <= end;
    if (isInRow && found.start < verdict.start) return found;
    const own = statedIn(verdict, context, found)[0] ?? (isInRow ? found : undefined);
    if (!own || spansIn(context.headings, { start, end }).length > 0) return own ?? [];
    const others = cells.slice(0, -1);
    const longest = others.toSorted((a, b) => a.end - a.start - (b.end - b.start)).at(-1);
    const operative = others.filter((cell, i) => i === 0 || cell === longest).map((cell) => hull([cell]));
    return { ...own, operative };
  });
  const decidedAt = overlapIndex(rows.filter((row) => spansIn(verdicts, row).length > 0));
  // "Three requests were decided as follows." only announces them.
  const isLeadIn = (each: Decision): boolean =>
    tables.some(({ start }) => start - each.end <= 2 && start > each.start) &&
    spansIn(context.votes, each).length === 0 &&
    !isFormal(each) &&
    (context.rules.segmented.layout.text[each.end - 1] === ':' || each.confidence < sureDecision);
  const all = [
    ...decisions.filter((each) => decidedAt(each).length + spansIn(reported, each).length === 0 && !isLeadIn(each)),
    ...verdicts,
  ];
  return [...all, ...votedRows(all, context)];
}

/** "Chess club ⇥ 300 € ⇥ Unanimously in favour": in a table with a column of votes, each row is decided by its own. */
function votedRows(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const voted = rowsIn(segmented).flatMap((row) => {
    const [first, last] = [row.cells[0], row.cells.at(-1)];
    const [vote] =
      first && row.cells.length > 2 && isWorded(sliceOf(segmented.folded, first)) ? spansIn(context.votes, row) : [];
    const isInCell = vote && last && vote.start >= last.start && vote.end <= last.end;
    return isInCell && vote.result === 'pass' ? { row, vote } : [];
  });
  return [...Map.groupBy(voted, ({ row }) => itemAround(row, context).start).values()]
    .flatMap((table) => (table.length > 2 ? table : []))
    .filter(({ row }) => decisions.every((each) => overlap(each, row) === 0))
    .map(({ vote }) => ({
      ...hull([vote]),
      role: 'decision',
      source: 'tagger',
      confidence: structural,
      proposed: outcomeIn(segmented, [vote])?.outcome ?? 'unknown',
    }));
}

/**
 *     1) The club pays: 10
 *     2) Each team pays: 19 ADOPTED      <- the only decision in this list
 */
export function onlyWinningOptionIsAdopted(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const { blocks, text } = segmented.layout;
  const options = blocks.flatMap((block) => {
    const counted = /^\(?[\da-z][.)] [^:]{3,200}: ?\d{1,3}(?![\d/-]|[.,]\d)/u.exec(text.slice(block.start, block.end));
    const rest = counted && outcomeIn(segmented, [{ start: block.start + counted[0].length, end: block.end }]);
    return counted ? { start: block.start, end: block.end, hasWon: carried.has(rest?.outcome) } : [];
  });
  let found = [...decisions];
  for (const own of Map.groupBy(options, (each) => itemAround(each, context).start).values()) {
    const [winner, other] = own.filter(({ hasWon }) => hasWon);
    const isList = own.length > 1 && own.every((each, i) => i === 0 || own[i - 1]?.end === each.start - 1);
    if (!winner || other || !isList) continue;
    const [{ start, end }, list] = [winner, hull(own)];
    const proposed = outcomeIn(segmented, [winner])?.outcome === 'elected' ? 'elected' : 'adopted';
    found = found.filter((each) => overlap(each, list) === 0);
    found.push({ start, end, role: 'decision', source: 'tagger', confidence: structural, proposed });
  }
  return found;
}

function statedIn({ start, end }: Span, context: DecisionContext, found?: Decision): Decision[] {
  const stated = outcomeIn(context.rules.segmented, [{ start, end }])?.outcome;
  if (!stated) return [];
  const isOwn = found?.start === start && found.end <= end && found.proposed !== 'unknown';
  return [isOwn ? found : { start, end, role: 'decision', source: 'tagger', confidence: structural, proposed: stated }];
}
