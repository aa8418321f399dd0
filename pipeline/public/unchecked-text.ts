// Tells a text of unknown visibility from an unchecked scan. The review app uses this module too.
import { uncheckedPages } from '../../extractors/privacy/closures/unchecked.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { hasExtension } from '../formats/file-kind.ts';

/** The unchecked pages of a web page or a Word file. They share one cause, so they are released together. */
export function uncheckedText(record: MinutesRecord): number[] {
  const { name, producer } = record.file;
  return producer === null && hasExtension(name, 'html', 'markdown', 'docx', 'word') ? uncheckedPages(record) : [];
}
