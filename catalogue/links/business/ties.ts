// Keeps what was found about each sum, so that a change need not compare the sums around it again.
import type { DatabaseSync } from 'node:sqlite';

/** Most sums have none. */
export interface Tie {
  readonly amount: string;
  readonly item: string;
  /** `overruled` is from `overruledGrants`, and `match` from `addRepeats`. */
  readonly kind: 'overruled' | 'match';
  /** The reason why it is overruled, or the `Comparison` as JSON. */
  readonly finding: string;
  /** The other sum. */
  readonly target: string | null;
  readonly target_item: string | null;
}

export interface Ties {
  from(items: Iterable<string>): Tie[];
  /** The items, and all that a chain of ties connects them with. */
  withTied(items: Iterable<string>): Set<string>;
  /** Replaces those from the items, or all. */
  replace(ties: readonly Tie[], items?: Iterable<string>): void;
}

export function tiesIn(db: DatabaseSync, scope: string): Ties {
  const from = db.prepare(
    'SELECT amount, item, kind, finding, target, target_item FROM link_ties WHERE scope = ? AND item = ?',
  );
  const ends = db.prepare(
    `SELECT target_item AS id FROM link_ties WHERE scope = ?1 AND item = ?2 AND +target_item NOT NULL
      UNION SELECT item FROM link_ties INDEXED BY link_ties_target WHERE scope = ?1 AND target_item = ?2`,
  );
  return {
    from: (items) => [...items].flatMap((item) => from.all(scope, item) as unknown as Tie[]),
    withTied(seeds) {
      const items = new Set(seeds);
      for (const item of items) for (const { id } of ends.all(scope, item)) items.add(String(id));
      return items;
    },
    replace(ties, items) {
      const only = items ? [JSON.stringify([...items])] : [];
      db.prepare(
        `DELETE FROM link_ties WHERE scope = ? ${items ? 'AND item IN (SELECT value FROM json_each(?))' : ''}`,
      ).run(scope, ...only);
      const add = db.prepare(
        'INSERT INTO link_ties VALUES (:scope, :item, :amount, :kind, :finding, :target, :target_item)',
      );
      for (const tie of ties) add.run({ scope, ...tie });
    },
  };
}

/** The items at both ends of the ties that only one of the lists has. */
export function changedEnds(before: readonly Tie[], after: readonly Tie[]): string[] {
  const linesOf = (ties: readonly Tie[]): Set<string> =>
    new Set(
      ties.map((tie) => JSON.stringify([tie.item, tie.target_item, tie.amount, tie.kind, tie.finding, tie.target])),
    );
  return [...linesOf(before).symmetricDifference(linesOf(after))].flatMap((line) => {
    const [item, target]: [string, string | null] = JSON.parse(line);
    return [item, target ?? item];
  });
}
