// Says what became of a decision's matter, by following its item's next steps.
import type { DatabaseSync } from 'node:sqlite';
import type { DecisionKind, Outcome } from '#schemas/record.ts';
import { decided, pending, settledByUser } from '../outcomes.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import type { Matter } from './schema.ts';

/** The columns of a `MatterSource`, from a decision `x` and its item `i`. */
export const matterColumns = 'x.item, x.kind, x.outcome, x.operative, i.next_item NOT NULL OR i.reading IS 1 AS goesOn';

export interface MatterSource {
  readonly item: string;
  readonly kind: DecisionKind;
  readonly outcome: Outcome;
  readonly operative: string | null;
  readonly goesOn: number;
}

interface Point extends Pick<MatterSource, 'outcome' | 'operative'> {
  readonly uncertain?: number;
  readonly page?: number;
}

interface Step extends Omit<NonNullable<Matter['later']>, 'outcome'> {
  readonly bodyId: string | null;
  readonly reading: number | null;
  readonly next: string | null;
  readonly isSettled: number;
  /** The last body that it is sent to. */
  readonly recipient: string | null;
  readonly points: readonly Point[];
}

const lastWord: Matter = { status: 'final', later: null, awaits: null };

const isDecided = ({ outcome }: Point): boolean => decided.includes(outcome);
const isPending = ({ outcome }: Point): boolean => pending.includes(outcome);

/**
 * The finder gives null for procedure, for an amendment that ends with its item, for what a user has settled, and where
 * the next step is outside a selection of the catalogue.
 */
export function matterFinder(db: DatabaseSync): (decision: MatterSource) => Matter | null {
  const stepOf = stepReader(db);
  return (decision) => {
    if (decision.kind === 'procedure') return null;
    const ending = decision.kind === 'business' && decision.outcome !== 'no-decision' ? lastWord : null;
    const own = decision.goesOn || isPending(decision) ? stepOf(decision.item) : undefined;
    if (own === undefined) return ending;
    let [last, points]: [Step, readonly Point[]] = [own, [decision]];
    const seen = new Set([own]);
    for (let next = stepOf(own.next); next && !seen.has(next); next = stepOf(next.next)) {
      if (points.every(isDecided) && !reopens(next, last)) break;
      seen.add(next);
      if (next.points.every(({ outcome }) => outcome === 'no-decision')) continue;
      const same = next.points.filter(({ operative }) => operative !== null && operative === decision.operative);
      // A committee may decide one point itself, and pass on only the others.
      if (last === own && same.length === 0 && isDecided(decision) && own.points.some(isPending)) break;
      [last, points] = [next, same.length > 0 ? same : next.points];
    }
    if (last.next !== null && stepOf(last.next) === undefined) return null;
    const later = last === own ? null : laterStep(last, points);
    const isOpen = points.some(isDecided)
      ? last.reading === 1 && !points.some(({ outcome }) => outcome === 'rejected')
      : points.some(isPending);
    if (!isOpen) return later ? { status: 'later', later, awaits: null } : ending;
    if (last.isSettled) return later && { status: 'later', later, awaits: null };
    const stays = points.every((point) => point.outcome === 'postponed' || !isPending(point));
    return { status: 'pending', later, awaits: stays ? last.body : last.recipient };
  };
}

/** An item may come back for another of its points, or be shown to a body that only takes note. */
const reopens = (next: Step, last: Step): boolean =>
  (next.bodyId !== last.bodyId || last.reading !== null || next.reading !== null) &&
  next.points.some((point) => isDecided(point) || isPending(point) || point.outcome === 'withdrawn');

function laterStep({ item, document, page, date, body }: Step, points: readonly Point[]): Matter['later'] {
  const [first] = points;
  const isSure = points.every(
    ({ outcome, uncertain }) => outcome === first?.outcome && outcome !== 'unknown' && !uncertain,
  );
  return { item, document, page: first?.page ?? page, date, body, outcome: isSure && first ? first.outcome : null };
}

/** An id always gives the same object. */
function stepReader(db: DatabaseSync): (item: string | null) => Step | undefined {
  const items = db.prepare(
    `SELECT i.id AS item, m.id AS document, i.page_start AS page, m.date, ${shownBodyName('m')} AS body, m.body_id AS bodyId,
        nullif(i.reading, 0) AS reading, i.next_item AS next, i.next_reason IS '${settledByUser}' AS isSettled,
        (SELECT body FROM referrals WHERE item = i.id ORDER BY position DESC) AS recipient
      FROM items i JOIN meetings m ON m.id = i.meeting WHERE i.id = ?`,
  );
  // Procedure and steps, such as amendments, count only where there is no other decision.
  const points = db.prepare(
    `SELECT outcome, operative, uncertain, page FROM decisions WHERE item = ?1
      AND (kind = 'business' OR NOT EXISTS (SELECT 1 FROM decisions WHERE item = ?1 AND kind = 'business')) ORDER BY position`,
  );
  const steps = new Map<string | null, Step | undefined>();
  return (item) =>
    steps.getOrInsertComputed(item, () => {
      const row = items.get(item);
      return row && ({ ...row, points: points.all(item) } as unknown as Step);
    });
}
