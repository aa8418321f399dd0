// Finds the attachments that the minutes list or name, under items or for the whole document.
import type { AttachmentAnnotation, AttachmentEntry } from '#extractors/annotations/annotation.ts';
import { hull, underOf } from '#extractors/annotations/spans.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { enclosuresIn } from '#extractors/outline/sections/enclosure-lines.ts';
import { appendicesOf, attachmentFor } from '#extractors/parse/attachments/appended-pages.ts';
import { ownerOf } from '#extractors/parse/attachments/citations.ts';
import { readLists } from '#extractors/parse/attachments/entry.ts';
import { type List, rowOf } from '#extractors/parse/attachments/rows.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { ruled } from '../ruled.ts';
import { listInColumn } from './column.ts';
import { listsOfItem, listsWithin } from './lists.ts';
import { mentionsIn } from './mentions.ts';

interface Found {
  readonly name: string;
  readonly number: string | null;
  readonly annotation: AttachmentAnnotation;
}

export function attachmentAnnotations(segmented: Segmented): AttachmentAnnotation[] {
  const { items } = segmented;
  const [inTail = [], ...inItems] = listed(segmented, [
    closingLists(segmented),
    ...items.map((item) => listsOf(segmented, item)),
  ]);
  const moved = inItems.flat().filter(({ annotation }) => annotation.entry?.item);
  const lists = withOverview(
    items.map((item, i) =>
      inItems[i]?.length ? inItems[i].filter((each) => !moved.includes(each)) : mentioned(segmented, item),
    ),
    segmented,
  );
  const document = ofDocument([...moved, ...inTail], lists.flat(), segmented);
  // A list at the end tells what an item only points at: "… presented the accounts, appendix 2."
  const owners = document.map(
    ({ number, annotation: { entry } }) =>
      items.find((item) => entry?.item && item.number === entry.item) ?? ownerOf(segmented, number),
  );
  const own = items.map((item, i) => {
    const [found = [], cited] = [lists[i], document.filter((_, k) => owners[k] === item)];
    return cited.length > 0 ? [...found.filter(({ annotation }) => annotation.entry), ...cited] : found;
  });
  return [...own, document.filter((_, k) => !owners[k])].flatMap((list, i) =>
    list.map(({ annotation }) => ({ ...annotation, under: underOf(annotation.start, items[i] ? i : -1, segmented) })),
  );
}

/** "Appendix 4.1  Accounts" above the items belongs to item 4, if that lists nothing itself. */
function withOverview(lists: readonly Found[][], segmented: Segmented): Found[][] {
  const above = listsWithin(segmented, segmented.head).map((list) => ({ ...list, isUnlabelled: true }));
  const overview = listed(segmented, [above]).flat();
  return segmented.items.map(({ number }, i, all) => {
    const own = lists[i] ?? [];
    if (own.length > 0 || overview.length === 0 || all.findIndex((item) => item.number === number) < i) return own;
    return overview.filter((each) => number !== null && each.number?.startsWith(`${number}.`));
  });
}

const itemNumbers = ({ items }: Segmented): Set<string> => new Set(items.flatMap(({ number }) => number ?? []));

const asList = (segmented: Segmented, entries: readonly Span[]): List => ({
  rows: entries.map((entry) => rowOf(segmented.layout.text, entry)),
  isUnlabelled: true,
  items: itemNumbers(segmented),
});

function closingLists(segmented: Segmented): List[] {
  const tail = { start: segmented.tail.start, end: appendicesOf(segmented)[0]?.entry.start ?? segmented.tail.end };
  const labelled = listsWithin(segmented, tail).map((list) => ({ ...list, items: itemNumbers(segmented) }));
  return labelled.length > 0 ? labelled : [asList(segmented, enclosuresIn(segmented, tail))];
}

/** A list at the end may repeat the items with their attachments, so it adds only those that no item lists. */
function ofDocument(closing: readonly Found[], ofItems: readonly Found[], segmented: Segmented): Found[] {
  const { items, layout } = segmented;
  const names = [...items.map(({ title }) => sliceOf(layout.text, title)), ...ofItems.map(({ name }) => name)];
  const known = new Set(names.map((name) => name.toLowerCase()));
  const inLists = new Set(ofItems.flatMap(({ name, annotation }) => (annotation.entry ? name.toLowerCase() : [])));
  const document = closing.filter(
    ({ name, annotation }) => !(annotation.entry?.item ? inLists : known).has(name.toLowerCase()),
  );
  const unlinked = new Set(
    [...ofItems, ...document].filter(({ annotation }) => annotation.rule !== 'attachment-pointer'),
  );
  for (const appendix of appendicesOf(segmented)) {
    const owner = attachmentFor(appendix, [...unlinked]);
    if (owner) unlinked.delete(owner);
    else document.push(...listed(segmented, [[asList(segmented, [appendix.entry])]]).flat());
  }
  return document;
}

/** Where nothing ends the last item, the closing list stands in it, and shows itself by naming other items. */
function listsOf(segmented: Segmented, item: ItemSegment): List[] {
  const [column, below] = [listInColumn(segmented, item), listsOfItem(segmented, item)];
  const lists = column ? [column, ...below.filter(({ isUnlabelled }) => !isUnlabelled)] : below;
  const closing =
    item === segmented.items.at(-1) ? lists.map((list) => ({ ...list, items: itemNumbers(segmented) })) : [];
  const named = readLists(segmented, closing)
    .flat()
    .filter((entry) => entry.item && entry.item !== item.number);
  return named.length > 0 ? closing : lists.filter((list) => !isOverview(segmented, item, list));
}

/** Reads all lists together. Each group has a paper once, although the history of a case repeats it body by body. */
function listed(segmented: Segmented, groups: readonly (readonly List[])[]): Found[][] {
  const entries = readLists(segmented, groups.flat());
  const found = (entry: AttachmentEntry): Found => ({
    name: entry.name.map((part) => sliceOf(segmented.layout.text, part)).join(' '),
    number: entry.number,
    annotation: {
      ...ruled([hull(entry.name)], 'attachment-list', entry.marked ? t.listedWithMarks : t.listed, segmented),
      role: 'attachment',
      entry,
    },
  });
  const keyOf = ({ name, number, annotation: { entry } }: Found): string =>
    [number, name, entry?.reference, entry?.item].join('\t').toLowerCase();
  return groups.map(({ length }) =>
    [...Map.groupBy(entries.splice(0, length).flat().map(found), keyOf).values()].flatMap((same) => same.slice(0, 1)),
  );
}

/** `Bilagsliste` behind the last item: it names other items, with their papers below them once more. */
function isOverview({ items, layout }: Segmented, item: ItemSegment, { rows }: List): boolean {
  const others = items.filter((other) => other !== item).map(({ title }) => sliceOf(layout.text, title));
  const named = others.filter((title) => rows.some((row) => sliceOf(layout.text, row).endsWith(title)));
  return named.length >= t.overviewItems;
}

function mentioned(segmented: Segmented, item: ItemSegment): Found[] {
  const found = mentionsIn(segmented, item).map(({ name, vague }): Found => {
    const [rule, confidence] = vague ? ['attachment-pointer', t.pointed] : ['attachment-sentence', t.named];
    const annotation = { ...ruled([name], rule, confidence, segmented), role: 'attachment' } as const;
    return { name: sliceOf(segmented.layout.text, name), number: null, annotation };
  });
  return [...Map.groupBy(found, ({ name }) => name.toLowerCase()).values()].flatMap((same) => same.slice(0, 1));
}
