// Proposes whose minutes an archive holds: each organization with its bodies and its currency.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { givenByUser } from '#catalogue/tables/meetings.ts';
import { isMeeting } from '#catalogue/tables/views.ts';
import { isAssembly } from '../bodies/name-similarity.ts';
import { byFrequency, mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import { readSignatures, type Signature } from '../signature.ts';
import { answersAbout, type Confirmation, confirmationsIn } from './identities.ts';
import { defaultReason, isPlaceholder, withoutClearBody } from './organizations.ts';
import type { LinkEdit } from './repository.ts';

const files = z.object({
  meetings: z.int().describe('that were held; papers and versions do not count'),
  examples: z.array(z.string()).describe('names of some files'),
});

export const proposal = files.extend({
  id: z.string().describe('its scope, or `-` for the meetings that are linked to nothing'),
  organization: z.string().nullable(),
  named: z.boolean().describe('false if no name identifies it'),
  confirmed: z.boolean(),
  bodies: z
    .array(files.extend({ id: z.string(), name: z.string() }))
    .describe('with the meetings that name them, largest first'),
  unclear: files.describe('the meetings that name no body clearly'),
  body: z.string().nullable().describe('the default for those'),
  currency: z.string().nullable().describe('the default for sums that show none'),
});
export type Proposal = z.infer<typeof proposal>;

export interface Filed extends Signature {
  readonly scope: string;
  readonly fileId: string;
  readonly bodyId: string | null;
  readonly bodyName: string | null;
  readonly reason: string;
  readonly organizationName: string | null;
  readonly isNamed: number;
  /** Not 1 for a paper, a superseded version or a further extract. */
  readonly isMeeting: number | null;
  /** The number of the answer that applies to it. */
  readonly answer: number | null;
}

export function filedMeetings(db: DatabaseSync): Filed[] {
  const rows = rowsOf<Omit<Filed, keyof Signature> & { id: string }>(
    db,
    `SELECT m.id, coalesce(m.scope, '-') AS scope, d.file_id AS fileId, b.id AS bodyId, b.name AS bodyName, z.answer,
        m.body_reason AS reason, ${isMeeting('m')} AS isMeeting,
        iif(b.id IS NULL, m.organization, b.organization) AS organizationName,
        coalesce(m.scope NOT LIKE '-/%', 0) OR b.organization_reason IS '${givenByUser}' AS isNamed
      FROM meetings m JOIN documents d ON d.id = m.id JOIN link_signatures z ON z.meeting = m.id LEFT JOIN bodies b ON b.id = m.body_id`,
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return readSignatures(db).flatMap((signature) => {
    const row = byId.get(signature.id);
    return row ? { ...signature, ...row } : [];
  });
}

/** The latest answer that applies to any of the meetings, with the names that it leaves to earlier ones. */
export function answerFor(meetings: readonly Filed[], edits: readonly LinkEdit[]): Confirmation | undefined {
  const numbers = new Set(meetings.map(({ answer }) => answer));
  const latest = confirmationsIn(edits).findLast(({ number }) => numbers.has(number));
  const given = (field: 'organization' | 'name'): string | undefined =>
    latest && answersAbout(latest, edits).findLast((edit) => edit[field] !== undefined)?.[field];
  return latest && { ...latest, organization: given('organization'), name: given('name') };
}

/** The default body may have been renamed since the answer. */
export function presentName(name: string | undefined, meetings: readonly Filed[]): string | undefined {
  if (name === undefined || meetings.some(({ bodyName }) => bodyName === name)) return name;
  const own = meetings.filter(({ reason, body }) => reason === defaultReason || slug(body ?? '') === slug(name));
  return mostFrequent(
    own.flatMap(({ bodyName }) => bodyName ?? []),
    name,
  );
}

export function isConfirmed(db: DatabaseSync, meeting: string): boolean {
  return db.prepare('SELECT 1 FROM link_signatures WHERE meeting = ? AND answer NOT NULL').get(meeting) !== undefined;
}

const largestFirst = (one: { meetings: number }, other: { meetings: number }): number => other.meetings - one.meetings;

export function listProposals(db: DatabaseSync, edits: readonly LinkEdit[]): Proposal[] {
  const currencies = rowsOf<{ scope: string; currency: string }>(
    db,
    `SELECT coalesce(m.scope, '-') AS scope, a.currency FROM amounts a JOIN decisions x ON x.id = a.decision
      JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting WHERE a.currency NOT NULL GROUP BY 1, 2 ORDER BY count(*), 2`,
  );
  const usualCurrency = new Map(currencies.map(({ scope, currency }) => [scope, currency]));
  return Array.from(
    Map.groupBy(filedMeetings(db), ({ scope }) => scope),
    ([id, meetings]): Proposal => {
      const answer = answerFor(meetings, edits);
      const { bodies, unclear } = bodiesAmong(meetings);
      const names = byFrequency(meetings.flatMap(({ bodyName }) => bodyName ?? []));
      const likeliest = names.find((name) => !isPlaceholder(name) && !isAssembly(name));
      return {
        id,
        ...filesOf(meetings),
        organization: byFrequency(meetings.flatMap(({ organizationName }) => organizationName ?? []))[0] ?? null,
        named: meetings.some(({ isNamed }) => isNamed),
        confirmed: answer !== undefined,
        bodies,
        unclear,
        body: (answer ? presentName(answer.name, meetings) : likeliest) ?? null,
        currency: (answer ? answer.currency : usualCurrency.get(id)) ?? null,
      };
    },
  ).sort(largestFirst);
}

function bodiesAmong(meetings: readonly Filed[]): Pick<Proposal, 'bodies' | 'unclear'> {
  const parts = Array.from(
    Map.groupBy(meetings, ({ bodyId }) => bodyId),
    ([id, own]) => {
      const name = own[0]?.bodyName ?? '';
      const unclear = new Set<Signature>(id === null ? own : withoutClearBody(name, own));
      return {
        body: { id: id ?? '', name, ...filesOf(own.filter((one) => !unclear.has(one))) },
        unclear: own.filter((one) => unclear.has(one)),
      };
    },
  );
  return {
    bodies: parts.flatMap(({ body }) => (body.examples.length > 0 ? body : [])).sort(largestFirst),
    unclear: filesOf(parts.flatMap(({ unclear }) => unclear)),
  };
}

function filesOf(documents: readonly Filed[]): z.infer<typeof files> {
  const held = documents.filter((each) => each.isMeeting === 1);
  const shown = held.length > 0 ? held : documents;
  return {
    meetings: held.length,
    examples: [...new Set([shown[0], shown.at(-1)].flatMap((one) => one?.fileName ?? []))],
  };
}
