// One run of the language model over one or many documents, in three steps that the user starts: estimate, send and undo.
import { randomUUID } from 'node:crypto';
import { Budget, noUsage } from '#assist/endpoint/budget.ts';
import { choiceOf } from '#assist/endpoint/settings.ts';
import { type Assisted, currentRecord } from '#assist/reading/assist.ts';
import { newGroup, noteUsage } from '#assist/runs/jobs.ts';
import { type AssistReport, emptyReport } from '#assist/runs/report.ts';
import { learnsProfiles, type Reading, readWithModel } from '#assist/runs/run.ts';
import { documentsIn } from '#assist/runs/selection.ts';
import { UndoLog } from '#assist/runs/undo.ts';
import { listDocumentPage } from '#catalogue/browse/documents.ts';
import { meetingsWithLargestSums } from '#catalogue/browse/largest-sums.ts';
import { isGraded, isHeld, isMeeting } from '#catalogue/tables/views.ts';
import { lastRevision } from '#pipeline/stages/profiles/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import { type ChangeWatcher, watchChanges } from './changes.ts';
import { followProgress, type RunProgress } from './progress.ts';
import type { RunRequest, RunStatus } from './schemas.ts';
import type { ModelService } from './service.ts';

export class ModelRun {
  readonly status: RunStatus = {
    id: randomUUID(),
    request: {},
    step: 'estimate',
    state: 'done',
    progress: { done: 0, total: 0 },
    estimate: { documents: 0, withheld: 0, inputTokens: 0, outputTokens: 0 },
    results: {},
    problem: null,
  };
  /** The documents that the estimate counted, worst first. */
  readonly planned: string[] = [];
  private readonly log: UndoLog;
  private readonly watcher: ChangeWatcher;
  private readonly service: ModelService;
  private readonly request: RunRequest;
  private readonly choice: ModelChoice;
  /** The documents that the estimate looked at. No other is sent. */
  private ids: ReadonlySet<string> = new Set();
  private stop = new AbortController();
  private ended: Promise<unknown> = Promise.resolve();

  /** Starts the estimate, which sends nothing and changes no record. */
  constructor(service: ModelService, request: RunRequest) {
    this.service = service;
    this.request = this.status.request = request;
    this.log = new UndoLog(service.context.store);
    this.choice = choiceOf({
      price: service.group.choice.price,
      ...((request.filter ?? request.largestSums) && { modelReads: 'all' }),
      ...request,
    });
    this.watcher = watchChanges(service.context.store, service.context.rebuilder);
    this.estimate();
  }

  /** Estimates what is left. The run goes on, so that `undo` also takes back what it has changed so far. */
  retry(): void {
    if (this.status.step === 'undo' || this.status.state === 'running')
      throw new MinutebookError('conflict', 'Only a run that has ended, and was not undone, can be retried.');
    this.status.hasEarlierChanges = !this.log.isEmpty;
    this.estimate();
  }

  private estimate(): void {
    const { service, request } = this;
    this.planned.length = 0;
    this.start('estimate', async (signal, progress) => {
      if (!request.document) this.ids = await this.select();
      const choice = { ...this.choice, maxCost: undefined, maxTokens: undefined };
      const report = await this.read(
        { ...service.reading(signal), ...progress, choice, client: undefined },
        async (id, assist) => {
          const result = await assist();
          if (result.status === 'waiting') this.planned.push(id);
          return result;
        },
      );
      const { inputTokens, outputTokens } = report.usage;
      const withheld = report.documents.withheld ?? 0;
      const noMeetings = request.document ? null : await this.idsWhere(`(${isMeeting('m')}) IS NOT TRUE`);
      const others = this.planned.filter((id) => noMeetings?.has(id)).length;
      this.status.estimate = {
        documents: this.planned.length,
        ...(others > 0 && { others }),
        withheld,
        inputTokens,
        outputTokens,
      };
      return report;
    });
  }

