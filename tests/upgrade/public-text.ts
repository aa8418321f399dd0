// Compares the public text of a store before and after an upgrade. frozen-store.ts does so for every frozen store.
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { publicView, readPublicView } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { assumeProtected } from '../protected.ts';
import { droppedWords } from './dropped-words.ts';

export interface Meeting {
  readonly record: MinutesRecord;
  readonly text: string;
  /** It is withheld until it is read again, whatever its record would show. */
  readonly isHeld?: boolean;
}

export async function readMeetings(store: Store): Promise<Meeting[]> {
  const checked = await assumeProtected(store);
  return Array.fromAsync(await meetingsIn(store), async ({ ref, ...record }) => ({
    record,
    text: Buffer.from(await readText(store, record, ref.version)).toString(),
    isHeld: (await readPublicView(checked, record, ref.version)).outdated,
  }));
}

const word = /[\p{L}\p{N}]+/gu;
const listWords = (texts: readonly string[]): string[] => texts.join(' ').toLowerCase().match(word) ?? [];
const wordsIn = (texts: readonly string[]): Set<string> => new Set(listWords(texts));
const textsOf = (meetings: readonly Meeting[]): string[] => meetings.map(({ text }) => text);

export const stringsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn);

/** The printed words that the public gets, in the record or as text outside its items. */
function shownWords({ record, text }: Meeting): string[] {
  const view = publicView(record, text);
  const { meeting, attendance, attendanceChanges, items, attachments } = view.record ?? {};
  const facts = stringsIn([meeting, attendance, attendanceChanges, items, attachments]);
  return [...wordsIn([...facts, publicDocumentOf(record, view, text)?.text ?? '']).intersection(wordsIn([text]))];
}

/** The printed words that are masked or closed. */
function hiddenWords({ record, text }: Meeting): string[] {
  const { documentReason, isClosed, maskedText } = restrictionsOf(record, text);
  const masked = maskedText();
  const pageAt = (offset: number): number =>
    record.items.findLast(({ evidence }) => (evidence[0]?.start ?? Infinity) <= offset)?.pageStart ?? 1;
  return [...text.matchAll(word)].flatMap(({ 0: printed, index: start }) => {
    const place = { start, end: start + printed.length, page: pageAt(start) };
    return documentReason !== null || masked[start] === '█' || isClosed(place) ? printed : [];
  });
}

const isServed = ({ isHeld }: Meeting): boolean => !isHeld;

/** `publish` names such a meeting with the reason. It only counts the items that are withheld from another. */
const isNamedAsLeftOut = ({ record, text, isHeld }: Meeting): boolean =>
  isHeld || publicView(record, text).record === null || record.review?.clearance === 'lapsed';

/** It lacks a word of the version whose approval it took over. */
const approvedForOtherWords = ['66fbf58c'];

/** By file, because an upgrade may divide a file into other meetings. Empty if the upgrade was safe. */
export function publicChanges(before: readonly Meeting[], after: readonly Meeting[]): string[] {
  return [...Map.groupBy(before, ({ record }) => record.file.sha256)].flatMap(([id, earlier]) => {
    const later = after.filter(({ record }) => record.file.sha256 === id);
    const shownIn = (meetings: readonly Meeting[]) => wordsIn(meetings.flatMap(shownWords));
    const [was, is] = [shownIn(earlier.filter(isServed)), shownIn(later.filter(isServed))];
    const appeared = wordsIn(earlier.flatMap(hiddenWords)).difference(shownIn(earlier)).intersection(is);
    const named = wordsIn(textsOf(later.filter(isNamedAsLeftOut)));
    // A later release may find a masked name in more places.
    const masked = wordsIn(earlier.flatMap(({ record }) => record.review?.maskedQuotes ?? []));
    const gone = was.difference(is).difference(named).difference(masked);
    const isScan = earlier.some(({ record }) => record.extraction.coverage.ocrPages > 0);
    // OCR may spell a word differently, but it may not leave one out.
    const lost = isScan
      ? gone
          .intersection(wordsIn(textsOf(later)))
          .union(was.intersection(new Set(droppedWords(listWords(textsOf(earlier)), listWords(textsOf(later))))))
      : gone;
    const staysCleared = later.some((meeting) => isCleared(meeting.record) || isNamedAsLeftOut(meeting));
    const keepsText = textsOf(earlier).join() === textsOf(later).join();
    const losesApproval =
      keepsText &&
      earlier.some((each, at) => isCleared(each.record) && later[at]?.record.review?.clearance === 'lapsed');
    return [
      ...(losesApproval && !approvedForOtherWords.includes(id.slice(0, 8))
        ? ['its approval lapses, although its text is the same']
        : []),
      ...(appeared.size > 0 ? [`hidden words appear: ${[...appeared].join(' ')}`] : []),
      ...(lost.size > 0 ? [`public words disappear: ${[...lost].join(' ')}`] : []),
      ...(earlier.some(({ record }) => isCleared(record)) && !staysCleared ? ['its clearance is lost'] : []),
    ].map((change) => `${earlier[0]?.record.file.name}: ${change}`);
  });
}
