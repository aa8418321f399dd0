// Turns an edit of a meeting boundary into positions, and keeps closed text closed when it changes meetings.

import { linesIn } from '#extractors/layout/evidence.ts';
import { boundaryAt } from '#extractors/meetings/position.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { type LaidOutRecord, textOfItem, textTarget } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Change, Edit } from '#schemas/edits/correction.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import { selectedSpan } from './selection.ts';

export type BoundaryEdit = Extract<Edit, { op: `${string}-boundary` }>;

export function isBoundaryEdit(edit: Edit): edit is BoundaryEdit {
  return edit.op.endsWith('-boundary');
}

export interface BoundaryChange {
  readonly add: Position[];
  readonly remove: Position[];
  /** The offset of the new boundary; the end of the text if there is none. */
  readonly cut: number;
}

/** Throws `bad_args` if there is no such boundary, or if a meeting would be empty. */
export function boundaryChange(
  { layout, record }: LaidOutRecord,
  edit: BoundaryEdit,
  range: MeetingRange | null,
): BoundaryChange {
  const remove: Position[] = [];
  if ('edge' in edit) {
    const boundary = edit.edge === 'end' ? range?.to : record.id !== record.file.sha256 && range?.from;
    if (!boundary)
      throw new MinutebookError(
        'bad_args',
        `The file has no meeting ${edit.edge === 'end' ? 'after' : 'before'} this one.`,
      );
    remove.push(boundary);
  }
  if (!('selection' in edit)) return { add: [], remove, cut: layout.bodyEnd };
  const selected = selectedSpan(layout, edit.selection);
  const [line] = linesIn(layout, selected);
  // A letterhead that every meeting repeats is a running header, whose text follows the body.
  const below = layout.lines.find(
    ({ page, box }) => line && (page > line.page || (page === line.page && box[1] >= line.box[1])),
  );
  const cut = (selected.start < layout.bodyEnd ? line : below)?.words[0]?.start ?? 0;
  if (cut === 0) throw new MinutebookError('bad_args', 'The meeting already starts there. Select a later line.');
  return { add: [boundaryAt(layout, selected.start)], remove, cut };
}

/** Closes the withheld text between two offsets. The wording that closed it may end up in another meeting. */
export function keptClosed(source: LaidOutRecord, from: number, to: number): Change[] {
  const { record, layout } = source;
  const withheld = withheldItems(record, record.closures ?? []);
  return record.items
    .filter(({ id }) => withheld.has(id))
    .map((item) => textOfItem(source, item))
    .map(({ start, end }) => textTarget(layout, { start: Math.max(start, from), end: Math.min(end, to) }))
    .filter(({ anchors }) => anchors.length > 0)
    .map((target) => ({ op: 'close', ...target }));
}
