// Lets the tagger read minutes as if their labelled histories were not printed, since context changes all its scores.
import { byStart, hull, indexAfter, overlap, overlapIndex, spansIn } from '../../annotations/spans.ts';
import type { Annotated } from '../../assemble/draft.ts';
import { writeCanonical } from '../../layout/canonical.ts';
import type { Layout, Line } from '../../layout/model.ts';
import { prepareText } from '../../prepared-text.ts';
import { segment } from '../../segment/segment.ts';
import { applyRules } from '../../sources/rules/rules.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';
import { verdictsOf } from '../../sources/tagger/verdicts.ts';
import type { Span } from '../../text/span.ts';
import { regionsOf } from './regions.ts';

interface Abridged {
  readonly rules: Annotated;
  /** Moves its candidates to the whole text. Closures, and all within a history, stay as they were first read. */
  restore(candidates: readonly Candidate[]): Candidate[];
}

/** Null if there is no such history. */
export function withoutHistory(whole: Tagging): Abridged | null {
  const hidden = regionsOf(whole).filter(({ isSetApart }) => isSetApart);
  if (hidden.length === 0) return null;
  const { layout, original } = layoutWithout(whole.rules.segmented.layout, hidden);
  const verdictsAt = overlapIndex(verdictsOf(whole.rules));
  const moved = (each: Candidate): Candidate => {
    const ruled = original(each.verdict ?? each);
    // A heading takes its title from the verdict, which the rules may end elsewhere in the whole text.
    const [verdict] = (each.verdict ? verdictsAt(ruled) : [])
      .filter(({ role, end }) => role === each.role && (role !== 'heading' || end === ruled.end))
      .sort((a, b) => overlap(b, ruled) - overlap(a, ruled));
    const { start, end } = original(each);
    const cut = spansIn(hidden, { start, end }).find((span) => span.start > start);
    return { ...each, start, end: cut ? cut.start - 1 : end, verdict, agreement: verdict ? each.agreement : 0 };
  };
  const isHidden = (span: Span): boolean =>
    spansIn(hidden, span).some(({ start, end }) => start <= span.start && span.end <= end);
  const kept = whole.candidates.filter((each) => each.role === 'closed' || isHidden(each));
  return {
    rules: applyRules(segment(prepareText(layout))),
    restore: (candidates) => [...kept, ...candidates.filter(({ role }) => role !== 'closed').map(moved)].sort(byStart),
  };
}

/** `original` gives the place of a span in the whole text. */
function layoutWithout(whole: Layout, hidden: readonly Span[]): { layout: Layout; original(span: Span): Span } {
  const copy = (line: Line) => ({ ...line, words: line.words.map((word) => ({ ...word, from: word.start })) });
  const blocks = whole.blocks.flatMap((block) => {
    const lines = block.lines.filter(({ words }) => spansIn(hidden, hull(words)).length === 0).map(copy);
    return lines.length > 0 ? { ...block, lines } : [];
  });
  const furniture = whole.furniture.map((each) => ({ ...each, line: copy(each.line) }));
  const layout = { ...whole, blocks, furniture, ...writeCanonical(blocks, furniture) };
  const words = [...blocks.flatMap(({ lines }) => lines), ...furniture.map(({ line }) => line)].flatMap(
    (line) => line.words,
  );
  const offsetOf = (offset: number): number => {
    const { from = 0, start = 0 } = words[indexAfter(words, offset)] ?? {};
    return from + offset - start;
  };
  return { layout, original: ({ start, end }) => ({ start: offsetOf(start), end: offsetOf(end - 1) + 1 }) };
}
