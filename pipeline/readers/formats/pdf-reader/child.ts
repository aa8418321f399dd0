// Entry point of a reader process.

import { DocumentError, readPdf } from '#pipeline/readers/pdf/document/document-reading.ts';
import { bytesOf } from '#pipeline/readers/pdf/file-bytes.ts';
import type { ReaderRequest } from '#pipeline/readers/pdf/messages.ts';
import { packed } from '#pipeline/readers/pdf/packing.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';
import type { PageModel } from '#schemas/pages.ts';
import { isTypesetPdf } from '../formats.ts';

/** Emits null at once, so that loading this program does not count towards the first page's stall time. */
async function read(
  { path, limits, companions }: ReaderRequest,
  { emit }: CallContext<object | null>,
): Promise<object> {
  emit(null);
  const bytes = bytesOf(path);
  const onPage = (page: PageModel | null): void => emit(page && packed(page));
  const info = isTypesetPdf(bytes)
    ? await (await import('./typeset-reading.ts')).readTypesetPdf(bytes, limits, onPage, companions)
    : await readPdf(bytes, limits, onPage);
  return { info, processorSeconds: processorSeconds() };
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

await serveSandboxed({ read }, (error) => {
  if (error instanceof DocumentError) return error;
  throw error;
});
