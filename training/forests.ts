// Fits boosted trees with network/forests.py.
import fs from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import type { Features } from '#extractors/confidence/features.ts';
import { rescoredKinds, rescoredRoles } from '#extractors/tagger/rescore/rescore.ts';
import type { Forest, Tree } from '#extractors/tagger/rescore/trees.ts';
import { runPython } from './python.ts';

const tree: z.ZodType<Tree> = z.lazy(() => z.union([z.number(), z.tuple([z.int(), z.number(), tree, tree])]));
const forest: z.ZodType<Forest> = z.strictObject({ features: z.array(z.string()), trees: z.array(tree) });

/** The contents of `forests.json`. */
export const allForests = z.record(z.enum([...rescoredRoles, ...rescoredKinds]), forest);

export interface Row {
  /** Null if every forest may learn from it. */
  readonly fold: number | null;
  readonly weight: number;
  readonly features: Features;
  /** The log-odds to which the trees add. */
  readonly base: number;
  readonly target: number;
}

/** `byFold` has one forest without the rows of each fold. `name` is the role or kind that they predict. */
export async function fitForests(
  rows: readonly Row[],
  name: string,
  python: string,
  run: string,
): Promise<{ whole: Forest; byFold: Forest[] }> {
  const [rowsFile, forestsFile] = [path.join(run, 'rows.json'), path.join(run, 'forests.json')];
  await fs.writeFile(rowsFile, JSON.stringify(rows));
  await runPython(python, 'forests.py', name, rowsFile, forestsFile);
  const fitted = forest.array().parse(JSON.parse(await fs.readFile(forestsFile, 'utf8')));
  return { whole: forest.parse(fitted.at(-1)), byFold: fitted.slice(0, -1) };
}
