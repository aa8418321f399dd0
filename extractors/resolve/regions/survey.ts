// Gives the detectors of regions a provisional outline and meeting, since the rules alone may have either wrong.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { completed } from '#extractors/assemble/completion.ts';
import { buildMeeting } from '#extractors/assemble/meeting.ts';
import { outlineOf } from '#extractors/assemble/outline.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { meetingHeads } from '#extractors/parse/history/heads.ts';
import type { ThisMeeting } from '#extractors/parse/history/history.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { resolveFields } from '../fields.ts';
import { undividedHeadings } from '../headings/headings.ts';

export interface Survey extends Tagging {
  readonly outline: Segmented;
  readonly meeting: ThisMeeting;
  /** The accepted candidates. */
  readonly decisions: readonly Candidate[];
  readonly votes: readonly Candidate[];
}

export function surveyOf(tagging: Tagging): Survey {
  const { rules, candidates } = tagging;
  const meeting = meetingOf(tagging);
  const headings = withoutHistoryHeads(undividedHeadings(tagging), rules.segmented, meeting);
  const annotations = completed(headings, rules.annotations, rules.segmented);
  const outline = candidates.length === 0 ? rules.segmented : outlineOf({ ...rules, annotations }).segmented;
  return { ...tagging, outline, meeting, decisions: accepted(tagging, 'decision'), votes: accepted(tagging, 'vote') };
}

function meetingOf(tagging: Tagging): ThisMeeting {
  const { rules } = tagging;
  const { meetingDate, bodies } = rules.reading.context;
  const annotations = completed(resolveFields(tagging), rules.annotations, rules.segmented);
  const { date, body } = buildMeeting({ ...rules, annotations }).meeting;
  return {
    meetingDate: date ?? meetingDate,
    bodies: body === null || bodies.includes(body) ? bodies : [...bodies, body],
  };
}

/** A history label and the heads of earlier meetings are often set like headings. */
function withoutHistoryHeads(
  headings: readonly HeadingAnnotation[],
  segmented: Segmented,
  { meetingDate }: ThisMeeting,
): HeadingAnnotation[] {
  const { layout, folded, lexicon } = segmented;
  const isLabel = (block?: Span): boolean =>
    block !== undefined && labelRole(sliceOf(folded, block), lexicon) === 'history';
  const headIn = (block?: Span) =>
    block && meetingHeads(block, segmented).find(({ date }) => date && meetingDate && date < meetingDate);
  let isUnderLabel = false;
  return headings.filter((heading, i) => {
    const at = indexAfter(layout.blocks, heading.start);
    const [block, next] = layout.blocks.slice(at, at + 2);
    const head = headIn(block);
    const isNumbered = heading.number !== null && heading.number.start < (head?.start ?? heading.start);
    const above = spansIn(layout.blocks, { start: headings[i - 1]?.start ?? 0, end: heading.start });
    isUnderLabel = head !== undefined && (isUnderLabel || above.some(isLabel));
    const isHistory = head
      ? overlap(head, heading) > 0 && (head.isFormal || isUnderLabel)
      : isLabel(block) && headIn(next);
    return i === 0 || isNumbered || !isHistory;
  });
}
