// Shows how far a large update of the catalogue is, on standard error.
import type { UpdateOptions } from '#catalogue/update.ts';
import type { Settings } from '../settings.ts';
import { counted, notice } from '../terminal.ts';
import { type Counting, startCounting } from './counting.ts';

/** Updates of fewer documents are over before their progress could be read. */
const minShown = 50;

/** With --json, progress is shown only on a terminal, because a program may parse standard error too. */
export async function withCatalogueProgress<Result>(
  { quiet, json }: Pick<Settings, 'quiet' | 'json'>,
  update: (onProgress: NonNullable<UpdateOptions['onProgress']>) => Promise<Result>,
): Promise<Result> {
  const isShown = !quiet && (!json || process.stderr.isTTY);
  let counting: Counting | undefined;
  const onProgress = (done: number, total: number): void => {
    if (!isShown || total < minShown) return;
    if (done === 1) {
      counting?.end();
      notice(`Adding ${counted(total, 'document')} to the catalogue …`);
      counting = startCounting(total, { quiet });
    }
    counting?.add();
    if (done < total) return;
    counting?.end();
    notice('Linking bodies, people and cases …');
  };
  return update(onProgress).finally(() => counting?.end());
}
