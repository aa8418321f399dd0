// Recovers the words that a clearance or review of a release before 0.6.0 was given on, from the records of that time.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { blackOut } from '#extractors/privacy/masks/black-out.ts';
import { addedWords, wordsIn } from '#extractors/text/word-changes.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { allManifests } from '#pipeline/store/records/history.ts';
import { type ListedMeeting, readMeetings } from '#pipeline/store/records/manifest.ts';
import { documentState, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { baseVersion, inputsOfVersion, isNewer } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { SeenPage } from '#schemas/edits/clearance.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import { overlaps } from '../edits/routing.ts';

/** The first release whose clearances list their words. */
const firstListing = '0.6.0';

const lacksWords = (change: Change): change is Extract<Change, { op: 'clear' | 'review' }> =>
  (change.op === 'clear' || (change.op === 'review' && change.clear !== false)) && change.seen === undefined;

/** Completes a meeting's inputs in memory. Nothing is stored, and nothing is read unless one of them needs it. */
export async function withSeenWords(
  store: Store,
  fileId: string,
  inputs: readonly DocumentInput[],
): Promise<DocumentInput[]> {
  const completed = new Map<number, unknown>();
  for (const { number, undone, ...data } of correctionLog(inputs)) {
    const change = data.changes.find(lacksWords);
    const seen = change && !undone ? await seenAt(store, fileId, number, change) : null;
    if (seen) completed.set(number, { ...data, changes: [{ ...change, seen }] });
  }
  return inputs.map((input) => ({ ...input, data: completed.get(input.number) ?? input.data }));
}

/** If several extractions have that input as their last, the author saw one of them, so only their common words count. */
async function seenAt(store: Store, fileId: string, number: number, range: MeetingRange): Promise<SeenPage[] | null> {
  const since = (await allManifests(store, fileId)).filter(([, { revision }]) => revision >= number);
  const released = since.filter(([base]) => isNewer(firstListing, base));
  const manifests = released.length > 0 ? released : since;
  const first = manifests.filter(([, { revision }]) => revision === manifests[0]?.[1].revision);
  const [words, ...others] = await Array.fromAsync(first, async ([base, { key }]) => {
    const meetings = await orCorruption(readMeetings(store, key));
    const own = meetings instanceof Error ? [] : meetings.filter((each) => overlaps(each.range ?? range, range));
    return wordsIn((await Array.fromAsync(own, (meeting) => unmaskedText(store, base, meeting))).join('\n'));
  });
  if (words === undefined) return null;
  const unshared = new Set(others.flatMap((other) => addedWords(other.map(keyOf), words)));
  const common = words.filter((word) => !unshared.has(word));
  return [{ page: null, words: common.map(keyOf).join(' ') }];
}

const keyOf = ({ key }: { readonly key: string }): string => key;

/** Empty if the record or its text is damaged, so that the clearance lapses. */
async function unmaskedText(store: Store, base: string, { id, digest }: ListedMeeting): Promise<string> {
  const { allRecords } = await documentState(store, id);
  const ref = allRecords.find(({ version }) => baseVersion(version) === base && inputsOfVersion(version) === digest);
  const loaded = await orCorruption(readRecord(store, ref ?? null));
  if (!ref || !loaded || loaded instanceof Error) return '';
  const text = await orCorruption(readText(store, loaded.record, ref.version));
  return text instanceof Error ? '' : blackOut(Buffer.from(text).toString(), loaded.record.review?.masks ?? []);
}
