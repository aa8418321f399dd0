// Tells what a public output lacks or waits for.
import pc from 'picocolors';
import type { OnReadAgain } from '#catalogue/protection/read-again.ts';
import type { Unordered } from '#operations/tasks/output/unordered.ts';
import { lackingText } from '#pipeline/public/unanswered.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { type Counting, startCounting } from './progress/counting.ts';
import type { Settings } from './settings.ts';
import { counted, notice } from './terminal.ts';
import { unorderedText } from './views/news-view.ts';

type Lacking = Parameters<typeof lackingText>[0] & Unordered;

/** Also speaks with --quiet. */
export function failIfLacking(lacking: Lacking, { json }: Settings): void {
  for (const message of [lackingText(lacking), ...(lacking.unordered ?? []).map(unorderedText)].filter(Boolean)) {
    notice(json ? JSON.stringify({ kind: 'warning', message }) : `${pc.yellow('warning')} ${message}`);
    process.exitCode ||= errorTable.partial.exitCode;
  }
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
