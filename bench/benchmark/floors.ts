// Compares the scores of a run with the committed ones, from which the floors follow.
import {
  countsOf,
  errorRates,
  type Finding,
  type Judged,
  type Measure,
  measures,
  scoreOf,
} from '#evaluation/archives/scores.ts';
import { type FileScores, verdictsIn } from './archives.ts';

/** The committed and the new verdicts for the same files, so that a file that has vanished changes neither side alone. */
export interface Scored {
  readonly name: string;
  readonly committed: readonly FileScores[];
  readonly findings: ReadonlyMap<string, readonly Finding[]>;
}

export interface Score {
  readonly measure: Measure;
  readonly before: number | null;
  readonly now: number | null;
  readonly floor: number | null;
}

/** Points that a score may fall. Few changes help every archive, so one archive may lose more than all together. */
const margins = { oneArchive: 3, several: 1 };

/** A score that rests on few facts may always lose so many of them. */
const spareFacts = 2;

export const verdictsBefore = (archives: readonly Scored[]): Judged[] =>
  archives.flatMap(({ committed, findings }) => committed.filter(({ file }) => findings.has(file)).flatMap(verdictsIn));

export const verdictsNow = (archives: readonly Scored[]): Judged[] =>
  archives.flatMap(({ findings }) => [...findings.values()].flat());

/** Pools the facts of the archives. */
export function compareScores(archives: readonly Scored[]): Score[] {
  const [earlier, current] = [verdictsBefore(archives), verdictsNow(archives)];
  return measures
    .map((measure) => {
      const [before, now] = [scoreOf(earlier, measure), scoreOf(current, measure)];
      const forFewFacts = (100 * spareFacts) / countsOf(earlier, measure).total;
      const margin = Math.max(archives.length > 1 ? margins.several : margins.oneArchive, forFewFacts);
      const floor = before === null || errorRates.includes(measure) ? null : Math.max(0, before - margin);
      return { measure, before, now, floor };
    })
    .filter(({ before, now }) => before !== null || now !== null);
}

/** Exactly two facts fewer must pass, whatever the rounding. */
const roundingError = 1e-9;

export function belowFloors(archives: readonly Scored[]): (Score & { name: string })[] {
  const groups: [string, readonly Scored[]][] = archives.map((archive) => [archive.name, [archive]]);
  if (archives.length > 1) groups.push(['all archives', archives]);
  return groups.flatMap(([name, own]) =>
    compareScores(own)
      .filter(({ now, floor }) => now !== null && floor !== null && now < floor - roundingError)
      .map((score) => ({ ...score, name })),
  );
}

export interface Change extends Finding {
  readonly file: string;
  /** If true, `verdict` is the committed one, and the fact is now right or gone. */
  readonly isFixed: boolean;
}

/** The errors that only one side has. The marks of doubt are left out, because they repeat the other errors. */
export function changedFacts({ committed, findings }: Scored): Change[] {
  return [...findings].flatMap(([file, all]) => {
    const gone = [...(committed.find((each) => each.file === file)?.errors ?? [])];
    const added = all.filter(({ measure, verdict, fact }) => {
      const at = gone.findIndex((error) => error.join() === [measure, verdict, fact].join());
      if (at >= 0) gone.splice(at, 1);
      return at < 0 && verdict !== 'right';
    });
    const fixed = gone.flatMap(([measure, verdict, fact]): Change[] => {
      const isSame = (each: Finding): boolean => each.measure === measure && each.fact === fact;
      const detail =
        all.find(isSame)?.detail ?? `${fact.replace(/^p(\d{1,6})-.{4}$/u, 'on page $1')}, no longer listed`;
      return added.some(isSame) ? [] : [{ file, measure, verdict, fact, detail, isFixed: true }];
    });
    return [...added.map((each) => ({ ...each, file, isFixed: false })), ...fixed].filter(
      ({ measure }) => !errorRates.includes(measure),
    );
  });
}
