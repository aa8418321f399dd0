// Prepares a page without a transcription for the correction of its lines, or replaces its text with that of its image.
import { centreIn } from '#extractors/judgement/pictures.ts';
import { readWords } from '#extractors/judgement/scan-layer.ts';
import { quarterTurn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { Box, PageModel, Word } from '#schemas/pages.ts';

/** In font sizes. A wider gap parts two cells or columns. Stored corrections find their line by this value. */
const maxGap = 1.5;
/** In font sizes. Taller text, such as a watermark, is no part of the line beside it. */
const maxHeight = 2.5;

/** Gives each word that is read its `line`. It uses no layout, so that a corrected line is found before the page is laid out. */
export function withLineNumbers(page: PageModel): PageModel {
  if (page.transcription || page.words.some(({ line }) => line !== undefined)) return page;
  const lines: { words: Word[]; last: Box }[] = [];
  const lineOf = new Map<Word, number>();
  const upright = readWords(page).map((word) => ({
    word,
    box: turnedBox(page, word.box, quarterTurn(360 - (word.turned ?? 0))),
  }));
  for (const { word, box } of upright.sort((one, other) => one.box[0] - other.box[0])) {
    const size = page.styles[word.style]?.size ?? 0;
    const at = lines.findLastIndex(({ words: [first], last: [x, y, width, height] }) => {
      const shared = Math.min(y + height, box[1] + box[3]) - Math.max(y, box[1]);
      const isAlike = first?.turned === word.turned && Math.max(height, box[3]) < maxHeight * size;
      return isAlike && shared > Math.min(height, box[3]) / 2 && box[0] - x - width < maxGap * size;
    });
    const line = at < 0 ? lines.length : at;
    lines[line] = { words: [...(lines[at]?.words ?? []), word], last: box };
    lineOf.set(word, line);
  }
  // The words of a line take its places from left to right, in whichever order they were painted.
  const words = page.words.map((word) => {
    const line = lineOf.get(word);
    return line === undefined ? word : { ...(lines[line]?.words.shift() ?? word), line };
  });
  return { ...page, words };
}

/** Hidden words stay hidden, and the lines in the `corrected` boxes keep their text. `read` is the page after forced OCR. */
export function withPictureText(
  page: PageModel,
  read: PageModel,
  corrected: readonly Box[],
  number: number,
): PageModel {
  if (read.failed !== null) return { ...page, failed: read.failed };
  if (read.rotation !== page.rotation) return page;
  const shown = new Set(readWords(page));
  const hidden = page.words.filter((word) => !shown.has(word));
  const isCorrected = ({ box }: Word): boolean => corrected.some((line) => centreIn(box, line));
  const isOn = (words: Iterable<Word>, { box }: Word): boolean => [...words].some((word) => centreIn(box, word.box));
  // OCR may read what is too faint for a person.
  const covered = hidden.filter((word) => word.hidden !== 'invisible');
  const found = read.words
    .filter(
      (word) => word.confidence !== undefined && !isCorrected(word) && (!isOn(covered, word) || isOn(shown, word)),
    )
    .map((word) => ({ ...word, style: word.style + page.styles.length, corrected: number }));
  const kept = [...shown].filter(isCorrected).map(({ line: _, ...word }) => word);
  const { textSource, ocrConfidence, rules } = read;
  const { unchecked, poorText: _, ...rest } = page;
  return {
    ...rest,
    ...(unchecked && kept.length > 0 && { unchecked }),
    ...{ textSource, ocrConfidence, rules, isReread: true },
    ...(read.poorText && { poorText: true }),
    styles: [...page.styles, ...read.styles],
    words: [...hidden, ...kept, ...found],
  };
}

/** With fewer visible words, the hidden ones over a picture could count as the text layer of a scan. */
export function keepingHidden(before: PageModel, after: PageModel): PageModel {
  const revealed = new Set(readWords(after)).intersection(new Set(before.words)).difference(new Set(readWords(before)));
  return revealed.size === 0 ? after : { ...after, words: after.words.filter((word) => !revealed.has(word)) };
}
