// Divides corrections among the meetings of a file. One that was made before the file was split may concern several.

import { isMeetingField } from '#extractors/annotators/corrections/locate.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import type { PageOrigin } from '#extractors/layout/model.ts';
import { comparePositions, isInRange, positionOfPlace } from '#extractors/meetings/position.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Change, Correction, Target } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange, Position } from '#schemas/edits/input.ts';
import { boundaryEditsIn } from './boundary-edits.ts';

interface Route {
  readonly range: MeetingRange;
  /** Where the correction was made. */
  readonly at: Position;
  /** The start of the meeting that it was made on, if the file has been split differently since. */
  readonly home: Position | undefined;
  positionOf(place: Anchor['last']): Position;
}

/**
 * Returns the inputs as a meeting sees them: each correction that concerns it has only its own changes, and a position
 * in it. Masks are left to `inputsIn`, which goes by the positions of their lines.
 */
export function routeCorrections(
  inputs: readonly DocumentInput[],
  origins: readonly PageOrigin[],
): (range: MeetingRange) => DocumentInput[] {
  const log = new Map(correctionLog(inputs).map(({ number, undone: _undone, ...data }) => [number, data]));
  const splits = boundaryEditsIn(inputs).filter(({ earlierStarts }) => earlierStarts);
  const byPage = Map.groupBy(origins, ({ page }) => page);
  const positionOf: Route['positionOf'] = (place) => positionOfPlace(byPage.get(place.page) ?? [], place);
  return (range) => {
    const reached = new Set<number>();
    return inputs.flatMap((input) => {
      const [{ number, at }, data] = [input, log.get(input.number)];
      if (!data || !at) return input;
      if (data.changes.some(({ op }) => op === 'mask' || op === 'dismiss-mask')) {
        const routed = routedMasks(input, data, { range, at, home: undefined, positionOf });
        if (routed !== input) reached.add(number);
        return routed;
      }
      const [first] = data.changes;
      if (first?.op === 'undo' && !reached.has(first.number)) return input;
      const starts = splits.find((split) => split.number > number)?.earlierStarts;
      const home = starts?.findLast((start) => comparePositions(start, at) <= 0);
      const changes = data.changes.flatMap((change) => partIn(change, { range, at, home, positionOf }));
      if (changes.length === 0) return [];
      reached.add(number);
      return { ...input, at: isInRange(at, range) ? at : range.from, data: { ...data, changes } };
    });
  };
}

/** A new reading of a scan may put masked or released words into another meeting than their stored position says. */
function routedMasks(input: DocumentInput, data: Correction, { range, at, positionOf }: Route): DocumentInput {
  const hasMoved = (stored: Position, anchor: Anchor): boolean =>
    !isInRange(stored, range) && isInRange(positionOf(anchor), range);
  const isReached = data.changes.some((change) =>
    change.op === 'mask'
      ? change.lines.some((line) => hasMoved(line.at, line.anchor))
      : change.op === 'dismiss-mask' && change.anchors.some((anchor) => hasMoved(at, anchor)),
  );
  return isReached ? { ...input, at: range.from } : input;
}

function partIn(change: Change, route: Route): Change[] {
  const { range, at, home } = route;
  if (change.op === 'undo' || change.op === 'mask' || change.op === 'keep-masks' || change.op === 'reread')
    return [change];
  if (change.op === 'line') return isInRange(at, range) ? [change] : [];
  if (change.op === 'release') return overlaps(change, range) ? [change] : [];
  if (change.op === 'clear' || change.op === 'review')
    return overlaps(change, range) ? [confirmedPart(change, route)] : [];
  if (change.op === 'close' || change.op === 'open') return reaches(change.anchors, route) ? [change] : [];
  if ((change.op === 'set' || change.op === 'delete') && isMeetingField(change.role) && home) {
    // The wrong value may have been read anywhere in the unsplit text, but the correction is about the first header.
    if (change.op === 'delete' || change.values?.value !== change.before?.value) return fieldOf(change, home, route);
  }
  return startsIn(change.anchors, at, route) ? [change] : [];
}

function confirmedPart(change: Extract<Change, { op: 'clear' | 'review' }>, route: Route): Change {
  const unpublished = change.unpublished && {
    ...change.unpublished,
    passages: change.unpublished.passages.filter((anchors) => reaches(anchors, route)),
  };
  if (change.op === 'clear') return { ...change, unpublished };
  const facts = change.facts.flatMap((fact) => {
    if (isMeetingField(fact.role)) return fieldOf(fact, change.from, route);
    return startsIn(fact.anchors, change.from, route) ? fact : [];
  });
  return { ...change, facts, closed: change.closed.filter(({ anchors }) => reaches(anchors, route)), unpublished };
}

/** A header field stays with the meeting at `home`, without the evidence that is now in another. */
function fieldOf<Field extends Target>(field: Field, home: Position, route: Route): Field[] {
  if (!isInRange(home, route.range)) return [];
  return [startsIn(field.anchors, home, route) ? field : { ...field, anchors: [] }];
}

function startsIn([first]: readonly Anchor[], otherwise: Position, { range, positionOf }: Route): boolean {
  return isInRange(first ? positionOf(first) : otherwise, range);
}

/** Whether any of the text from the first anchor to the last is in the meeting. */
function reaches(anchors: readonly Anchor[], { range, at, positionOf }: Route): boolean {
  const places = anchors.flatMap((anchor) => [anchor, anchor.last].map(positionOf));
  if (places.length === 0) return isInRange(at, range);
  const before = places.filter((place) => comparePositions(place, range.from) < 0);
  return places.some((place) => isInRange(place, range)) || (before.length > 0 && before.length < places.length);
}

export function overlaps(one: MeetingRange, other: MeetingRange): boolean {
  return isInRange(one.from, other) || isInRange(other.from, one);
}
