// Gives each meeting the masks and closures of its other versions, and masks the other spellings of a masked name.
// The version that counts also takes over the corrections, approval, metadata and restriction of the earlier ones.
// It also withholds the files of closed attachments, and masks in an original what its PDF blacks out.
// They are saved as corrections, so they outlive the version that they came from, and a person can undo each.

import { positionOf } from '#pipeline/jobs/review/corrections/changes.ts';
import type { Archive } from '#pipeline/jobs/review/corrections/save.ts';
import { readCorrections, withLayout } from '#pipeline/jobs/review/corrections/state.ts';
import { historyFault } from '#pipeline/public/history.ts';
import type { CheckedDocument, Hold } from '#pipeline/public/protected-store.ts';
import { addedCorrection, carriedCorrection } from '#pipeline/stages/edits/added-corrections.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { survivingText } from '#pipeline/store/records/quarantine.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import type { ReadCatalogue } from '../database.ts';
import { readFilings } from '../links/bodies/public.ts';
import { isNamedDraft } from '../links/papers/names.ts';
import { readPaperLinks } from '../links/papers/writing.ts';
import { textOrNull } from '../links/values.ts';
import { memoised } from '../memoised.ts';
import { readMeetingParts } from '../versions/extract-files.ts';
import { currentLists, doubtedVersions, earlierVersions, isOutOfUse, unorderedVersions } from '../versions/lists.ts';
import { holdReturned } from '../versions/removed.ts';
import { changeVersions, idsIn } from '../versions/repository.ts';
import { arrivalOf, storedVersionsIn } from '../versions/tables.ts';
import { carriedCorrections } from '../versions/taking-over/corrections.ts';
import { restrictionHolds, takeOverMetadata, takeOverWithdrawal } from '../versions/taking-over/files.ts';
import { partingsIn, takeBack } from '../versions/taking-over/parting.ts';
import { changesFor } from './changes.ts';
import { withGivenNames } from './given-names.ts';
import { hasInherited, hidesText, keyOf, logIn, type Meeting, type Protection, readProtected } from './meeting.ts';
import { neededIn, neededInPublic, sourceIds } from './needed.ts';
import { extractsSql, pairsSql, relations } from './pairs.ts';
import { minutesOfAgendas } from './papers/agendas.ts';
import { possiblePapers } from './papers/closed.ts';
import { payeeSpellings } from './payees.ts';
import { inheritedRedactions, readRedacted } from './redactions/masks.ts';
import { relatedFiles } from './related-files.ts';
import { readSharedParts } from './shared-parts.ts';
import { nameMasks, spellingsIn } from './spellings.ts';
import { withStanding } from './standing.ts';
import { takenDownIds } from './taken-down.ts';
import { possibleVersions } from './unreadable.ts';
import { addVolumeKeys } from './volumes.ts';

export interface Inheritance {
  readonly id: string;
  readonly name: string;
  readonly added: readonly Protection[];
  /** The public would get words that its approval does not cover. */
  readonly hasLapsed?: boolean;
  /** What its file has taken over from that of an earlier version. */
  readonly ofFile?: 'metadata' | 'restriction' | 'withdrawal' | 'removal';
  /** It has lost what it had taken over from another meeting. */
  readonly isParted?: boolean;
}

const documentsSql = `SELECT id, file_id AS file, version, fingerprint, path, cleared, publication_answer AS answer,
    ${arrivalOf('documents')} AS arrival
  FROM documents JOIN document_inputs ON document = id`;

