// Measures profile selection on canonical texts, as written by `minutebook extract --text --out DIR`.
//
//   node bench/templates.ts SERIES [OTHERS...]
//
// SERIES has one folder per organisation, with file names that sort by date. OTHERS hold further organisations.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { type Fingerprint, fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import {
  defaultMinSimilarity,
  templateOf,
  templateSimilarity,
} from '#extractors/annotators/profile/template/template.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

function fingerprintsIn(cwd: string): { folder: string; fingerprint: Fingerprint }[] {
  return globSync('**/*.txt', { cwd })
    .sort()
    .map((name) => path.join(cwd, name))
    .map((file) => ({ folder: path.dirname(file), fingerprint: fingerprintOf({ text: readFileSync(file, 'utf8') }) }));
}

const selected = (scores: readonly number[]): string =>
  `${scores.filter((score) => score >= defaultMinSimilarity).length} of ${scores.length}`;

exitOnBadInput();
const [series = [], ...others] = process.argv.slice(2).map(fingerprintsIn);
if (series.length === 0)
  throw new MinutebookError(
    'bad_args',
    'Give a folder of texts, as `minutebook extract --text --out DIR` writes them.',
  );
for (const count of [1, 2]) {
  const own: number[] = [];
  const foreign: number[] = [];
  for (const [folder, documents] of Map.groupBy(series, (document) => document.folder)) {
    const examples = documents.slice(0, count);
    const template = templateOf(examples.map(({ fingerprint }) => fingerprint));
    for (const document of series.concat(...others).filter((one) => !examples.includes(one)))
      (document.folder === folder ? own : foreign).push(templateSimilarity(document.fingerprint, template));
  }
  console.log(
    `examples ${count}: later minutes ${selected(own)} (lowest ${Math.min(...own)}), ` +
      `other organisations ${selected(foreign)} (highest ${Math.max(...foreign)})`,
  );
}
