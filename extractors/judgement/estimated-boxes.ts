// Text layers that stretch each typed line over its handwriting, so that a word's box only estimates where it is written.
//
//   Det  vedtoges   at   yde        ← handwriting
//   Det vedtoges at yde             ← layer, before it is stretched: "at" lands on bare paper
import type { Box, PageModel, Word } from '#schemas/pages.ts';
import { runsOf } from '../text/runs.ts';
import { around } from './pictures.ts';
import { scanLayer } from './scan-layer.ts';
import { judgementThresholds as t } from './thresholds.ts';

/** The letters of OCR layers are about half as wide as their boxes are high. */
export function isStretched(page: PageModel): boolean {
  const layer = page.transcription ? [] : scanLayer(page);
  const wide = layer.filter(({ box, text, turned }) => !turned && box[2] > t.stretchedLetter * box[3] * text.length);
  return 2 * wide.length > layer.length;
}

/** The words that share a line with any of `marked`, and those themselves. */
export function wholeLines(words: readonly Word[], marked: ReadonlySet<Word | undefined>): Set<Word> {
  return new Set(
    linesOf(words)
      .filter((line) => line.some((word) => marked.has(word)))
      .flat(),
  );
}

/**
 * Such a layer has small type of a different size in each line. One size that follows the distance of the lines lets
 * them join into paragraphs, and lets boxes cover the handwriting.
 */
export function withEstimatedBoxes(page: PageModel): PageModel {
  if (page.layerFinding !== 'hidden-layer' || !isStretched(page)) return page;
  const layer = scanLayer(page);
  const median = (values: number[]): number => values.sort((a, b) => a - b)[values.length >> 1] ?? 0;
  const baselines = linesOf(layer).map(([first]) => first?.baseline ?? 0);
  const steps = baselines.slice(1).map((baseline, index) => baseline - (baselines[index] ?? 0));
  const height = median(layer.map(({ box }) => box[3]));
  const written = t.writtenSize * median(steps.filter((step) => step > height));
  const size = Math.round(Math.max(height, Math.min(written, t.maxGrowth * height)));
  const own = new Set([...layer, ...page.words.filter(({ hidden }) => hidden === 'redacted')]);
  const boxOf = ({ box, baseline, turned }: Word): Box =>
    turned ? box : [box[0], baseline - t.ascent * size, box[2], size];
  const resized = new Map<Word, Word>();
  for (const line of linesOf(page.words.filter((word) => own.has(word)))) {
    const [x, y, width, tall] = around(line.map(boxOf)) ?? [0, 0, 0, 0];
    const margin = t.lineMargin * size;
    const lineBox: Box = [x - margin, y - margin, width + 2 * margin, tall + 2 * margin];
    for (const word of line)
      resized.set(word, { ...word, box: boxOf(word), lineBox, style: word.style + page.styles.length });
  }
  return {
    ...page,
    styles: [...page.styles, ...page.styles.map((style) => ({ ...style, size }))],
    words: page.words.map((word) => resized.get(word) ?? word),
  };
}

/** `words` are in painting order. */
function linesOf(words: readonly Word[]): Word[][] {
  return runsOf(words, (before, word) => follows(word, before));
}

function follows({ box, baseline }: Word, before: Word): boolean {
  const gap = box[0] - before.box[0] - before.box[2];
  return Math.abs(baseline - before.baseline) < box[3] && Math.abs(gap) < t.estimatedGap * box[3];
}
