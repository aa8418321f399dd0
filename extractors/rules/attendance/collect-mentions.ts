// Runs all attendance rules and collects their mentions of people.

import { sameRow } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Mention, Statements } from '#extractors/parse/people/mentions.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Chunk, chunksOf, isBareLabel } from './chunks/chunks.ts';
import { inReadingOrder } from './chunks/reading-order.ts';
import { columnByColumn } from './chunks/side-by-side.ts';
import { attendanceZone, type ZoneBlock } from './chunks/zone.ts';
import { linesOf } from './lists/entries.ts';
import { withGroups } from './lists/groups.ts';
import { listedPeople } from './lists/lists.ts';
import { withOfficeRows } from './lists/office-rows.ts';
import { withRowPatterns } from './lists/row-patterns.ts';
import { officeHolders } from './offices/office-holders.ts';
import { isAside, isReplacedForPart, missesOneItem } from './people/roll.ts';
import { statedPeople } from './sentences/statements.ts';
import { mentionOf, substitutedPeople } from './sentences/substitutions.ts';
import { checkedPeople } from './tables/checkboxes.ts';
import { withColumns } from './tables/columns.ts';
import { gridPeople, withReadings } from './tables/grids.ts';

export interface Gathering {
  readonly mentions: readonly Mention[];
  /** Spans of the zone that were searched for sentences. */
  readonly passages: readonly ZoneBlock[];
  readonly spans: readonly Span[];
  readonly notPeople: readonly Span[];
}

/** Widely spaced ids keep the lists of different rules distinct. */
const firstListOf = {
  lists: 0,
  sentences: 1e9,
  substitutions: 2e9,
  offices: 3e9,
  grids: 8e9,
  boxes: 9e9,
} as const;

/** Runs every rule. */
export function gather(segmented: Segmented, zone = attendanceZone(segmented)): Gathering {
  const boxes = checkedPeople(zone, segmented, firstListOf.boxes);
  const unboxed = zone.filter(({ block }) => !boxes.blocks.has(block));
  const printed = inReadingOrder(unboxed).flatMap((block) => chunksOf(block, segmented));
  const read = withColumns(columnByColumn(withRowPatterns(printed, segmented), segmented), segmented);
  const grids = gridPeople(withReadings(unboxed, read), segmented, firstListOf.grids);
  const ungridded = read.filter(({ zone: { block } }) => !grids.blocks.has(block));
  const chunks = withGroups(withOfficeRows(ungridded, segmented), segmented);
  const passages = chunks.map(passageOf);
  const stated = statedPeople(passages, segmented, firstListOf.sentences);
  const listed = listsOutside(stated.spans, chunks, segmented);
  const swapped = substitutedPeople(passages, segmented, firstListOf.substitutions);
  const reported = [boxes, grids, listed, stated];
  const all = reported.flatMap(({ mentions }) => mentions);
  const asides = new Set(all.filter((mention) => isAside(mention, all, segmented)));
  const lists = all
    .filter((mention) => !asides.has(mention))
    .map((mention): Mention => (missesOneItem(mention, segmented) ? { ...mention, status: 'partial' } : mention));
  const substitutions = [
    ...lists.flatMap(({ substituteFor }) =>
      substituteFor ? [mentionOf(substituteFor, null, firstListOf.substitutions)] : [],
    ),
    ...swapped.mentions.filter((mention) => !isListed(mention, lists)),
  ].map(
    (each): Mention =>
      !each.substituteFor && isReplacedForPart(each, lists, segmented) ? { ...each, status: 'partial' } : each,
  );
  const spans = [...reported, swapped].flatMap((rule) => rule.spans);
  return {
    passages,
    notPeople: [
      ...notPeopleIn(printed, read),
      ...grids.spans,
      ...chunks.flatMap(({ governed, labelSpan }) => (governed && labelSpan) || []),
      ...[...asides].map(({ person }) => person.span),
      ...lists.flatMap((mention) => aroundName(mention, segmented.layout.text)),
    ],
    mentions: [...lists, ...substitutions, ...officeHolders(passages, segmented, firstListOf.offices)],
    spans: spans.sort((a, b) => a.start - b.start),
  };
}

/** Labels, the line or cell after a label such as "Copy to:", and what the pattern of a list or column does not read as a person. */
function notPeopleIn(printed: readonly Chunk[], read: readonly Chunk[]): Span[] {
  const kept = new Set(read.map(({ zone }) => zone));
  return [
    ...printed.filter(({ zone }) => !kept.has(zone)).map(({ value }) => value),
    ...read.flatMap((chunk, i) => {
      const { label, labelSpan, value, parts } = chunk;
      const next = read[i + 1];
      const own =
        isBareLabel(chunk) && next && !next.label && sameRow(chunk.zone.block, next.zone.block) ? next : chunk;
      if (label?.kind === 'stop') return label.isUnknown ? [] : linesOf(own.zone.block.lines, own.value).slice(0, 1);
      return [...(labelSpan ? [labelSpan] : []), ...(parts ? [value] : [])];
    }),
  ];
}

/** Up to its first remark or bracket: a substitute, or someone after a missing comma, may follow. */
function aroundName({ person: { titles, span, nameSpan, remarks } }: Mention, text: string): Span[] {
  const bracket = nameSpan.end + text.slice(nameSpan.end, span.end).search(/\(|$/u);
  return [...titles, { start: nameSpan.end, end: Math.min(bracket, ...remarks.map(({ start }) => start)) }];
}

/** Lists, excluding text already matched as sentences. */
function listsOutside(reported: readonly Span[], chunks: readonly Chunk[], segmented: Segmented): Statements {
  const open = chunks.flatMap((chunk) => {
    const { value } = chunk;
    const first = reported.find((span) => span.start >= value.start && span.start < value.end)?.start;
    if (first === undefined) return [chunk];
    return first <= value.start + 2 ? [] : [{ ...chunk, value: { start: value.start, end: first }, parts: undefined }];
  });
  return listedPeople(open, segmented, firstListOf.lists);
}

/** A chunk's value as a span of its paragraph, so that sentences do not cross labels. */
function passageOf({ zone, value }: Chunk): ZoneBlock {
  return { ...zone, start: value.start, end: value.end };
}

/** A substitute given in a remark after a listed name is not read again from the sentence. */
function isListed({ person, substituteFor }: Mention, lists: readonly Mention[]): boolean {
  const absent = substituteFor ?? person;
  return lists.some((list) => list.substituteFor?.nameSpan.start === absent.nameSpan.start);
}