  send(): void {
    if (this.status.step !== 'estimate' || this.status.state !== 'done')
      throw new MinutebookError('conflict', 'Only a finished estimate can be sent. Make a new one.');
    const { service, choice } = this;
    const uploads = this.request.uploads && !service.context.intake.modelJobs ? newGroup('app', choice) : undefined;
    const budget = new Budget(choice, {
      parent: service.budget,
      onCharge: uploads && ((tokens) => noteUsage(service.context.store, uploads.id, tokens)),
    });
    const planned = new Set(this.planned);
    if (!choice.transcribe && choice.modelReads !== 'sample') this.ids = planned;
    const { rebuilder, changes } = this.watcher;
    const { beforeChange } = this.log;
    this.start('send', async (signal, progress) => {
      if (learnsProfiles(choice)) this.log.profileRevision ??= await lastRevision(service.context.store);
      const reading = { ...service.reading(signal), ...progress, rebuilder, choice, budget, beforeChange };
      // Transcription makes meetings that no estimate could count.
      return this.read(reading, async (id, assist) =>
        planned.has(id) || choice.transcribe ? service.guard(id, assist) : unchanged(id),
      ).finally(async () => {
        this.status.changes = await changes();
      });
    });
    if (uploads) service.follow(uploads, this.ended);
  }

  undo(): void {
    if ((this.status.step === 'estimate' && !this.status.hasEarlierChanges) || this.status.state === 'running')
      throw new MinutebookError('conflict', 'Only a run that was sent and has ended can be undone.');
    const { store, rebuilder } = this.service.context;
    this.start('undo', async (signal, progress) => {
      if (this.request.uploads) await this.service.unfollow();
      const report = emptyReport('revert', noUsage());
      const teaching = this.service.reading(signal).openTeaching(this.ids, signal);
      await this.log.undo(teaching, { store, rebuilder, signal, jobs: 1, ...progress }, report);
      return report;
    });
  }

  async cancel(): Promise<void> {
    this.stop.abort(new MinutebookError('conflict', 'The run was cancelled.'));
    if (this.request.uploads) await this.service.unfollow();
    await this.ended;
  }

  /** In a run over many documents, an answer that is in use is never replaced. */
  private read(reading: Reading, work: Required<Reading>['guard']): Promise<AssistReport> {
    const only = this.request.document;
    const guard: Reading['guard'] = async (id, assist) => {
      const { review, extraction } = await currentRecord(reading.store, id);
      return review?.status === 'reviewed' || (extraction.model && !only) ? unchanged(id) : work(id, assist);
    };
    return readWithModel({ ids: this.ids }, { ...reading, guard, only });
  }

  private start(
    step: RunStatus['step'],
    work: (signal: AbortSignal, progress: RunProgress) => Promise<AssistReport>,
  ): void {
    const { end, fail, ...progress } = followProgress(this.status, step, this.choice.price);
    this.stop = new AbortController();
    this.ended = work(AbortSignal.any([this.stop.signal, this.service.context.closing]), progress).then(end, fail);
  }

  private async select(): Promise<Set<string>> {
    const { store, catalogue } = this.service.context;
    const { filter, largestSums } = this.request;
    if (largestSums) return new Set(await catalogue.read(false, (db) => meetingsWithLargestSums(db, largestSums)));
    if (!filter) {
      // A paper whose pages were hard to read may be minutes, so it stays.
      const others = await this.idsWhere(`NOT ${isGraded('d')} OR ${isHeld('d')} AND NOT m.preferred`);
      return new Set((await documentsIn(store, null)).keys()).difference(others);
    }
    const query = { ...filter, order: 'newest', limit: 2 ** 30 } as const;
    const { documents } = await catalogue.read(false, (db) => listDocumentPage(db, query));
    return new Set(documents.map(({ id }) => id));
  }

  /** Of the documents `d`, each with its row `m` of `meetings`. */
  private async idsWhere(condition: string): Promise<Set<string>> {
    const sql = `SELECT id FROM documents d JOIN meetings m USING (id) WHERE ${condition}`;
    await this.service.context.catalogue.caughtUp();
    const rows = await this.service.context.catalogue.read(false, (db) => db.prepare(sql).all());
    return new Set(rows.map(({ id }) => String(id)));
  }
}

const unchanged = (id: string): Assisted => ({ id, status: 'unchanged' });
