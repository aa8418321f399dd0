// Resolves the anchors of corrections in the current text.

import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { type MeetingField, meetingFields } from '#extractors/annotations/annotation.ts';
import { resolveInMeeting } from '#extractors/annotations/clipping.ts';
import { hull } from '#extractors/annotations/spans.ts';
import type { SumVerdict } from '#extractors/assemble/details/amounts/verdicts.ts';
import type { AccessChange, Dismissal } from '#extractors/assemble/facts.ts';
import { isSecondaryField, type SecondaryChange } from '#extractors/assemble/secondary-facts.ts';
import { changedValues } from '#extractors/assemble/typed-values.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { comparePositions, isInRange, positionAt } from '#extractors/meetings/position.ts';
import { isTextField } from '#extractors/parse/meeting/field-values.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Change, FactRole, Target } from '#schemas/edits/correction.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { SumChange } from '#schemas/edits/sum-change.ts';
import { changedSince } from './changed-text.ts';
import type { Batch, LocatedChange } from './edits.ts';
import type { LoggedCorrection } from './log.ts';
import { withoutRemovedWords } from './removed-words.ts';

export interface Located {
  readonly batches: Batch[];
  /** Each with the number of its correction, and as it is stored. */
  readonly secondary: (SecondaryChange & Located['lost'][number])[];
  readonly verdicts: (SumVerdict & Located['lost'][number])[];
  readonly access: AccessChange[];
  readonly dismissals: Dismissal[];
  /** What each review covers. It is not the meeting's own if it began in an earlier one. */
  readonly reviews: (MeetingRange & { readonly isOwn: boolean; readonly hasChanged: boolean })[];
  /** The values that were typed for text which has been corrected since. */
  readonly outdated: { readonly number: number; readonly passages: readonly Span[] }[];
  /** The targets that were not found, each with the number of its correction. */
  readonly lost: { readonly number: number; readonly target: { role: string; anchors: readonly { page: number }[] } }[];
}

