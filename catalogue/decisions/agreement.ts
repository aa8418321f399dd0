// Counts how often two members of a body voted alike in divided votes.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { rowsOf } from '../check-up/rows.ts';
import { parseFilter } from '../filter.ts';
import { inOrganization } from '../organizations.ts';
import { bodiesNamed } from '../search/filters.ts';
import { decisionFilters } from './options.ts';
import { isDivided } from './votes.ts';

export const agreementQuery = decisionFilters.pick({ from: true, until: true, organization: true }).extend({
  body: z
    .string()
    .trim()
    .min(1)
    .max(1_000)
    .optional()
    .describe('name or id; default: the body with the most named votes'),
});

/** A larger matrix cannot be read. A shorter period has fewer members. */
const maxMembers = 40;

const votingBody = z.object({
  id: z.string(),
  name: z.string(),
  organization: z.string().nullable(),
  dividedVotes: z.int(),
  namedVotes: z.int().describe('the divided votes that name voters on both sides; only these are compared'),
});

export const agreement = z.object({
  bodies: z.array(votingBody).describe('those with divided votes in the period, by their named votes'),
  body: z.string().nullable().describe('id of the body that the rest is about'),
  members: z.array(z.object({ id: z.string(), name: z.string(), votes: z.int(), against: z.int() })),
  omittedMembers: z.int().describe(`only the ${maxMembers} with the most votes are compared`),
  pairs: z.array(
    z.object({
      one: z.string(),
      other: z.string(),
      votes: z.int().describe('in which both voted for or against'),
      alike: z.int(),
      against: z.int().describe('in which both voted against'),
    }),
  ),
});
export type Agreement = z.infer<typeof agreement>;

type Ballot = Record<'vote' | 'person' | 'name' | 'option', string>;

const dividedVotes = `SELECT v.id, m.body_id AS body, v.reconciliation FROM votes v JOIN items i ON i.id = v.item
  JOIN meetings m ON m.id = i.meeting AND m.preferred
  WHERE m.body_id NOT NULL AND (?1 IS NULL OR m.date >= ?1) AND (?2 IS NULL OR m.date <= ?2) AND ${isDivided}`;

export function agreementOf(db: DatabaseSync, query: z.infer<typeof agreementQuery>): Agreement {
  const { from, to } = parseFilter({ from: query.from, to: query.until });
  const divided = db.prepare(`${dividedVotes} AND ${inOrganization(db, query.organization, 'm.scope')}`).all(from, to);
  const ballots = db.prepare(
    `SELECT vote, person, name, "option" FROM voting_record WHERE vote = ? AND "option" IN ('yes', 'no') AND NOT ambiguous`,
  );
  const byBody = Map.groupBy(divided, ({ body }) => String(body));
  const named = new Map(
    Array.from(byBody, ([body, votes]) => {
      const consistent = votes.filter(({ reconciliation }) => reconciliation !== 'mismatch');
      return [body, consistent.map(({ id }) => ballots.all(String(id)) as Ballot[]).filter(isComparable)];
    }),
  );
  const bodies = rowsOf<{ id: string; name: string; organization: string | null }>(
    db,
    'SELECT id, name, organization FROM bodies ORDER BY id',
  )
    .map((row) => ({
      ...row,
      dividedVotes: byBody.get(row.id)?.length ?? 0,
      namedVotes: named.get(row.id)?.length ?? 0,
    }))
    .filter((row) => row.dividedVotes > 0)
    .sort((one, other) => other.namedVotes - one.namedVotes || other.dividedVotes - one.dividedVotes);
  const body = query.body === undefined ? (bodies[0]?.id ?? null) : onlyBody(db, query.body);
  return { bodies, body, ...compared(named.get(body ?? '') ?? []) };
}

/** Minutes that name only the opponents would make every pair look alike. */
function isComparable(ballots: readonly Ballot[]): boolean {
  const distinct = (key: keyof Ballot): number => new Set(ballots.map((ballot) => ballot[key])).size;
  return distinct('option') === 2 && distinct('person') === ballots.length;
}

function onlyBody(db: DatabaseSync, name: string): string {
  const [only = '', ...others] = bodiesNamed(db, name);
  if (others.length === 0) return only;
  throw new MinutebookError(
    'bad_args',
    `Several bodies match ${JSON.stringify(name)}: ${[only, ...others].join(', ')}.`,
  );
}

function compared(votes: readonly (readonly Ballot[])[]): Omit<Agreement, 'bodies' | 'body'> {
  const all = Array.from(
    Map.groupBy(votes.flat(), ({ person }) => person),
    ([id, cast]) => ({
      id,
      name: cast[0]?.name ?? id,
      votes: cast.length,
      against: cast.filter(({ option }) => option === 'no').length,
      options: new Map(cast.map(({ vote, option }) => [vote, option])),
    }),
  ).sort((one, other) => other.votes - one.votes || (one.id < other.id ? -1 : 1));
  const members = all.slice(0, maxMembers).sort((one, other) => other.against - one.against);
  const pairs = members.flatMap((one, index) =>
    members.slice(index + 1).map((other) => {
      const shared = [...one.options].filter(([vote]) => other.options.has(vote));
      const alike = shared.filter(([vote, option]) => other.options.get(vote) === option);
      const against = alike.filter(([, option]) => option === 'no').length;
      return { one: one.id, other: other.id, votes: shared.length, alike: alike.length, against };
    }),
  );
  return {
    members: members.map(({ options: _, ...member }) => member),
    omittedMembers: all.length - members.length,
    pairs: pairs.filter((pair) => pair.votes > 0),
  };
}
