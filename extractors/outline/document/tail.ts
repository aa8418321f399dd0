// Finds where the meeting ends in the text: signatures, certificates and appendices.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '#extractors/layout/model.ts';
import { hasPhrase, listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { SourceText } from '../model.ts';
import { hasDecisionCue } from '../outline/decision-cues.ts';
import { sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { isAppendixTitle } from './appendices.ts';

const closings = perLexicon(({ language }: Lexicon) => listMatcher(language.items.closings));

/** Given the block indices of the last heading and the first appendix, returns the offset at which the tail begins. */
export function tailStart(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  lastHeading: number,
  appended: number = Infinity,
): number {
  const from = Math.max(lastHeading + 1, 0);
  let over = false;
  const itemSize = Math.max(...layout.blocks.slice(lastHeading, lastHeading + 2).map((block) => firstLine(block).size));
  const outranksItems = (block: Block) => lastHeading > 0 && firstLine(block).size > (1 + t.scannedSize) * itemSize;
  // "Chairman Ek moved to …" and a ruled line look like signatures, but the last item goes on.
  const decidesFrom = (first: Block) =>
    layout.blocks
      .slice(from, appended)
      .some(
        (block) =>
          block.start >= first.start &&
          firstLine(block).page === firstLine(first).page &&
          hasDecisionCue({ layout, folded, lexicon }, block),
      );
  for (const block of layout.blocks.slice(from)) {
    const signs = isSignature({ layout, folded, lexicon }, block);
    if (signs && (over || !decidesFrom(block))) return block.start;
    if ((over || outranksItems(block)) && sectionLabel(layout, folded, lexicon, block)?.role === 'attachments')
      return block.start;
    if (isAppendixTitle(folded, lexicon, block) && hasPhrase(endings(lexicon), folded.slice(0, block.start)))
      return block.start;
    over ||= hasPhrase(endings(lexicon), folded.slice(block.start, block.end));
  }
  return layout.bodyEnd;
}

/** "The meeting closed at 9 pm.": an attachment list after it belongs to the whole document. */
const endings = perLexicon(({ language }: Lexicon) => listMatcher(language.meeting.closed));

/** `______________` or `…………` for a signature, or words such as "Signed". */
export function isSignature({ layout, folded, lexicon }: SourceText, { start, end }: Block): boolean {
  return (
    /^[\s_.…-]{0,4}(?:_{6,200}|\.{12,200}|…{5,200})/u.test(layout.text.slice(start, end)) ||
    startsWithPhrase(closings(lexicon), folded.slice(start, Math.min(end, start + 200))) !== null
  );
}
