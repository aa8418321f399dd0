// The corrections of one meeting as users see them, including the edits of its boundaries.

import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { changedValues } from '#extractors/assemble/typed-values.ts';
import { comparePositions } from '#extractors/meetings/position.ts';
import { isAttachmentHold, isRedactionMask, isReturnHold } from '#pipeline/stages/edits/added-corrections.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import {
  type BoundaryCorrection,
  boundaryCorrection,
  type Change,
  type CorrectionEntry,
} from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange, Position } from '#schemas/edits/input.ts';

type Summary = CorrectionEntry['changes'][number];

/** `inputs` are those of the whole file. Oldest first. */
export function correctionHistory(
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
  unanchored: readonly number[] = [],
): CorrectionEntry[] {
  // The kept places of masks belong to those masks, and are undone with them.
  const ofFacts = correctionLog(inputsIn(range, inputs))
    .filter(({ changes }) => changes[0]?.op !== 'keep-masks')
    .map(({ number, author, time, undone, changes, inherited, batch }): CorrectionEntry => {
      const state = unanchored.includes(number) ? 'unanchored' : 'applied';
      // The other changes of a line's correction only keep closed what was closed.
      const shown = changes[0]?.op === 'line' ? changes.slice(0, 1) : changes;
      return {
        number,
        author,
        time,
        state: undone ? 'undone' : state,
        ...(inherited && (isReturnHold({ inherited }) ? { returned: true } : { inherited: true })),
        ...(inherited?.document && isAttachmentHold({ inherited }) && { closedIn: inherited.document }),
        ...(inherited?.document && isRedactionMask({ inherited }) && { redactedIn: inherited.document }),
        ...(batch && { batch: batch.id }),
        changes: shown.map(summaryOf),
      };
    });
  return [...ofFacts, ...boundaryHistory(inputs, range)].sort((a, b) => a.number - b.number);
}

/** The latest correction that is in force. Repeated undoing walks back through the history, past what nobody made here. */
export function lastUndoable(history: readonly CorrectionEntry[]): number | null {
  return (
    history.findLast(
      ({ state, inherited, changes: [first] }) =>
        state !== 'undone' && first?.op !== 'undo' && !inherited && !first?.archive && !first?.unplaced,
    )?.number ?? null
  );
}

function summaryOf(change: Change): Summary {
  if (change.op === 'undo') return change;
  if (change.op === 'review' || change.op === 'clear') return { op: change.op };
  if (change.op === 'keep-masks') return { op: 'mask' };
  if (change.op === 'reread') return { op: 'set', reread: change.pages.map(({ page }) => page) };
  if (change.op === 'line' && change.picture) return { op: 'set', picture: true, page: change.page };
  if (change.op === 'line')
    return { op: 'set', line: true, page: change.page, quote: change.before, values: { text: change.text } };
  if (change.op === 'release') return { op: 'open', page: change.page };
  if (change.op === 'mask') {
    const { lines, quote, everywhere, archive, unplaced } = change;
    return {
      op: 'mask',
      page: lines[0]?.anchor.page,
      quote,
      everywhere: !!everywhere,
      ...(archive && { archive }),
      ...(unplaced && { unplaced }),
    };
  }
  const [anchor] = change.anchors;
  const printed = anchor && { page: anchor.page, quote: anchor.quote };
  if (change.op === 'sum') {
    const { value, currency, kind } = change;
    return { op: 'set', role: 'decision', sum: true, ...printed, values: { amounts: [{ value, currency, kind }] } };
  }
  if (change.op === 'dismiss-mask') return { op: change.op, ...printed };
  const place = {
    ...(change.op === 'secondary' ? { secondary: change.role } : change.role && { role: change.role }),
    ...printed,
  };
  if (change.op === 'dismiss') return { op: 'dismiss', ...place, ...(change.code && { code: change.code }) };
  const { before, values } = change;
  const op = change.op === 'secondary' ? (values ? 'set' : 'delete') : change.op;
  // Accepting is stored as setting the values that a fact has, or as deleting an empty field.
  const differing = op === 'set' ? before && changedValues(before, values) : before;
  if (differing && Object.keys(differing).length === 0) return { op: 'accept', ...place };
  return { op, ...place, ...(values && { values }) };
}

function boundaryHistory(inputs: readonly DocumentInput[], range: MeetingRange | null): CorrectionEntry[] {
  const edits = inputs.flatMap(({ kind, number, data }) => {
    const edit = kind === 'boundary' && boundaryCorrection.safeParse(data).data;
    return edit ? [{ number, ...edit }] : [];
  });
  const undone = new Set<number | undefined>();
  for (const { number, undoes } of edits.toReversed()) if (!undone.has(number)) undone.add(undoes);
  const touches = (at: Position): boolean =>
    !range || (comparePositions(range.from, at) <= 0 && comparePositions(at, range.to ?? at) <= 0);
  return edits
    .filter(({ add, remove }) => [...add, ...remove].some(touches))
    .map(({ number, author, time, ...edit }) => ({
      number,
      author,
      time,
      state: undone.has(number) ? 'undone' : 'applied',
      changes: boundarySummaries(edit),
    }));
}

function boundarySummaries({ add, remove, undoes }: Pick<BoundaryCorrection, 'add' | 'remove' | 'undoes'>): Summary[] {
  if (undoes !== undefined) return [{ op: 'undo', number: undoes }];
  return [
    ...remove.map(({ page }): Summary => ({ op: 'remove-boundary', page })),
    ...add.map(({ page }): Summary => ({ op: 'add-boundary', page })),
  ];
}
