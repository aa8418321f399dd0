// Formats the results of the benchmark for the terminal.
import { oneLine } from '#apps/cli/terminal.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import { countsOf, type Judged, type Measure, markedShare, scoreOf } from '#evaluation/archives/scores.ts';
import { belowFloors, changedFacts, compareScores, type Scored, verdictsBefore, verdictsNow } from './floors.ts';
import type { Measured } from './measure.ts';

const shownByArchive: readonly Measure[] = ['decisions', 'items', 'spending', 'business', 'contested', 'payees'];

const shownByReader: readonly Measure[] = ['business', 'kinds', 'contested', 'tallies', 'paid', 'payees', 'topics'];

/** Characters of a changed fact. */
const shownLength = 200;

const points = (score: number | null | undefined): string => score?.toFixed(1) ?? '–';

export function archiveTable(archives: readonly Scored[]): string {
  const rows = archives.map((archive) => {
    const scores = compareScores([archive]);
    const cells = shownByArchive.map((measure) => {
      const score = scores.find((each) => each.measure === measure);
      return [...new Set([points(score?.before), points(score?.now)])].join(' → ');
    });
    return [archive.name, ...cells];
  });
  return `Committed score → this checkout's, where they differ\n\n${tableText(['archive', ...shownByArchive], rows)}`;
}

export function pooledTable(archives: readonly Scored[]): string {
  const current = verdictsNow(archives);
  const rows = compareScores(archives).map(({ measure, before, now, floor }) => {
    const { right, wrong, half, missed, false: invented } = countsOf(current, measure);
    return [measure, points(before), points(now), points(floor), right, invented + wrong, missed + wrong + half];
  });
  const marks = ['marks', points(markedShare(verdictsBefore(archives))), points(markedShare(current)), '–'];
  return tableText(['all together', 'committed', 'now', 'floor', 'right', 'false', 'missed'], [...rows, marks]);
}

export function changeList(archives: readonly Scored[], shown: readonly Measure[]): string {
  const files = archives.flatMap((archive) => {
    const changes = changedFacts(archive).filter(({ measure }) => shown.includes(measure));
    return Array.from(
      Map.groupBy(changes, ({ file }) => file),
      ([file, own]) => {
        const lines = own.map(({ measure, verdict, isFixed, detail }) => {
          const label = isFixed ? `fixed, was ${verdict}` : `now ${verdict}`;
          return `  ${measure.padEnd(13)}${label.padEnd(19)}${oneLine(detail, shownLength)}`;
        });
        return [oneLine(`${archive.name}/${file}`), ...lines].join('\n');
      },
    );
  });
  return files.join('\n\n') || 'No scored fact has changed.';
}

export function floorFailures(archives: readonly Scored[]): string[] {
  return belowFloors(archives).map(
    ({ name, measure, now, floor }) => `${name}: ${measure} is ${points(now)}, below its floor of ${points(floor)}.`,
  );
}

/** A run that lacks more of its files says too little to pass. */
const maxMissingShare = 0.1;

export function coverageFailures(archives: readonly Omit<Measured, 'findings'>[]): string[] {
  const missing = archives.flatMap((each) => each.missing).length;
  const listed = archives.reduce((sum, { files }) => sum + files, missing);
  return missing > maxMissingShare * listed
    ? [
        `Over a tenth of the files are missing. Repeat the command, give --mirror a folder that has them, or choose other archives with --only.`,
      ]
    : [];
}

/** A column for each reader, on the same files. */
export function readerTable(readers: Readonly<Record<string, readonly Judged[]>>): string {
  const rows = shownByReader.map((measure) => [
    measure,
    ...Object.values(readers).map((own) => `${points(scoreOf(own, measure))} (${countsOf(own, measure).total})`),
  ]);
  return tableText(['score (facts)', ...Object.keys(readers)], rows);
}

export function coverage(archives: readonly Omit<Measured, 'findings'>[]): string {
  const lines = archives.flatMap(({ name, files, missing }) =>
    Array.from(
      Map.groupBy(missing, ({ reason }) => reason),
      ([reason, own]) => {
        const isWhole = files === 0 && own.length === missing.length;
        return `Left out of ${name}, because ${reason}: ${isWhole ? 'all files' : own.map(({ file }) => file).join(', ')}`;
      },
    ),
  );
  const files = archives.reduce((sum, each) => sum + each.files, 0);
  const listed = archives.reduce((sum, { missing }) => sum + missing.length, files);
  const covered = archives.filter((each) => each.files > 0).length;
  const note = files > 0 && files < listed ? ' The committed scores and the floors are for the same files.' : '';
  return [...lines, `Covered ${files} of ${listed} files, in ${covered} of ${archives.length} archives.${note}`].join(
    '\n',
  );
}
