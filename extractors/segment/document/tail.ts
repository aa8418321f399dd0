// Finds where the meeting ends in the text: signatures, certificates and appendices.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import type { Block, Layout } from '../../layout/model.ts';
import { hasPhrase, phraseBook, startsWithPhrase } from '../../text/phrase.ts';
import { sectionLabel } from '../sections/labels.ts';
import { isAppendixTitle } from './appendices.ts';

const closings = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.items.closings]]));

/** Given the block index of the last heading, returns the offset at which the tail begins. */
export function tailStart(layout: Layout, folded: string, lexicon: Lexicon, lastHeading: number): number {
  const from = Math.max(lastHeading + 1, 0);
  let over = false;
  for (const block of layout.blocks.slice(from)) {
    if (isSignatureLine(layout, block) || closes(folded, lexicon, block)) return block.start;
    if (over && sectionLabel(layout, folded, lexicon, block)?.role === 'attachments') return block.start;
    if (isAppendixTitle(folded, lexicon, block) && hasPhrase(endings(lexicon), folded.slice(0, block.start)))
      return block.start;
    over ||= hasPhrase(endings(lexicon), folded.slice(block.start, block.end));
  }
  return layout.bodyEnd;
}

/** "The meeting closed at 9 pm.": an attachment list after it belongs to the whole document. */
const endings = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.meeting.closed]]));

/** `______________` or `…………` for a signature. */
function isSignatureLine(layout: Layout, block: Block): boolean {
  return /^[\s_.…-]{0,4}(?:_{6,200}|\.{12,200}|…{5,200})/u.test(layout.text.slice(block.start, block.end));
}

function closes(folded: string, lexicon: Lexicon, block: Block): boolean {
  return (
    startsWithPhrase(closings(lexicon), folded.slice(block.start, Math.min(block.end, block.start + 200))) !== null
  );
}
