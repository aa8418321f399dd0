// Adds to the notes on a conversion what only its original shows: hidden words, and whether the conversion can be trusted.

import { type ConvertedFormat, wordHeaderIn } from '#pipeline/readers/formats/office/word-format.ts';
import type { Typeset } from '#schemas/pages.ts';
import { conversionDoubt, paragraphsIn, plainText } from '../formatted/model.ts';
import { parseFormatted } from '../formatted/read.ts';
import { binaryWordRuns } from './binary-word-runs.ts';
import { lostWords, mayShowConcealed } from './conversion-check.ts';
import { withoutHiddenText } from './open-document.ts';
import type { OriginalText } from './original-text.ts';
import { richTextRuns } from './rich-text-runs.ts';

export async function withOriginal(
  typeset: Typeset,
  { format, bytes }: { format: ConvertedFormat; bytes: Buffer },
  docx: Buffer = Buffer.alloc(0),
): Promise<Typeset> {
  const read = async (withoutListNumbers: boolean): Promise<string> => {
    const { text } = await parseFormatted(docx, 'docx', { hasLostAnchors: format !== 'odt', withoutListNumbers });
    return [...paragraphsIn(text.blocks), ...(text.footer ?? [])].map(plainText).join('\n');
  };
  const converted = await read(false);
  const visible = format === 'odt' ? withoutHiddenText(bytes) : null;
  const original = visible?.text ?? runsOf(format, bytes);
  const { omitted = {}, revised = 'in-place' } = typeset;
  const invisible = (omitted.invisible ?? 0) + (visible?.hiddenWords ?? 0);
  const leftOut = Object.values(omitted).reduce((sum, count) => sum + count, 0);
  const lost = lostWords(original, converted, leftOut);
  // The text of the original has no automatic numbers, so a deleted "9" would be found in the number of item 9.
  const isDoubtful = mayShowConcealed(original, converted) && mayShowConcealed(original, await read(true));
  return {
    ...typeset,
    revised,
    omitted: { ...omitted, ...(invisible > 0 && { invisible }) },
    ...(isDoubtful && { doubt: conversionDoubt }),
    ...(lost > 0 && { lostWords: lost }),
  };
}

/** Word 95 has another format, which is not read. A file that only LibreOffice can read may conceal anything. */
function runsOf(format: ConvertedFormat, bytes: Buffer): OriginalText {
  const unknown = { body: [], asides: [] };
  if (format === 'doc' && wordHeaderIn(bytes)?.isWord95) return { ...unknown, concealsObject: false };
  try {
    return format === 'rtf' ? richTextRuns(bytes) : binaryWordRuns(bytes);
  } catch {
    return { ...unknown, concealsObject: true };
  }
}
