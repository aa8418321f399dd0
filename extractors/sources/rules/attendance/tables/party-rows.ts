// Extracts attendees from rows that have a party in the margin and no colon.
//
//   Lab    Anna Holm (mayor), Bo Ek, Carla
//          Dam
//   C      Ida Lund, Dan Friis
import type { AttendanceStatus } from '../../../../../schemas/record.ts';
import type { Block, Line } from '../../../../layout/model.ts';
import { labelOf } from '../../../../parse/people/labels.ts';
import type { Mention } from '../../../../parse/people/mentions.ts';
import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { listParts, type NameSpan } from '../../../../text/names/names.ts';
import type { Span } from '../../../../text/span.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { listMentions } from '../lists/list-mentions.ts';

export interface PartyRows {
  readonly mentions: readonly Mention[];
  readonly spans: readonly Span[];
  /** Blocks that hold nothing else. */
  readonly blocks: ReadonlySet<Block>;
}

/** A printed row, from whichever cells. */
interface Row {
  readonly page: number;
  readonly baseline: number;
  readonly size: number;
  readonly words: Line['words'];
}

/** A party's row with its continuation rows; `span` covers the names. */
interface Group {
  readonly party: string;
  readonly baseline: number;
  readonly left: number;
  readonly gap: number;
  span: Span;
}

/** Given the zone, reads the people of the first such rows above the items, if there are enough. */
export function partyRows(zone: readonly ZoneBlock[], segmented: Segmented, list: number): PartyRows {
  const head = zone.filter(({ item }) => item === null);
  const groups = firstGroups(rowsOf(head));
  const [first, last] = [groups[0], groups.at(-1)];
  if (!first || !last) return none;
  const { layout, lexicon } = segmented;
  const whole = { start: first.span.start, end: last.span.end };
  const text = unbroken(layout.text, whole);
  const people = groups.map(({ span }) => peopleIn(text, span, segmented));
  if (people.some((named) => named.length === 0)) return none;
  const meaning = { id: list, status: statusBefore(first, segmented), of: 'members', office: null } as const;
  const mentions = groups.flatMap(({ party, left, baseline }, i) =>
    (people[i] ?? []).flatMap((person) => {
      const entry = {
        person: { ...person, party: person.party ?? party },
        titles: [],
        left,
        baseline,
        substitute: null,
      };
      return listMentions(entry, meaning, text, lexicon);
    }),
  );
  const from = first.span.start - first.party.length - 2;
  const within = head.filter(({ start, end }) => start >= from && end <= whole.end);
  return { mentions, spans: groups.map(({ span }) => span), blocks: new Set(within.map(({ block }) => block)) };
}

const none: PartyRows = { mentions: [], spans: [], blocks: new Set() };

/** Lines of one baseline are one row. */
function rowsOf(zone: readonly ZoneBlock[]): Row[] {
  const rows: Row[] = [];
  for (const line of zone.flatMap(({ block }) => block.lines)) {
    const { page, baseline, size, words } = line;
    const before = rows.at(-1);
    const isSame = before?.page === page && Math.abs(before.baseline - baseline) < t.sameRowEm * size;
    if (before && isSame) rows[rows.length - 1] = { ...before, words: [...before.words, ...words] };
    else rows.push({ page, baseline, size, words });
  }
  return rows;
}

/** The first run of rows that begin with a party and have their people at one left edge. */
function firstGroups(rows: readonly Row[]): readonly Group[] {
  let run: Group[] = [];
  for (const row of rows) {
    const [first] = row.words;
    const open = run.at(-1);
    const group = groupAt(row);
    const left = first?.word.box[0] ?? 0;
    if (group && open && Math.abs(group.left - open.left) < t.sameLeftPt) run.push(group);
    else if (open && Math.abs(left - open.left) < t.sameLeftPt)
      open.span = { start: open.span.start, end: row.words.at(-1)?.end ?? open.span.end };
    else if (isTable(run)) return run;
    else run = group ? [group] : [];
  }
  return isTable(run) ? run : [];
}

function groupAt({ baseline, size, words }: Row): Group | null {
  const [party, next] = words;
  if (!party || !next || !/^\p{Lu}\p{L}{0,4}$/u.test(party.word.text)) return null;
  const [left] = next.word.box;
  const gap = (left - party.word.box[0] - party.word.box[2]) / size;
  return {
    party: party.word.text,
    baseline,
    left,
    gap,
    span: { start: next.start, end: words.at(-1)?.end ?? next.end },
  };
}

/** Enough distinct parties, most separated from the names by more than a space. */
function isTable(run: readonly Group[]): boolean {
  const apart = run.filter(({ gap }) => gap > t.partyGapEm).length;
  return (
    run.length >= t.minPartyRows && apart > run.length / 2 && new Set(run.map(({ party }) => party)).size === run.length
  );
}

/** Joins the rows into one line, preserving offsets, to rejoin split names. */
function unbroken(text: string, { start, end }: Span): string {
  return text.slice(0, start) + text.slice(start, end).replaceAll(/[\n\t]/gu, ' ') + text.slice(end);
}

/** The people of a row; none where it holds other text. */
function peopleIn(text: string, span: Span, { lexicon }: Segmented): NameSpan[] {
  const parts = listParts(text, span, lexicon);
  return parts.every(({ kind }) => kind === 'person')
    ? parts.flatMap((part) => (part.kind === 'person' ? [part.person] : []))
    : [];
}

/** The status from the label directly above; present by default. */
function statusBefore({ span, party }: Group, { folded, lexicon }: Segmented): AttendanceStatus {
  const above = folded.slice(Math.max(0, span.start - party.length - t.labelCharacters), span.start - party.length - 1);
  const label = labelOf(
    above
      .trimEnd()
      .split(/\n|\.\s/u)
      .at(-1) ?? '',
    lexicon,
    true,
  );
  return label?.kind === 'list' && label.status !== 'same' ? label.status : 'present';
}
