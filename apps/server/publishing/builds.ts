// Runs the builds of a server, each in a child process, and keeps the latest website and the latest export.
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { programPath } from '../../../pipeline/config/installation.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { currentRecords } from '../../../pipeline/records/repository.ts';
import type { ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import type { BuildRequest, BuildStatus } from './schemas.ts';

export interface Order {
  readonly request: BuildRequest;
  readonly address: string;
  readonly jobs: number;
  /** The server chooses both folders. No request can. */
  readonly out: string;
  readonly temporary: string;
}

/** `paths` are those of the result's files, with `/` between folders. */
export type Update = Partial<BuildStatus> & { readonly paths?: readonly string[] };

interface Build {
  readonly status: BuildStatus;
  readonly out: string;
  /** The keys of the records that were current at its start. */
  readonly records: readonly string[];
  paths: ReadonlySet<string>;
  /** Resolves once its process has ended. */
  stop(): Promise<unknown>;
}

export class Builds {
  private readonly builds = new Map<BuildStatus['kind'], Build>();
  private readonly context: ServerContext;
  private temporary: string | undefined;

  constructor(context: ServerContext) {
    this.context = context;
  }

  async list(): Promise<BuildStatus[]> {
    const finished = [...this.builds.values()].filter(({ status }) => status.state === 'done');
    const current = new Set(finished.length > 0 ? await this.recordKeys() : []);
    for (const { status, records } of finished) status.outdated = records.some((key) => !current.has(key));
    return Array.from(this.builds.values(), ({ status }) => status);
  }

  get(id: string): Build {
    const build = this.builds.values().find(({ status }) => status.id === id);
    if (build === undefined) throw new HttpError('not_found', 'This build has expired. Build again.');
    return build;
  }

  /** Throws `conflict` while a build of the same kind is running. */
  async start(request: BuildRequest): Promise<BuildStatus> {
    const { kind } = request;
    const { store, publishing, closing } = this.context;
    const records = await this.recordKeys();
    if (closing.aborted) throw new HttpError('full', 'The server is shutting down.', 1);
    if (this.builds.get(kind)?.status.state === 'running')
      throw new MinutebookError('conflict', `Another ${kind} is being built. Wait until it has ended.`);
    this.temporary ??= mkdtempSync(path.join(os.tmpdir(), 'minutebook-builds-'));
    const { temporary } = this;
    const out = (kind === 'site' && publishing?.site) || path.join(temporary, kind);
    const child = fork(programPath('publisher'), {
      execArgv: [],
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    const status: BuildStatus = {
      ...(kind === 'export' && request),
      id: randomUUID(),
      kind,
      state: 'running',
      problems: [],
      outdated: false,
    };
    const exited = new Promise((resolve) => child.on('exit', resolve).on('error', resolve));
    const stop = (): Promise<unknown> => {
      if (child.connected) child.disconnect();
      return exited;
    };
    const build: Build = { status, out, records, paths: new Set(), stop };
    child.on('message', ({ paths, ...update }: Update) => {
      if (paths) build.paths = new Set(paths);
      Object.assign(status, update);
    });
    // Unlike `exit`, this comes after the last message.
    child.on('close', () => {
      if (status.state === 'running') Object.assign(status, { state: 'failed', problems: ['The build was stopped.'] });
    });
    child.send({ request, address: store.place, jobs: publishing?.jobs ?? 1, out, temporary } satisfies Order);
    this.builds.set(kind, build);
    return status;
  }

  async cancel(id: string): Promise<void> {
    const { status, stop } = this.get(id);
    await stop();
    if (this.builds.get(status.kind)?.status === status) this.builds.delete(status.kind);
  }

  /** Stops all builds and deletes their temporary files. */
  async discard(): Promise<void> {
    const [builds, folder] = [[...this.builds.values()], this.temporary];
    this.builds.clear();
    this.temporary = undefined;
    await Promise.all(builds.map(({ stop }) => stop()));
    if (folder !== undefined) await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private recordKeys(): Promise<string[]> {
    return Array.fromAsync(currentRecords(this.context.store), ({ key }) => key);
  }
}
