// Reads or discards the body of a response, and then lets the next request to its host start.
import type { Response } from 'undici';
import { DownloadError } from './failures.ts';
import type { Turn } from './hosts.ts';

/** A reply that brings less in the time of its watch is given up. */
const slowestBytes = 60_000;

interface Watch {
  readonly milliseconds: number;
  /** It ends with the response. */
  readonly turn: Turn;
  onStall(error: DownloadError): void;
}

/** The client adds one for each response. */
export const watches = new WeakMap<Response, Watch>();

export async function discard(response: Response): Promise<void> {
  await response.body?.cancel().catch(() => undefined);
  watches.get(response)?.turn.end();
}

/** Decompressed. Rejects with a DownloadError if it breaks off, stalls or only drips. */
export async function* bodyOf(response: Response): AsyncIterable<Uint8Array> {
  const reader = response.body?.getReader();
  if (!reader) return await discard(response);
  const { milliseconds = 60_000, onStall, turn } = watches.get(response) ?? {};
  const cancel = (): Promise<void> => reader.cancel().catch(() => undefined);
  let [bytes, isStalled] = [0, false];
  const timer = setTimeout(() => {
    isStalled = true;
    void cancel();
  }, milliseconds);
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      yield piece.value;
      bytes += piece.value.length;
      if (bytes < slowestBytes) continue;
      bytes = 0;
      timer.refresh();
    }
  } catch {
    throw brokenOff();
  } finally {
    clearTimeout(timer);
    await cancel();
    turn?.end();
  }
  if (!isStalled) return;
  const error = new DownloadError('unavailable', 'The site sends too slowly, or has stopped sending.');
  onStall?.(error);
  throw error;
}

/** Stops reading once it has more than `maxBytes`, so a longer result means that the reply is too large. */
export async function bytesOf(response: Response, maxBytes: number, report?: (bytes: number) => void): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let size = 0;
  for await (const piece of bodyOf(response)) {
    pieces.push(piece);
    size += piece.length;
    if (size > maxBytes) break;
    report?.(size);
  }
  return Buffer.concat(pieces);
}

export const brokenOff = (): DownloadError => new DownloadError('unavailable', 'The download broke off.');
