// Attaches the unchanged files to the PDF that is made from them.
import type { PdfObjects } from '#pipeline/readers/pdf/writing/objects.ts';

export interface Attachment {
  readonly name: string;
  readonly reference: string;
}

/** `number` is its place among joined files. */
export function attachSource(pdf: PdfObjects, bytes: Buffer, extension: string, number: number | null): Attachment {
  // Padded, because the names of attachments must be sorted.
  const name = `(source${number === null ? '' : `-${String(number).padStart(6, '0')}`}.${extension})`;
  const embedded = pdf.add('/Type /EmbeddedFile', bytes);
  const reference = pdf.add(`/Type /Filespec /F ${name} /UF ${name} /AFRelationship /Source /EF << /F ${embedded} >>`);
  return { name, reference };
}

/** For the PDF's catalog. */
export function attachmentEntries(attached: readonly Attachment[]): string {
  const references = attached.map(({ reference }) => reference).join(' ');
  const names = attached.map(({ name, reference }) => `${name} ${reference}`).join(' ');
  return attached.length > 0 ? `/AF [${references}] /Names << /EmbeddedFiles << /Names [${names}] >> >>` : '';
}
