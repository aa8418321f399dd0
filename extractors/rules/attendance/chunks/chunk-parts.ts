// Splits a list chunk into people, titles, words for none and other text.
//
//   Cllrs Holm, Ek and              two people, and more to come

import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { withoutUnparsed } from '#extractors/languages/names/name-gaps.ts';
import { type ListPart, peopleOf } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { affiliatedIn } from '../lists/affiliations.ts';
import { entriesIn } from '../lists/entries.ts';
import type { Chunk } from './chunks.ts';

/** The list text, and the chunks that need special parsing. */
export interface ListText {
  readonly text: string;
  readonly lexicon: Lexicon;
  /** Chunks of lines "Name, association". */
  readonly affiliated: ReadonlySet<Chunk>;
}

/** The parts of a chunk; a long list with one or two broken words ("Hol m") is still a list. */
export function partsOf({ text, lexicon, affiliated }: ListText, chunk: Chunk): readonly ListPart[] {
  if (chunk.parts) return chunk.parts;
  if (affiliated.has(chunk)) return affiliatedIn(text, chunk, lexicon);
  const parts = withoutUnparsed(text, entriesIn(text, chunk.zone, chunk.value, lexicon));
  const others = parts.flatMap((part) => (part.kind === 'other' ? [sliceOf(text, part.span)] : []));
  const small = others.every((other) => other.split(' ').length <= 2);
  return small && others.length <= peopleOf(parts).length * t.brokenWordShare
    ? parts.filter((part) => part.kind !== 'other')
    : parts;
}

/** Whether the list continues: it ends with a comma or "and". */
export function breaksOff({ text, lexicon }: ListText, chunk: Chunk): boolean {
  const printed = sliceOf(text, chunk.value);
  const last = printed.split(' ').at(-1)?.toLowerCase() ?? '';
  return /[,;&]$/u.test(printed) || lexicon.language.general.and.some((word) => word === last);
}

/** "Councillors Holm, Lund": several people and nothing else, or one with an organisation after the name. */
export function areNames(parser: ListText, chunk: Chunk): boolean {
  const parts = partsOf(parser, chunk);
  const isTitled = peopleOf(parts).some(({ name, titles }) => name.includes(' ') && titles.length > 0);
  return (parts.length > 1 || isTitled || parser.affiliated.has(chunk)) && parts.every(({ kind }) => kind === 'person');
}

/** It begins with a full name, or with a title and a surname. */
export function isNameRow({ parts, zone, value }: Chunk, { layout, lexicon }: Segmented): boolean {
  const [first, second] = parts ?? entriesIn(layout.text, zone, value, lexicon);
  if (first?.kind !== 'person' || (second?.kind === 'other' && second.glued)) return false;
  return first.person.name.includes(' ') || first.person.span.start < first.person.nameSpan.start;
}
