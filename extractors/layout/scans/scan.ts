// Tells which pages are scans of type, and measures the pitch of their letters.

import { picturesOf } from '#extractors/judgement/pictures.ts';
import { readWords } from '#extractors/judgement/scan-layer.ts';
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { runsOf } from '#extractors/text/runs.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { scanThresholds as t } from './thresholds.ts';

/** Most words of the page were read by OCR, ours or a library's. Transcriptions and repaired text PDFs are not scans. */
export const isScan = memoised((page: PageModel): boolean => {
  if (page.transcription || page.machineTranscription) return false;
  if (page.layerFinding === 'broken-letters' && picturesOf(page).share < judgementThresholds.pagePicture) return false;
  const words = readWords(page);
  return 2 * words.filter((word) => isRecognised(word) && !word.lineBox).length > words.length;
});

function isRecognised({ confidence, hidden }: Word): boolean {
  return confidence !== undefined || hidden !== undefined;
}

/** The upright words that OCR has read, in lines as it wrote them. */
export function recognisedLines(page: PageModel): Word[][] {
  return runsOf(
    readWords(page).filter((word) => isRecognised(word) && !word.turned && !page.styles[word.style]?.watermark),
    (before, word) => word.box[0] > before.box[0] && Math.abs(word.baseline - before.baseline) < t.sameLinePt,
  );
}

/** Each word of letters alone, with the distance (points) from its start to that of the next word. */
export function advancesOf(line: readonly Word[]): { word: Word; advance: number }[] {
  return line.flatMap((word, i) => {
    const next = line[i + 1];
    return next && isPlain(word) ? { word, advance: next.box[0] - word.box[0] } : [];
  });
}

function isPlain({ text }: Word): boolean {
  return text.length >= t.wordLetters && /^\p{L}{1,30}$/u.test(text);
}

/** The pitch in points if all letters have the same, as on a typewriter. A layer shows it only by where its words begin. */
export function typedPitch(lines: readonly Word[][]): number | undefined {
  const byAdvance = lines.flatMap(advancesOf).map(({ word, advance }) => advance / (word.text.length + 1));
  const byWidth = lines.flat().flatMap((word) => (isPlain(word) ? word.box[2] / word.text.length : []));
  return commonPitch(byAdvance) ?? commonPitch(byWidth);
}

function commonPitch(pitches: readonly number[]): number | undefined {
  const pitch = median(pitches) ?? 0;
  const alike = pitches.filter((each) => Math.abs(each - pitch) <= t.pitchError * pitch);
  return pitch > 0 && pitches.length >= t.minWords && alike.length >= t.pitchShare * pitches.length ? pitch : undefined;
}

export function median(values: readonly number[]): number | undefined {
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}