/** `documents` are as the catalogue had them. `settled` collects the work that need not be done again. */
export async function inheritProtection(
  archive: Archive,
  read: ReadCatalogue,
  settled: Set<string>,
): Promise<{ documents: Record<string, CheckedDocument>; inheritances: Inheritance[] }> {
  const { store } = archive;
  const masks = await nameMasks(store, read);
  const ofPayees = await payeeSpellings(store, read, masks);
  const documents: Record<string, CheckedDocument> = {};
  const names = new Map<string, string>();
  const { work, versions, predecessors, lists, seen, partings } = await read((db) => {
    const versions = earlierVersions(db);
    const successors = new Map(versions.map(({ id, successor }) => [id, successor]));
    const lists = currentLists(db, versions);
    const former = new Map(lists.map(idsIn).map((ids) => [ids.at(-1), ids.slice(0, -1).sort()]));
    const earlier = Map.groupBy(versions, ({ successor }) => successor);
    const predecessors = Map.groupBy(
      [...versions.filter(({ cameFirst }) => cameFirst), ...doubtedVersions(db)],
      ({ successor }) => successor,
    );
    const filings = readFilings(db);
    const links = readPaperLinks(db);
    const parts = readMeetingParts(db);
    const shared = readSharedParts(db);
    for (const { id, file, version, fingerprint, path, cleared, answer, arrival } of db.prepare(documentsSql).all()) {
      const row = { file: String(file), version: textOrNull(version), fingerprint: String(fingerprint) };
      names.set(String(id), String(path));
      const document = {
        ...row,
        arrival: String(arrival),
        successor: successors.get(String(id)),
        formerIds: former.get(String(id)),
        filing: filings.get(String(id)),
        links: links.get(String(id)),
        part: parts.get(String(id)),
        sharedParts: shared.get(String(file)),
        ...(isNamedDraft(String(path)) && { isNamedDraft: true }),
      };
      documents[String(id)] = withStanding(document, answer, !!cleared);
    }
    const pairs = Map.groupBy(db.prepare(pairsSql).all(), ({ id }) => String(id));
    const extracts = db.prepare(extractsSql);
    const extractEntries = memoised((id) =>
      extracts.all(id).map((row) => [id, { item: textOrNull(row.extract_of), isOpen: row.is_open === 1 }] as const),
    );
    const spellings = Map.groupBy([...withGivenNames(db, spellingsIn(db, masks)), ...ofPayees], ({ id }) => id);
    const { closed, redacted } = relatedFiles(db);
    const agendas = minutesOfAgendas(db);
    const hasInputs = ({ id }: { id: string }): boolean =>
      inputsOfVersion(documents[id]?.version ?? '') !== null || !!documents[id]?.fingerprint.includes('unsettled');
    const work = Array.from(
      new Set([pairs, spellings, closed, redacted, agendas].flatMap((each) => [...each.keys()])),
      (id) => {
        const others = pairs.get(id) ?? [];
        const ids = (kind: number): string[] =>
          others.flatMap((row) => (row.relation === kind ? String(row.source) : []));
        const [listings, copies] = [closed.get(id) ?? [], redacted.get(id) ?? []];
        const sources = {
          versions: ids(relations.version),
          rivals: ids(relations.rival),
          siblings: ids(relations.sibling),
          extracts: Object.fromEntries(
            [id, ...others.map(({ source }) => String(source))].flatMap((each) => extractEntries(each)),
          ),
          minutes: agendas.get(id) ?? [],
          spellings: spellings.get(id) ?? [],
          listings,
          copies,
          earlier: (earlier.get(id) ?? []).filter(hasInputs).map((each) => each.id),
          predecessors: (predecessors.get(id) ?? []).filter(hasInputs),
        };
        const states = sourceIds(sources).map((source) => documents[source]?.fingerprint);
        return { id, sources, key: keyOf(id, documents[id], states, sources) };
      },
    );
    const partings = partingsIn(db, successors).filter(hasInputs);
    return { work, versions, predecessors, lists, partings, seen: keyOf(storedVersionsIn(db).lists) };
  });
  const inheritances: Inheritance[] = [];
  for (const parting of partings) {
    const { id } = parting;
    const before = (predecessors.get(id) ?? []).flatMap((each) => (each.isReplaced ? each.id : []));
    const key = keyOf(parting, ...[id, ...before].map((each) => documents[each]));
    if (!settled.has(key) && (await takeBack(store, parting, before).catch(ignoreReadOnly)) === true) {
      await rebuildIfPossible(archive, id);
      inheritances.push({ id, name: names.get(id) ?? id, added: [], isParted: true });
    }
    settled.add(key);
  }
  // Until all is taken back, the stored lists must show who has parted.
  if (inheritances.length > 0) return { documents, inheritances };
  // A person may have changed a list since the catalogue took it in.
  await changeVersions(store, (stored) => (keyOf(stored.lists) === seen ? { ...stored, lists } : stored)).catch(
    ignoreReadOnly,
  );
  const withhold = (id: string, hold: Hold, from: readonly string[]): void => {
    const document = documents[id];
    const files = from.flatMap((source) => documents[source]?.file ?? []);
    if (document) documents[id] = { ...document, hold, sources: [...(document.sources ?? []), ...files] };
  };
  for (const id of await holdReturned(store, read, settled)) {
    await rebuildIfPossible(archive, id);
    inheritances.push({ id, name: names.get(id) ?? id, added: [], ofFile: 'removal' });
  }
  // Every approved extract has inputs, and a meeting may have a hundred extracts.
  const hides = memoised((id) => hidesText(store, documents[id]?.file ?? id));
  for (const { id, sources: all, key } of work.filter((each) => !settled.has(each.key))) {
    const hiding = await Array.fromAsync(all.siblings, hides);
    const sources = { ...all, siblings: all.siblings.filter((_, at) => hiding[at]) };
    const ids = sourceIds(sources);
    const [target, ...others] = await Array.fromAsync([id, ...ids], (each) => readProtected(store, each));
    if (!target || others.some((other) => other === null || other.isPending)) {
      withhold(id, !target || others.includes(null) ? 'damaged' : 'outdated', ids);
      continue;
    }
    const intact = others.filter((other) => other !== null);
    const copies = intact.filter(({ record }) => sources.copies.includes(record.id));
    const redacted = await Array.fromAsync(copies, (copy) => readRedacted(store, copy, target, copies));
    if (redacted.includes(null)) {
      withhold(id, 'damaged', sources.copies);
      continue;
    }
    const among = (wanted: string): Meeting[] => intact.filter(({ record }) => record.id === wanted);
    const before = sources.predecessors.flatMap((each) => among(each.id).map((meeting) => ({ ...each, meeting })));
    const supplied = await takeOverMetadata(store, target, before);
    if (supplied) {
      await rebuildIfPossible(archive, id);
      const ofFile = supplied.restricted ? 'restriction' : 'metadata';
      inheritances.push({ id, name: target.record.file.name, added: [], ofFile });
      continue;
    }
    const isAlreadyPublic = documents[id]?.answer === 'already-public';
    const missing = async (stored: Meeting): Promise<Protection[]> => {
      const masks = redacted.flatMap((each) => each ?? []).flatMap((copy) => inheritedRedactions(copy, stored));
      const needed = isAlreadyPublic
        ? await neededInPublic(store, stored, intact, sources)
        : neededIn(stored, intact, sources);
      const carried = await carriedCorrections(store, stored, sources.earlier.flatMap(among));
      return [...needed, ...masks, ...restrictionHolds(stored, before), ...carried].filter(
        (each) => !hasInherited(stored.ownLog, each),
      );
    };
    if ((await missing(target)).length > 0) {
      const inheritance = await inherit(archive, target, missing);
      inheritances.push(isAlreadyPublic ? { ...inheritance, hasLapsed: false } : inheritance);
    }
    settled.add(key);
  }
  for (const [id, own] of predecessors) {
    const sources = own.flatMap((each) =>
      documents[each.id] ? [[each.id, documents[each.id] as CheckedDocument] as const] : [],
    );
    const [target, key] = [documents[id], keyOf('withdrawal', documents[id], sources)];
    if (target && !settled.has(key) && (await takeOverWithdrawal(store, target, sources)))
      inheritances.push({ id, name: names.get(id) ?? id, added: [], ofFile: 'withdrawal' });
    settled.add(key);
  }
  for (const [id, { version, fingerprint, answer, formerIds = [] }] of Object.entries(documents)) {
    if (!(fingerprint === '' || fingerprint.includes('unsettled'))) continue;
    const meeting = await readProtected(store, id);
    if (meeting === null || meeting.isPending) {
      const text = await survivingText(store, id);
      const papers = await read((db) => possiblePapers(db, id, text));
      for (const paper of papers) withhold(paper, meeting ? 'outdated' : 'damaged', [id]);
    }
    const { fileId: file, history, allRecords, damage } = await documentState(store, id);
    const fault = meeting && version ? await historyFault(store, meeting.record, version) : damage[0] && 'damaged';
    if (version !== null && fault) withhold(id, fault, []);
    // Its first record may have arrived meanwhile. Nothing can have been hidden in a file that was never read.
    if (version !== null || (meeting && !(await hides(id))) || history.checksums.size + allRecords.length < 1) continue;
    documents[id] = { file, version, fingerprint, answer };
    const possible = await possibleVersions(store, read, id, await hidesText(store, file));
    const others = [...new Set([...formerIds, ...possible])].filter((other) => documents[other]?.file !== file);
    for (const other of others) withhold(other, 'damaged', [id]);
    withhold(id, 'damaged', others);
  }
  for (const id of await takenDownIds(store, documents))
    if (documents[id]) documents[id] = { ...documents[id], isTakenDown: true, awaits: 'approval' };
  for (const { id } of versions.filter(isOutOfUse))
    if (documents[id]) documents[id] = { ...documents[id], hold: 'superseded', awaits: undefined };
  for (const { id } of await read(unorderedVersions))
    if (documents[id]) documents[id] = { ...documents[id], hold: 'superseded', awaits: undefined, isUnordered: true };
  addVolumeKeys(documents);
  return { documents, inheritances };
}

