// Sends files and follows their processing. The state is outside React, so uploads continue on other pages.
import PQueue from 'p-queue';
import { useSyncExternalStore } from 'react';
import type * as z from 'zod';
import { ApiError, api, type ProblemDetails } from '#apps/review/frame/api.ts';
import type { documentStatus } from '#apps/server/schemas.ts';
import { isTextName, mailExtension } from '#pipeline/readers/formats/file-kind.ts';
import type { Replacement } from '#schemas/replacement.ts';
import { isSheet, requestsFor, type UploadOptions, type UploadRequest } from './requests.ts';
import { sendFile } from './send-file.ts';

export interface Upload {
  readonly key: number;
  readonly name: string;
  readonly stage:
    | 'waiting'
    | 'sending'
    | 'queued'
    | 'working'
    | 'checking'
    | 'read'
    | 'partly-read'
    | 'failed'
    | 'skipped'
    | 'duplicate';
  /** Share of the bytes that are sent. */
  readonly sent?: number;
  readonly document?: string;
  /** The store had these bytes before. */
  readonly isDuplicate?: boolean;
  /** The file name in its record. */
  readonly storedName?: string;
  readonly replacement?: Replacement | undefined;
  /** While it is `checking`: the stage that it gets once it is known what the file is. */
  readonly outcome?: 'read' | 'partly-read';
  /** The server has been asked what it replaces. */
  readonly isCompared?: boolean;
  readonly isPaper?: boolean;
  readonly wasRemoved?: boolean | undefined;
  /** The user has said whether it is already public. */
  readonly isAnswered?: boolean;
  /** It was said to be, but an earlier answer holds. */
  readonly stillNeedsApproval?: boolean | undefined;
  readonly problem?: ProblemDetails;
  readonly retry?: () => void;
  /** Of a text that was skipped for lack of `textFiles`: the request that had it. */
  readonly textRequest?: UploadRequest;
}

/** Browsers open six connections to a server, and the rest of the app needs some. */
const sending = new PQueue({ concurrency: 2 });
/** Documents are processed in order, so only the first few need polling. */
const polling = new PQueue({ concurrency: 8 });
const pollMilliseconds = 700;

const listeners = new Set<() => void>();
let uploads: readonly Upload[] = [];
let nextKey = 0;

addEventListener('beforeunload', (event) => {
  if (sending.pending > 0) event.preventDefault();
});

export function useUploads(): readonly Upload[] {
  return useSyncExternalStore(subscribe, () => uploads);
}

export function isFinished({ stage }: Upload): boolean {
  return ['read', 'partly-read', 'failed', 'skipped', 'duplicate'].includes(stage);
}

export function clearFinished(): void {
  publish(uploads.filter((upload) => !isFinished(upload)));
}

export function markAnswered(documents: readonly string[]): void {
  const ids = new Set<unknown>(documents);
  publish(uploads.map((upload) => (ids.has(upload.document) ? { ...upload, isAnswered: true } : upload)));
}

export function uploadFiles(files: readonly File[], options: UploadOptions): void {
  void requestsFor(files, options).then(addRequests);
}

/** Sends the skipped texts again with `textFiles`. One in a ZIP file needs that whole file. */
export function includeTexts(): void {
  const requests = new Set(uploads.flatMap(({ textRequest }) => textRequest ?? []));
  publish(uploads.filter(({ textRequest }) => !textRequest));
  for (const group of Map.groupBy(requests, ({ delivery }) => delivery).values())
    if (group[0])
      uploadFiles(
        group.map(({ file }) => file),
        { ...group[0], textFiles: true },
      );
}

/** For a file that is never imported, and has advice of its own. */
function adviceCodeOf(name: string): string | false {
  return isSheet(name) ? 'sheet' : mailExtension.test(name) && 'mail';
}

function addRequests(requests: readonly UploadRequest[]): void {
  const added = requests.map((request) => ({ request, upload: newUpload(request.file.name) }));
  publish([...uploads, ...added.map(({ upload }) => upload)]);
  for (const { request, upload } of added) void sending.add(() => send(upload, request)).then(findReplacements);
}

function newUpload(name: string): Upload {
  return { key: nextKey++, name, stage: 'waiting' };
}

