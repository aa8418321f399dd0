// Turns the request to read a page from its image into changes. Masks and closures pass to the new words in their places.

import { layOut } from '#extractors/layout/lay-out.ts';
import { previewPages } from '#pipeline/public/meeting-pages.ts';
import { textLayerOf } from '#pipeline/public/text-layer.ts';
import { overlaps } from '#pipeline/readers/formats/transcriptions/regions.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { printedCorrectionVersion } from '#schemas/edits/correction.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { LineChange } from '#schemas/edits/line-change.ts';
import type { Box } from '#schemas/pages.ts';
import { inputOf, type KeyedWord, keptMasks, type LineInput, wordsOf } from './lines.ts';

/** Runs OCR, whose result the store keeps. Throws `bad_args` if that cannot improve the page. */
export async function pictureInput(
  store: Store,
  source: LaidOutRecord,
  range: MeetingRange | null,
  number: number,
): Promise<LineInput> {
  const { layout, record } = source;
  const refusal = (reason: string): MinutebookError =>
    new MinutebookError('bad_args', `Page ${number} cannot be read from its picture: ${reason}.`);
  const page = layout.pdfPages.find((each) => each.number === number);
  const areas = textLayerOf(layout, range).index.pages.find((each) => each.number === number);
  if (!page || !areas) throw refusal('this meeting has no such page');
  if (page.textSource === 'ocr') throw refusal('its text comes from there already. Correct its lines instead');
  if (page.transcription || layout.info.typeset) throw refusal('its text was supplied. Correct its lines instead');
  // The masks and closures of the other meeting are not known here.
  if (areas.before.length + areas.after.length > 0)
    throw refusal('another meeting shares it. Correct its lines instead');
  const box: Box = [0, 0, page.width, page.height];
  const change: LineChange = { op: 'line', picture: true, page: number, box, before: '', text: '', masks: [] };
  const data = { formatVersion: printedCorrectionVersion, author: '', time: '', changes: [change] };
  const next = layOut(await previewPages(store, record.id, range, { kind: 'correction', at: null, data }));
  const [old, now] = [wordsOf(layout), wordsOf(next)];
  const [before = [], after = []] = [old, now].map((words) => words.filter((word) => word.page === number));
  if (!next.pdfPages.some((each) => each.number === number && each.isReread) || after.length === 0)
    throw refusal('OCR found no upright text. Correct its lines instead');
  const under = new Map(
    after.map((word) => [word, before.filter((one) => overlaps(one.box, word.box) || overlaps(word.box, one.box))]),
  );
  // The hidden layer of a scan may not line up with its image. There a mask must find its words again, or it withholds the meeting.
  const visibleUnder = (word?: KeyedWord): KeyedWord[] =>
    (word && under.get(word)?.filter((one) => !one.word.hidden)) ?? [];
  const masks = keptMasks(source, next, before, after, (i) => visibleUnder(after[i]));
  // A word in a place that was empty belongs to the text before it.
  let key = '';
  const keyed = now.map((word) => {
    key = word.page === number ? (under.get(word)?.[0]?.key ?? key) : word.key;
    return { ...word, key };
  });
  const start = (before[0] ?? old.find((word) => word.page > number) ?? old.at(-1))?.start ?? 0;
  return inputOf(source, { ...change, masks }, start, next, keyed);
}
