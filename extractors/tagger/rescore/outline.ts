// Describes each candidate heading by the outline that it would be part of: its list, its style and its neighbours.
import { indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import type { Features } from '#extractors/confidence/features.ts';
import { firstLine } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import type { Candidate } from '../decode/candidates.ts';
import { hierarchyOf } from '../features/hierarchy.ts';
import { extentOf, type ListEntry, listEntries, parentsOf } from '../features/lists.ts';
import { isSentence } from '../tokens.ts';
import { mean, none, ownFeatures, type Surroundings } from './surroundings.ts';

/** A candidate from this probability is taken as the end of the item before it. */
const likely = 0.5;
/** Characters between a number and its title: room for a case number. */
const numberReach = 60;

/** The text that an entry numbers. It is the next paragraph if the number stands alone. */
function textOf({ start, end, index, mark }: ListEntry, { layout }: Segmented): Span {
  const own = trimmed(layout.text, { start: Math.min(end, start + mark.end), end });
  return own.start < own.end ? own : (layout.blocks[index + 1] ?? own);
}

function headingsOfEntries({ rules, of }: Surroundings): Map<ListEntry, Candidate> {
  const pairs = listEntries(rules.segmented).flatMap((entry) => {
    const { start, end } = textOf(entry, rules.segmented);
    const near = spansIn(of('heading'), { start, end: Math.min(end, start + numberReach) });
    const [best] = near.toSorted((a, b) => b.probability - a.probability);
    return best ? [[entry, best] as const] : [];
  });
  return new Map(pairs);
}

export function headingFeatures(around: Surroundings): Features[] {
  const { layout } = around.rules.segmented;
  const headings = around.of('heading');
  const sure = headings.filter(({ probability }) => probability >= likely);
  const inList = listFeatures(around);
  const blockOf = ({ start }: Span): number => indexAfter(layout.blocks, start);
  const styleOf = (heading: Span): string => {
    const block = layout.blocks[blockOf(heading)];
    const line = block && firstLine(block);
    return `${Math.round(line?.size ?? 0)} ${line?.bold} ${line?.underlined}`;
  };
  const sizeOf = (heading: Span): number => layout.blocks[blockOf(heading)]?.lines[0]?.size ?? 0;
  const styles = totals(Map.groupBy(sure, styleOf));
  const wordsOf = ({ start, end }: Span): string => layout.text.slice(start, end).toLowerCase();
  const wordings = totals(Map.groupBy(headings, wordsOf));
  const hierarchy = [...hierarchyOf(around.rules.segmented).values()];
  const numbered = sure.filter((each) => inList.has(each)).length;
  return headings.map((heading) => {
    const { start, end, probability } = heading;
    const [before, after] = [sure[indexAfter(sure, start) - 1], sure[indexAfter(sure, end)]];
    const [above, below] = [
      { start: before?.end ?? 0, end: start },
      { start: end, end: after?.start ?? layout.bodyEnd },
    ];
    const branch = hierarchy[blockOf(heading)];
    const isSure = Number(probability >= likely);
    const others = Math.max(1, sure.length - isSure);
    const [listBefore, listAfter] = [before, after].map((each) => each && inList.get(each));
    return {
      ...ownFeatures(heading, around),
      ...(inList.get(heading)?.features ?? unlisted),
      isSentence: Number(isSentence(layout.text.slice(start, end))),
      subItem: heading.values.level?.[1] ?? 0,
      number: around.count('itemNumber', { start: Math.max(above.start, start - 12), end: start }),
      inDecision: around.cover('decision', heading),
      decisionsAbove: before ? around.count('decision', above) : none,
      decisionsBelow: around.count('decision', below),
      textAbove: before ? above.end - above.start : none,
      textBelow: below.end - below.start,
      isLast: Number(!after),
      sizeToPrevious: before ? sizeOf(heading) - sizeOf(before) : 0,
      underLabel: Number(branch?.above.some(({ label }) => label) ?? false),
      labelsGoverned: branch?.labels ?? 0,
      decisionsGoverned: branch?.decisions ?? 0,
      styleShare: ((styles.get(styleOf(heading))?.count ?? 0) - isSure) / others,
      numberedShare: (numbered - isSure * Number(inList.has(heading))) / others,
      interruptsList: Number(
        listBefore !== undefined &&
          listBefore.entry.list === listAfter?.entry.list &&
          listAfter.entry.value === listBefore.entry.value + 1,
      ),
      repeats: (wordings.get(wordsOf(heading))?.count ?? 1) - 1,
      repeatedProbability: (wordings.get(wordsOf(heading))?.sum ?? 0) - probability,
    };
  });
}

function totals<Key>(groups: Map<Key, Candidate[]>): Map<Key, { count: number; sum: number }> {
  return new Map(
    Array.from(groups, ([key, own]) => [
      key,
      { count: own.length, sum: own.reduce((sum, { probability }) => sum + probability, 0) },
    ]),
  );
}

const unlisted: Features = {
  listLength: 0,
  listMean: none,
  listPrevious: none,
  listNext: none,
  listShare: none,
  listParent: none,
};

function listFeatures(around: Surroundings): Map<Candidate, { entry: ListEntry; features: Features }> {
  const { segmented } = around.rules;
  const headingOf = headingsOfEntries(around);
  const parents = parentsOf(listEntries(segmented));
  const probabilityOf = (entry: ListEntry | undefined): number =>
    entry ? (headingOf.get(entry)?.touched ?? 0) / 2 + (headingOf.get(entry)?.probability ?? 0) / 2 : none;
  const lists = new Set(Array.from(headingOf.keys(), ({ list }) => list));
  const means = new Map(Array.from(lists, (list) => [list, mean(list.map(probabilityOf))]));
  return new Map(
    Array.from(headingOf, ([entry, heading]) => {
      const { list, rank } = entry;
      const { start, end } = extentOf(entry);
      const others = (means.get(list) ?? 0) * list.length - probabilityOf(entry);
      const features = {
        listLength: list.length,
        listMean: list.length > 1 ? others / (list.length - 1) : none,
        listPrevious: probabilityOf(list[rank - 1]),
        listNext: probabilityOf(list[rank + 1]),
        listShare: (end - start) / segmented.layout.bodyEnd,
        listParent: probabilityOf(parents.get(entry)),
      };
      return [heading, { entry, features }];
    }),
  );
}
