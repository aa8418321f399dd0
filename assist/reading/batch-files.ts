// Writes requests and reads results in the OpenAI Batch format, one line at a time.
import { type FileHandle, open } from 'node:fs/promises';
import { join, parse } from 'node:path';
import * as z from 'zod';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { countRequest, type Usage } from '../endpoint/budget.ts';
import { completionReply, errorReply, type FailedReply, parseJson, type Reply } from '../endpoint/reply.ts';
import type { RequestSettings } from '../endpoint/settings.ts';
import { openTranscriber } from '../transcription/transcribe.ts';
import { type Assistance, type Assisted, assistDocument, type Send } from './assist.ts';
import { type NotedRequest, notedRequest, noteRequest, storePageReply, storeReply } from './repository.ts';
import { withImages } from './request.ts';

/** Digits of the document id in a `custom_id`, which some providers limit to 64 characters. */
const idDigits = 24;

/** OpenAI's limits for one input file. */
const fileLimits = { bytes: 200_000_000, requests: 50_000 };

export interface RequestFile {
  readonly send: Send;
  /** The files written so far: `requests.jsonl`, `requests-2.jsonl` and so on. */
  readonly paths: readonly string[];
  close(): Promise<void>;
}

/** `send` must not be called concurrently. */
export async function openRequestFile(
  path: string,
  store: Store,
  settings: RequestSettings,
  limits = fileLimits,
): Promise<RequestFile> {
  const paths = [path];
  let part = { file: await openFile(path, 'w'), bytes: 0, requests: 0 };
  // A pipe has no size limit, and no name to number. /dev/shm is an ordinary folder.
  const isDivisible = (await part.file.stat()).isFile() && !/^\/dev\/(?!shm\/)/.test(path);
  return {
    paths,
    async send(planned, { id, fileId }) {
      const { hash, minTokens, images } = planned;
      const body = await withImages(planned);
      await noteRequest(store, { fileId, hash }, { settings, minTokens, ...(images && { isPage: true }) });
      const request = {
        custom_id: `${id.slice(0, idDigits)}-${hash}`,
        method: 'POST',
        url: '/v1/chat/completions',
        body,
      };
      const line = Buffer.from(`${JSON.stringify(request)}\n`);
      const isFull = part.requests >= limits.requests || part.bytes + line.length > limits.bytes;
      if (isDivisible && isFull && part.requests > 0) {
        const { dir, name, ext } = parse(path);
        const next = join(dir, `${name}-${paths.length + 1}${ext}`);
        await part.file.close();
        part = { file: await openFile(next, 'w'), bytes: 0, requests: 0 };
        paths.push(next);
      }
      await part.file.appendFile(line);
      part.bytes += line.length;
      part.requests += 1;
      return null;
    },
    close: () => part.file.close(),
  };
}

const resultLine = z
  .object({
    custom_id: z.string(),
    response: z.object({ status_code: z.int().default(200), body: z.unknown().optional() }).nullish(),
    error: z.unknown().optional(),
  })
  .refine(({ response, error }) => response ?? error);

export interface Responses {
  /** The documents that have results. */
  readonly documents: readonly string[];
  /** Applies the results of one of them, with the settings of its requests. */
  assist(id: string, rebuilder: Assistance['rebuilder']): Promise<Assisted>;
}

/** Stores the answers. `onSkipped` is told of each line that cannot be used. */
export async function readResponses(
  paths: readonly string[],
  store: Store,
  usage: Usage,
  onSkipped: (message: string) => void,
): Promise<Responses> {
  const known = new Map<string, { id: string; fileId: string }>();
  for await (const { id, fileId } of listDocuments(store)) known.set(id.slice(0, idDigits), { id, fileId });
  const documents = new Map<string, RequestSettings>();
  const scans = new Map<string, RequestSettings>();
  const failures = new Map<string, FailedReply>();
  for await (const { text, place } of linesOf(paths)) {
    const line = resultLine.safeParse(parseJson(text)).data;
    const [, prefix = '', hash = ''] = /^([0-9a-f]{1,64})-([0-9a-f]{1,64})$/.exec(line?.custom_id ?? '') ?? [];
    const document = known.get(prefix);
    const noted = document && (await notedRequest(store, { ...document, hash }));
    if (!line) onSkipped(`${place} is not a batch result: expected JSON with custom_id and response or error.`);
    else if (!document || !noted) onSkipped(`${place} answers no request of this store.`);
    else {
      const reply = replyIn(line, noted);
      await (noted.isPage ? storePageReply : storeReply)(store, { ...document, hash }, reply);
      if ('failure' in reply) failures.set(hash, reply);
      (noted.isPage ? scans : documents).set(document.id, noted.settings);
      countRequest(usage, reply.tokens);
    }
  }
  const send: Send = async (request) =>
    [request, ...(request.earlier ?? [])].map(({ hash }) => failures.get(hash)).find(Boolean) ?? null;
  const sendCurrent: Send = (request, document) => send({ ...request, earlier: [] }, document);
  return {
    documents: [...new Set([...scans.keys(), ...documents.keys()])],
    async assist(id, rebuilder) {
      const scan = scans.get(id);
      const settings = documents.get(id);
      if (scan) {
        const transcriber = openTranscriber({
          store,
          rebuilder,
          settings: scan,
          send,
          pages: 'all',
          onlyRequested: true,
        });
        const result = await transcriber.transcribe(id).finally(transcriber.close);
        // An answer about the earlier text is stale once a page has been transcribed.
        if (!settings || result.pages.transcribed > 0) return result;
      }
      const apply = (askAgain: boolean): Promise<Assisted> | undefined =>
        settings && assistDocument(id, { store, rebuilder, settings, send: askAgain ? sendCurrent : send, askAgain });
      // The results may replace an answer to an earlier prompt, or be such answers themselves.
      const latest = await apply(true);
      const result = latest?.status === 'waiting' ? await apply(false) : latest;
      const message =
        'Some answers are missing, or stale because the document has changed. --requests writes what is needed.';
      return result && result.status !== 'waiting' ? result : { id, status: 'waiting', message };
    },
  };
}

function replyIn({ response, error }: z.infer<typeof resultLine>, { minTokens, isPage }: NotedRequest): Reply<unknown> {
  return response?.status_code === 200 && !error
    ? completionReply(response.body, minTokens, isPage)
    : errorReply(response?.status_code, error ?? response?.body);
}

async function* linesOf(paths: readonly string[]): AsyncIterable<{ text: string; place: string }> {
  for (const path of paths) {
    await using file = await openFile(path, 'r');
    const stats = await file.stat();
    if (stats.isDirectory()) throw new MinutebookError('bad_args', `${path} is a folder. Name the result files.`);
    // Windows PowerShell saves redirected output as UTF-16.
    const isUtf16 = stats.isFile() && (await file.read(Buffer.alloc(2), 0, 2, 0)).buffer.readUInt16LE() === 0xfeff;
    let number = 0;
    for await (const line of file.readLines({ encoding: isUtf16 ? 'utf16le' : 'utf8' })) {
      number += 1;
      if (line.trim() !== '') yield { text: line.trim(), place: `Line ${number} of ${path}` };
    }
  }
}

async function openFile(path: string, mode: 'r' | 'w'): Promise<FileHandle> {
  try {
    return await open(path, mode, 0o600);
  } catch (error) {
    const message = `${path} cannot be ${mode === 'r' ? 'read' : 'written'} (${errnoOf(error)}). Check the path.`;
    throw new MinutebookError('bad_args', message, { cause: error });
  }
}
