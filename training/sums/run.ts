// `npm run train:sums`: fits the kinds and payees of recommended and decided sums, and measures both with municipalities left out.
import fs from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import {
  type KindWeights,
  opinionOn,
  proposedKinds,
  proposedLimits,
} from '#extractors/assemble/details/amounts/proposed/kinds.ts';
import { minProposed } from '#extractors/assemble/details/payees/proposed.ts';
import general from '#extractors/assemble/details/payees/weights.json' with { type: 'json' };
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { runCommand } from '../options.ts';
import { fitRanker, fitSoftmax } from '../payees/fit.ts';
import { heldOutWeights, scoreOf } from '../payees/held-out.ts';
import { examplesOf, labelledSums, type SumExample } from './examples.ts';

const details = path.join(packageRoot, 'extractors', 'assemble', 'details');
const folds = 4;
/** The L2 penalties. The payees' weights start from those of the general ranker. */
const ridges = { kinds: 0.5, payees: 0.3 } as const;
/** A feature without a larger weight is left out of the file. */
const minWeight = 0.05;
/** A sum has many features, so the fit of kinds takes small steps. */
const rate = 0.1;

function fitKinds(examples: readonly SumExample[]): KindWeights {
  const problems = examples.map(({ organisation, kind, features }) => ({
    organisation,
    choices: proposedKinds.map((_, i) => ({ features: features.map((name) => `${i}${name}`) })),
    targets: proposedKinds.map((each) => each === kind),
  }));
  const fitted = fitSoftmax(problems, ridges.kinds, {}, rate);
  const names = Object.keys(fitted).flatMap((name) => (name.startsWith('0') ? name.slice(1) : []));
  const rows = names.map((name) => [name, proposedKinds.map((_, i) => fitted[`${i}${name}`] ?? 0)] as const);
  return Object.fromEntries(rows.filter(([, weights]) => weights.some((weight) => Math.abs(weight) >= minWeight)));
}

/** A rise in a budget may count or not. */
function heldOutKinds(examples: readonly SumExample[]): string {
  let [right, given, wanted] = [0, 0, 0];
  for (const [fold, own] of Map.groupBy(examples, ({ organisation }) => organisation % folds)) {
    const weights = fitKinds(examples.filter(({ organisation }) => organisation % folds !== fold));
    for (const { kind, features } of own.filter((each) => each.kind !== 'rebudgeting')) {
      const counts = opinionOn(features, weights).expenditure >= proposedLimits.sure;
      right += Number(counts && kind === 'expenditure');
      given += Number(counts);
      wanted += Number(kind === 'expenditure');
    }
  }
  return `F1 ${((200 * right) / (given + wanted)).toFixed(1)} (${right} right of ${given} given, ${wanted} labelled)`;
}

async function train(repository: string): Promise<void> {
  const folder = path.resolve(process.env.INIT_CWD ?? '.', repository);
  const examples: SumExample[] = [];
  for (const [i, entry] of labelledSums().entries()) examples.push(...(await examplesOf(entry, i, folder)));
  const spent = examples.filter(({ kind }) => kind === 'expenditure');
  const payees = fitRanker(spent, ridges.payees, general);
  fs.writeFileSync(
    path.join(details, 'amounts', 'proposed', 'weights.json'),
    `${JSON.stringify(fitKinds(examples))}\n`,
  );
  fs.writeFileSync(path.join(details, 'payees', 'proposed-weights.json'), `${JSON.stringify(payees, null, 2)}\n`);
  console.log(`${examples.length} sums. With municipalities left out:`);
  console.log(`expenditure: ${heldOutKinds(examples)}`);
  console.log(`payees: ${scoreOf(heldOutWeights(spent, ridges.payees, general), minProposed)}`);
}

await runCommand(
  new Command('npm run train:sums --')
    .description('Fits the kinds and payees of recommended and decided sums.')
    .argument('<repository>', 'a clone of asgermansakk-star/Sagsvagt')
    .action(train),
);
