// Turns the edit of a line into changes, which also keep masked and closed text from the public.

import { hull, overlap } from '#extractors/annotations/spans.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import { displayedBox, pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { enclosing, type Layout, type PlacedWord } from '#extractors/layout/model.ts';
import { positionAt } from '#extractors/meetings/position.ts';
import { volumeOf } from '#extractors/meetings/volume.ts';
import { closedTextTest, isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { runsOf } from '#pipeline/public/pdf/windows.ts';
import {
  alignWords,
  transcribedWords,
  withLineText,
  writtenWords,
} from '#pipeline/readers/formats/transcriptions/line-words.ts';
import { tokensOf } from '#pipeline/readers/formats/transcriptions/sandboxed/lines.ts';
import { findLine } from '#pipeline/stages/corrected-lines.ts';
import { keepingHidden, withLineNumbers } from '#pipeline/stages/edits/printed-lines.ts';
import { recordFacts } from '#pipeline/stages/edits/record-facts.ts';
import { anchorsOf, type LaidOutRecord, textTarget } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Change, type Edit, lineCorrectionVersion, printedCorrectionVersion } from '#schemas/edits/correction.ts';
import type { NewInput } from '#schemas/edits/input.ts';
import type { LineChange } from '#schemas/edits/line-change.ts';
import type { Box, PageModel, Word } from '#schemas/pages.ts';
import { redactedText } from '#schemas/redacted-text.ts';
import { selectedSpan } from './selection.ts';

export type LineInput = NewInput & { readonly data: object };
/** `key` is the same before and after a correction: that of its numbered line, or else of its place. */
export type KeyedWord = PlacedWord & { readonly page: number; readonly box: Box; readonly key: string };

const invalid = (message: string): MinutebookError => new MinutebookError('bad_args', message);

function numbered({ record, layout }: LaidOutRecord): LaidOutRecord {
  return { record, layout: layOut({ info: layout.info, pages: layout.pdfPages.map(withLineNumbers) }) };
}

/** Throws `bad_args` unless the selection is in one line. */
export function correctedLine(read: LaidOutRecord, { selection, text }: Extract<Edit, { op: 'line' }>): LineInput {
  const source = numbered(read);
  const span = selectedSpan(source.layout, selection);
  const [first, ...others] = wordsOf(source.layout).filter((word) => overlap(word, span) > 0);
  const page = source.layout.pdfPages.find(({ number }) => number === first?.page);
  const line = page && transcribedWords(page).get(first?.word.line ?? -1);
  if (!line)
    throw invalid('This text is not part of the transcription of its page. Correct the values of its facts instead.');
  if (others.some(({ key }) => key !== first?.key)) throw invalid('Select words of one line only.');
  return lineInput(source, page, line, tokensOf(text).join(' '));
}

/** A new correction that restores the text, because later masks and closures may depend on the corrected one. */
export function restoredLine(read: LaidOutRecord, change: LineChange): LineInput {
  const source = numbered(read);
  const page = source.layout.pdfPages.find(({ number }) => number === change.page);
  const line = page && findLine(page, { ...change, before: change.text });
  if (!line) throw invalid('The line has been changed again since. Correct it instead.');
  return lineInput(source, page, line, change.before);
}

function lineInput(source: LaidOutRecord, page: PageModel, line: readonly Word[], text: string): LineInput {
  const { layout } = source;
  const before = writtenWords(page, line).join(' ');
  if (text === before) throw invalid('The line has this text already.');
  if (text.includes(redactedText) || before.includes(redactedText))
    throw invalid('A redaction can only be changed in the imported file. To hide text, mask it.');
  const pages = layout.pdfPages.map((each) =>
    each === page ? keepingHidden(page, withLineText(page, line, text, 1)) : each,
  );
  const next = layOut({ info: layout.info, pages });
  if (next.lines.length === 0) throw invalid('The only line of a meeting cannot be deleted.');
  const [old = [], now = []] = [layout, next].map((each) =>
    wordsOf(each).filter((one) => one.page === page.number && one.word.line === line[0]?.line),
  );
  const textOf = ({ word }: KeyedWord): string => word.text;
  const origins = alignWords(old.map(textOf), now.map(textOf));
  const change: LineChange = {
    op: 'line',
    page: page.number,
    box: enclosing(line.map(({ box }) => box)),
    before,
    text,
    masks: keptMasks(source, next, old, now, (i) => [old[origins.get(i) ?? -1]]),
  };
  return inputOf(source, change, old[0]?.start ?? 0, next, wordsOf(next));
}

