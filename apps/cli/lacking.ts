// Tells what a public output lacks or waits for.
import pc from 'picocolors';
import type { OnReadAgain } from '#catalogue/protection/read-again.ts';
import type { ReportedDocument } from '#exports/site/options.ts';
import type { Named } from '#operations/tasks/output/lacking.ts';
import { type Lacking, type LeftOutCounts, lackingText, missingText } from '#pipeline/public/missing.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { type Counting, startCounting } from './progress/counting.ts';
import type { Settings } from './settings.ts';
import { counted, notice, oneLine } from './terminal.ts';
import { unorderedText } from './views/news-view.ts';

/** Names listed for one reason. `--json` has all. */
export const maxNames = 10;

/** Also speaks with --quiet. */
function fail(message: string, { json }: Settings): void {
  notice(json ? JSON.stringify({ kind: 'warning', message }) : `${pc.yellow('warning')} ${message}`);
  process.exitCode ||= errorTable.partial.exitCode;
}

/** For a public search. */
export function failIfLacking(lacking: Lacking, settings: Settings): void {
  if (lackingText(lacking)) fail(lackingText(lacking), settings);
}

/** For an output. */
export function failIfMissing(output: LeftOutCounts & Named, settings: Settings): void {
  const { missing, lacking = [], unordered, unfinishedImports, rejected } = output;
  for (const one of missing.filter(({ isFailure }) => isFailure)) {
    const own = lacking.filter(({ reason }) => reason === one.reason);
    const names = settings.json ? [] : namesOf(own.map(({ id, name = '' }) => ({ id, name })));
    const paths =
      (one.reason === 'rejected' && rejected) || (one.reason === 'unfinished-import' && unfinishedImports) || [];
    names.push(...paths.slice(0, maxNames).map((path) => `  ${oneLine(path, 300)}`));
    if (one.reason === 'unordered' && unordered) for (const each of unordered) fail(unorderedText(each), settings);
    else fail([missingText(one), ...names].join('\n'), settings);
  }
}

export function namesOf(documents: readonly ReportedDocument[]): string[] {
  const lines = documents
    .slice(0, maxNames)
    .map(
      ({ id, name, message }) =>
        `  ${pc.dim(id.slice(0, 12))}  ${oneLine(name)}${message ? `: ${oneLine(message, Infinity)}` : ''}`,
    );
  return documents.length > maxNames
    ? [...lines, `  and ${documents.length - maxNames} more; --json lists all`]
    : lines;
}

export function rereadingProgress({ quiet, json }: Settings): OnReadAgain {
  let counting: Counting | undefined;
  return (done, total) => {
    if (quiet || json) return;
    if (done === 0) {
      notice(`Reading ${counted(total, 'file')} again, because an earlier release may show what this one hides …`);
      counting = startCounting(total, { quiet });
    } else counting?.add();
    if (done === total) counting?.end();
  };
}
