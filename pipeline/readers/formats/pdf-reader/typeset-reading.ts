// Reads the PDF of a text as its attached file shows it.

import { DocumentError, readPdf } from '#pipeline/readers/pdf/document/document-reading.ts';
import type { ReadLimits } from '#pipeline/system/limits.ts';
import type { Companions, DocumentInfo, PageModel } from '#schemas/pages.ts';
import { problemOf } from '../sandboxed/problems.ts';
import { withMarkingsStated } from '../sandboxed/revision/markings.ts';
import { revise } from '../sandboxed/revision/revise.ts';

/** `emit` gets each page, and null for progress before the first. */
export async function readTypesetPdf(
  bytes: Uint8Array,
  limits: ReadLimits,
  emit: (page: PageModel | null) => void,
  companions?: Companions,
): Promise<DocumentInfo> {
  const { pdf, typeset, links } = await revise(Buffer.from(bytes.buffer), () => emit(null), companions).catch(
    (error: unknown) => {
      const { code, message } = problemOf(error, 'text');
      throw new DocumentError(code, message);
    },
  );
  let hasImages = false;
  const info = await readPdf(typeset.revised ? new Uint8Array(pdf) : bytes, limits, (page) => {
    hasImages ||= page.images.length > 0;
    emit({
      ...(typeset.revised ? withMarkingsStated(page) : page),
      links: links?.[page.number - 1]?.slice(0, limits.pageDrawings) ?? page.links,
      ...(typeset.doubt && page.words.length > 0 && { unchecked: 'not-rendered' }),
    });
  });
  // A PDF editor may have added scans, which need OCR.
  return hasImages ? info : { ...info, typeset };
}
