// Selects the attendance zone: the header, the first items, attendance items and elections of officers.

import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { ListPart } from '#extractors/languages/names/names.ts';
import type { Block } from '#extractors/layout/model.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { talliesIn } from '#extractors/parse/votes/ballots.ts';
import { listMatcher, openingOf } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { officesElected } from '../offices/meeting-offices.ts';

/** A paragraph of the zone. An item heading excludes its number. */
export interface ZoneBlock extends Span {
  readonly block: Block;
  readonly item: ItemSegment | null;
  /** Heading of an item (the rest of its line may hold its text). */
  readonly heading: boolean;
  /** In the header, first item or an attendance item. Elsewhere only unambiguous attendance statements count. */
  readonly expected: boolean;
  /** The reading that the pattern of its column gives a cell. */
  readonly parts?: readonly ListPart[] | undefined;
}

const titlesOf = perLexicon(({ language }) => listMatcher(language.attendance.items));

/** Whether an item's title is about attendance. */
export function isAttendanceItem(segmented: Segmented, item: ItemSegment): boolean {
  const title = segmented.folded.slice(item.title.start, item.title.end).trim();
  return openingOf(titlesOf(segmented.lexicon), title) !== null;
}

/** Paragraphs in reading order; contents lists and printed agendas are left out. */
export function attendanceZone(segmented: Segmented): ZoneBlock[] {
  const announced = new Set(segmented.announced);
  const about = new Set(segmented.items.filter((item, i) => i === 0 || isAttendanceItem(segmented, item)));
  const items = segmented.items.filter(
    (item, i) => i < t.openingItems || about.has(item) || officesElected(segmented, item).length > 0,
  );
  const head = {
    start: segmented.head.start,
    end: Math.min(segmented.head.end, segmented.head.start + t.headCharacters),
  };
  // Who is absent from one vote is not absent from the meeting.
  const tallies = items.flatMap(({ body }) =>
    talliesIn(segmented.layout.text, segmented.folded, body, segmented.lexicon),
  );
  return segmented.layout.blocks
    .filter((block) => !tallies.some(({ span }) => span.start <= block.start && block.start < span.end))
    .filter(
      (block, i, all) =>
        !announced.has(block) ||
        isBesideLabel(block, all[i - 1], segmented) ||
        opensWithInitial(block, all[i + 1], segmented),
    )
    .filter((block) => !block.contents)
    .flatMap((block) => placed(block, head, items, about))
    .filter((block) => !isBackground(block));
}

/** The case background is written beforehand, so attendance in it is of another meeting. */
function isBackground({ item, start }: ZoneBlock): boolean {
  const role = item?.sections.find(({ heading, body }) => heading && body.start <= start && start < body.end)?.role;
  return (
    (role === 'background' || role === 'history') &&
    (item?.sections.some((other) => other.role === 'decision') ?? false)
  );
}

/** `Excused:  1 - Bo Ek` looks like an agenda entry, but the number counts people. */
function isBesideLabel({ start }: Block, before: Block | undefined, { layout, folded, lexicon }: Segmented): boolean {
  if (!before || layout.text[start - 1] !== '\t') return false;
  return labelOf(folded.slice(before.start, before.end), lexicon, false)?.kind === 'list';
}

/** So does `Absent:⏎B. Ek`, but the letter is an initial unless the next one of the alphabet follows. */
function opensWithInitial({ start }: Block, next: Block | undefined, { layout: { text } }: Segmented): boolean {
  const [, letter] = /^[:,]\n(\p{Lu})\. \p{Lu}/u.exec(text.slice(Math.max(0, start - 2), start + 4)) ?? [];
  return letter !== undefined && !text.startsWith(`${String.fromCharCode(letter.charCodeAt(0) + 1)}.`, next?.start);
}

function placed(block: Block, head: Span, items: readonly ItemSegment[], about: ReadonlySet<ItemSegment>): ZoneBlock[] {
  if (block.start < head.end && block.start >= head.start)
    return [{ block, start: block.start, end: block.end, item: null, heading: false, expected: true }];
  const item = items.find(
    ({ heading, body }) => block.end > heading.start && block.start < Math.max(body.end, heading.end),
  );
  if (!item) return [];
  const heading = block.start < item.heading.end;
  const start = heading ? Math.max(block.start, item.title.start) : block.start;
  return start < block.end ? [{ block, start, end: block.end, item, heading, expected: about.has(item) }] : [];
}
