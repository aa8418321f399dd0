// Maps the column headers of an attendance grid to statuses.
import type { AttendanceStatus } from '../../../../schemas/record.ts';
import { firstLine, right } from '../../../layout/model.ts';
import type { Segmented } from '../../../segment/model.ts';
import { labelOf } from '../chunks/labels.ts';
import type { ZoneBlock } from '../chunks/zone.ts';

/** A column of marks, from and to in points. */
export interface Column {
  readonly status: AttendanceStatus;
  readonly from: number;
  readonly to: number;
}

/** Header cells that name a status. */
export function columnHeads(row: readonly ZoneBlock[], { folded, lexicon }: Segmented): Column[] {
  return row.flatMap(({ block, start, end }) => {
    const status = stateOf(folded.slice(start, end), lexicon);
    const box = firstLine(block).box;
    return status ? [{ status, from: box[0], to: right(box) }] : [];
  });
}

function stateOf(folded: string, lexicon: Segmented['lexicon']): AttendanceStatus | null {
  const label = labelOf(folded, lexicon, false);
  return label?.kind === 'list' && label.status !== 'same' && label.of !== 'roster' && label.of !== 'staff'
    ? label.status
    : null;
}