export function locate(layout: Layout, corrections: readonly LoggedCorrection[], range: MeetingRange | null): Located {
  let pending: LocatedChange[] = [];
  const located: Located = {
    batches: [{ changes: pending }],
    secondary: [],
    verdicts: [],
    access: [],
    dismissals: [],
    reviews: [],
    outdated: [],
    lost: [],
  };
  const lines = corrections.flatMap(({ number, changes: [first] }) =>
    first?.op === 'line' ? { number, page: first.page, box: first.box } : [],
  );
  const linesSince = (number: number): typeof lines => lines.filter((line) => line.number > number);
  const passagesOf = (target: Target, number: number): Span[] | null => {
    const passages = resolveInMeeting(layout, target.anchors, range);
    if (passages) return passages;
    located.lost.push({ number, target });
    // Dates and times are public wherever they are printed, so they can do without evidence.
    return isMeetingField(target.role) && !isTextField(target.role) ? [] : null;
  };
  const locateFact = (op: LocatedChange['op'], target: Target, number: number): LocatedChange[] => {
    const passages = passagesOf(target, number);
    return passages
      ? [
          {
            ...withoutRemovedWords(target, passages, layout),
            op,
            correction: number,
            passages: passages.filter(({ start, end }) => start < end),
            under: target.under && lastOffset(resolveAnchor(layout, target.under)),
          },
        ]
      : [];
  };
  const addAccess = (op: AccessChange['op'], target: Target, number: number): void => {
    // The correction of a line closes the same text again, with anchors that fit.
    const isRenewed =
      op === 'close' &&
      corrections.some((later) => later.number > number && later.changes[0]?.op === 'line' && later.changes.length > 1);
    if (isRenewed && changedSince(layout, number, linesSince(number)).placeOf(target)) return;
    const passages = passagesOf(target, number);
    if (passages) located.access.push({ op, role: target.role, ...hull(passages) });
    else if (op === 'close') located.access.push({ op, role: 'heading', ...pagesOf(layout, target) });
  };
  const addSecondary = (target: Extract<Change, { op: 'secondary' }>, number: number): void => {
    const isDeletedField = isSecondaryField(target.role) && !target.values;
    const passages = isDeletedField ? [] : resolveInMeeting(layout, target.anchors, range);
    if (!passages) return void located.lost.push({ number, target });
    const evidence = passages.flatMap((span) => evidenceOf(layout, span, `correction-${target.role}`));
    const cleaned = withoutRemovedWords(target, passages, layout);
    // A field whose value has been left out is read from the page again.
    if (isSecondaryField(target.role) && cleaned.values && !cleaned.values.value) return;
    located.secondary.push({ ...cleaned, evidence, number, target });
  };
  const addVerdict = ({ anchors, decision = [], value, kind, spent }: SumChange, number: number): void => {
    const target = { role: 'decision' as const, anchors };
    // A sum keeps its verdict if the correction of its line has changed the figure.
    const passages =
      changedSince(layout, number, linesSince(number)).placeOf(target) ?? resolveInMeeting(layout, anchors, range);
    const holder = decision.flatMap((anchor) => resolveAnchor(layout, anchor) ?? []);
    const stored = { number, target: { role: 'sum', anchors: [...anchors, ...decision] } };
    if (!passages || passages.length + holder.length === 0) located.lost.push(stored);
    else located.verdicts.push({ ...stored, correction: number, passages, decision: holder, value, kind, spent });
  };
  const add = (change: Change, number: number): void => {
    const changed = changedSince(layout, number, linesSince(number));
    if (change.op === 'line' && layout.info.lostLines?.includes(number))
      located.lost.push({ number, target: { role: 'line', anchors: [change] } });
    else if (change.op === 'review') {
      // The facts of a changed paragraph are read again.
      const places = change.facts.map((target) => changed.placeOf(target, changed.blocks));
      const unseen = [...changed.blocks, ...places.flatMap((spans) => spans ?? [])];
      const changes = change.facts.flatMap((target, i) => (places[i] ? [] : locateFact('keep', target, number)));
      // A review that began in an earlier meeting saw neither the header nor the attendance of this one.
      const isOwn = !range || comparePositions(range.from, change.from) <= 0;
      const start = isOwn ? 0 : Math.min(...changes.map(headingStart));
      pending = [];
      located.batches.push(
        { changes, unseen, covers: (offset) => offset >= start && isInRange(positionAt(layout, offset), change) },
        { changes: pending },
      );
      located.reviews.push({ ...change, isOwn, hasChanged: linesSince(number).length > 0 });
      for (const target of change.closed) addAccess('close', target, number);
    } else if (change.op === 'dismiss') {
      // If its text is gone, so is the warning, or it needs a new look. Nothing is lost.
      const passages = change.anchors.flatMap((anchor) => resolveAnchor(layout, anchor) ?? []);
      located.dismissals.push({ ...change, passages });
    } else if (change.op === 'secondary') addSecondary(change, number);
    else if (change.op === 'sum') addVerdict(change, number);
    else if (change.op === 'close' || change.op === 'open') addAccess(change.op, change, number);
    else if (change.op === 'add' || change.op === 'set' || change.op === 'delete') {
      const place = change.op !== 'delete' && changed.placeOf(change);
      // Values that were only confirmed follow the corrected text.
      const typed = place && changedValues(change.before ?? {}, change.values);
      if (typed && Object.keys(typed).length > 0) located.outdated.push({ number, passages: place });
      else if (typed && change.op === 'set') return;
      const changes = locateFact(change.op, typed ? { ...change, values: typed } : change, number);
      pending.push(...changes);
      // What a reviewer has deleted is not suggested again.
      if (change.op === 'delete' && (change.role === 'decision' || change.role === 'vote'))
        located.dismissals.push(...changes.map(({ role, passages }) => ({ role, passages })));
    }
  };
  for (const { number, changes } of corrections) for (const change of changes) add(change, number);
  return located;
}

export function isMeetingField(role: FactRole): role is MeetingField {
  return meetingFields.some((field) => field === role);
}

function headingStart({ role, passages: [first] }: LocatedChange): number {
  return role === 'heading' && first ? Math.max(1, first.start) : Infinity;
}

function lastOffset(span: Span | null): number | undefined {
  return span ? span.end - 1 : undefined;
}

/** Closed text that is not found must not become public, so all of its pages are closed instead. */
function pagesOf(layout: Layout, { anchors }: Target): Span {
  if (layout.info.typeset?.revised === 'reflowed') return { start: 0, end: layout.bodyEnd };
  const [first = 0, last = 0] = [anchors[0]?.page, anchors.at(-1)?.last.page];
  const lines = layout.blocks.flatMap((block) => block.lines);
  return hull(
    lines
      .filter(({ page }) => pdfPageOf(layout, page) >= first && pdfPageOf(layout, page) <= last)
      .flatMap(({ words }) => words),
  );
}
