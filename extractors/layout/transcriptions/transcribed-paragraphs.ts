// Lines of one column or cell of a transcription → paragraphs: runs of lines that look alike, split by their words.

import { runsOf } from '#extractors/text/runs.ts';
import { isFilledUp, opensFilled } from '../furniture/line-fillers.ts';
import { lowMedian, usualPitch } from '../line-measures.ts';
import type { Line } from '../model.ts';
import { isOneWeight, numberedLines } from '../paragraphs.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { endsBroken } from '../word-breaks.ts';
import { transcriptionThresholds } from './transcription-thresholds.ts';
import { continuesTranscribed, isWrap } from './transcriptions.ts';

/** The paragraphs of a column in a transcription. Tags are ignored, because each of its lines was typed as a paragraph. */
export function transcribedParagraphsOf(lines: readonly Line[]): Line[][] {
  const [bySize, wrapped] = [usualPitch(lines), wrapPitch(lines)];
  const numbered = numberedLines(lines);
  const { nearLines } = transcriptionThresholds;
  const runs = runsOf(lines, (above, line) => {
    const isBroken = endsBroken(above.text) && /^\p{Ll}{3}/u.test(line.text);
    const gap = isBroken ? t.spacedOutGap : t.paragraphGap;
    return isAlike(above, line) && line.baseline - above.baseline <= gap * (wrapped ?? bySize(line.size));
  });
  return runs.flatMap((run) => {
    const paragraphs: Line[][] = [];
    run.forEach((line, i) => {
      const paragraph = numbered.has(line) ? undefined : paragraphs.at(-1);
      const around = run.slice(Math.max(0, i - 1 - nearLines), i + nearLines);
      if (paragraph && continuesTranscribed(paragraph, line, around, run[i + 1])) paragraph.push(line);
      else paragraphs.push([line]);
    });
    return paragraphs;
  });
}

/** The usual distance of lines within a sentence, whatever their size. */
function wrapPitch(lines: readonly Line[]): number | undefined {
  const steps = lines.flatMap((line, i) => {
    const above = lines[i - 1];
    return above?.page === line.page && isWrap(above, line) ? [line.baseline - above.baseline] : [];
  });
  return steps.length > 0 ? lowMedian(steps) : undefined;
}

/** Nothing in their print separates two lines of a transcription. Text laid over handwriting has a size for each line. */
function isAlike(above: Line, line: Line): boolean {
  if (isFilledUp(above.text) || opensFilled(line.text) || !isOneWeight(above, line)) return false;
  return Math.max(above.size, line.size) <= t.largeEm * Math.min(above.size, line.size);
}

/** `goesOnOverBreak` for a transcription. */
export function goesOnTranscribed(last: readonly Line[], next: readonly Line[], below: Line | undefined): boolean {
  const [above, line] = [last.at(-1), next[0]];
  if (!above || !line || (line.page === above.page && line.baseline > above.baseline)) return false;
  const around = [...last.slice(-transcriptionThresholds.nearLines), line];
  return isAlike(above, line) && continuesTranscribed(last, line, around, next[1] ?? below);
}
