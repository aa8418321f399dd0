// Chooses the kind of each document from its own weight, its file's name and its neighbours.
import { minutesWeight, type Sign } from '#extractors/assemble/kind/weights.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind } from '#schemas/record.ts';
import type { KindEvidence } from './evidence.ts';

export interface ChosenKind {
  readonly kind: DocumentKind;
  /** Set if a person should be asked. */
  readonly isDoubtful: boolean;
}

/** Added to the weight of the document itself. */
const weights = {
  namedMinutes: 4,
  namedAgenda: -3,
  namedPaper: -2,
  /** Sure minutes of the same day lie in its folder. */
  besideMinutes: -2,
  /** Most files that are named like it are sure minutes, and none of those has its date. */
  inSeries: 2,
} as const;
/** From this weight, minutes are sure. Just as far below the least weight of minutes, a paper is. */
const margin = 2;
/** The least number of sure minutes that make a series, and their share of its files. */
const minSeries = { files: 3, share: 0.75 } as const;

/** By which a meeting may start later or sooner than its agenda says. */
const maxLateMinutes = 30;

const shows = ({ weighed }: KindEvidence, ...signs: Sign[]): boolean =>
  signs.some((sign) => weighed?.signs.includes(sign));

/** An extract of one item is named after its matter, and lies beside the other items of its meeting. */
const isExtract = (one: KindEvidence): boolean => shows(one, 'labelledDecisions');

const isSureMinutes = (one: KindEvidence): boolean =>
  !isPaperKind(one.kind) && (one.weighed === null || shows(one, 'minutesTitle'));

/** By id. It compares only documents that share a file, a folder and a day, or a series. */
export function chooseKinds(documents: readonly KindEvidence[]): Map<string, ChosenKind> {
  const sure = documents.filter(isSureMinutes);
  const days = new Set(sure.map(({ folder, date }) => `${folder} ${date}`));
  const files = Map.groupBy(documents, ({ file }) => file);
  const series = new Set(
    [...Map.groupBy(documents, (one) => one.series)].flatMap(([key, own]) => {
      const count = own.filter(isSureMinutes).length;
      return count >= Math.max(minSeries.files, minSeries.share * own.length) ? key : [];
    }),
  );
  const reports = new Set([...files.values()].filter(isDividedPaper).flat());
  const sittings = Map.groupBy(
    sure.filter(({ titled }) => titled === 'minutes'),
    ({ sitting }) => sitting,
  );
  return new Map(
    documents.map((one): [string, ChosenKind] => {
      if (isPacket(one, sittings.get(one.sitting))) return [one.id, { kind: 'agenda', isDoubtful: false }];
      if (one.isSettled || one.weighed === null) return [one.id, { kind: one.kind, isDoubtful: false }];
      if (reports.has(one)) return [one.id, { kind: one.named ?? 'other', isDoubtful: one.id === one.file }];
      if (one.isPart || (isPaperKind(one.kind) && shows(one, 'cancelled')))
        return [one.id, { kind: one.kind, isDoubtful: false }];
      const isBeside = one.date !== null && days.has(`${one.folder} ${one.date}`);
      return [one.id, chooseKind(one, one.weighed.weight, isBeside, series.has(one.series))];
    }),
  );
}

/**
 * A packet reads like minutes, because it encloses earlier ones and motions that are drafted in advance. But its title
 * or its file calls it an agenda, and its sitting has `minutes` that call themselves so.
 */
function isPacket(one: KindEvidence, minutes: readonly KindEvidence[] = []): boolean {
  const isCalledAgenda = one.titled === 'agenda' || (one.named === 'agenda' && one.titled !== 'minutes');
  if (one.isSettled || isPaperKind(one.kind) || !isCalledAgenda || one.named === 'minutes' || one.sitting === null)
    return false;
  const timeOf = ({ startTime }: KindEvidence): number => Date.parse(`2000-01-01T${startTime}Z`) / 60_000;
  const isOtherSitting = (other: KindEvidence): boolean => Math.abs(timeOf(other) - timeOf(one)) > maxLateMinutes;
  return minutes.some((other) => other.file !== one.file && !isOtherSitting(other));
}

/** A report that tells of several meetings is divided like a volume, but is named and titled as a paper. */
function isDividedPaper(parts: readonly KindEvidence[]): boolean {
  const first = parts.find(({ id, file }) => id === file);
  const isUnproven = (part: KindEvidence): boolean =>
    part.weighed !== null && !shows(part, 'minutesTitle', 'attendance');
  return parts.length > 1 && isPaperKind(first?.kind) && isPaperKind(first?.named) && parts.every(isUnproven);
}

function chooseKind(one: KindEvidence, own: number, isBeside: boolean, isInSeries: boolean): ChosenKind {
  const wasPaper = isPaperKind(one.kind);
  if (!wasPaper && shows(one, 'minutesTitle')) return { kind: one.kind, isDoubtful: false };
  const mayFillGap = isInSeries && !isBeside && !isPaperKind(one.named);
  const outside = [
    one.named === 'minutes' && weights.namedMinutes,
    one.named === 'agenda' && weights.namedAgenda,
    one.named === 'other' && !isExtract(one) && !shows(one, 'decisionList') && weights.namedPaper,
    isBeside && !isExtract(one) && !shows(one, 'attendance') && weights.besideMinutes,
    mayFillGap && weights.inSeries,
  ].reduce((sum: number, each) => sum + (each || 0), 0);
  // Nothing else is left of that meeting, and its clerk has filed this with the minutes.
  const isAnnotated = shows(one, 'annotatedAgenda') && !isBeside && one.named !== 'agenda';
  const weight = Math.max(own + outside, isAnnotated && mayFillGap ? minutesWeight : -Infinity);
  // A record of an earlier release may be minutes with a low weight. It takes other evidence to make it a paper.
  const isPaper = weight < minutesWeight && (wasPaper || outside < 0);
  if (!isPaper)
    return { kind: wasPaper ? 'minutes' : one.kind, isDoubtful: wasPaper || weight < minutesWeight + margin };
  const kind = wasPaper ? one.kind : one.named === 'agenda' ? 'agenda' : 'other';
  const isClose = weight >= minutesWeight - margin && shows(one, 'decisions', 'attendance', 'reported', 'proceedings');
  return { kind, isDoubtful: !wasPaper || isClose || isAnnotated || mayFillGap || one.named === 'minutes' };
}
