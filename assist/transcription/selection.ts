// Chooses the pages of a stored file whose images a model is to read, and those that must not leave the machine.

import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { markedPlaces } from '#pipeline/public/markers.ts';
import { readJudgedPages } from '#pipeline/public/meeting-pages.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import {
  entriesOf,
  isEmpty,
  isTranscription,
  readTranscribedPage,
} from '#pipeline/readers/formats/transcriptions/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import {
  type DocumentState,
  meetingsOf,
  readFailure,
  readRecord,
  readText,
} from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export type PageChoice = 'unreadable' | 'all';

export interface SelectedPage {
  readonly page: PageModel;
  /** The hash of its empty transcription, if it has one. */
  readonly over: string | null;
  readonly isConfidential: boolean;
  /** It is never sent, because a transcription would not say which words are under the marker. */
  readonly hasMarker: boolean;
}

interface VersionedRecord {
  readonly record: MinutesRecord;
  readonly version: string;
}

/** OCR reads a worn typescript with a confidence of about 0.9, and scraps of handwriting with up to 0.75. */
const readableConfidence = 0.8;

const scans: ReadonlySet<PageModel['layerFinding']> = new Set(['no-text', 'little-text', 'poor-layer']);

/** Reads only the records of a file that has nothing to send. */
export async function selectPages(
  store: Store,
  file: DocumentState,
  choice: PageChoice,
  only?: ReadonlySet<string>,
): Promise<SelectedPage[]> {
  const meetings = file.record ? await meetingsOf(store, file, baseVersion(file.record.version)) : [];
  const [wanted, poor, marked] = [new Set<number>(), new Set<number>(), new Set<number>()];
  const records: VersionedRecord[] = [];
  let hasAllRecords = meetings.length > 0;
  for (const meeting of meetings) {
    const record = (await readRecord(store, meeting.record))?.record;
    if (record === undefined || meeting.record === null) hasAllRecords = false;
    else {
      if (only?.has(meeting.id) ?? true) for (const number of candidatesIn(record, choice)) wanted.add(number);
      records.push({ record, version: meeting.record.version });
      for (const number of record.extraction.coverage.poorPages ?? []) poor.add(number);
      for (const { page } of markedPlaces(record).flatMap(({ evidence = [] }) => evidence)) marked.add(page);
    }
  }
  if (file.record ? wanted.size === 0 : !(await failedInOcr(store, file))) return [];

  const closed = await confidentialPages(store, records);
  const inputs = await readInputs(store, file.id);
  // A correction that no record shows yet may close or mask anything.
  const isUnknown = (!hasAllRecords || file.pending !== null) && inputs.some(({ kind }) => kind === 'correction');
  const isRestricted = isUnknown || suppliedBy(metadataIn(inputs)).restricted === true;
  const entries = new Map(entriesOf(inputs.findLast(isTranscription)).map((entry) => [entry.page, entry]));
  const selected: SelectedPage[] = [];
  for (const page of await readJudgedPages(store, file)) {
    const isScan = scans.has(page.layerFinding) || poor.has(page.number);
    if (!isScan || (file.record && !wanted.has(page.number))) continue;
    const entry = entries.get(page.number);
    if (entry && (entry.machine || !isEmpty(await readTranscribedPage(store, file.id, entry)))) continue;
    selected.push({
      page,
      over: entry?.content ?? null,
      isConfidential: isRestricted || closed.has(page.number),
      hasMarker: marked.has(page.number),
    });
  }
  return selected;
}

async function failedInOcr(store: Store, { failure }: DocumentState): Promise<boolean> {
  return (await readFailure(store, failure))?.stage === 'recognise';
}

/** Reviewed text is not replaced. A page without OCR is a candidate only if the record complains about it. */
function candidatesIn(
  { extraction: { pages, coverage }, issues, review }: MinutesRecord,
  choice: PageChoice,
): number[] {
  return pages
    .filter(({ number, transcription, ocrConfidence }, index) => {
      if (transcription) return false;
      if (coverage.handwrittenPages?.includes(number)) return true;
      if (coverage.poorPages?.includes(number)) return review?.status !== 'reviewed';
      const problems = issues.filter(
        ({ path, severity, dismissed }) => path === `/extraction/pages/${index}` && (severity !== 'info' || dismissed),
      );
      if (ocrConfidence === null) return problems.some(({ code }) => code !== 'HIDDEN_TEXT');
      if (review?.status === 'reviewed') return false;
      const isPoor = ocrConfidence < readableConfidence || problems.some(({ code }) => code === 'OCR_LOW_CONFIDENCE');
      return isPoor || choice === 'all';
    })
    .map(({ number }) => number);
}

/** An image cannot be filtered, so anything that is withheld keeps all pages of its meeting back. */
async function confidentialPages(store: Store, meetings: readonly VersionedRecord[]): Promise<Set<number>> {
  const pages = new Set<number>();
  for (const { record, version } of meetings) {
    const text = await orCorruption(readText(store, record, version));
    if (restrictionsOf(record, text instanceof Error ? null : Buffer.from(text).toString()).hidesText())
      for (const { number } of record.extraction.pages) pages.add(number);
  }
  return pages;
}
