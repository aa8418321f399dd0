// Finds doubts about organizations and bodies: a missing or inferred name, and one body under two names.
import type { DatabaseSync } from 'node:sqlite';
import { type Members, membersOf, sharedMembers } from '../links/bodies/members.ts';
import { bodyName, compareBodies, isAssembly, isKindOfMeeting, topicWords } from '../links/bodies/name-similarity.ts';
import { unnamedBody } from '../links/bodies/resolution.ts';
import { fillsGap } from '../links/bodies/runs.ts';
import { mostFrequent } from '../links/frequency.ts';
import { nameForm } from '../links/name-forms.ts';
import { rules } from '../links/rules.ts';
import { memoised } from '../memoised.ts';
import { type Document, documentOf, heldMeetings, rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

interface BodyRow {
  readonly id: string;
  readonly name: string;
  readonly key: string;
  readonly organization: string | null;
  readonly reason: string;
  /** JSON */
  readonly names: string;
}

interface Body extends BodyRow {
  /** In the order of their dates. */
  readonly meetings: readonly (Document & { readonly language: string })[];
  readonly dates: readonly string[];
  readonly surnames: ReadonlySet<string>;
  /** Those of its first or last meetings. */
  membersAt(end: 'first' | 'last'): Members;
}

/** Around a new name, a body keeps this share of its members in so many meetings, or skips at most so many years. */
const renamed = { members: 0.6, meetings: 3, years: 3 } as const;

export function bodyDoubts(db: DatabaseSync): Finding[] {
  return [...Map.groupBy(readBodies(db), ({ key }) => key).values()].flatMap((bodies) => {
    const { named = [], unnamed = [] } = Object.groupBy(bodies, ({ name }) =>
      name === unnamedBody || isKindOfMeeting(name) ? 'unnamed' : 'named',
    );
    return [
      ...organizationDoubts(bodies),
      ...unnamed.map((body) => unnamedDoubt(body, named)),
      ...named.flatMap((one, at) => named.slice(at + 1).flatMap((other) => duplicateDoubts(one, other))),
    ];
  });
}

/** The largest first. */
function readBodies(db: DatabaseSync): Body[] {
  const byBody = <Row>(sql: string): Map<string, Row[]> =>
    Map.groupBy(rowsOf<Row & { body: string }>(db, sql), ({ body }) => body);
  const meetings = byBody<Body['meetings'][number]>(
    `SELECT m.body_id AS body, m.id, d.name, m.date, d.language FROM ${heldMeetings} ORDER BY m.date NULLS LAST, m.id`,
  );
  const members = byBody<{ name: string }>('SELECT body_id AS body, name FROM people WHERE member');
  const listed = db.prepare('SELECT members FROM link_signatures WHERE meeting = ?');
  const membersAt = (id: string): Body['membersAt'] =>
    memoised((end) => {
      const dated = meetings.get(id)?.filter(({ date }) => date !== null) ?? [];
      const near = end === 'first' ? dated.slice(0, renamed.meetings) : dated.slice(-renamed.meetings);
      return membersOf(near.flatMap((meeting) => String(listed.get(meeting.id)?.members ?? '').match(/[^,]+/g) ?? []));
    });
  return rowsOf<BodyRow>(
    db,
    'SELECT id, name, names, organization_key AS key, organization, organization_reason AS reason FROM bodies ORDER BY id',
  )
    .map((row) => ({
      ...row,
      meetings: meetings.get(row.id) ?? [],
      dates: meetings.get(row.id)?.flatMap(({ date }) => date ?? []) ?? [],
      membersAt: membersAt(row.id),
      surnames: new Set(members.get(row.id)?.flatMap(({ name }) => nameForm(name)?.family ?? [])),
    }))
    .filter((body) => body.meetings.length > 0)
    .sort((one, other) => other.meetings.length - one.meetings.length);
}

const exampleOf = ({ meetings }: Body): Document[] => meetings.slice(0, 1).map(documentOf);

function organizationDoubts(bodies: readonly Body[]): Finding[] {
  const doubtful = bodies.filter(({ organization, reason }) => organization === null || reason.startsWith('inferred'));
  const [largest] = doubtful;
  if (largest === undefined) return [];
  const { organization } = largest;
  const suggestions = [...new Set(bodies.flatMap((body) => body.organization ?? []))];
  return [
    {
      kind: organization === null ? 'unknown-organization' : 'inferred-organization',
      key: largest.key,
      meetings: doubtful.reduce((sum, { meetings }) => sum + meetings.length, 0),
      body: largest.name,
      names: organization === null ? [] : [organization],
      subjects: doubtful.map(({ id }) => id),
      documents: exampleOf(largest),
      action: 'name',
      suggestions,
    },
  ];
}

function unnamedDoubt(body: Body, named: readonly Body[]): Finding {
  const printed: string[] = JSON.parse(body.names);
  return {
    kind: 'unnamed-body',
    meetings: body.meetings.length,
    names: [body.name],
    subjects: [body.id],
    documents: exampleOf(body),
    action: 'name',
    suggestions: [
      ...new Set([
        ...printed.filter((name) => name !== unnamedBody && !isKindOfMeeting(name)).slice(0, rules.series),
        ...named.filter(({ surnames }) => !surnames.isDisjointFrom(body.surnames)).map(({ name }) => name),
      ]),
    ],
  };
}

function duplicateDoubts(larger: Body, smaller: Body): Finding[] {
  // The minutes of an assembly often list only the board.
  const areAlike = isAssembly(larger.name) === isAssembly(smaller.name);
  const isSimilar = areAlike && hasSimilarName(larger, smaller);
  const isOne = isSimilar || (areAlike && (keepsMembers(larger, smaller) || mayBeOdd(larger, smaller)));
  if (!isOne && !keepsMonth(larger, smaller)) return [];
  if (!new Set(larger.dates).isDisjointFrom(new Set(smaller.dates))) return [];
  return [
    {
      kind: 'duplicate-body',
      meetings: smaller.meetings.length,
      names: [larger.name, smaller.name],
      subjects: [larger.id, smaller.id],
      documents: [larger, smaller].flatMap(exampleOf),
      action: 'merge',
      ...(!isSimilar && { reason: 'only their members or dates suggest it' }),
    },
  ];
}

/** "Board" and "Library Board" are two bodies if both meet regularly over the same period, or have other members. */
function hasSimilarName(larger: Body, smaller: Body): boolean {
  const wordsOf = ({ name, organization }: Body): readonly string[] => bodyName(name, organization);
  const similarity = compareBodies(wordsOf(larger), wordsOf(smaller), larger.meetings[0]?.language ?? 'und');
  if (similarity !== 'shortened') return similarity === 'variant';
  const sharesMembers = 2 * smaller.surnames.intersection(larger.surnames).size >= smaller.surnames.size;
  return sharesMembers && (smaller.meetings.length < renamed.meetings || areConsecutive(larger, smaller));
}

/** They have the same members, and either one topic, or the smaller met once when the larger was due. */
function mayBeOdd(larger: Body, smaller: Body): boolean {
  const topicOf = ({ name, organization }: Body): string => topicWords(bodyName(name, organization)).join();
  const [date, second] = smaller.dates;
  const fits = topicOf(larger) !== '' && topicOf(larger) === topicOf(smaller);
  if (!fits && !(date && !second && fillsGap(date, larger.dates))) return false;
  const shared = smaller.surnames.intersection(larger.surnames).size;
  return shared >= rules.sharedMembers && shared >= rules.samePart * smaller.surnames.size;
}

function keepsMembers(larger: Body, smaller: Body): boolean {
  if (larger.meetings.length < renamed.meetings || smaller.dates.length < 2) return false;
  if (!areConsecutive(larger, smaller)) return false;
  const [earlier, later] = endsBefore(larger, smaller) ? [larger, smaller] : [smaller, larger];
  const [before, after] = [earlier.membersAt('last'), later.membersAt('first')];
  const { count } = sharedMembers(before, after);
  return count > 1 && count >= renamed.members * Math.max(before.keys.size, after.keys.size);
}

/** Together they meet once a year, and mostly in one month. */
function keepsMonth(one: Body, other: Body): boolean {
  if (!areConsecutive(one, other)) return false;
  const [earlier, later] = endsBefore(one, other) ? [one, other] : [other, one];
  const dates = [...new Set([...earlier.dates, ...later.dates])];
  const yearOf = (date = ''): number => Number(date.slice(0, 4));
  const month = mostFrequent(
    dates.map((date) => date.slice(5, 7)),
    '',
  );
  return (
    dates.length >= renamed.meetings &&
    new Set(dates.map((date) => yearOf(date))).size === dates.length &&
    yearOf(later.dates[0]) - yearOf(earlier.dates.at(-1)) <= renamed.years &&
    [one, other].every((body) => 2 * body.dates.filter((date) => date.slice(5, 7) === month).length > body.dates.length)
  );
}

const endsBefore = (first: Body, second: Body): boolean => (first.dates.at(-1) ?? '9') < (second.dates[0] ?? '');

const areConsecutive = (one: Body, other: Body): boolean => endsBefore(one, other) || endsBefore(other, one);
