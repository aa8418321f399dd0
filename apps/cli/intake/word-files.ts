// Offers to include the Word files that an import without `--text-files` would skip.
import { hasExtension } from '../../../pipeline/formats/file-kind.ts';
import type { Skipped } from '../../../pipeline/formats/source.ts';
import { canAsk } from '../ocr-models.ts';
import type { Settings } from '../settings.ts';
import { counted, notice } from '../terminal.ts';
import { agrees } from './question.ts';

/** Other texts alone are no reason to ask, because they are mostly notes. */
export async function wantsWordFiles(skipped: readonly Skipped[], settings: Settings): Promise<boolean> {
  const texts = skipped.filter(({ isText }) => isText);
  const others = texts.filter(({ path }) =>
    hasExtension(path, 'text', 'markdown', 'html', 'tei', 'xml', 'transcription'),
  ).length;
  if (others === texts.length || !canAsk(settings)) return false;
  const more = others > 0 ? ` and ${counted(others, 'other text file')}` : '';
  notice(`Found ${counted(texts.length - others, 'Word or OpenDocument file')}${more}, which --text-files includes.`);
  return agrees(`Import ${texts.length === 1 ? 'it' : 'them'} too?`);
}
