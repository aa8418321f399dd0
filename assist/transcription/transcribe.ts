// Has a model transcribe the scanned pages of a stored file, stores the accepted pages and rebuilds the records.
import PQueue from 'p-queue';
import * as z from 'zod';
import { pageInk } from '#pipeline/public/pdf-writer/messages.ts';
import { openPdfWriter, type PdfWriter } from '#pipeline/public/pdf-writer/writer.ts';
import { type NewPage, supplyTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { nameInResult } from '#pipeline/store/records/backlog.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { FailedReply, Reply } from '../endpoint/reply.ts';
import type { Assistance, Assisted, Send } from '../reading/assist.ts';
import { countRestrictions } from '../reading/disclosure.ts';
import { isFinalFailure, notedRequest, storedPageReply, storePageReply } from '../reading/repository.ts';
import type { ModelRequest } from '../reading/request.ts';
import { placeLines } from './alignment.ts';
import type { PageAnswer } from './prompt.ts';
import { failureReasons, refusalOf } from './refusals.ts';
import { pageRequest } from './request.ts';
import { type PageChoice, selectPages } from './selection.ts';
import { storedPage, withoutEmptyLines } from './stored-page.ts';

export interface TranscriberOptions extends Assistance {
  readonly pages: PageChoice;
  /** Takes only the pages of these meetings. */
  readonly meetings?: ReadonlySet<string>;
  /** Takes only the pages with these numbers. */
  readonly numbers?: readonly number[] | undefined;
  /** Skips the pages that were in no batch file. */
  readonly onlyRequested?: boolean;
  /** Requests of one file at the same time. Default: 1. */
  readonly jobs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface Transcribed extends Assisted {
  /** Of this call. A page on which the model rightly finds no text is not counted. */
  readonly pages: Readonly<Record<'transcribed' | 'refused' | 'withheld' | 'waiting', number>>;
}

export interface Transcriber {
  /** `unchanged` if there is nothing to send. After a failure of the endpoint, the remaining pages wait. */
  transcribe(fileId: string): Promise<Transcribed>;
  close(): Promise<void>;
}

type Outcome =
  | { readonly kind: 'transcribed'; readonly page: NewPage }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'waiting'; readonly failed?: FailedReply }
  | { readonly kind: 'withheld' | 'skipped'; readonly hasMarker?: boolean };

interface OpenFile extends TranscriberOptions {
  readonly id: string;
  readonly path: string;
  readonly writer: PdfWriter;
  readonly restrictions: number;
}

const maxMessages = 3;
/** Status 400 may be about one image. After so many in a row, it is about the model. */
const maxBadRequests = 3;

export function openTranscriber(options: TranscriberOptions): Transcriber {
  const { store, rebuilder, settings, signal } = options;
  let opened: Promise<PdfWriter> | undefined;
  return {
    async transcribe(fileId) {
      const named = await documentState(store, fileId);
      const id = named.fileId;
      const restrictions = await countRestrictions(store, id);
      let file = id === fileId ? named : await documentState(store, id);
      if (rebuilder && file.pending !== null && (file.record ?? file.failure)) {
        // An earlier run may have been interrupted before the rebuild.
        await rebuilder.rebuild(id);
        file = await documentState(store, id);
      }
      const candidates = await selectPages(store, file, options.pages, options.meetings);
      const selected = candidates.filter(({ page }) => options.numbers?.includes(page.number) ?? true);
      if (selected.length === 0) return resultOf(id, []);
      const pages = selected.flatMap((one) =>
        one.hasMarker || (one.isConfidential && !settings.sendConfidential) ? [] : one.page,
      );
      if (pages.length > 0) opened ??= openPdfWriter(store, { signal });
      const writer = pages.length > 0 ? await opened : undefined;
      const outcomes =
        (await writer?.withOriginal(id, (path) =>
          transcribePages(pages, { ...options, id, path, writer, restrictions }),
        )) ?? [];
      const earlier = new Map(selected.map(({ page, over }) => [page.number, over]));
      const accepted = outcomes.flatMap((outcome) =>
        outcome.kind === 'transcribed' ? { ...outcome.page, over: earlier.get(outcome.page.entry.page) ?? null } : [],
      );
      if (accepted.length > 0) await options.beforeChange?.('transcription', id);
      if (await supplyTranscription(store, id, accepted)) await rebuilder?.rebuild(id);
      const withheld = selected
        .filter(({ page }) => !pages.includes(page))
        .map(({ hasMarker }): Outcome => ({ kind: 'withheld', hasMarker }));
      const name = await nameInResult(store, file);
      return { ...resultOf(id, [...outcomes, ...withheld]), ...(name && { name }) };
    },
    close: async () => (await opened)?.close(),
  };
}

async function transcribePages(pages: readonly PageModel[], file: OpenFile): Promise<Outcome[]> {
  const queue = new PQueue({ concurrency: file.jobs ?? 1 });
  let { send } = file;
  let badRequests = 0;
  const tasks = pages.map((page) => async (): Promise<Outcome> => {
    try {
      let wasBilled = false;
      const watched: Send = async (...call) => {
        const reply = await send(...call);
        wasBilled = Boolean(reply?.tokens?.input);
        return reply;
      };
      const outcome = await transcribePage(page, { ...file, send: watched });
      if (wasBilled && outcome.kind !== 'waiting') file.useless?.count(outcome.kind !== 'refused');
      const failed = outcome.kind === 'waiting' ? outcome.failed : undefined;
      if (failed?.status === 400) badRequests += 1;
      else if (wasBilled) badRequests = 0;
      if (failed && (failed.status !== 400 || badRequests >= maxBadRequests)) send = async () => null;
      return outcome;
    } catch (error) {
      if (error instanceof MinutebookError && error.code === 'malformed') return refused(page, 'it cannot be rendered');
      queue.clear();
      throw error;
    }
  });
  return queue.addAll(tasks).finally(() => queue.onIdle());
}

const refused = ({ number }: PageModel, reason: string): Outcome => ({
  kind: 'refused',
  message: `Page ${number} was not transcribed: ${reason}.`,
});

async function transcribePage(page: PageModel, file: OpenFile): Promise<Outcome> {
  const { id, path, writer, settings } = file;
  const { number, width, height, rotation, images, redactionMarks = [] } = page;
  // The renderer would leave such an image out.
  if (images.some(({ pixelWidth, pixelHeight }) => pixelWidth * pixelHeight > ocrLimits.imageMegapixels * 1e6))
    return refused(page, `its image has over ${ocrLimits.imageMegapixels} megapixels`);
  const source = { path, page: { number, width, height, rotation }, erase: redactionMarks };
  const request = pageRequest(id, page, settings, (views) =>
    writer.send({ kind: 'views', ...source, views }, z.array(z.base64()).length(views.length)),
  );
  if (file.onlyRequested && !(await notedRequest(file.store, { fileId: id, hash: request.hash })))
    return { kind: 'skipped' };
  const reply = await replyTo(request, file);
  if (reply === null) return { kind: 'waiting' };
  if ('failure' in reply)
    return isFinalFailure(reply.failure)
      ? refused(page, failureReasons[reply.failure])
      : { kind: 'waiting', failed: reply };
  const answer = withoutEmptyLines(reply.answer);
  const ink = await writer.send({ kind: 'ink', ...source, turn: answer.rotation }, pageInk);
  const reason = refusalOf(answer, ink);
  if (reason !== null) return refused(page, reason);
  if (answer.regions.length === 0) return { kind: 'skipped' };
  if (file.rebuilder === null) return { kind: 'waiting' };
  return { kind: 'transcribed', page: storedPage(number, settings.model, answer, ink, placeLines(answer, ink)) };
}

async function replyTo(
  request: ModelRequest,
  { id, store, send, restrictions }: OpenFile,
): Promise<Reply<PageAnswer> | null> {
  const address = { fileId: id, hash: request.hash };
  const stored = await storedPageReply(store, address);
  if (stored) return stored;
  const earlier = await storedPageReply(store, { fileId: id, hash: request.defaultHash ?? request.hash });
  if (earlier && 'answer' in earlier) return earlier;
  const reply = await send(request, { id, fileId: id, restrictions, isImage: true });
  if (reply === null) return null;
  if ((await store.stat(keys.original(id))) === null)
    throw new MinutebookError('bad_args', `Document ${id} was removed while the model read it.`);
  await storePageReply(store, address, reply);
  return 'answer' in reply ? storedPageReply(store, address) : reply;
}

function resultOf(id: string, outcomes: readonly Outcome[]): Transcribed {
  const pages = { transcribed: 0, refused: 0, withheld: 0, waiting: 0 };
  for (const { kind } of outcomes) if (kind !== 'skipped') pages[kind] += 1;
  const [failed] = outcomes.flatMap((outcome) => (outcome.kind === 'waiting' && outcome.failed) || []);
  if (failed) {
    const advice = failed.diagnosis ? '' : ' Check the endpoint, and that its model takes images.';
    const message = `The request for a page failed (${failed.detail ?? failed.failure}).${advice}`;
    return { id, pages, status: 'failed', failure: failed.failure, message };
  }
  const message = [
    ...outcomes.flatMap((outcome) => (outcome.kind === 'refused' ? outcome.message : [])).slice(0, maxMessages),
    ...(pages.refused > maxMessages ? [`In all, ${pages.refused} pages were refused.`] : []),
    ...(pages.withheld > 0 ? ['Images of restricted, closed or masked minutes need --send-confidential.'] : []),
    ...(outcomes.some((one) => one.kind === 'withheld' && one.hasMarker)
      ? ['A page with words under a marker is not sent until they are decided. See `minutebook masks markers`.']
      : []),
  ].join(' ');
  const statuses = [
    [pages.waiting, 'waiting'],
    [pages.refused, 'rejected'],
    [pages.transcribed, 'applied'],
    [pages.withheld, 'withheld'],
  ] as const;
  return { id, pages, status: statuses.find(([count]) => count > 0)?.[1] ?? 'unchanged', ...(message && { message }) };
}
