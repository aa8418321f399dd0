// Turns a request to merge payees into an edit, and gives the amounts of merged payees one id.
import type { DatabaseSync } from 'node:sqlite';
import { payeeNamed } from '#catalogue/browse/payees.ts';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { digestOf, type LinkEdit, type PayeeEdit } from './repository.ts';

/** Takes ids or names. Throws `bad_args` unless they are several payees. */
export function payeeEditFor(db: DatabaseSync, targets: readonly string[]): PayeeEdit {
  const ids = [...new Set(targets.map((typed) => payeeNamed(db, typed)))];
  if (ids.length < 2) throw new MinutebookError('bad_args', `These are already one payee: ${ids[0]}.`);
  return { subject: 'payee', action: 'merge', targets: ids.map(digestOf) };
}

/** By digest, all the digests that are one payee with it. The one whose name is kept comes first. */
function mergedDigests(edits: readonly LinkEdit[]): Map<string, readonly string[]> {
  const groups = new Map<string, readonly string[]>();
  for (const edit of edits) {
    if (edit.subject !== 'payee') continue;
    const group = [...new Set(edit.targets.flatMap((digest) => groups.get(digest) ?? digest))];
    for (const digest of group) groups.set(digest, group);
  }
  return groups;
}

/** An id is always one that this catalogue prints, so the public one reveals no spelling that is withheld. */
export function writePayees(db: DatabaseSync, edits: readonly LinkEdit[]): void {
  const groups = mergedDigests(edits);
  const pairs = rowsOf<{ printed: string; id: string }>(
    db,
    `SELECT DISTINCT printed_payee_id AS printed, payee_id AS id FROM amounts
      WHERE payee_id > '' ${groups.size > 0 ? '' : 'AND payee_id <> printed_payee_id'}`,
  );
  const idOf = new Map(pairs.map(({ printed }) => [digestOf(printed), printed]));
  const update = db.prepare('UPDATE amounts SET payee_id = ? WHERE payee_id = ? AND printed_payee_id = ?');
  for (const { printed, id } of pairs) {
    const [wanted = printed] = groups.get(digestOf(printed))?.flatMap((digest) => idOf.get(digest) ?? []) ?? [];
    if (wanted !== id) update.run(wanted, id, printed);
  }
}
