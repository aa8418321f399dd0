// `minutebook reextract`: extracts stored documents again and shows how their facts change.

import type { Command } from 'commander';
import pc from 'picocolors';
import { documentsWhere, whereColumns } from '../../../../exports/selection/where.ts';
import { watchApprovals } from '../../../../operations/approvals.ts';
import { buildWith } from '../../../../pipeline/config/current-build.ts';
import { errorTable } from '../../../../pipeline/errors.ts';
import type { RunResult } from '../../../../pipeline/intake/local/run.ts';
import type { Difference } from '../../../../pipeline/reextract/differences.ts';
import {
  type Reextracted,
  reextract,
  type Selected,
  selectOutdated,
} from '../../../../pipeline/reextract/reextract.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import type { Profile } from '../../../../schemas/learning/profile.ts';
import { addCatalogueOptions, type CatalogueOptions, catalogueFile } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { exitCodeOf, tell } from '../../exit.ts';
import { type Interruption, listenForInterruption } from '../../interruption.ts';
import { showLostApprovals } from '../../lost-approvals.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '../../ocr-options.ts';
import { noSplitOption } from '../../options.ts';
import { upgradeProfiles } from '../../profile-upgrade.ts';
import { startCounting } from '../../progress/counting.ts';
import { type Settings, settingsOf } from '../../settings.ts';
import { counted, print, printJson } from '../../terminal.ts';
import { changesText, differencesText } from '../../views/differences-view.ts';

interface ReextractOptions extends CatalogueOptions, OcrOptions {
  readonly where: string;
  readonly apply?: true;
}

export function addReextract(program: Command): void {
  const command = program
    .command('reextract')
    .summary('extract stored documents again and show what changes')
    .description(
      'Finds the records that were made with another version of minutebook, other options or another profile than would be used now. It extracts those documents again, and shows how their ' +
        'facts change. Cached pages and OCR are reused where valid. With --apply the new records become current, and ' +
        `the old ones stay in the store. --where is an SQL condition on ${Object.keys(whereColumns).join(', ')}.`,
    )
    .option('--where <condition>', 'select documents by an SQL condition', 'true')
    .option('--apply', 'store the new records and make them current')
    .addOption(noSplitOption());
  addReadingOptions(command);
  addCatalogueOptions(command).action(reextractDocuments);
  addExamples(command, [
    [
      "reextract --where \"grade = 'poor' and language = 'da'\"",
      'shows what would change in Danish documents read poorly',
    ],
    [
      "reextract --where \"body like '%council%' and date >= '2020-01-01'\" --apply",
      'stores new records for the matching documents',
    ],
    ['reextract --where "failure = \'reader_timeout\'" --json', 'reports what would change as JSON'],
  ]);
}

async function reextractDocuments(options: ReextractOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const interruption = listenForInterruption();
  const store = await openStore(options.store, { create: false });
  const ids = await documentsWhere(await catalogueFile(options, command), options.where, interruption.signal);
  const profiles = await upgradeProfiles(store, options.apply === true, settings, interruption.signal);
  const selected = await selectOutdated(store, ids, buildWith(configurationOf(options)));
  const gathered = gather(settings);
  const listLostApprovals = await watchApprovals(store, options.apply ? selected.chosen : []);
  const end = await extractAgain(options, settings, interruption, selected, profiles, gathered.add);
  const lostApprovals = await listLostApprovals(end.stop !== null);
  if (settings.json)
    printJson({
      ...gathered.report(options.apply === true, selected),
      ...(lostApprovals.length > 0 && { lostApprovals }),
    });
  else if (!settings.quiet) print(gathered.summary(options.apply === true, selected));
  showLostApprovals(lostApprovals);
  if (end.stop !== null) tell(end.stop, settings.json);
  const stopCode = end.stop && errorTable[end.stop.code].exitCode;
  process.exitCode = interruption.exitCode() ?? stopCode ?? exitCodeOf(end.outcomes, false);
}

async function extractAgain(
  options: ReextractOptions,
  settings: Settings,
  { signal }: Interruption,
  { chosen }: Selected,
  profiles: readonly Profile[],
  add: (done: Reextracted) => void,
): Promise<RunResult> {
  const counting = startCounting(chosen.length, settings, signal);
  return reextract({
    store: options.store,
    documents: chosen,
    configuration: configurationOf(options),
    jobs: settings.jobs,
    signal,
    apply: options.apply === true,
    profiles,
    onDocument(done) {
      counting.add();
      add(done);
    },
  }).finally(counting.end);
}

/** Prints documents as they finish, or collects them for the JSON report. */
function gather({ json, quiet }: Settings) {
  const documents: object[] = [];
  const changes = new Map<string, Record<Difference['change'], number>>();
  let [done, failed, same] = [0, 0, 0];
  const count = ({ kind, change }: Difference): void => {
    const counted = changes.get(kind) ?? { added: 0, removed: 0, altered: 0 };
    counted[change] += 1;
    changes.set(kind, counted);
  };
  return {
    add(one: Reextracted): void {
      done += 1;
      if (one.outcome.status === 'failed') failed += 1;
      if (one.differences?.length === 0) same += 1;
      one.differences?.forEach(count);
      if (json) documents.push(jsonOf(one));
      else if (!quiet) show(differencesText(one));
    },
    report: (applied: boolean, { upToDate }: Selected) => ({
      applied,
      upToDate,
      documents: done,
      unchanged: same,
      failed,
      changes: Object.fromEntries(changes),
      results: documents,
    }),
    summary: (applied: boolean, { upToDate }: Selected): string =>
      [
        `${counted(done, 'document')} extracted again: ${counted(same, 'document')} with the same facts, ${counted(failed, 'failure')}; ` +
          `${counted(upToDate, 'document')} already up to date.`,
        ...[...changes].map(([kind, numbers]) => `  ${kind.padEnd(12)}${pc.dim(changesText(numbers))}`),
        applied || done === 0 ? '' : 'This was a preview. Add --apply to store the new records.',
      ]
        .filter((line) => line !== '')
        .join('\n'),
  };
}

function show(text: string): void {
  if (text !== '') print(text);
}

function jsonOf({ document, outcome, differences }: Reextracted): object {
  const { id, name, version } = document;
  return {
    id,
    name,
    before: version,
    status: outcome.status,
    fault: outcome.fault,
    profile: outcome.summary?.profile,
    differences,
  };
}
