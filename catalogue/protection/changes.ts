// Turns an inherited protection into the changes of a correction.
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { maskChange } from '#pipeline/jobs/review/corrections/publication.ts';
import { unplacedMask } from '#pipeline/stages/edits/added-corrections.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { Protection } from './meeting.ts';

export function changesFor(protection: Protection, pages: LaidOutRecord | null): Change[] {
  const { quote, places = [], closed, everywhere, archive, isUnplaced } = protection;
  if (isUnplaced || pages === null) return [unplacedMask(quote)];
  if (closed)
    return anchorEdits(
      pages,
      closed.map((fact) => ({ op: 'close', fact })),
      null,
    );
  const masks = places.map((selection) => maskChange(pages, { op: 'mask', selection }));
  const lines = masks.flatMap((mask) => (mask.op === 'mask' ? mask.lines : []));
  const source = archive === undefined ? {} : { archive };
  if (!everywhere) return masks.map((mask) => ({ ...mask, ...source }));
  return [{ op: 'mask', quote, lines: [], everywhere: lines.map(({ anchor }) => anchor), ...source }];
}
