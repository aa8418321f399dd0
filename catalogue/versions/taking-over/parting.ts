// Takes back what a document has taken over from another that is no version of its meeting any more. What was hidden stays so.
import type { DatabaseSync } from 'node:sqlite';
import { type Meeting, readProtected } from '#catalogue/protection/meeting.ts';
import { isCarried, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { isTakenBack, takingBack } from '#pipeline/stages/edits/added-corrections.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { haveOneBusiness } from '../judge.ts';
import { versionFinder } from '../reading.ts';
import { idsIn } from '../repository.ts';
import { storedVersionsIn } from '../tables.ts';
import { takeBackMetadata } from './files.ts';

export interface Parting {
  readonly id: string;
  /** Its former versions. */
  readonly others: readonly string[];
  /** Those of them with other business, whose hidden text it cannot have in other words. */
  readonly unrelated: readonly string[];
}

/** Of the documents that a person has told apart, or that were in one stored list. `successors` has the earlier versions. */
export function partingsIn(db: DatabaseSync, successors: ReadonlyMap<string, string>): Parting[] {
  const { lists, apart } = storedVersionsIn(db);
  const hasRow = db.prepare('SELECT 1 FROM meetings WHERE id = ?');
  const lastOf = (id: string): string => successors.get(id) ?? id;
  const pairs = [...lists.map(idsIn), ...apart].flatMap((ids) =>
    ids.flatMap((id) =>
      ids.flatMap((other) =>
        lastOf(id) !== lastOf(other) && hasRow.get(id) && hasRow.get(other) ? { id, other } : [],
      ),
    ),
  );
  const versionOf = versionFinder(db);
  return Array.from(
    Map.groupBy(pairs, ({ id }) => id),
    ([id, own]) => {
      const others = [...new Set(own.map(({ other }) => other))];
      const unrelated = others.filter((other) => !haveOneBusiness(versionOf(id), versionOf(other)));
      return { id, others, unrelated };
    },
  );
}

/** `predecessors` are the ids of the files that it still replaces. True if anything was taken back. */
export async function takeBack(
  store: Store,
  { id, others, unrelated }: Parting,
  predecessors: readonly string[],
): Promise<boolean> {
  const target = await readProtected(store, id);
  if (target === null) return false;
  const at = target.range?.from ?? null;
  let isChanged = !target.record.file.part && (await takeBackMetadata(store, id, others, predecessors));
  for (const entry of target.ownLog) {
    // A person may have put it in force again.
    if (entry.undone || target.log.some((later) => isTakenBack(entry, later))) continue;
    const isHold = entry.inherited?.key.includes('-unplaced@');
    if (!isHold && !isCarried(entry)) continue;
    if (!(isHold ? unrelated : others).includes(await originOf(store, entry))) continue;
    await appendInput(store, target.record.file.sha256, () => takingBack(at, entry.number));
    isChanged = true;
  }
  return isChanged;
}

/** A correction is handed on from version to version. This is the first of them that is still stored. */
async function originOf(store: Store, { inherited }: LoggedCorrection): Promise<string> {
  const seen: string[] = [];
  for (let id = inherited?.document; id !== undefined && !seen.includes(id);) {
    const source: Meeting | null = await readProtected(store, id);
    if (source !== null) seen.push(id);
    id = source?.log.find((entry) => entry.inherited?.key === inherited?.key)?.inherited?.document;
  }
  return seen.at(-1) ?? '';
}
