// Requests one document from a PDF reader process and validates the pages it sends back.
import type { PageModel, ReadDocument } from '../../schemas/pages.ts';
import { MinutebookError } from '../errors.ts';
import { pagesPerTimeLimit, type ReadLimits } from '../limits.ts';
import { processorFactor } from '../sandbox/sandbox.ts';
import { messageIn } from '../sandbox/sandboxed-child.ts';
import type { Exchange } from '../sandbox/supervisor.ts';
import { type ReaderLine, type ReaderRequest, readerLine } from './messages.ts';
import { unpacked } from './packed-page.ts';

/** A reader is replaced once it has used this share of its memory or CPU time, so the next document has room. */
const retireAt = { memory: 0.6, cpu: 0.5 };

/** After this many pages a reader is ended: it would idle with its grown heap for longer than a new one takes to start. */
const retireAfterPages = 200;

export function readerExchange(path: string, limits: ReadLimits): Exchange<ReadDocument> {
  // Validated lines stay text until the document is complete: a reader that floods us then costs the least memory.
  // They are not kept as buffers, whose memory the C allocator would not give back.
  const pages: string[] = [];
  return {
    request: { path, limits } satisfies ReaderRequest,
    timeout: { name: 'totalSeconds', seconds: limits.totalSeconds },
    stallTimeout: { name: 'stallSeconds', seconds: limits.stallSeconds },
    parse(line, peakBytes) {
      const message = messageIn(readerLine, line);
      if (message === null) return { kind: 'invalid' };
      if (message.kind === 'ready') return { kind: 'progress' };
      if (message.kind === 'failed')
        return { kind: 'failed', error: new MinutebookError(message.code, message.message) };
      if (message.kind === 'page') {
        pages.push(line.toString());
        if (message.page.number !== pages.length || pages.length > limits.pages) return { kind: 'invalid' };
        return { kind: 'progress', restartsTimeout: pages.length % pagesPerTimeLimit === 0 };
      }
      const retire =
        pages.length >= retireAfterPages ||
        peakBytes > limits.memoryBytes * retireAt.memory ||
        message.processorSeconds > limits.totalSeconds * processorFactor * retireAt.cpu;
      return { kind: 'done', value: { info: message.info, pages: unpackAll(pages) }, retire };
    },
  };
}

/** Equal words share one string, which saves an eighth of the memory of a long document. */
function unpackAll(validated: readonly string[]): PageModel[] {
  const texts = new Map<string, string>();
  return validated.flatMap((line) => {
    const message: ReaderLine = JSON.parse(line);
    if (message.kind !== 'page') return [];
    const page = unpacked(message.page);
    for (const word of page.words) {
      const known = texts.get(word.text);
      if (known === undefined) texts.set(word.text, word.text);
      else word.text = known;
    }
    return page;
  });
}
