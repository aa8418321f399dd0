// `minutebook import`: PDFs into a store, resumable, with a report at the end.

import type { Command } from 'commander';
import { archiveOf } from '#apps/cli/archive.ts';
import { addModelOptions, askModelReads, choiceOptions } from '#apps/cli/assist/options.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addDefaultOptions } from '#apps/cli/intake/default-options.ts';
import type { FileOptions } from '#apps/cli/intake/join-pages.ts';
import { addInputOptions, reportOption } from '#apps/cli/intake/join-pages.ts';
import { type ListOptions, listAddresses } from '#apps/cli/intake/list.ts';
import { addAnswerOptions, askPublication } from '#apps/cli/intake/publication-answer.ts';
import { addWebOptions, webHooks } from '#apps/cli/intake/web.ts';
import { inheritEarly } from '#apps/cli/masks/inheritance.ts';
import { addReadingOptions, withoutDefaults } from '#apps/cli/ocr-options.ts';
import { noRememberOption, noSplitOption, storeOption, strictOption } from '#apps/cli/options.ts';
import { forceProfileOption, profileOption } from '#apps/cli/profile-options.ts';
import { withCatalogueProgress } from '#apps/cli/progress/catalogue-progress.ts';
import { displayRun } from '#apps/cli/reported-run.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { withWildcards } from '#apps/cli/wildcards.ts';
import type { Defaults } from '#catalogue/links/edits/organization-requests.ts';
import type { Inheritance } from '#catalogue/protection/inherit.ts';
import type { AnswerOptions } from '#pipeline/jobs/intake/publication-answer.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';

interface ImportOptions extends FileOptions, Defaults, AnswerOptions, ListOptions {
  readonly list?: true;
  readonly store: string;
  readonly strict?: true;
}

export function addImport(program: Command): void {
  const command = program
    .command('import')
    .summary('import minutes into a store')
    .description(
      'Imports PDFs, scans, Word files, ZIP files, folders and the documents on a web page into a store. Documents that already have a result are skipped, so ' +
        'repeating the command resumes an interrupted run. Identical files are stored once, whatever ' +
        'their names.',
    )
    .argument(
      '<file|folder|url...>',
      'PDFs, scans (TIFF, JPEG, JPEG 2000, PNG), Word and text files, ZIP files, folders (searched recursively), s3://bucket/prefix or web addresses',
      withWildcards,
    )
    .addOption(storeOption());
  addWebOptions(addInputOptions(addDefaultOptions(addAnswerOptions(command))))
    .addOption(reportOption())
    .addOption(profileOption('add a profile to the store and use it where it matches'))
    .addOption(forceProfileOption())
    .addOption(noRememberOption())
    .addOption(noSplitOption());
  addReadingOptions(command).addOption(strictOption()).action(importPaths);
  addModelOptions(
    command,
    'let this model read the imported documents',
    ...choiceOptions('ask', "import offline, and estimate the model's tokens and cost"),
  ).hook('preAction', askModelReads);
  addExamples(command, [
    ['import minutes/', 'imports every PDF, scan and Word file under minutes/ into ./minutes-store'],
    [
      'import scans/ 2024.pdf --store /srv/minutes --jobs 8',
      'imports a folder and a file into another store, eight at a time',
    ],
    ['import https://example.org/minutes', 'downloads and imports the documents that the page leads to'],
    ['import https://dagsordener.example.dk --list --from 2022', 'shows the bodies and years of an agenda system'],
    ['import from-our-website/ --already-public', 'says that the public may get all of these files'],
    ['import minutes/ --organization "Elm Park Trust" --body Board --currency USD', 'says whose minutes they are'],
    ['import minutes/ --profile council.json', 'adds a profile, and applies it also to files imported before'],
    [
      'import delivery.zip --metadata list.xlsx --report report.csv',
      'applies a finding aid and lists the result of each file',
    ],
    ['import scans/ --join-pages', 'makes each folder of page images one document or volume'],
    ['import export/', 'imports images with their ALTO, PAGE XML or hOCR as one document or volume, without OCR'],
    [
      'import minutes/ --model NAME --model-reads all --price 3,15 --max-cost 20',
      'lets a language model read them too',
    ],
    ['import minutes/ --json --quiet > report.json', 'saves the report as JSON'],
  ]);
}

async function importPaths(paths: string[], options: ImportOptions, command: Command): Promise<void> {
  if (options.list) return listAddresses(paths, options, command);
  const settings = settingsOf(command);
  const { store: address, list: _list, strict, limit: limits, profile: profiles, ...input } = options;
  const { hooks, interruption, summarise } = displayRun({ settings, options });
  const inherited: Inheritance[] = [];
  await using archive = await archiveOf(command, {
    create: 'later',
    onUpdated: () => undefined,
    onInherited: (each) => inherited.push(each),
  });
  const imported = await archive.run(
    'import',
    {
      ...input,
      ...withoutDefaults(command),
      paths,
      limits,
      profiles,
      allowPrivateAddresses: true,
      checkUp: !settings.quiet,
    },
    {
      ...hooks,
      ...webHooks(settings),
      askPublication: () => askPublication(settings),
      watchUpdate: (update) => withCatalogueProgress(settings, update),
    },
  );
  // After a signal the user wants to stop, and on S3 the search would cost a request for each correction.
  const isDone = interruption.signal.aborted || isS3Address(address);
  const inheriting = isDone ? Promise.resolve([]) : inheritEarly(archive);
  process.exitCode = await summarise({ ...imported, inherited, notices: await inheriting.catch(() => []) }, archive);
  // A run that the store has stopped has reported that already.
  if (imported.stop === null) await inheriting;
}
