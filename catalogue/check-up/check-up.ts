// Ranks the doubts about a catalogue by the meetings that they affect.

import type { DatabaseSync } from 'node:sqlite';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ReadCatalogue } from '../database.ts';
import { findOffer } from '../look-alikes/offers.ts';
import { organizationTest } from '../organizations.ts';
import { portable } from '../portable.ts';
import { dismissalTest, doubtId, idFinder, replacedBy } from './doubt-ids.ts';
import { countsOf, readFindings } from './findings.ts';
import { doubtsOfOrganization } from './organization.ts';
import { findPayeeDoubts } from './payees.ts';
import type { CheckUp, Doubt, Finding } from './schema.ts';
import { questionOf, withSimilarFolded } from './similar.ts';

/** Doubts that are listed, in all and of one kind. The next ones appear as these are settled. */
const listed = { total: 6, ofKind: 2, recurring: 3, payees: 3 } as const;

/** The check-up with what only the store knows: dismissals, and the look-alikes of earlier corrections. */
export async function checkUpOfStore(
  store: Store,
  read: ReadCatalogue,
  all = false,
  organization?: string,
): Promise<CheckUp> {
  const { length } = (await findOffer(store, read)).lookAlikes;
  return { ...(await doubtsOfStore(store, read, all, organization)), ...(length > 0 && { lookAlikes: length }) };
}

/** Without the look-alikes, whose search takes longer with every correction. */
export async function doubtsOfStore(
  store: Store,
  read: ReadCatalogue,
  all = false,
  organization?: string,
): Promise<CheckUp> {
  return read(portable(checkUpOf, await readDismissals(store), all, organization));
}

/** With `all`, it lists every doubt, also the dismissed ones. */
export function checkUpOf(
  db: DatabaseSync,
  dismissed: ReadonlySet<string>,
  all = false,
  organization?: string,
): CheckUp {
  const { counts, recurring } = readFindings(db);
  const isOwn = organizationTest(db, organization);
  const found = withSimilarFolded(findDoubts(db, dismissed, organization).filter((doubt) => all || !doubt.dismissed));
  const leading = new Set(
    [...Map.groupBy(found, ({ kind }) => kind).values()].flatMap((same) => same.slice(0, listed.ofKind)),
  );
  const first = found.filter((doubt) => leading.has(doubt) || doubt.kind === 'missing-meeting');
  // A wrong kind, a copy or a missing file affects only one meeting, but loses or invents all of it.
  const isAlwaysListed = (doubt: Doubt): boolean =>
    isOfKind(doubt) || ['same-day', 'missing-meeting'].includes(doubt.kind);
  const widest: Doubt[] = first.filter((doubt) => !isOfKind(doubt)).slice(0, listed.total);
  const doubts = all ? found : first.filter((doubt) => isAlwaysListed(doubt) || widest.includes(doubt));
  const payees = findPayeeDoubts(db, dismissed, organization).filter((doubt) => all || !doubt.dismissed);
  return {
    ...(organization === undefined ? counts : countsOf(db, organization)),
    ...(payees.length > 0 && { payeeDoubts: payees.slice(0, all ? undefined : listed.payees) }),
    doubts,
    recurringDoubts: recurring
      .filter(({ id, document }) => isOwn(document) && (all || !dismissed.has(id)))
      .slice(0, all ? undefined : listed.recurring)
      .map((doubt) => (dismissed.has(doubt.id) ? { ...doubt, dismissed: true as const } : doubt)),
    moreDoubts: found.length - doubts.length,
  };
}

/** All that are not dismissed, with each of the similar ones. */
export const openDoubts = (db: DatabaseSync, dismissed: ReadonlySet<string>): Doubt[] =>
  findDoubts(db, dismissed).filter((doubt) => !doubt.dismissed);

const isOfKind = (doubt: Doubt): boolean => doubt.action === 'kind' || doubt.kind === 'enclosed-minutes';

/** Throws `bad_args` if there is none. */
export function findDoubt(db: DatabaseSync, id: string): Doubt {
  const found = findDoubts(db).find((doubt) => doubt.id === id);
  if (found !== undefined) return found;
  if (isRecurringDoubt(db, id))
    throw new MinutebookError(
      'bad_args',
      'To settle this doubt, accept or correct its example, and then its look-alikes.',
    );
  throw new MinutebookError('bad_args', 'No doubt has this id. It may be settled already; run the check-up again.');
}

/** The ids to store for a dismissal: the doubt's own, and `withSimilar` those that ask the same about other meetings. */
export function idsToDismiss(db: DatabaseSync, id: string, withSimilar = false, allWordings = false): string[] {
  if (isRecurringDoubt(db, id)) return allWordings ? readFindings(db).recurring.map((doubt) => doubt.id) : [id];
  if (allWordings)
    throw new MinutebookError('bad_args', 'To dismiss all doubts about wording, give the id of one of them.');
  if (findPayeeDoubts(db).some((doubt) => doubt.id === id)) return [id];
  const question = questionOf(findDoubt(db, id));
  return withSimilar ? findDoubts(db).flatMap((doubt) => (questionOf(doubt) === question ? doubt.id : [])) : [id];
}

/** All ids under which these doubts may have been dismissed. */
export function dismissalsOf(db: DatabaseSync, ids: readonly string[]): string[] {
  const wanted = new Set(ids);
  const findings = readFindings(db).doubts.filter((finding) => wanted.has(doubtId(finding)));
  return [...new Set([...ids, ...[...findings, ...findings.flatMap(replacedBy)].flatMap(idFinder(db))])];
}

const isRecurringDoubt = (db: DatabaseSync, id: string): boolean =>
  readFindings(db).recurring.some((doubt) => doubt.id === id);

function findDoubts(db: DatabaseSync, dismissed: ReadonlySet<string> = new Set(), organization?: string): Doubt[] {
  const isDismissed = dismissalTest(db, dismissed);
  const doubts = readFindings(db)
    .doubts.map((finding) => doubtOf(finding, isDismissed(finding)))
    .sort((one, other) => other.meetings - one.meetings);
  return doubtsOfOrganization(db, doubts, organization);
}

function doubtOf(finding: Finding, dismissed: boolean): Doubt {
  const { key: _key, replaces: _replaces, kind, meetings, ...fields } = finding;
  const empty = { body: null, names: [], dates: [], reason: null, subjects: [], documents: [], suggestions: [] };
  return { id: doubtId(finding), kind, meetings, ...empty, ...fields, dismissed } as Doubt;
}
