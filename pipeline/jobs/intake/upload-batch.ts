// Accepts the files of one upload as a batch: PDFs, scans, texts and ZIP files, with their metadata and transcriptions.

import PQueue from 'p-queue';
import { hasExtension, isWordName, mayBeText } from '#pipeline/readers/formats/file-kind.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { LeftOut, NotJoined, type Skipped } from '#pipeline/readers/formats/source.ts';
import { supplyAtIntake } from '#pipeline/stages/edits/metadata/supply.ts';
import { noteEdits } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Replacement } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import { rebuildExtracted, type StoredFile } from '../review/metadata.ts';
import type { ModelsOffer } from '../workers/engine-offer.ts';
import type { Rebuilder } from '../workers/rebuild.ts';
import { asValue, type InputFile, isStreamedZip, type StreamedFile, withStreamedZip } from './files/input-files.ts';
import type { ListingOptions } from './files/listing.ts';
import { supplyLooseFiles } from './files/loose-files.ts';
import type { Intake } from './intake.ts';
import type { OnEdited } from './publication-answer.ts';
import { saveUpload, type Upload } from './upload.ts';
import { UploadMetadata } from './upload-metadata.ts';

export interface UploadedFile {
  readonly path: string;
  /** The id of its document, or why it has none. */
  result: string | MinutebookError;
  readonly duplicate?: boolean;
}

export interface UploadContext {
  readonly intake: Intake;
  readonly store: Store;
  readonly rebuilder: Rebuilder;
  readonly limits: { readonly uploadBytes: number; readonly filesPerUpload: number };
  readonly listing: ListingOptions;
  readonly answer?: PublicationAnswer | undefined;
  readonly offerModels?: ModelsOffer | undefined;
  /** Called for each PDF, scan and ZIP entry. */
  onFile(file: UploadedFile): void;
}

const concurrentWrites = 16;

const unused = new MinutebookError(
  'not_pdf',
  'The file was not used. To join images into one document, upload them in a ZIP file.',
);

export class UploadBatch {
  /** In upload order, with one for each entry of a ZIP file. */
  readonly files: UploadedFile[] = [];
  readonly skipped: Skipped[] = [];
  readonly replacements: Replacement[] = [];
  readonly returned: ReturnedFile[] = [];
  readonly stillNeedApproval: StricterFile[] = [];
  readonly metadata = new UploadMetadata();
  readonly #id: string;
  readonly #context: UploadContext;
  readonly #accepted: StoredFile[] = [];
  /** They wait until all metadata has arrived and is valid, because any part may restrict a file. */
  readonly #openAnswers: ((onEdited: OnEdited) => Promise<void>)[] = [];
  /** They wait until their images and PDFs have arrived. */
  readonly #transcriptions = new Map<UploadedFile, Upload>();

  /** `id` is from `intake.openBatch`. */
  constructor(id: string, context: UploadContext) {
    this.#id = id;
    this.#context = context;
  }

