// Chooses the parts that `npm run accuracy` measures, and whether their figures belong in the docs.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Sources } from '../options.ts';

export const parts = [
  'validation',
  'no-tagger',
  'regression',
  'volumes',
  'closures',
  'archives',
  'cities',
  'benchmark',
  'notations',
  'expectations',
  'offline-expectations',
] as const;
export type Part = (typeof parts)[number];

export interface Choice extends Pick<Sources, 'data' | 'gold'> {
  readonly model?: string;
  /** The folder with a language model's batch files. */
  readonly answers?: string;
  readonly only?: readonly Part[];
}

/** The other parts run the whole product, which loads only the installed model. */
const withGoldRecords: readonly Part[] = ['validation', 'no-tagger', 'regression'];
const withoutRealMinutes: readonly Part[] = ['validation', 'no-tagger', 'closures'];
const onlyPrinted: readonly Part[] = ['no-tagger', 'regression'];

export function planOf(choice: Choice): { part: Part; writes: boolean }[] {
  const { data, gold, model, only } = choice;
  const isDocumented = data !== false && model === undefined && gold.length === 0;
  // With a model's answers, `expectations` measures both columns.
  const usual = parts.filter((part) => part !== 'offline-expectations' || choice.answers === undefined);
  const wanted = only ?? (isDocumented ? usual : withGoldRecords).filter((part) => !obstacleTo(part, choice));
  return wanted.map((part) => {
    const obstacle = obstacleTo(part, choice);
    if (obstacle) throw new MinutebookError('bad_args', `The part "${part}" ${obstacle}`);
    return { part, writes: isDocumented && !onlyPrinted.includes(part) };
  });
}

function obstacleTo(part: Part, { data, gold, model, answers }: Choice): string | null {
  if (data === false && !withoutRealMinutes.includes(part))
    return "needs the project's real minutes, which are not distributed. If you have them, set MINUTEBOOK_DATA to their folder.";
  if (model !== undefined && !withGoldRecords.includes(part))
    return 'measures only the installed model. Install yours, and leave out --model.';
  if (part === 'benchmark' && gold.length > 0) return 'rewrites the committed scores. Leave out --gold.';
  if (part === 'expectations' && answers === undefined)
    return "needs a language model's answers. Use --answers to name a folder for the requests and results.";
  return null;
}
