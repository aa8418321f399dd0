// Says what one document of a meeting must have of another's text. An extract has only one item of the whole minutes.
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { Item } from '#schemas/record.ts';
import type { Meeting } from './meeting.ts';

export interface Extract {
  /** Its item in the whole minutes, as in `meetings.extract_of`. */
  readonly item: string | null;
  /** Some version of the whole minutes has that item, and does not close it. */
  readonly isOpen: boolean;
}

/** By the id of each extract among the documents. */
export type Extracts = Readonly<Record<string, Extract>>;

/** How a target stands to the source that it inherits from. */
export interface Relation {
  /** True if the target should have this text of the source. What is hidden there must then be found. */
  expects(span: Span): boolean;
  /** The items of the target that are known to be this item of the source. */
  counterpartsOf(item: Item): readonly Item[];
  /** The source is an extract, and the target is the whole minutes or another extract of that item. */
  readonly isFromExtract: boolean;
  /** The source is the whole minutes, and the target this extract. */
  readonly toExtract?: Extract;
}

export const spanOf = ({ evidence, sections }: Item): Span =>
  hull([...evidence.slice(0, 1), ...sections.flatMap((section) => section.evidence)]);

const topItems = ({ record }: Meeting): Item[] => record.items.filter(({ level }) => level === 1);

/** Each top item, followed by its sub-items. */
export function branchesOf({ record }: Meeting): Item[][] {
  const branches: Item[][] = [];
  for (const item of record.items) {
    if (item.level === 1 || branches.length === 0) branches.push([]);
    branches.at(-1)?.push(item);
  }
  return branches;
}

export function relationOf(source: Meeting, target: Meeting, isVersion: boolean, extracts: Extracts): Relation {
  const [from, to] = [extracts[source.record.id], extracts[target.record.id]];
  const plain: Relation = { expects: () => isVersion, counterpartsOf: () => [], isFromExtract: false };
  if (from && (to ? from.item !== null && from.item === to.item : mayBeMinutes(target, from))) {
    const own = to ? topItems(target) : itemsInMinutes(target, source, from.item, isVersion);
    return { ...plain, counterpartsOf: ({ level }) => (level === 1 ? own : []), isFromExtract: true };
  }
  if (from || !to || !mayBeMinutes(source, to)) return plain;
  const own = itemsInMinutes(source, target, to.item, isVersion);
  if (own.length === 0) return { ...plain, toExtract: to };
  const [inside = [], outside = []] = [true, false].map((isOwn) =>
    branchesOf(source).flatMap((branch) => (branch.some((item) => own.includes(item)) === isOwn ? branch : [])),
  );
  const isIn = (items: readonly Item[], { start }: Span): boolean =>
    items.map(spanOf).some((span) => span.start <= start && start < span.end);
  // An extract that lists the attendees repeats the heading of the minutes too.
  const hasHeading = target.record.attendance.length > 0;
  return {
    expects: (span) => isVersion && (hasHeading ? !isIn(outside, span) : isIn(inside, span)),
    counterpartsOf: (item) => (own.includes(item) ? topItems(target) : []),
    isFromExtract: false,
    toExtract: to,
  };
}

/** The catalogue may take for minutes what was read as a paper. */
const mayBeMinutes = ({ record }: Meeting, { item }: Extract): boolean =>
  item?.startsWith(record.id) === true || !isPaperKind(record.documentKind);

/** The catalogue links an extract to the preferred minutes. In their other versions, the title must show the item. */
function itemsInMinutes(minutes: Meeting, extract: Meeting, linked: string | null, isVersion: boolean): Item[] {
  if (linked?.startsWith(minutes.record.id))
    return topItems(minutes).filter(({ id }) => linked === `${minutes.record.id}.${id}`);
  const [own] = topItems(extract);
  const namesakes = topItems(minutes).filter(({ title }) => isVersion && own && textKey(title) === textKey(own.title));
  return namesakes.filter(({ number }) => namesakes.length === 1 || number === own?.number);
}
