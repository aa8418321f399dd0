// How a correction parses and updates a heading.
import type { FactValues } from '../../../schemas/correction.ts';
import type { Item } from '../../../schemas/record.ts';
import { hull } from '../../annotations/spans.ts';
import type { ItemHeading } from '../../segment/items.ts';
import type { Segmented } from '../../segment/model.ts';
import { numberMark } from '../../segment/numbering/marks.ts';
import { linesIn, type Span, sliceOf } from '../../text/span.ts';
import type { FactEditor } from './edit-list.ts';
import { valuesOf } from './values.ts';

export interface HeadingDraft {
  readonly heading: ItemHeading;
  readonly evidence: readonly Span[];
  /** The item that has this heading now, unless it is new. */
  readonly item?: Item | undefined;
  /** To be set once the item is extracted. */
  readonly corrected?: FactValues;
}

export function headingEditor(segmented: Segmented): FactEditor<HeadingDraft> {
  return {
    role: 'heading',
    valuesOf: ({ item, corrected }) => ({ ...(item && valuesOf.heading(item)), ...corrected }),
    parse({ passages, values }, replaced) {
      const heading = headingAt(segmented, hull(passages.slice(0, 1)), values?.title);
      return { heading: { ...heading, level: replaced?.heading.level ?? heading.level }, evidence: [heading.heading] };
    },
    update: (draft, { level = draft.heading.level, ...changed }) => ({
      ...draft,
      heading: { ...draft.heading, level },
      corrected: { ...draft.corrected, ...changed },
    }),
  };
}

/** The selection may include or leave out the number or bullet before the title. */
function headingAt(segmented: Segmented, selection: Span, knownTitle?: string): ItemHeading {
  const { layout } = segmented;
  const { end } = selection;
  const lineStart = linesIn(layout, selection)[0]?.words[0]?.start ?? selection.start;
  const isAfterMarker = markerIn(segmented, { start: lineStart, end }).titleStart >= selection.start;
  const heading = { start: isAfterMarker ? lineStart : selection.start, end };
  const { number, level, titleStart } = markerIn(segmented, heading);
  const printed = layout.text.slice(heading.start, end);
  const known = knownTitle ? heading.start + printed.indexOf(knownTitle) : -1;
  const title =
    knownTitle && known >= heading.start
      ? { start: known, end: known + knownTitle.length }
      : { start: titleStart, end: printed.endsWith(':') ? end - 1 : end };
  return {
    start: heading.start,
    heading,
    title: title.start < title.end ? title : heading,
    number: number && sliceOf(layout.text, number),
    numberSpan: number,
    level,
    confidence: 1,
  };
}

function markerIn(
  { layout, folded, lexicon }: Segmented,
  { start, end }: Span,
): { number: Span | null; level: number; titleStart: number } {
  const found = numberMark(folded.slice(start, end), lexicon, layout.text.slice(start, end));
  // Without punctuation, a letter is a word: "A new roof", "I gang".
  const mark = found && (found.close !== '' || found.word !== '' || /\d/u.test(found.text)) ? found : null;
  const after = start + (mark?.end ?? 0);
  const bullet = /^[^\p{L}\p{N}\p{Sc}"“”„«([¿¡]{0,8}/u.exec(layout.text.slice(after, end))?.[0] ?? '';
  return {
    number: mark && { start: start + mark.numberStart, end: start + mark.numberEnd },
    level: mark?.numeral === 'arabic' && mark.value.length > 1 ? 2 : 1,
    titleStart: after + bullet.length,
  };
}
