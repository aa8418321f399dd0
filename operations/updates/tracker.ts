// Follows an import: remembers its sources with their result, and for an update leaves out what has not changed.
import { statSync } from 'node:fs';
import type { Listing, ListingOptions } from '#pipeline/jobs/intake/files/listing.ts';
import type { IntakeContext } from '#pipeline/jobs/intake/register.ts';
import { RemovedBefore, wasRemoved } from '#pipeline/jobs/intake/returned.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import { isUnreadWordFile, type Source } from '#pipeline/readers/formats/source.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { noteRejected } from '#pipeline/store/records/deliveries.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Place, PlaceResult } from '#schemas/updates.ts';
import { isWebAddress } from '#sources/web/address.ts';
import type { CompletedRun } from '../runs/run.ts';
import { attemptOf, isUnread } from './attempt.ts';
import { digestOf, readPlaces, rememberPlace, requireNoSiteAt } from './places.ts';
import { saveResult } from './results.ts';
import { type ImportOptions, isFrom, placeOf, sourcesIn } from './sources.ts';
import { type Stamp, stampOf, stillCopying } from './stamps.ts';
import { weekStamp } from './weekly.ts';

/** What an update gives the import of one source. */
export interface Repetition {
  readonly source: Place;
  /** False keeps its files away from LibreOffice. */
  readonly mayConvert: boolean;
  /** The workers of all sources, if several are imported at once. */
  readonly pool?: WorkerPool | undefined;
  /** Runs the language model for one source after another. */
  inTurn<Value>(work: () => Promise<Value>): Promise<Value>;
}

export class SourceTracker implements AsyncDisposable {
  /** The paths that an update has left out. Each may stand for a ZIP file with all in it. */
  readonly unchanged: string[] = [];
  /** True if an update has found nothing to do. */
  isIdle = false;
  readonly #store: Store;
  readonly #options: ImportOptions & ListingOptions;
  readonly #repeated: Place | undefined;
  readonly #mayConvert: boolean | undefined;
  /** By the path of each listed file. */
  readonly #stamps = new Map<string, string>();
  readonly #temporary = new AsyncDisposableStack();
  #copying = new Set<Source>();

  constructor(store: Store, options: ImportOptions & ListingOptions, repetition: Repetition | undefined) {
    this.#store = store;
    this.#options = options;
    this.#repeated = repetition?.source;
    this.#mayConvert = repetition?.mayConvert;
  }

