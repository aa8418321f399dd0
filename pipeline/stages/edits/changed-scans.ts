// Keeps hidden what the current records of a scan hide, when OCR reads its pages differently.
// A name that was masked by its spelling, or the words that closed an item, may be misread this time.
import { hash } from 'node:crypto';
import { wordsOnPage } from '#extractors/annotations/anchor.ts';
import { isSameInk } from '#extractors/annotations/scan-places.ts';
import { hull, overlap } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import { closedTextTest, isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ListedMeeting } from '#pipeline/store/records/manifest.ts';
import { documentState, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { addedCorrection, unplacedMask } from './added-corrections.ts';
import { appendOnce } from './append-once.ts';
import type { PlannedMeeting } from './plan.ts';
import { overlaps } from './routing.ts';
import { textTarget } from './targets.ts';
import { withheldSpans } from './withheld-spans.ts';

export interface NewReading {
  /** The pages whose text comes from OCR, by number. */
  readonly scans: ReadonlyMap<number, PageModel>;
  plan(inputs: readonly DocumentInput[]): PlannedMeeting[];
  layoutOf(range: MeetingRange | null): Layout;
  /** Extracts a meeting without storing it. */
  recordOf(meeting: PlannedMeeting, layout: Layout): Promise<MinutesRecord>;
}

interface Earlier {
  readonly record: MinutesRecord;
  readonly text: string;
  readonly range: MeetingRange;
}

const wholeFile: MeetingRange = { from: startOfFile, to: null };

/** `listed` are the meetings of the current records. Appends nothing if their text is the same as before. */
export async function keepHiddenInScans(
  store: Store,
  fileId: string,
  listed: readonly ListedMeeting[],
  reading: NewReading,
): Promise<void> {
  if (reading.scans.size === 0) return;
  const earlier = (await Array.fromAsync(listed, (meeting) => changedRecord(store, meeting, reading))).flat();
  if (earlier.length === 0) return;
  const closing = earlier.filter(({ record }) => closesText(record));
  for (const meeting of reading.plan(await readInputs(store, fileId))) {
    const range = meeting.range ?? wholeFile;
    const own = closing.filter((each) => overlaps(each.range, range));
    if (own.length === 0) continue;
    const layout = reading.layoutOf(meeting.range);
    const now = await reading.recordOf(meeting, layout);
    const changes = own.flatMap((each) => closings(each, now, layout));
    if (changes.length > 0) await appendOnce(store, fileId, addedCorrection(range.from, { changes }));
  }
  for (const one of earlier.filter((each) => hasTurnedMask(each, reading)))
    await appendOnce(store, fileId, addedCorrection(one.range.from, { changes: [unplacedMask('')] }), one.range);
  const masks = earlier.flatMap((each) => maskedLines(each, reading));
  if (masks.length === 0) return;
  const changes: Change[] = [{ op: 'keep-masks', masks }];
  await appendOnce(store, fileId, addedCorrection(null, { changes }));
}

/** The record of a scanned meeting that hides something and whose text has changed. A damaged one was not served. */
async function changedRecord(
  store: Store,
  { id, range }: ListedMeeting,
  { scans, layoutOf }: NewReading,
): Promise<Earlier[]> {
  const { record: ref } = await documentState(store, id);
  const loaded = await orCorruption(readRecord(store, ref));
  if (!ref || !loaded || loaded instanceof Error) return [];
  const { record } = loaded;
  const { pages, textSha256 } = record.extraction;
  if (!pages.some(({ number }) => scans.has(number)) || !(closesText(record) || record.review?.masks?.length))
    return [];
  if (hash('sha256', layoutOf(range).text) === textSha256) return [];
  const text = await orCorruption(readText(store, record, ref.version));
  return [{ record, text: text instanceof Error ? '' : Buffer.from(text).toString(), range: range ?? wholeFile }];
}

const closedFiles = ({ items, attachments }: MinutesRecord): Attachment[] =>
  [...attachments, ...items.flatMap((item) => item.attachments)].filter((file) => file.public === false);

function closesText(record: MinutesRecord): boolean {
  const { closures = [] } = record;
  return closures.length + withheldItems(record, closures).size + closedFiles(record).length > 0;
}

/** Without what is withheld whatever the wording, and without the signatures, which are public in closed text too. */
const byWording = (record: MinutesRecord): MinutesRecord => ({
  ...record,
  supplied: undefined,
  extraction: { ...record.extraction, pages: [] },
  meeting: { ...record.meeting, evidence: {} },
  attendance: [],
});

/** Closes the lines and attachments that the earlier record withheld and the new one would show. */
function closings({ record, range }: Earlier, extracted: MinutesRecord, layout: Layout): Change[] {
  const now = byWording(extracted);
  const { closures = [] } = now;
  if (isClosedDocument(now, closures)) return [];
  const isClosed = closedTextTest(now, closures, withheldItems(now, closures));
  const lines = withheldSpans(byWording(record), range, layout)
    .flatMap((span) => linesIn(layout, span))
    .map(({ words, page }) => ({ ...hull(words), page: pdfPageOf(layout, page) }))
    .filter((line) => !isClosed(line));
  const passages = runsOf(lines, (last, next) => layout.text.slice(last.end, next.start).trim() === '').map(hull);
  const isKept = (span: Span): boolean =>
    closedFiles(now).some(({ evidence }) => evidence.some((each) => overlap(each, span) > 0));
  const files = closedFiles(record)
    .flatMap(({ evidence }) => evidence.slice(0, 1))
    .flatMap(({ page, box }) => {
      const words = wordsOnPage(layout, page).filter((word) => isSameInk(word.box, box));
      const span = hull(words);
      return words.length === 0 || isKept(span) || isClosed({ ...span, page }) ? [] : span;
    });
  return [
    ...passages.map((span): Change => ({ op: 'close', ...textTarget(layout, span) })),
    ...files.map((span): Change => ({ op: 'close', ...textTarget(layout, span), role: 'attachment' })),
  ];
}

/** Boxes refer to the page as it was turned for reading, so they mean other ink if OCR now turns it differently. */
function hasTurnedMask({ record }: Earlier, { scans }: NewReading): boolean {
  const masks = record.review?.masks?.filter(({ correction }) => correction) ?? [];
  const masked = new Set(masks.flatMap(({ evidence = [] }) => evidence.map(({ page }) => page)));
  return record.extraction.pages.some(
    ({ number, rotation }) => masked.has(number) && (scans.get(number)?.rotation ?? rotation) !== rotation,
  );
}

/** A mask does not store all its places: not those of an archive mask, nor those in the other meetings of a volume. */
function maskedLines({ record, text }: Earlier, { scans }: NewReading): Extract<Change, { op: 'keep-masks' }>['masks'] {
  const { masks = [], maskedQuotes = [] } = record.review ?? {};
  if (maskedQuotes.length === 0) return [];
  const transcribed = new Set(
    record.extraction.pages.flatMap(({ number, transcription }) => (transcription ? number : [])),
  );
  return masks.flatMap(({ correction: number, evidence = [] }) => {
    const anchors = evidence
      .filter(({ page }) => scans.has(page) && !transcribed.has(page))
      .map(({ page, box, ...span }) => ({ page, box, last: { page, box }, quote: sliceOf(text, span) }));
    return number && anchors.length > 0 ? { number, anchors } : [];
  });
}
