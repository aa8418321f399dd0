// Finds the earlier versions that the public must not get: replaced files, and those of a meeting that a person has closed.
import { isCleared } from '../../../pipeline/public/clearance.ts';
import type { CheckedDocument } from '../../../pipeline/public/protected-store.ts';
import { answerHistory } from '../../../pipeline/store/edits/publication-answers.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { inputsOfVersion } from '../../../pipeline/store/records/versions.ts';
import { keyOf, readProtected } from '../../protection/meeting.ts';
import { type EarlierVersion, followsClosure } from '../earlier.ts';
import { approvalsIn } from './corrections.ts';

/** True if it was public or approved, and a person has taken that back. Waiting for a first approval is no withdrawal. */
export async function isWithdrawn(store: Store, id: string, document: CheckedDocument): Promise<boolean> {
  const { file, answer, version } = document;
  if (answer === 'already-public') return false;
  const history = await answerHistory(store, file);
  const wasPublic = history.includes('already-public') || (answer !== 'by-wording' && history.includes('by-wording'));
  const meeting = inputsOfVersion(version ?? '') ? await readProtected(store, id) : null;
  if (meeting === null) return wasPublic;
  const approvals = approvalsIn(meeting.ownLog);
  return !isCleared(meeting.record) && (wasPublic || approvals.at(-1)?.undone === true);
}

/** `settled` collects the meetings that are known to be open. */
export async function supersededIds(
  store: Store,
  versions: readonly EarlierVersion[],
  documents: Readonly<Record<string, CheckedDocument>>,
  settled: Set<string>,
): Promise<string[]> {
  const ids = versions.flatMap(({ id, isReplaced }) => (isReplaced ? id : []));
  const others = versions.filter((version) => !version.isReplaced && followsClosure(version));
  const isClosed = async ({ successor, isSuccessorRestricted }: EarlierVersion): Promise<boolean> => {
    const [document, key] = [documents[successor], keyOf('open', successor, documents[successor]?.fingerprint)];
    if (isSuccessorRestricted || (document && !settled.has(key) && (await isWithdrawn(store, successor, document))))
      return true;
    settled.add(key);
    return false;
  };
  for (const version of others) if (await isClosed(version)) ids.push(version.id);
  return ids;
}