  /** Adds the objects of the buckets to the local files, and gives those to import. */
  async select(local: readonly Listing[]): Promise<Listing> {
    const { paths, metadata, pathPattern } = this.#options;
    const salt = metadata && statSync(metadata).mtimeMs;
    const known = new Set(this.#repeated?.stamps);
    const isChanged = (file: string, stamp: string): boolean => {
      if (known.has(stamp) && !this.#stamps.has(file)) this.unchanged.push(file);
      this.#stamps.set(file, stamp);
      return !known.has(stamp);
    };
    const changed = new Map<Source, Stamp>();
    const files = local.flatMap((each) => each.sources);
    for (const source of files) {
      const stamp = await stampOf(source, salt);
      if (isChanged(source.path, stamp.digest)) changed.set(source, stamp);
    }
    if (this.#repeated) this.#copying = await stillCopying(changed, salt);
    // A finding aid is matched with all files at once, since a row may fit several.
    const takesAll = changed.size > 0 && (metadata ?? pathPattern);
    const wanted = files.filter((file) => (takesAll || changed.has(file)) && !this.#copying.has(file));
    const listings: Listing[] = [{ sources: wanted, skipped: local.flatMap((each) => each.skipped) }];
    for (const address of paths.filter(isS3Address)) {
      await requireNoSiteAt(this.#store, address);
      const { listBucket } = await import('#pipeline/jobs/intake/files/bucket-listing.ts');
      const wants = (file: string, version: unknown): boolean => isChanged(file, digestOf(file, version, salt));
      listings.push(await listBucket(address, this.#store.place, { ...this.#options, wants }, this.#temporary));
    }
    const sources = listings.flatMap((each) => each.sources);
    const skipped = listings.flatMap((each) => each.skipped);
    const { kind, last, pending = [] } = this.#repeated ?? {};
    const mayBeOver = last?.problems.some(({ code, stamp }) => !stamp && code !== 'gone');
    const hasProblem =
      mayBeOver || skipped.some((each) => each.reason === 'cannot be opened' || isUnreadWordFile(each));
    const isSame = this.unchanged.length === this.#stamps.size && new Set(this.#stamps.values()).size === known.size;
    this.isIdle = last !== undefined && kind !== 'address' && isSame && !hasProblem && pending.length === 0;
    return { sources, skipped };
  }

  /** An update does not bring back a file that was removed. */
  intakeOf(intake: IntakeContext): IntakeContext {
    const onOpened: IntakeContext['onOpened'] = async (file, id) => {
      if (await wasRemoved(this.#store, id)) throw new RemovedBefore(file);
    };
    return this.#repeated ? { ...intake, mayConvert: this.#mayConvert, onOpened } : intake;
  }

  /** The files for the model. An update gives it only new ones, so that it cannot spend its budget again and again. */
  forModel(outcomes: readonly Outcome[]): Set<string> {
    const isNew = ({ status }: Outcome): boolean => status === 'read' || status === 'partly-read';
    const own = this.#repeated ? outcomes.filter(isNew) : outcomes;
    return new Set([...own.flatMap(({ id }) => id ?? []), ...(this.#repeated?.pending ?? [])]);
  }

  async finishIdle(): Promise<PlaceResult[]> {
    const attempt = { state: 'unchanged', count: 0, problems: [] } as const;
    return this.#repeated ? [await saveResult(this.#store, this.#repeated, attempt)] : [];
  }

  /** Gives the result of each source that the store remembers. */
  async finish(
    run: CompletedRun,
    answer: PublicationAnswer | undefined,
    signal: AbortSignal,
    hasDownloads?: boolean,
  ): Promise<PlaceResult[]> {
    const store = this.#store;
    // A run that could not write to the store has said so.
    if (run.stop !== null && !this.#repeated) return [];
    const { paths } = this.#options;
    // The user may have stopped it because the folder or the answer was wrong.
    if (signal.aborted && !this.#repeated) return [];
    if (paths.length > 0) await this.#noteRejected(run, run.stop === null && !signal.aborted);
    // A log of nothing but unchanged downloads would be added, and parsed, at every update.
    const isKnown = (outcome: Outcome): boolean =>
      outcome.failedBefore || ['known', 'duplicate'].includes(outcome.status);
    if (
      this.#repeated &&
      hasDownloads === false &&
      run.runId &&
      run.report.skipped.length === 0 &&
      run.outcomes.every(isKnown)
    )
      await store.delete(keys.run(run.runId));
    const known = !this.#repeated && run.report.failedDownloads?.length ? (await readPlaces(store)).places : [];
    const places = this.#repeated
      ? [this.#repeated]
      : await Array.fromAsync(sourcesIn(this.#options, run, known), (each) =>
          rememberPlace(store, { ...each, answer }),
        );
    const isAlone = paths.length === 1;
    if (run.stop === null && !signal.aborted)
      for (const { kind, place } of places.filter((each) => each !== undefined))
        if (kind === 'address') this.#stamps.set(place, weekStamp());
    return Array.fromAsync(
      places.filter((place) => place !== undefined),
      (place) => {
        const isOwn = (file: string): boolean => isAlone || isFrom(place, file);
        const stamps = new Map([...this.#stamps].filter(([file]) => isOwn(file)));
        const listed = { stamps, copying: [...this.#copying], isUpdate: !!this.#repeated };
        const forModel = this.forModel(run.outcomes.filter(({ source }) => isOwn(source.path)));
        return saveResult(store, place, attemptOf(place, run, { ...listed, isOwn, forModel }));
      },
    );
  }

  /** Outputs say that they lack these files. */
  #noteRejected({ outcomes, report }: CompletedRun, hasEnded: boolean): Promise<void> {
    const refused = outcomes.filter(({ id, status }) => id === null && status === 'failed').map(({ source }) => source);
    const { paths } = this.#options;
    // An update does not try every link again.
    const mayHaveSkipped = !!this.#repeated || !!report.failedDownloads?.length;
    const unseen = paths.filter((path) => !hasEnded || (mayHaveSkipped && isWebAddress(path)));
    return noteRejected(this.#store, {
      paths: paths.map(placeOf),
      taken: outcomes.flatMap(({ id, source }) => (id ? placeOf(source.path) : [])),
      rejected: [...refused, ...report.skipped.filter(isUnread)].map(({ path }) => placeOf(path)),
      unchanged: [...unseen, ...this.unchanged, ...Array.from(this.#copying, ({ path }) => path)].map(placeOf),
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#temporary.disposeAsync();
  }
}
