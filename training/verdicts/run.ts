// `npm run train:verdicts`: fits the model of verdicts, and measures it with whole municipalities left out.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import * as z from 'zod';
import { chancesOf, likeliest, type Meaning, meanings } from '#extractors/parse/verdicts/model.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { runCommand } from '../options.ts';
import { type Example, examplesOf, type Sentence } from './examples.ts';
import { fitVerdicts } from './fit.ts';

const labelsFile = path.join(packageRoot, 'training', 'labels', 'verdicts.jsonl');
const weightsFile = path.join(packageRoot, 'extractors', 'parse', 'verdicts', 'weights.json');
const folds = 4;

/** A sentence is given by the offsets of its bytes in a Git blob. In a JSON file, they lie within a string. */
const labelledFile = z.object({
  language: z.string(),
  organisation: z.string(),
  /** In lowercase, like all words in the labels. GitHub ignores the case. */
  repository: z.string(),
  blob: z.string().regex(/^[\da-f]{40}$/u),
  json: z.boolean(),
  sentences: z.array(z.tuple([z.int(), z.int(), z.enum(meanings)])),
});

function sentencesIn(line: string, repositories: string): Sentence[] {
  const { language, organisation, repository, blob, json, sentences } = labelledFile.parse(JSON.parse(line));
  const folder = path.join(repositories, repository);
  const { status, stdout } = spawnSync('git', ['-C', folder, 'cat-file', 'blob', blob], { maxBuffer: Infinity });
  if (status !== 0)
    throw new MinutebookError('bad_args', `${folder} lacks the blob ${blob}. Clone ${repository} from GitHub there.`);
  return sentences.map(([start, end, meaning]) => {
    const printed = stdout.toString('utf8', start, end);
    const text = (json ? z.string().parse(JSON.parse(`"${printed}"`)) : printed).replaceAll(/\s+/gu, ' ');
    return { language, organisation, meaning, text };
  });
}

/** A language with one organisation can only have its sentences left out. */
function heldOut(examples: readonly Example[]): (Example & { isRight: boolean })[] {
  const danish = [
    ...new Set(examples.flatMap(({ language, organisation }) => (language === 'da' ? organisation : []))),
  ];
  const foldOf = ({ language, organisation }: Example, i: number): number =>
    (language === 'da' ? danish.indexOf(organisation) : i) % folds;
  const groupOf = (meaning: Meaning): Meaning => (meaning === 'adopted-amended' ? 'adopted' : meaning);
  return Array.from({ length: folds }, (_, fold) => {
    const weights = fitVerdicts(examples.filter((each, i) => foldOf(each, i) !== fold));
    return examples
      .filter((each, i) => foldOf(each, i) === fold)
      .map((each) => ({
        ...each,
        isRight: groupOf(likeliest(chancesOf(each.features, weights))) === groupOf(each.meaning),
      }));
  }).flat();
}

function train(repositories: string, { measure }: { readonly measure: boolean }): void {
  const lines = fs.readFileSync(labelsFile, 'utf8').split('\n').filter(Boolean);
  const folder = path.resolve(process.env.INIT_CWD ?? '.', repositories);
  const examples = examplesOf(lines.flatMap((line) => sentencesIn(line, folder)));
  fs.writeFileSync(weightsFile, `${JSON.stringify(fitVerdicts(examples))}\n`);
  const judged = measure ? heldOut(examples) : [];
  const danish = judged.filter(({ language }) => language === 'da');
  const groups = [
    ...Map.groupBy(judged, ({ language }) => language),
    ...Map.groupBy(danish, ({ meaning }) => `da ${meaning}`),
  ];
  for (const [name, own] of groups)
    console.log(
      `${name}: ${((100 * own.filter(({ isRight }) => isRight).length) / own.length).toFixed(1)}% of ${own.length}`,
    );
}

await runCommand(
  new Command('npm run train:verdicts --')
    .description('Fits the model of verdicts.')
    .argument('<repositories>', 'folder with a clone of each labelled repository as OWNER/NAME')
    .option('--no-measure', 'only fit it')
    .action(train),
);
