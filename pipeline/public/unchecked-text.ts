// Tells a text of unknown visibility from an unchecked scan. The review app uses this module too.
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { hasExtension } from '#pipeline/readers/formats/file-kind.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** The unchecked pages of a web page or a Word file. They share one cause, so they are released together. */
export function uncheckedText(record: MinutesRecord): number[] {
  const { name, producer, revised } = record.file;
  // A converted file is always revised, whatever its name ends in.
  const isText = revised || hasExtension(name, 'html', 'markdown', 'docx', 'word');
  return producer === null && isText ? uncheckedPages(record) : [];
}
