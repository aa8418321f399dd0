// One run of the language model over many documents, in three steps that the user starts: estimate, send and undo.
import { randomUUID } from 'node:crypto';
import { listDocumentPage } from '../../../catalogue/browse/documents.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { requireAppliedMasks } from '../../../pipeline/masks/repository.ts';
import { type Assisted, assistDocument, currentRecord, revertDocument } from '../../../pipeline/model/assist.ts';
import { noUsage, withinBudget } from '../../../pipeline/model/budget.ts';
import { assistEach, selectDocuments } from '../../../pipeline/model/run.ts';
import type { RequestSettings } from '../../../pipeline/model/settings.ts';
import type { ServerContext } from '../app.ts';
import type { RunRequest, RunStatus } from './schemas.ts';

type Assist = (id: string, signal: AbortSignal) => Promise<Assisted>;

/** Documents with the model at a time. */
export const concurrency = 2;

export class ModelRun {
  readonly status: RunStatus = {
    id: randomUUID(),
    step: 'estimate',
    state: 'done',
    progress: { done: 0, total: 0 },
    estimate: { documents: 0, withheld: 0, inputTokens: 0, outputTokens: 0 },
    results: {},
    problem: null,
  };
  /** The documents that the estimate counted, worst first. No other is sent. */
  readonly planned: string[] = [];
  private readonly touched: string[] = [];
  private readonly context: ServerContext;
  private readonly settings: RequestSettings;
  private stop = new AbortController();
  private ended: Promise<unknown> = Promise.resolve();

  /** Starts the estimate, which sends nothing and changes no record. */
  constructor(context: ServerContext, settings: RequestSettings, request: RunRequest) {
    this.context = context;
    this.settings = settings;
    const { store } = context;
    const usage = noUsage();
    const dryRun = { store, rebuilder: null, settings, send: withinBudget(async () => null, usage) };
    this.start(
      'estimate',
      () => this.select(request),
      async (id) => {
        const result = (await this.isOpen(id)) ? await assistDocument(id, dryRun) : unchanged(id);
        if (result.status === 'waiting') this.planned.push(id);
        const withheld = this.status.estimate.withheld + Number(result.status === 'withheld');
        const { inputTokens, outputTokens } = usage;
        this.status.estimate = { documents: this.planned.length, withheld, inputTokens, outputTokens };
        return result;
      },
    );
  }

  send(assist: Assist): void {
    if (this.status.step !== 'estimate' || this.status.state !== 'done')
      throw new MinutebookError('conflict', 'Only a finished estimate can be sent. Make a new one.');
    this.start(
      'send',
      async () => this.planned,
      async (id, signal) => {
        if (!this.settings.sendConfidential) await requireAppliedMasks(this.context.store);
        if (!(await this.isOpen(id))) return unchanged(id);
        this.touched.push(id);
        return assist(id, signal);
      },
    );
  }

  /** Leaves alone a document that was reviewed since, because its facts were approved as they are. */
  undo(): void {
    if (this.status.step === 'estimate' || this.status.state === 'running')
      throw new MinutebookError('conflict', 'Only a run that was sent and has ended can be undone.');
    const { store, rebuilder } = this.context;
    this.start(
      'undo',
      async () => this.touched,
      async (id) =>
        (await currentRecord(store, id)).review?.status === 'reviewed'
          ? unchanged(id)
          : revertDocument(id, store, rebuilder),
    );
  }

  async cancel(): Promise<void> {
    this.stop.abort(new MinutebookError('conflict', 'The run was cancelled.'));
    await this.ended;
  }

  private start(step: RunStatus['step'], select: () => Promise<readonly string[]>, work: Assist): void {
    const { status } = this;
    this.stop = new AbortController();
    const signal = AbortSignal.any([this.stop.signal, this.context.closing]);
    Object.assign(status, { step, state: 'running', progress: { done: 0, total: 0 }, results: {}, problem: null });
    const onDocument = ({ status: result, message }: Assisted): void => {
      if (result === 'failed' && signal.aborted) return;
      status.progress.done += 1;
      status.results[result] = (status.results[result] ?? 0) + 1;
      if (result === 'failed') status.problem = message ?? null;
    };
    const run = async (): Promise<void> => {
      const ids = await select();
      status.progress.total = ids.length;
      const isLive = step === 'send';
      const jobs = isLive ? concurrency : 1;
      const assist = (id: string): Promise<Assisted> => work(id, signal);
      const stop = await assistEach(ids, { jobs, signal, usage: noUsage(), isLive, assist, onDocument });
      status.state = stop === null ? 'done' : stop === 'interrupted' ? 'cancelled' : 'failed';
    };
    this.ended = run().catch((error: Error) => Object.assign(status, { state: 'failed', problem: error.message }));
  }

  private async select({ filter }: RunRequest): Promise<string[]> {
    const { store, catalogue } = this.context;
    if (!this.settings.sendConfidential) await requireAppliedMasks(store);
    if (!filter) return selectDocuments(store, { ids: null, filter: 'doubtful' });
    const query = { ...filter, order: 'newest', limit: 2 ** 30 } as const;
    const { documents } = await catalogue.read(false, (db) => listDocumentPage(db, query));
    return selectDocuments(store, { ids: new Set(documents.map(({ id }) => id)), filter: 'unreviewed' });
  }

  /** An answer that is in use is never replaced, because undo could not bring it back. */
  private async isOpen(id: string): Promise<boolean> {
    const { review, extraction } = await currentRecord(this.context.store, id);
    return review?.status !== 'reviewed' && extraction.model === undefined;
  }
}

const unchanged = (id: string): Assisted => ({ id, status: 'unchanged' });