async function send(upload: Upload, request: UploadRequest): Promise<void> {
  const needsOption = (name: string): boolean => !request.textFiles && isTextName(name);
  const skippedText = { stage: 'skipped', problem: { code: 'text' }, textRequest: request } as const;
  const ownCode = adviceCodeOf(upload.name);
  if (ownCode) return replace(upload, [{ ...upload, stage: 'skipped', problem: { code: ownCode } }]);
  const result = await sendFile(request, (sent) => replace(upload, [{ ...upload, stage: 'sending', sent }]));
  if ('problem' in result) {
    if (result.problem.reason === 'text') return replace(upload, [{ ...upload, ...skippedText }]);
    const retry = (): void => {
      replace(upload, []);
      addRequests([request]);
    };
    return replace(upload, [
      { ...upload, stage: 'failed', problem: result.problem, ...(result.canRetry && { retry }) },
    ]);
  }
  const documents = result.documents.map(
    (verdict, index): Upload =>
      verdict.result === 'taken'
        ? {
            ...newUpload(verdict.name),
            stage: 'queued',
            document: verdict.id,
            isDuplicate: result.duplicates?.includes(index) ?? false,
            replacement: result.replacements?.find(({ id }) => id === verdict.id),
            isAnswered: request.answer !== undefined,
            stillNeedsApproval: result.stillNeedApproval?.some(({ id }) => id === verdict.id),
            wasRemoved: result.returned?.some(({ id }) => id === verdict.id),
          }
        : { ...newUpload(verdict.name), stage: 'failed', problem: verdict.problem },
  );
  for (const { path, reason, warning, needsLibreOffice } of result.skipped ?? []) {
    const code = needsLibreOffice ? 'libreoffice' : adviceCodeOf(path);
    const problem = reason !== 'hidden' && code ? { code } : { detail: warning ?? reason };
    const isText = reason !== 'hidden' && needsOption(path);
    documents.push({ ...newUpload(path), stage: 'skipped', problem, ...(isText && skippedText) });
  }
  replace(upload, documents);
  for (const document of documents) if (!isFinished(document)) void polling.add(() => follow(document));
}

export const isRead = (upload: Upload): boolean => isFinished(upload) || upload.stage === 'checking';

async function follow(upload: Upload): Promise<void> {
  for (;;) {
    const status = await statusOf(upload);
    const current = { ...upload, ...uploads.find(({ key }) => key === upload.key), ...status };
    replace(upload, [current]);
    if (isRead(current)) return findReplacements();
    await new Promise((resolve) => setTimeout(resolve, pollMilliseconds));
  }
}

/** The most that the server takes in one request. */
const comparedAtOnce = 100;

/** It waits for the catalogue, so it is asked only when all files are read. A key that may only upload gets no answer. */
async function findReplacements(): Promise<void> {
  if (!uploads.every(isRead)) return;
  const isNew = ({ stage, isCompared }: Upload): boolean => !isCompared && stage === 'checking';
  const all = uploads.filter(isNew);
  publish(uploads.map((upload) => (isNew(upload) ? { ...upload, isCompared: true } : upload)));
  for (let at = 0; at < all.length; at += comparedAtOnce) {
    const asked = all.slice(at, at + comparedAtOnce);
    const url = `/v1/replacements?files=${asked.map(({ document }) => document).join()}`;
    const found = await api<{ replacements: Replacement[]; papers: string[] }>(url).catch(() => null);
    const checked = (upload: Upload): Upload => ({
      ...upload,
      stage: upload.outcome ?? 'read',
      replacement: found?.replacements.find(({ id }) => id === upload.document) ?? upload.replacement,
      // Unread pages, such as handwriting, do not show that a file is no minutes.
      isPaper: upload.outcome === 'read' && !!found?.papers.includes(upload.document ?? ''),
    });
    publish(uploads.map((upload) => (asked.some(({ key }) => key === upload.key) ? checked(upload) : upload)));
  }
}

async function statusOf({
  document,
  isDuplicate,
}: Upload): Promise<Pick<Upload, 'stage' | 'outcome' | 'problem' | 'storedName'>> {
  try {
    const found = await api<z.infer<typeof documentStatus>>(`/v1/documents/${document}`);
    if (found.status === 'failed')
      return { stage: 'failed', problem: { ...found.failure, detail: found.failure.message } };
    if (isDuplicate && 'name' in found) return { stage: 'duplicate', storedName: found.name };
    if (found.status === 'read' || found.status === 'partly-read') return { stage: 'checking', outcome: found.status };
    return { stage: found.status === 'unqueued' ? 'queued' : found.status };
  } catch (error) {
    // The server has the file, and resumes it after an outage.
    if (!(error instanceof ApiError) || error.isTransient) return { stage: 'queued' };
    return { stage: 'failed', problem: { detail: error.message } };
  }
}

function replace({ key }: Upload, replacements: readonly Upload[]): void {
  publish(uploads.flatMap((upload) => (upload.key === key ? replacements : upload)));
}

function publish(next: readonly Upload[]): void {
  uploads = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
