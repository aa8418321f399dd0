// The latest run of the language model over many documents, and the runs for single documents.

import { shownBodyName } from '#catalogue/tables/meeting-bodies.ts';
import { NotFound } from '#operations/tasks/not-found.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readRemembered, remember } from './remembered.ts';
import { ModelRun } from './run.ts';
import type { RunDocuments, RunRequest, RunStatus } from './schemas.ts';
import { runDocumentList } from './schemas.ts';
import type { ModelService } from './service.ts';

export const maxListed = 200;
/** Runs for single documents that are kept after they have ended. */
const maxKept = 100;

export class ModelRuns {
  readonly #service: ModelService;
  readonly #single = new Map<string, ModelRun>();
  #latest: ModelRun | undefined;

  constructor(service: ModelService) {
    this.#service = service;
  }

  get latest(): RunStatus | null {
    return this.#latest?.status ?? null;
  }

  get(id: string): ModelRun {
    const run = this.#latest?.status.id === id ? this.#latest : this.#single.get(id);
    if (!run) throw new NotFound('This run has expired. Make a new estimate.');
    return run;
  }

  /** Starts a run with its estimate. Nothing is sent. */
  async estimate(request: RunRequest): Promise<RunStatus> {
    if (request.document) {
      for (const [id, { status }] of this.#single)
        if (this.#single.size >= maxKept && status.state !== 'running') this.#single.delete(id);
      const run = new ModelRun(this.#service, request);
      this.#single.set(run.status.id, run);
      return run.status;
    }
    if (this.latest?.state === 'running')
      throw new MinutebookError('conflict', 'Another run is under way. Wait until it has ended, or cancel it.');
    const run = new ModelRun(this.#service, request);
    this.#latest = run;
    const { store, isLocal, model } = this.#service.context;
    const earlier = isLocal && !model && (await readRemembered(store));
    if (earlier) await remember(store, { ...earlier, choice: { modelReads: earlier.choice.modelReads, ...request } });
    return run.status;
  }

  /** The worst documents of a run. */
  async documents(id: string): Promise<RunDocuments> {
    const ids = JSON.stringify(this.get(id).planned.slice(0, maxListed));
    const sql = `SELECT d.id, d.name, m.date, ${shownBodyName('m')} AS body FROM documents d JOIN meetings m USING (id)
        WHERE d.id IN (SELECT value FROM json_each(?)) ORDER BY m.date, d.id`;
    return runDocumentList.parse({
      documents: await this.#service.context.catalogue.read(false, (db) => db.prepare(sql).all(ids)),
    });
  }

  async dropAll(): Promise<void> {
    await Promise.all([this.#latest, ...this.#single.values()].map((run) => run?.cancel()));
    this.#latest = undefined;
    this.#single.clear();
  }
}