/** `start` is where the change is in the old text. `now` are the words of `next`, with the keys of those they replace. */
export function inputOf(
  source: LaidOutRecord,
  own: LineChange,
  start: number,
  next: Layout,
  now: KeyedWord[],
): LineInput {
  const { layout, record } = source;
  const isCover = record.id === record.file.sha256 && own.page < (record.items[0]?.pageStart ?? Infinity);
  const change: LineChange = { ...own, ...((isCover || start >= layout.bodyEnd) && { shared: true }) };
  if (opensOtherMeetings(source, change, next.pdfPages))
    throw invalid(
      'This would remove a marking that also closes other meetings. Keep it, and make their items public instead.',
    );
  const isTranscribed = layout.pdfPages.some((page) => page.number === own.page && page.transcription);
  const formatVersion = isTranscribed ? lineCorrectionVersion : printedCorrectionVersion;
  const data = { formatVersion, changes: [change, ...keptClosures(source, next, now)] };
  return { kind: 'correction', at: positionAt(layout, start), data };
}

/** `keptClosures` reaches only this meeting, but a volume's cover and the stamp of a shared page close others too. */
function opensOtherMeetings(
  { record, layout }: LaidOutRecord,
  change: LineChange,
  pages: readonly PageModel[],
): boolean {
  const { cover = [], sharedStamps = [] } = layout.info.slice ?? {};
  const closes = (text: string): boolean => {
    const signal = signalOf(text, record.language, 'title');
    return signal !== null && !isOpening(signal);
  };
  const hasClosedCover = (own: readonly PageModel[]): boolean =>
    volumeOf({ info: layout.info, pages: [...own] }).cover.some(closes);
  // Other text than the marking decides whether the page still counts as a cover.
  if (cover.some(closes) && hasClosedCover(layout.pdfPages) && !hasClosedCover(pages)) return true;
  const stamps = sharedStamps.flatMap(({ page, text }) => (page === change.page ? text : []));
  return [...cover, ...stamps].some((text) => closes(text) && !closes(text.replace(change.before, () => change.text)));
}

export function wordsOf(layout: Layout): KeyedWord[] {
  return layout.lines.flatMap((line) => {
    const page = pdfPageOf(layout, line.page);
    return line.words.map((placed) => {
      const box = displayedBox(layout, line.page, placed.word.box);
      return { ...placed, page, box, key: `${page} ${placed.word.line ?? box}` };
    });
  });
}

/** `originsOf` gives the old words that a word of `now` replaces. One of unknown origin may be a part of the masked name. */
export function keptMasks(
  { record }: LaidOutRecord,
  next: Layout,
  old: KeyedWord[],
  now: KeyedWord[],
  originsOf: (index: number) => (KeyedWord | undefined)[],
): LineChange['masks'] {
  const touching =
    record.review?.masks?.filter((mask) => !mask.underMarker && old.some((word) => overlap(mask, word) > 0)) ?? [];
  return Array.from(
    Map.groupBy(touching, ({ correction = 0 }) => correction),
    ([number, masks]) => {
      const isMasked = (word: KeyedWord | undefined): boolean => !word || masks.some((mask) => overlap(mask, word) > 0);
      return {
        number,
        anchors: anchorsOf(
          next,
          now.filter((_, i) => originsOf(i).some(isMasked)),
        ),
      };
    },
  );
}

/** The correction may change the wording or the heading that closed the text. */
function keptClosures({ record: whole, layout }: LaidOutRecord, next: Layout, now: KeyedWord[]): Change[] {
  // A supplied restriction and an unchecked page depend on no wording, and are lifted in other ways.
  const record = { ...whole, supplied: undefined, extraction: { ...whole.extraction, pages: [] } };
  const { closures = [] } = record;
  const old = wordsOf(layout);
  const passages = (wasClosed: (word: KeyedWord) => boolean): KeyedWord[][] => {
    const keys = new Set(old.filter(wasClosed).map(({ key }) => key));
    const isClosed = ({ key, start }: KeyedWord): boolean => keys.has(key) && start < next.bodyEnd;
    return runsOf(now, (one, other) => isClosed(one) === isClosed(other)).filter((run) => run.some(isClosed));
  };
  const isAllClosed = isClosedDocument(record, closures);
  const isClosed = closedTextTest(record, closures, withheldItems(record, closures));
  const files = recordFacts(record).flatMap((fact) =>
    fact.role === 'attachment' && fact.isClosed ? fact.evidence.slice(0, 1) : [],
  );
  const closing = (role: 'heading' | 'attachment', runs: KeyedWord[][]): Change[] =>
    runs.map((run) => ({ op: 'close', ...textTarget(next, hull(run)), role }));
  return [
    ...closing(
      'heading',
      passages((word) => word.start < layout.bodyEnd && (isAllClosed || isClosed(word))),
    ),
    ...closing(
      'attachment',
      passages((word) => files.some((span) => overlap(span, word) > 0)),
    ),
  ];
}