  async addFile(file: StreamedFile): Promise<void> {
    this.metadata.nextFile();
    const { listing, limits } = this.#context;
    const zip = { ...listing, folder: file.path.includes('/') ? file.path : '', maxBytes: limits.uploadBytes };
    if (isStreamedZip(file)) await withStreamedZip(file, zip, (found, rest) => this.#accept(found, rest));
    else if (listing.textFiles ? mayBeText(file.path) : isWordName(file.path))
      await this.#accept([{ ...file, mayBeText: true }], []);
    else if (hasExtension(file.path, 'xml', 'transcription')) await this.#saveTranscription(file);
    else await this.#accept([file], []);
  }

  /** Applies the metadata and transcriptions that were sent as separate parts, and then the answer. Call it after the last part. */
  async finish(): Promise<void> {
    await this.#supplyLateMetadata({ isComplete: true });
    if (this.#transcriptions.size > 0) await this.#supplyTranscriptions();
    const edited: string[] = [];
    const writes = this.#openAnswers.map((storeAnswer) => () => storeAnswer((id) => edited.push(id)));
    await new PQueue({ concurrency: concurrentWrites })
      .addAll(writes)
      .finally(() => noteEdits(this.#context.store, edited));
  }

  /** Call instead of `finish` if the upload fails. The files that are stored already get their restrictions, and no open answer. */
  abort(): Promise<void> {
    return this.#supplyLateMetadata({ isComplete: false });
  }

  async close(): Promise<void> {
    const released = [...this.#transcriptions.values()].map(({ release }) => release());
    await Promise.all([this.#context.intake.closeBatch(this.#id), ...released]);
  }

  async #accept(files: readonly InputFile[], skipped: readonly Skipped[]): Promise<void> {
    const { intake, limits, onFile } = this.#context;
    // A whole archive should not delay single uploads.
    const priority = files.length > limits.filesPerUpload ? 'bulk' : 'interactive';
    for (const file of skipped) this.skipped.push(file);
    this.metadata.aid?.match(files);
    const onReturn = (returned: ReturnedFile): void => void this.returned.push(returned);
    const onReplacement = (replacement: Replacement): void => void this.replacements.push(replacement);
    for (const file of files) {
      const { path, relative } = file;
      const receipt = await intake
        .accept(file, {
          priority,
          offerModels: this.#context.offerModels,
          batch: this.#id,
          aid: this.metadata.aid,
          answer: this.#context.answer,
          onStricterAnswer: (stricter) => void this.stillNeedApproval.push(stricter),
          deferOpenAnswer: (storeAnswer) => void this.#openAnswers.push(storeAnswer),
          onReplacement,
          onReturn,
        })
        .catch(asValue);
      if (receipt instanceof NotJoined && 'singles' in file && file.singles) {
        await this.#accept(file.singles, []);
        continue;
      }
      if (receipt instanceof LeftOut) {
        this.skipped.push(receipt.skipped);
        continue;
      }
      const isRejected = receipt instanceof Error;
      const uploaded = isRejected
        ? { path, result: receipt }
        : { path, result: receipt.id, duplicate: receipt.duplicate };
      if (!isRejected) this.#accepted.push({ id: receipt.id, path, relative });
      this.files.push(uploaded);
      onFile(uploaded);
    }
  }

  async #saveTranscription({ path, open }: StreamedFile): Promise<void> {
    const saved = await saveUpload(await open(), path, sourceLimits.transcriptionBytes, 'markup').catch(asValue);
    const file = { path, result: saved instanceof Error ? saved : unused };
    if (!(saved instanceof Error)) this.#transcriptions.set(file, saved);
    this.files.push(file);
  }

  /** Files that came before their metadata may have a record already. */
  async #supplyLateMetadata(upload: { readonly isComplete: boolean }): Promise<void> {
    if (!this.metadata.isLate) return;
    const { store, rebuilder } = this.#context;
    await this.metadata.reopen(upload);
    const { aid } = this.metadata;
    aid?.match(this.#accepted);
    // All restrictions are stored first, so that a failed rebuild loses none.
    const changed = new Set<string>();
    for (const file of this.#accepted) if (await supplyAtIntake(store, aid, file, file.id)) changed.add(file.id);
    for (const id of changed) await rebuildExtracted(store, rebuilder, id);
  }

  async #supplyTranscriptions(): Promise<void> {
    const { store, rebuilder } = this.#context;
    const sources = [...this.#transcriptions].map(([{ path }, { original }]) => ({
      ...original,
      path,
      relative: path,
      file: Buffer.from(original.path),
    }));
    const results = await supplyLooseFiles(store, sources, this.#accepted);
    for (const file of this.#transcriptions.keys()) file.result = results.get(file.path) ?? unused;
    for (const id of new Set(results.values()))
      if (typeof id === 'string') await rebuildExtracted(store, rebuilder, id);
  }
}
