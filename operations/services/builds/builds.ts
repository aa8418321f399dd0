// Runs the builds of a server, each in a child process, and keeps the latest website and the latest export.

import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { nothingChecked } from '#catalogue/protection/boundary.ts';
import { CatalogueNotReady } from '#operations/archive/catalogue-status.ts';
import { NotFound } from '#operations/tasks/not-found.ts';
import { hidingInputs, internalInputs, publicInputs } from '#operations/updates/inputs.ts';
import { readPlaces } from '#operations/updates/places.ts';
import type { Checked, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { forkChild } from '#pipeline/system/processes/parent.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import type { ServiceContext } from '../resources.ts';
import type { PublisherMethods } from './child.ts';
import { type BuildRequest, type BuildStatus, gracePeriod } from './schemas.ts';
import type { SiteSettings } from './settings.ts';
import { readSettings, saveSettings } from './settings.ts';

interface Build {
  readonly status: BuildStatus;
  readonly out: string;
  /** A digest of all that it was made from. */
  readonly inputs: string;
  /** The privacy check that it was made after, and the digest of what could be hidden since. */
  readonly checked: Checked;
  readonly hiding: string | null;
  paths: ReadonlySet<string>;
  /** Resolves once its process has ended. */
  stop(): Promise<unknown>;
}

export class Builds {
  private readonly builds = new Map<BuildStatus['kind'], Build>();
  private readonly context: ServiceContext;
  private temporary: string | undefined;

  constructor(context: ServiceContext) {
    this.context = context;
  }

  /** Those of the latest website. */
  settings(): Promise<SiteSettings> {
    return readSettings(this.context.store);
  }

  async list(): Promise<BuildStatus[]> {
    for (const { status, inputs } of this.builds.values())
      if (status.state === 'done') {
        // While the privacy check fails, as during a mask of the whole archive, no build can be trusted.
        const now = await this.readInputs(!status.all).catch(() => null);
        status.outdated = now?.inputs !== inputs;
      }
    return Array.from(this.builds.values(), ({ status }) => status);
  }

  /** Throws `conflict` rather than hand out a public build that may show what has been hidden since. `isWhole` also lists the store. */
  async result(id: string, isWhole = false): Promise<Pick<Build, 'status' | 'out' | 'paths'>> {
    const [build, protect] = [this.get(id), isWhole ? this.context.protectAll : this.context.protect];
    if (build.hiding !== null && build.hiding !== (await hidingInputs(await protect(), build.checked)))
      throw new MinutebookError('conflict', 'Something was masked, corrected or withdrawn after this build.', {
        advice: 'Build it again.',
      });
    return build;
  }

  private get(id: string): Build {
    const build = this.builds.values().find(({ status }) => status.id === id);
    if (build === undefined) throw new NotFound('This build has expired. Build again.');
    return build;
  }

  /** Throws `conflict` while a build of the same kind is running. */
  async start(request: BuildRequest, remember = true): Promise<BuildStatus> {
    const { kind } = request;
    const { store, site, jobs, closing, catalogue } = this.context;
    if (kind === 'site') await saveSettings(store, request.settings);
    const { publicStore, inputs } = await this.readInputs(kind === 'site' || !request.all);
    const checked = publicStore?.checked ?? nothingChecked;
    const hiding = publicStore ? await hidingInputs(publicStore, checked) : null;
    if (closing.aborted) throw new CatalogueNotReady('closing');
    if (this.builds.get(kind)?.status.state === 'running')
      throw new MinutebookError('conflict', `Another ${kind} is being built. Wait until it has ended.`);
    this.temporary ??= mkdtempSync(temporaryPrefix('minutebook-builds-'));
    const { temporary } = this;
    const out = (kind === 'site' && site) || path.join(temporary, kind);
    const stopped = new Error('The build was stopped.');
    const child = forkChild<PublisherMethods>(programPath('publisher'), { exitError: () => stopped });
    const status: BuildStatus = {
      ...(kind === 'export' && request),
      id: randomUUID(),
      kind,
      state: 'running',
      problems: [],
      outdated: false,
    };
    const build: Build = {
      status,
      out,
      inputs,
      checked,
      hiding,
      paths: new Set(),
      stop: () => child.close(gracePeriod),
    };
    const update = (fields: Partial<BuildStatus>): void => void Object.assign(status, fields);
    const { logo, ...options } = kind === 'site' ? request.settings : {};
    // Only the operator's folder is remembered. No setting is a path.
    const remembered = kind === 'site' && site && remember ? { kind, place: site, options, logo } : undefined;
    const order = {
      request,
      checked,
      address: store.place,
      catalogue: catalogue.file(),
      jobs,
      out,
      temporary,
      remembered,
    };
    child
      .call('build', order, { onEvent: (progress) => update({ progress }) })
      .then(({ paths, ...report }) => {
        build.paths = new Set(paths);
        update({ ...report, state: 'done', files: paths.length });
      })
      .catch((error: Error) => update({ state: 'failed', problems: [(child.isAlive() ? error : stopped).message] }))
      .finally(build.stop);
    this.builds.set(kind, build);
    return status;
  }

  /** After an update, the website that the app shows is built again if it is outdated. */
  async renewSite(): Promise<void> {
    const { store, site: folder } = this.context;
    // Its user has removed this output.
    if (folder && !(await readPlaces(store)).places.some(({ place }) => place === folder)) return;
    const site = (await this.list()).find(({ kind }) => kind === 'site');
    if (site?.state === 'done' && site.outdated)
      await this.start({ kind: 'site', settings: await this.settings() }, false);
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

  private async readInputs(isPublic: boolean): Promise<{ publicStore?: ProtectedStore; inputs: string }> {
    if (!isPublic) return { inputs: await internalInputs(this.context.store) };
    const publicStore = await this.context.protectAll();
    return { publicStore, inputs: await publicInputs(publicStore) };
  }
}
