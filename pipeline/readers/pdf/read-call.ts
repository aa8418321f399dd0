// Requests one document from a PDF reader process and validates the pages it sends back.

import * as z from 'zod';
import { pagesPerTimeLimit, type ReadLimits } from '#pipeline/system/limits.ts';
import { maxProcessorSeconds } from '#pipeline/system/processes/sandbox/sandbox.ts';
import type { SandboxCall } from '#pipeline/system/processes/sandbox/supervisor.ts';
import type { Companions } from '#schemas/pages.ts';
import { documentInfo, type PageModel, type ReadDocument } from '#schemas/pages.ts';
import type { ReaderRequest } from './messages.ts';
import { packedPage, unpacked } from './packed-page.ts';

/** `processorSeconds` counts from the start of the process. */
const readerResult = z.strictObject({ info: documentInfo, processorSeconds: z.number().nonnegative() });

/** A reader is replaced once it has used this share of its memory or CPU time, so the next document has room. */
const retireAt = { memory: 0.6, cpu: 0.5 };

/** After this many pages a reader is ended: it would idle with its grown heap for longer than a new one takes to start. */
const retireAfterPages = 200;

export function readCall(path: string, limits: ReadLimits, companions?: Companions): SandboxCall<ReadDocument> {
  // Validated pages stay text until the document is complete: a reader that floods us then costs the least memory.
  // They are not kept as buffers, whose memory the C allocator would not give back.
  const pages: string[] = [];
  return {
    method: 'read',
    input: { path, limits, companions } satisfies ReaderRequest,
    timeout: { name: 'totalSeconds', seconds: limits.totalSeconds },
    stallTimeout: { name: 'stallSeconds', seconds: limits.stallSeconds },
    onEvent(event, { restartTimeout }) {
      if (event === null) return;
      if (packedPage.parse(event).number !== pages.length + 1 || pages.length >= limits.pages)
        throw new Error('This page was not expected.');
      pages.push(JSON.stringify(event));
      if (pages.length % pagesPerTimeLimit === 0) restartTimeout();
    },
    parse(result, { peakBytes, retire }) {
      const { info, processorSeconds } = readerResult.parse(result);
      const isWorn =
        pages.length >= retireAfterPages ||
        peakBytes() > limits.memoryBytes * retireAt.memory ||
        processorSeconds > maxProcessorSeconds(limits) * retireAt.cpu;
      if (isWorn) retire();
      return { info, pages: unpackAll(pages) };
    },
  };
}

/** Equal words share one string, which saves an eighth of the memory of a long document. */
function unpackAll(validated: readonly string[]): PageModel[] {
  const texts = new Map<string, string>();
  return validated.map((json) => {
    const page = unpacked(JSON.parse(json));
    for (const word of page.words) {
      const known = texts.get(word.text);
      if (known === undefined) texts.set(word.text, word.text);
      else word.text = known;
    }
    return page;
  });
}
