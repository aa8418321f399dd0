// Finds the earlier readings of each decision on a measure. A measure is adopted once, so an earlier passage is a step.
import type { DatabaseSync } from 'node:sqlite';
import type { DecisionKind, Outcome } from '#schemas/record.ts';
import { rowsOf } from '../check-up/rows.ts';
import { adopted } from '../outcomes.ts';
import type { Treatment } from './business/items.ts';
import { continues } from './measure-groups.ts';
import { changeIn, isNumberedByBody, isShort, measureIn } from './measures.ts';
import { isInMeeting } from './people/group.ts';
import { rules } from './rules.ts';
import { areRelated, isBare } from './titles.ts';
import { dayOrNull } from './values.ts';

interface Row extends Omit<Treatment, 'day'> {
  readonly item: string;
  readonly measure: string;
  readonly date: string | null;
  readonly caseId: string | null;
  readonly text: string;
  readonly operative: string | null;
  readonly outcome: Outcome;
  readonly recordKind: DecisionKind;
  readonly isKindConfirmed: number;
  readonly preferred: number;
  readonly uncertain: number;
  /** As currently stored. */
  readonly kind: DecisionKind;
  readonly earlierReadings: string;
}
type Passage = Row & Treatment;

const rowsSql = (
  from: string,
): string => `SELECT x.id, x.item, x.measure, x.text, x.operative, x.outcome, x.uncertain, x.kind, x.record_kind AS recordKind,
    x.kind_confirmed AS isKindConfirmed, x.earlier_readings AS earlierReadings, i.number, i.case_id AS caseId,
    coalesce((SELECT title FROM items WHERE id = i.subject_item), i.title) AS title, i.case_number AS caseNumber,
    coalesce(i.reading, 0) AS reading, m.meeting_key AS meeting, m.date, m.body_id AS bodyId, m.preferred, d.language
  FROM ${from} CROSS JOIN items i ON i.id = x.item CROSS JOIN documents d ON d.id = m.id
  WHERE +x.measure NOT NULL ORDER BY m.date, m.meeting_key, m.part, m.id, i.position, x.position`;

const ofScope = `meetings m CROSS JOIN decisions x ON m.scope IS ?1 AND ${isInMeeting('x')}`;
const ofMeasures = `json_each(?2) j CROSS JOIN decisions x ON x.measure = j.value
  CROSS JOIN meetings m ON m.id = substr(x.id, 1, 64) AND +m.scope IS ?1`;

/** Of these measures, or of all. Call it after the cases are written. A null scope stands for all meetings without one. */
export function writePassages(db: DatabaseSync, scope: string | null, measures?: Iterable<string>): void {
  const found = measures
    ? rowsOf<Row>(db, rowsSql(ofMeasures), scope, JSON.stringify([...new Set(measures)]))
    : rowsOf<Row>(db, rowsSql(ofScope), scope);
  const rows = found.map((row) => ({ ...row, day: dayOrNull(row.date) }));
  const update = db.prepare('UPDATE decisions SET kind = ?, earlier_readings = ? WHERE id = ?');
  // A short number may start again at every meeting, and meetings without a scope may be of different organizations.
  const seriesOf = ({ measure, caseId, item }: Passage): string =>
    scope === null || isShort(measure) ? `${measure} ${caseId ?? item}` : measure;
  for (const series of Map.groupBy(rows, seriesOf).values()) {
    const counted = series.filter(({ preferred }) => preferred);
    const earlier = new Map(
      counted.map((later, at) => [later, counted.slice(0, at).filter((each) => leadsTo(each, later))]),
    );
    const adoptions = counted.filter(
      ({ recordKind, outcome }) => recordKind === 'business' && adopted.includes(outcome),
    );
    const passedAgain = new Set(adoptions.flatMap((adoption) => earlier.get(adoption) ?? []));
    const kindOf = (row: Passage): DecisionKind =>
      passedAgain.has(row) && !row.isKindConfirmed ? 'step' : row.recordKind;
    for (const row of series) {
      const steps = (earlier.get(row) ?? []).filter((each) => kindOf(each) === 'step' && each.meeting !== row.meeting);
      // A meeting's last step is its reading, and those before it are amendments.
      const readings = JSON.stringify([...new Map(steps.map(({ meeting, id }) => [meeting, id])).values()]);
      if (row.kind !== kindOf(row) || row.earlierReadings !== readings) update.run(kindOf(row), readings, row.id);
    }
  }
}

/** An annual resolution may have the same number and title each year. */
const maxDaysBetweenPassages = 300;

const wordingsOf = ({ text, operative }: Passage): string[] => [text, operative ?? ''];

const namesIt = (row: Passage): boolean =>
  wordingsOf(row).some((text) => measureIn(text, row.language, { allowsShort: true })?.key === row.measure);

/** True if `earlier` passed a measure on its way to `later`. */
function leadsTo(earlier: Passage, later: Passage): boolean {
  if (!adopted.includes(earlier.outcome) && !(earlier.recordKind === 'step' && earlier.outcome !== 'rejected'))
    return false;
  if (earlier.item === later.item) return namesIt(earlier) && namesIt(later) && !changesIt(earlier, later);
  const days = earlier.day === null || later.day === null ? 0 : later.day - earlier.day;
  // Undated meetings, and two of one day, have no known order.
  if (earlier.meeting !== later.meeting && days === 0) return false;
  if ((earlier.caseId === null || earlier.caseId !== later.caseId) && !continues(earlier, later)) return false;
  if (later.reading > Math.max(1, earlier.reading)) return true;
  // It may only mention the adoption.
  if (later.uncertain && !earlier.uncertain && earlier.reading !== 1) return false;
  // Two bodies may each have a resolution of this number, and only the titles can show that it is the same.
  const mayBeOther = earlier.bodyId !== later.bodyId && isNumberedByBody(later.measure, later.language);
  if (mayBeOther && [earlier, later].some((each) => isBare(each, later.measure))) return false;
  if (days > maxDaysBetweenPassages && earlier.reading !== 1) return false;
  // A clerk may give one number twice, and a later item may only carry out the measure in its title.
  const isSame = earlier.reading === 1 || areRelated(earlier, later, later.measure);
  return isSame && (namesIt(later) || days <= rules.proposalDays) && !changesIt(earlier, later);
}

/** A measure that amends something else says so at each of its readings. */
function changesIt(earlier: Passage, later: Passage): boolean {
  const changesOf = (row: Passage): ReturnType<typeof changeIn>[] =>
    [row.title, ...wordingsOf(row)].map((text) => changeIn(text, row.language));
  const [before, after] = [changesOf(earlier), changesOf(later)];
  if (after.includes('measure')) return !before.includes('measure');
  return after.includes('other') && earlier.reading !== 1 && !before.some(Boolean);
}