/** A record that cannot be made again lacks a stored input, which withholds it. */
const rebuildIfPossible = ({ rebuilder }: Archive, id: string): Promise<void> =>
  rebuilder.rebuild(id).catch((error: unknown) => {
    if (!(error instanceof MinutebookError) || error.row.retry === 'backoff') throw error;
  });

async function inherit(
  archive: Archive,
  target: Meeting,
  missing: (meeting: Meeting) => Promise<Protection[]>,
): Promise<Inheritance> {
  const { id, file } = target.record;
  const { store } = archive;
  // The record of an earlier release may have another text than its pages have now.
  await rebuildIfPossible(archive, id);
  const current = (await readProtected(store, id)) ?? target;
  const { state, range, document } = await readCorrections(store, id);
  const pages = await withLayout(store, state).catch(() => null);
  if (state.record.extraction.textSha256 !== current.record.extraction.textSha256)
    throw new MinutebookError('conflict', `Document ${id} has just changed. Try again.`);
  const added: Protection[] = [];
  for (const protection of await missing(current)) {
    const { inherited, carried } = protection;
    const at = (carried && pages && positionOf(pages, carried.changes, range)) ?? range?.from ?? null;
    const input = carried
      ? carriedCorrection(at, { ...carried, inherited })
      : addedCorrection(at, { changes: changesFor(protection, pages), inherited });
    const appended = await appendInput(store, document.fileId, (inputs) =>
      hasInherited(logIn(range, inputs), protection) ? null : input,
    );
    if (appended) added.push(protection);
  }
  await rebuildIfPossible(archive, document.fileId);
  const hasLapsed = (await readProtected(store, id))?.record.review?.clearance === 'lapsed';
  return { id, name: file.name, added, hasLapsed };
}
