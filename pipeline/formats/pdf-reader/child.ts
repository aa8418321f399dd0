// Entry point of a reader process.

import type { PageModel } from '../../../schemas/pages.ts';
import { DocumentError, readPdf } from '../../pdf/document/document-reading.ts';
import { bytesOf } from '../../pdf/file-bytes.ts';
import type { ReaderRequest } from '../../pdf/messages.ts';
import { packed } from '../../pdf/packing.ts';
import type { CallContext } from '../../processes/protocol.ts';
import { serveSandboxed } from '../../processes/sandbox/child.ts';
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
