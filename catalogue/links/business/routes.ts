// Finds the bodies that an item passes its matter to, and those that hold a joint meeting.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import { pending, sqlList } from '#catalogue/outcomes.ts';
import { bodyKey } from '../item-references.ts';
import { textOrNull } from '../values.ts';
import type { Route } from './items.ts';
import { noteMeetings } from './tables.ts';

/** One spelling of a body. */
export interface BodyName {
  readonly scope: string;
  readonly id: string;
  readonly name: string;
}

export const readBodyNames = (db: DatabaseSync): BodyName[] =>
  db
    .prepare('SELECT b.scope, b.id, n.value AS name FROM bodies b JOIN json_each(b.names) n ORDER BY 2, 3')
    .all() as unknown as BodyName[];

/** The pending items of the meetings `m` that meet a condition. */
const pendingSql = (condition: string): string =>
  `SELECT i.id, m.id AS meeting, d.language, min(x.outcome = 'postponed') AS postponed,
      concat_ws(' ', group_concat(x.text, ' ' ORDER BY x.position) FILTER (WHERE x.outcome <> 'postponed'),
        (SELECT group_concat(body, ' ' ORDER BY position) FROM referrals WHERE item = i.id)) AS name
    FROM meetings m CROSS JOIN documents d ON d.id = m.id CROSS JOIN items i ON i.meeting = m.id
    CROSS JOIN decisions x ON x.item = i.id WHERE ${condition} AND +x.outcome IN ${sqlList(pending)} GROUP BY i.id`;

const headingSql = (condition: string): string =>
  `SELECT m.id AS meeting, m.body_id, m.classification IS 'joint' AS joint, d.language,
      concat_ws(' ', m.body, iif(m.classification = 'joint', m.title, NULL)) AS name
    FROM meetings m JOIN documents d ON d.id = m.id WHERE ${condition} AND +m.preferred ORDER BY +m.id`;

export interface RouteReader {
  /** By the id of each pending item of a document. */
  routesIn(scope: string, document: string, ownBody: string | null): Map<unknown, Route>;
  /** Undefined unless the meeting is joint. One that is not marked so must name two bodies beside its own. */
  jointBodies(scope: string, meetingKey: string): (string | null)[] | undefined;
}

export function routeReader(db: DatabaseSync): RouteReader {
  const names = Map.groupBy(readBodyNames(db), ({ scope }) => scope);
  const finderOf = memoised((scope) => bodyFinder(names.get(scope) ?? []));
  const items = db.prepare(pendingSql('m.id = ?'));
  const headings = db.prepare(headingSql('m.meeting_key = ? AND +m.scope = ?'));
  return {
    routesIn: (scope, document, ownBody) =>
      new Map(
        items.all(document).map(({ id, postponed, name, language }) => {
          const bodies = finderOf(scope)(String(name), String(language)).filter((each) => each !== ownBody);
          return [id, { isPostponed: postponed === 1, bodies, wording: String(name) }];
        }),
      ),
    jointBodies: (scope, meetingKey) =>
      headings
        .all(meetingKey, scope)
        .flatMap(({ body_id, joint, language, name }) => {
          const bodies = new Set([textOrNull(body_id), ...finderOf(scope)(String(name), String(language))]);
          return joint || bodies.size > 2 ? [[...bodies]] : [];
        })
        .at(-1),
  };
}

/** Notes the meetings that print a name which a body has gained or lost since `before`. */
export function noteRenamed(db: DatabaseSync, before: readonly BodyName[]): void {
  const linesOf = (names: readonly BodyName[]): Set<string> => new Set(names.map((name) => JSON.stringify(name)));
  const changed = Array.from(
    linesOf(before).symmetricDifference(linesOf(readBodyNames(db))),
    (line): BodyName => JSON.parse(line),
  );
  const note = db.prepare(
    noteMeetings('SELECT id FROM meetings WHERE meeting_key = (SELECT meeting_key FROM meetings WHERE id = ?)'),
  );
  const unnoted = 'm.scope = ? AND m.id NOT IN (SELECT meeting FROM link_changes)';
  for (const [scope, names] of Map.groupBy(changed, (name) => name.scope)) {
    const bodiesIn = bodyFinder(names);
    for (const sql of [headingSql(unnoted), pendingSql(unnoted)])
      for (const { meeting = null, name, language } of db.prepare(sql).all(scope))
        if (bodiesIn(String(name), String(language)).length > 0) note.run(meeting);
  }
}

/** Returns a search for the bodies that a text names. */
function bodyFinder(names: readonly BodyName[]): (text: string, language: string) => readonly string[] {
  const keysIn = memoised((language) => names.map(({ id, name }) => ({ id, key: bodyKey(name, language).split(' ') })));
  const keyOf = memoised((language) => memoised((word) => bodyKey(word, language)));
  const finderFor = memoised((language) =>
    memoised((text) => {
      const words = new Set(text.split(/\s/).map(keyOf(language)).join(' ').split(' '));
      const named = keysIn(language).filter(({ key }) => key[0] && key.every((word) => words.has(word)));
      return [...new Set(named.map(({ id }) => id))];
    }),
  );
  return (text, language) => (text === '' ? [] : finderFor(language)(text));
}
