// Imports files and folders of this machine, buckets and web addresses. The server and `enqueue` queue their files instead.
// Every file enters the store through pipeline/jobs/intake/register.ts.

import * as z from 'zod';
import { planOf, wantsModel } from '#assist/endpoint/settings.ts';
import type { CheckUp } from '#catalogue/check-up/schema.ts';
import type { Defaults } from '#catalogue/links/edits/organization-requests.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import type { ArchiveOptions } from '#operations/archive/options.ts';
import { outdatedOffer, outdatedProfiles } from '#operations/earlier/profiles.ts';
import { checkUpAfterImport, withSettledKinds } from '#operations/runs/check-up.ts';
import { checkReportFile, rowsOfRun, writeReport } from '#operations/runs/file-report.ts';
import { type ModelHooks, runModel } from '#operations/runs/model.ts';
import { checkFilters, deliveryOptions, resolveOffer, webOptions } from '#operations/runs/options.ts';
import { type CompletedRun, completeRun, emptyRun, type RunHooks, type RunPlan } from '#operations/runs/run.ts';
import { withSourceChanges } from '#operations/runs/successors.ts';
import { type DeliveryAnswers, openAnswers } from '#operations/updates/answers/delivery.ts';
import { isLocalPath, placeOf } from '#operations/updates/sources.ts';
import { type Repetition, SourceTracker } from '#operations/updates/tracker.ts';
import { economyOf } from '#operations/updates/weekly.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { listUploads } from '#pipeline/jobs/intake/files/saved-files.ts';
import { eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { answerIn } from '#pipeline/jobs/intake/publication-answer.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { endDelivery } from '#pipeline/store/records/deliveries.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Replacement } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import type { PlaceResult } from '#schemas/updates.ts';
import type { FoundDocuments } from '#schemas/web.ts';
import type { WebDelivery } from '#sources/delivery.ts';
import { isWebAddress } from '#sources/web/address.ts';
import { rememberOption } from '../output/options.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';

const text = z.string().optional();

const input = deliveryOptions.extend({
  ...webOptions.shape,
  /** Temporary files, each with the name that it is imported under. */
  uploads: z.array(z.strictObject({ file: z.string(), name: z.string().min(1) })).default([]),
  organization: text,
  body: text,
  prefixed: z.boolean().optional(),
  remember: rememberOption,
  currency: text,
  /** Also updates the catalogue and runs the check-up, if that takes little time compared with the import. */
  checkUp: z.boolean().default(false),
});
type Input = z.output<typeof input>;

interface Hooks extends RunHooks, Pick<ArchiveOptions, 'watchUpdate'> {
  /** Asks whether the files are already public, if the options do not say. */
  readonly askPublication?: () => Promise<PublicationAnswer | undefined>;
  /** Called after each web page that is read, with the numbers so far. */
  readonly onPage?: (pages: number, documents: number) => void;
  /** Called before the first download. False cancels the import. */
  readonly confirmDownload?: (found: FoundDocuments) => Promise<boolean>;
  readonly model?: ModelHooks;
  readonly repeats?: Repetition;
}

interface Imported extends CompletedRun {
  /** Only if it was asked for and the run has finished. Null if the store is too large for it. */
  readonly checkUp?: CheckUp | null;
  /** The result of each source that the store remembers. */
  readonly remembered: readonly PlaceResult[];
}

export const importFiles = defineTask({
  input,
  async run(context, options, call: Call<Hooks>): Promise<Imported> {
    const { store, catalogue } = context;
    const { signal } = call;
    await using web = options.paths.some(isWebAddress)
      ? new (await import('#sources/delivery.ts')).WebDelivery(store, {
          ...options,
          signal,
          onPage: call.onPage,
          isRepeated: call.repeats !== undefined,
          ...economyOf(call.repeats?.source),
        })
      : undefined;
    await using tracker = new SourceTracker(store, options, call.repeats);
    // Listing and reading both convert Word and HTML files, and so share one process.
    await using held = new AsyncDisposableStack();
    held.adopt(await acquireConverter(), (converter) => converter.release());
    const plan = await planImport(context, options, call, tracker, web);
    if (tracker.isIdle) {
      await endDelivery(store, plan.paths ?? []);
      return { ...(await emptyRun(store)), remembered: await tracker.finishIdle() };
    }
    const early = context.warn(outdatedOffer(plan.offer));
    await checkReportFile(options.report);
    let run = await completeRun(plan, options.jobs ?? context.jobs, call).finally(catalogue.allChanged);
    await held.disposeAsync();
    const warnings = [...early, ...plan.answers.warnings(), ...keptOptionsWarnings(run.outcomes)];
    if (run.stop === null && !signal.aborted)
      run = await withSourceChanges(
        context,
        run,
        options.paths.filter((path) => !isWebAddress(path)),
        tracker.unchanged,
        (file) => call.repeats !== undefined || ('address' in file && !options.paths.includes(String(file.address))),
      );
    if (web) run = await withDownloads(context, run, web, run.stop === null && !signal.aborted);
    const remembered = await tracker.finish(run, plan.answers.given, signal, web?.hasLogged);
    await plan.answers.finish(remembered);
    if (options.report !== undefined) {
      const rows = rowsOfRun(run.sources, run.outcomes);
      const failed = (web?.failures ?? []).map(
        ({ address, message }) => ({ path: address, reason: 'cannot be opened', warning: message }) as const,
      );
      const reportError = await writeReport(
        options.report,
        rows,
        [...run.report.skipped, ...failed],
        run.stop === null ? store : null,
      );
      run = { ...run, reportError };
    }
    if (!options.checkUp || run.stop !== null || signal.aborted) return { ...run, remembered, warnings };
    const checkUp = await checkUpAfterImport(context, run.outcomes, signal, call.watchUpdate);
    const report = checkUp === null ? run.report : await withSettledKinds(run, store);
    return { ...run, report, checkUp, remembered, warnings: [...warnings, ...(await outdatedProfiles(store))] };
  },
});

async function withDownloads(
  context: TaskContext,
  run: CompletedRun,
  web: WebDelivery,
  hasFinished: boolean,
): Promise<CompletedRun> {
  const { followTakeDowns } = await import('#operations/updates/take-downs.ts');
  const losses = hasFinished ? await followTakeDowns(context, web.holdings) : [];
  const { gone = [], restored = [], ...report } = run.report;
  const counting = losses.flatMap((each) => each.restored ?? []);
  const lists = Object.entries({
    failedDownloads: [...web.failures, ...losses.flatMap((each) => each.failedDownloads ?? [])],
    gone: [...gone, ...losses.flatMap((each) => each.gone ?? [])],
    restored: [...restored.filter(({ id }) => !counting.some((each) => each.id === id)), ...counting],
    unchecked: losses.flatMap((each) => each.unchecked ?? []),
  });
  return { ...run, report: { ...report, ...Object.fromEntries(lists.filter(([, list]) => list.length > 0)) } };
}

function keptOptionsWarnings(outcomes: readonly Outcome[]): Warning[] {
  const count = outcomes.filter(({ keepsOptions }) => keepsOptions).length;
  const files = count === 1 ? '1 file keeps' : `${count.toLocaleString('en')} files keep`;
  const message = `${files} the options of an earlier import. To change one, name it, as in --ocr auto.`;
  return count > 0 ? [{ code: 'kept_options', message }] : [];
}

/** Checks the options, and only then creates the store and lists the files. */
async function planImport(
  context: TaskContext,
  options: Input,
  call: Call<Hooks>,
  tracker: SourceTracker,
  web?: WebDelivery,
): Promise<RunPlan & { readonly answers: DeliveryAnswers }> {
  const { store, address } = context;
  checkFilters(options, web !== undefined, options.paths.length);
  const model = wantsModel(options) ? planOf(options) : undefined;
  const configuration = resolveConfiguration(options);
  const offer = await resolveOffer(options);
  const aid = await openFindingAid(options);
  const defaults = await defaultsIn(options);
  const given = answerIn(options);
  checkModelFiles();
  await context.createStore?.();
  const local = await listSources(
    options.paths.filter(isLocalPath),
    isS3Address(address) ? null : store.place,
    options,
  );
  const { sources, skipped } = await tracker.select([local, ...(await listUploads(options.uploads, options))]);
  const found = await web?.find(options.paths.filter(isWebAddress));
  if (found && (await call.confirmDownload?.(found)) === false)
    throw new MinutebookError('bad_args', 'Nothing was downloaded.', {
      advice: 'To import fewer documents, look at them with --list, and choose with --from and --exclude.',
    });
  const total = (): number => sources.length + (web?.total ?? 0);
  const stillNeedApproval: StricterFile[] = [];
  const onStricterAnswer = (file: StricterFile): void =>
    void (stillNeedApproval.some(({ id }) => id === file.id) || stillNeedApproval.push(file));
  const ask = async (): Promise<PublicationAnswer | undefined> => (total() > 0 ? call.askPublication?.() : undefined);
  const answers = await openAnswers(store, { options, given, isUpdate: !!call.repeats, ask, onStricterAnswer });
  const replacements: Replacement[] = [];
  const onReplacement = (replacement: Replacement): void => void replacements.push(replacement);
  const returned: ReturnedFile[] = [];
  const onReturn = (file: ReturnedFile): void => void returned.push(file);
  const registration = { aid, onStricterAnswer, onReplacement, onReturn, first: new Map() };
  const filesOf = (outcomes: readonly Outcome[]) => new Set(outcomes.map(({ id }) => id));
  const [catalogue, jobs] = [context.catalogue.customFile(), options.jobs ?? context.jobs];
  return {
    command: 'import',
    paths: options.paths.map(placeOf),
    store: address,
    configuration,
    optionsOf: keptOptions(store, options),
    offer,
    shared: call.repeats?.pool,
    // What an address gives is known only once it is downloaded.
    get sources() {
      return [...sources, ...(web?.sources ?? [])];
    },
    get skipped() {
      return [...skipped, ...(web?.skipped ?? [])];
    },
    get total() {
      return total();
    },
    aid,
    answers,
    replacements,
    returned,
    stillNeedApproval,
    async *entries(usual) {
      const intake = { ...tracker.intakeOf(usual), answerOf: answers.answerOf };
      yield* eachNewContent(sources, intake, { ...registration, skipped });
      if (web) yield* web.entries(intake, (files, own) => eachNewContent(files, own, registration));
    },
    saveDefaults:
      defaults &&
      (async (outcomes) => {
        const { saveDefaults } = await import('#operations/defaults.ts');
        await saveDefaults(store, defaults, { files: filesOf(outcomes), catalogue });
      }),
    // Files that were imported before are included, so that repeating the import resumes the model's work.
    assist:
      model &&
      ((outcomes, signal) => {
        const files = tracker.forModel(outcomes);
        const work = () => runModel({ files }, model, { store, address, catalogue, jobs, signal }, call.model);
        return call.repeats?.inTurn(work) ?? work();
      }),
  };
}

/** An import without these options does not load the catalogue's code. */
async function defaultsIn(options: Defaults): Promise<Defaults | undefined> {
  if ((options.organization ?? options.body ?? options.currency) === undefined) return undefined;
  const { checkedDefaults } = await import('#catalogue/links/edits/organization-requests.ts');
  return checkedDefaults(options);
}
