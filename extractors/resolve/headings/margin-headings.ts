// A heading in the margin is the title of the text beside it, whose first sentence therefore opens no item.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter } from '#extractors/annotations/spans.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { isBareNumber } from '#extractors/layout/transcriptions/transcriptions.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Reading } from '../constraints.ts';

type Heading = Reading<HeadingAnnotation>;

/** The margin of a transcription also gives titles that the tagger has missed, where it has found an item to begin. */
export function marginHeads(headings: readonly Heading[], { rules }: Tagging): Heading[] {
  const { blocks, text } = rules.segmented.layout;
  return headings.flatMap((heading, i) => {
    const at = indexAfter(blocks, heading.start);
    const caption = blocks[at - 1];
    if (heading.number || blocks[at]?.caption || !caption?.caption) return heading;
    if ((headings[i - 1]?.end ?? 0) > caption.start) return [];
    const isStated = firstLine(caption).words[0]?.word.region !== undefined;
    return isStated ? titled(heading, caption, blocks[at - 2], text) : heading;
  });
}

function titled(
  { source, confidence, level }: Heading,
  caption: Block,
  above: Block | undefined,
  text: string,
): Heading {
  const from = above && isBareNumber(text.slice(above.start, above.end)) ? above.start : caption.start;
  const [mark = '', before = '', digits = ''] =
    /^((?:§\.?|\p{L}{2}\.?)? ?)(\d{1,3})[.)]{0,2}\s/u.exec(text.slice(from, caption.end)) ?? [];
  const number = digits ? { start: from + before.length, end: from + before.length + digits.length } : null;
  const start = Math.max(caption.start, from + mark.length);
  return { role: 'heading', source, confidence, level, from, number, start, end: caption.end };
}
