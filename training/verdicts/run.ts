// `npm run train:verdicts`: fits the models of verdicts and of proposals, and measures them with whole municipalities left out.
import fs from 'node:fs';
import path from 'node:path';
import { Command, Option } from 'commander';
import { chancesOf } from '#extractors/parse/verdicts/model.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { runCommand } from '../options.ts';
import { type Example, examplesOf } from './examples.ts';
import { fitWeights } from './fit.ts';
import { askModel, type Model, verdictModel } from './models.ts';
import { sentencesOf } from './sentences.ts';

const models = [verdictModel, askModel];
const folds = 4;

interface Judged extends Example {
  readonly read: string;
}

/** A language with one organisation can only have its sentences left out. */
function heldOut(examples: readonly Example[], model: Model): Judged[] {
  const danish = [
    ...new Set(examples.flatMap(({ language, organisation }) => (language === 'da' ? organisation : []))),
  ];
  const foldOf = ({ language, organisation }: Example, i: number): number =>
    (language === 'da' ? danish.indexOf(organisation) : i) % folds;
  return Array.from({ length: folds }, (_, fold) => {
    const weights = fitWeights(
      examples.filter((each, i) => foldOf(each, i) !== fold),
      model,
    );
    return examples
      .filter((each, i) => foldOf(each, i) === fold)
      .map((each) => ({ ...each, read: model.choose(chancesOf(each.features, weights)) }));
  }).flat();
}

function report(judged: readonly Judged[]): void {
  const groupOf = (label: string): string => (label === 'adopted-amended' ? 'adopted' : label);
  const share = (own: readonly Judged[]): string =>
    `${((100 * own.filter(({ label, read }) => groupOf(label) === groupOf(read)).length) / own.length).toFixed(1)}% of ${own.length}`;
  for (const [language, own] of Map.groupBy(judged, (each) => each.language)) console.log(`${language}: ${share(own)}`);
  const danish = judged.filter(({ language }) => language === 'da');
  for (const [label, own] of Map.groupBy(danish, (each) => each.label))
    console.log(
      `da ${label}: finds ${share(own)}, and is right in ${share(danish.filter(({ read }) => read === label))}`,
    );
}

function train(repositories: string, { measure, only }: { readonly measure: boolean; readonly only?: string }): void {
  const folder = path.resolve(process.env.INIT_CWD ?? '.', repositories);
  for (const model of models.filter(({ name }) => name === (only ?? name))) {
    console.log(model.name);
    const examples = examplesOf(sentencesOf(model, folder), model);
    const file = path.join(packageRoot, 'extractors', 'parse', model.name, 'weights.json');
    fs.writeFileSync(file, `${JSON.stringify(fitWeights(examples, model))}\n`);
    if (measure) report(heldOut(examples, model));
  }
}

await runCommand(
  new Command('npm run train:verdicts --')
    .description('Fits the models of verdicts and of what proposals ask.')
    .argument('<repositories>', 'folder with a clone of each labelled repository as OWNER/NAME')
    .addOption(new Option('--only <model>', 'fit one of them').choices(models.map(({ name }) => name)))
    .option('--no-measure', 'only fit them')
    .action(train),
);
