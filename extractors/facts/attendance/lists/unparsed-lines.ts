// Marks a line that does not parse in an evenly spaced column of names, so that it does not end the list.

import type { Segmented } from '../../../segment/model.ts';
import { mayBeName } from '../../../text/names/name-gaps.ts';
import { listParts } from '../../../text/names/names.ts';
import { sliceOf } from '../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { attendanceThresholds as t } from '../thresholds.ts';

export function markUnparsedLines(chunks: readonly Chunk[], { layout: { text }, lexicon }: Segmented): Chunk[] {
  const isName = ({ value }: Chunk): boolean => {
    const parts = listParts(text, value, lexicon);
    return (
      parts[0]?.kind === 'person' && parts[0].person.name.includes(' ') && parts.every(({ kind }) => kind !== 'other')
    );
  };
  return chunks.map((chunk, i) => {
    const [above, below] = [chunks[i - 1], chunks[i + 1]];
    if (!above || !below || !isBetween(above, chunk, below) || !mayBeName(sliceOf(text, chunk.value))) return chunk;
    const parts = listParts(text, chunk.value, lexicon);
    const parses = parts.every(({ kind }) => kind === 'person' || kind === 'title');
    return !parses && isName(above) && isName(below) ? { ...chunk, unparsed: true } : chunk;
  });
}

function isBetween(above: Chunk, chunk: Chunk, below: Chunk): boolean {
  const isPlain = [chunk, below].every(({ label, zone, bold }) => !label && !zone.heading && bold === above.bold);
  const [before, after] = [chunk.baseline - above.baseline, below.baseline - chunk.baseline];
  return (
    isPlain &&
    before > 0 &&
    Math.abs(before - after) < t.rowTolerancePt &&
    Math.abs(chunk.left - below.left) < t.entryAlignPt
  );
}
