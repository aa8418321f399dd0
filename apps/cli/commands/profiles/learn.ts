// `minutebook learn`: learns a profile from labelled minutes.

import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { type Command, Option } from 'commander';
import { learnInStore, type StoreLearnOptions } from '#apps/cli/corrections/learn-store.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { reportSkipped, withLabelledPages } from '#apps/cli/labelled-pages.ts';
import { limitOption } from '#apps/cli/limit-option.ts';
import {
  configurationOf,
  type OcrOptions,
  ocrEngineOption,
  ocrLanguagesOption,
  ocrOption,
} from '#apps/cli/ocr-options.ts';
import { storeOption } from '#apps/cli/options.ts';
import { writeBelow } from '#apps/cli/out-folder.ts';
import { type Settings, settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { type GoldDocument, readGold } from '#evaluation/gold-set.ts';
import { alignedCounts, type Example, exampleOf, maxExamples } from '#learning/profile/example.ts';
import { learnProfile } from '#learning/profile/learn.ts';
import { adviceAgainst, leaveOneOutLines } from '#learning/profile/report-text.ts';
import type { PagesOf } from '#learning/series.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { checkProfile, readProfile } from '#pipeline/stages/profiles/file.ts';
import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Profile, profileLimits, profileVersion } from '#schemas/learning/profile.ts';
import { localPath } from '../../options.ts';

interface LearnOptions extends OcrOptions {
  readonly gold: string;
  readonly out: string;
  readonly only?: string;
  readonly name?: string;
  readonly from?: string;
}

/** With a smaller share of its labels found, a gold record is taken to describe another document. */
const minAlignedShare = 0.5;

const fileOptions = ['gold', 'out', 'only', 'name', 'from'];

export function addLearn(program: Command): void {
  const command = program
    .command('learn')
    .summary('learn a template from reviewed or labelled minutes')
    .description(
      'Learns a profile for each template with reviewed documents in the store, and previews what it changes. ' +
        'With --gold, learns one profile from labelled files instead. Reports how well the profile reads examples that were set aside. ' +
        'If it makes a group of facts worse, that group is read without it. docs/evaluation.md shows how to label minutes.',
    )
    .addOption(storeOption().conflicts(fileOptions))
    .addOption(new Option('--document <id>', 'learn only the template of this document').conflicts(fileOptions))
    .addOption(
      new Option(
        '--leave-out <id...>',
        'neither learn from these documents nor apply the profile to them; this replaces the earlier list, and "none" empties it',
      ).conflicts([...fileOptions, 'rollback']),
    )
    .addOption(new Option('--apply', 'store the profiles and update their documents').conflicts(fileOptions))
    .addOption(
      new Option(
        '--rollback <name>',
        'return to the previous version of a profile, and update its documents',
      ).conflicts([...fileOptions, 'document']),
    )
    .option('--gold <dir>', 'folder with NAME.pdf beside NAME.gold.json (searched recursively)')
    .option('--out <file>', 'the profile to write; a file that it replaces is kept as FILE.bak', localPath)
    .option('--only <text>', 'only gold files whose path contains this text')
    .option('--name <name>', 'name of the profile (default: the labelled organisation and body)')
    .option('--from <file>', 'keep the name and the edited lists of this profile')
    .addOption(ocrOption())
    .addOption(ocrLanguagesOption())
    .addOption(ocrEngineOption())
    .addOption(limitOption())
    .action((options: LearnOptions & StoreLearnOptions, self: Command) => {
      checkModelFiles();
      if (options.leaveOut && !options.document)
        throw new MinutebookError('bad_args', '--leave-out needs --document, to name the template.');
      if (!fileOptions.some((name) => name in options)) return learnInStore(options, self);
      if (!options.gold || !options.out)
        throw new MinutebookError('bad_args', 'To learn from files, give both --gold DIR and --out FILE.');
      return learn(options, settingsOf(self));
    });
  addExamples(command, [
    ['learn --store minutes-store --apply', 'learns from the reviewed documents and updates the others'],
    ['learn --gold labelled/ --out council.json', 'writes a profile for `import --profile council.json`'],
    ['learn --gold labelled/ --from council.json --out council.json', 'learns again and keeps your edits'],
  ]);
}

async function learn(options: LearnOptions, settings: Settings): Promise<void> {
  const golds = await readGold(options.gold, options.only);
  if (golds.length > maxExamples)
    throw new MinutebookError(
      'bad_args',
      `${options.gold} has ${golds.length} gold records, and the limit is ${maxExamples}. Choose those of one template with --only.`,
    );
  const previous = options.from === undefined ? undefined : await readProfile(options.from);
  const name = options.name ?? previous?.name ?? defaultName(golds, options.gold);
  const start = checkProfile({ formatVersion: profileVersion, ...previous, name }, 'The result');
  const examples = await withLabelledPages(configurationOf(options), settings, (pagesOf) =>
    readExamples(golds, pagesOf, settings),
  );
  if (examples === null) return;
  if (examples.length === 0)
    throw new MinutebookError('bad_args', `No example in ${options.gold} is usable, so no profile was written.`);
  const learned = learnProfile(examples, start);
  await save(learned.profile, options.out);
  const { profile, leaveOneOut } = learned;
  const advice = adviceAgainst(leaveOneOut?.overall);
  if (settings.json)
    printJson({ file: options.out, name, examples: examples.length, leaveOneOut, useRules: profile.useRules });
  else {
    print(`Learned "${oneLine(name)}" from ${counted(examples.length, 'example')}.\n`);
    for (const line of leaveOneOutLines(learned)) print(line);
    if (advice === null) print(`\nUse it with: minutebook import FOLDER --profile ${options.out}`);
  }
  if (advice !== null) notice(advice);
}

function defaultName([first]: readonly GoldDocument[], folder: string): string {
  const { organization, body } = first?.gold.meeting ?? {};
  const name = [organization, body].filter(Boolean).join(', ') || path.basename(path.resolve(folder));
  return name.slice(0, profileLimits.nameLength).trim();
}

async function readExamples(golds: readonly GoldDocument[], pagesOf: PagesOf, settings: Settings): Promise<Example[]> {
  const examples: Example[] = [];
  for (const document of golds) {
    const pages = await pagesOf(document);
    if (pages === null) continue;
    const example = await exampleOf(document.gold, await extractRuleFacts(pages));
    const { labelled, found } = alignedCounts(example);
    const missing = `${labelled - found} of its ${counted(labelled, 'labelled fact')} could not be found.`;
    if (found < minAlignedShare * labelled) {
      const advice = 'Check that the gold record belongs to this PDF, and that OCR is on if it is a scan.';
      reportSkipped(document.pdf, new MinutebookError('bad_args', `${missing} ${advice}`), settings);
      continue;
    }
    if (found < labelled && !settings.quiet) notice(`${oneLine(document.pdf)}: ${missing} Copy labels as printed.`);
    examples.push(example);
  }
  return examples;
}

/** The editable part comes first and is indented. The generated parts take one line each. */
async function save({ template, learned, ...editable }: Profile, file: string): Promise<void> {
  const generated = Object.entries({ template, learned }).map(([key, part]) => `  "${key}": ${JSON.stringify(part)}`);
  const text = `${[JSON.stringify(editable, null, 2).slice(0, -2), ...generated].join(',\n')}\n}\n`;
  const { dir, base } = path.parse(path.resolve(file));
  const replaced = await readFile(file).catch(() => null);
  if (replaced !== null && replaced.toString() !== text) await writeBelow(dir, `${base}.bak`, replaced);
  await writeBelow(dir, base, text);
}
