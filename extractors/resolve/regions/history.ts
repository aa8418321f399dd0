// Maps the history of each case. Where no label ends it, the network says where this meeting resumes.
import type { Region } from '../../annotations/regions.ts';
import { spanDice, spansIn } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { type HistoryPassage, historyIn, isOtherBody } from '../../parse/history/history.ts';
import { listEntries } from '../../sources/tagger/features/lists.ts';
import { wordCount } from '../../text/characters.ts';
import { overlaps, type Span, trimmed } from '../../text/span.ts';
import type { Survey } from './survey.ts';

/** The span similarity from which a candidate is a whole section. */
const minShare = 0.9;
/** A longer text may be a summary of the case. */
const maxResultWords = 5;

export function historyRegions(survey: Survey): Region[] {
  const { outline, meeting } = survey;
  const doubtful = survey.candidates.filter(({ role }) => role === 'decision');
  return outline.items.flatMap((item) => {
    // A label in the history makes the network doubt a result that stands alone above it.
    const [opening] = item.sections;
    const alone = opening
      ? spansIn(doubtful, opening.body).filter(
          (each) =>
            spanDice(each, opening.body) > minShare &&
            wordCount(outline.folded, each.start, each.end) <= maxResultWords,
        )
      : [];
    const passages = historyIn(item, outline, {
      ...meeting,
      decisions: alone.length > 0 && !opening?.heading ? alone : survey.decisions,
    });
    const own = spansIn(survey.decisions, item.body).filter((each) => spansIn(passages, each).length === 0);
    return passages.flatMap((passage, i) => {
      const isSetApart = passage.isLabelled && Boolean(passage.head ?? passages[i + 1]?.head);
      const end = Math.min(
        passage.isCertain ? passage.end : likelyEnd(passage, own, survey),
        nextItemAt(passage, survey),
      );
      const span = trimmed(outline.layout.text, { start: passage.start, end });
      return span.start < span.end ? { ...span, kind: 'history' as const, isSetApart } : [];
    });
  });
}

/** A history can make the network doubt the heading below it, which still continues the numbers above. */
function nextItemAt({ text, start }: HistoryPassage, { outline, candidates }: Survey): number {
  const isHeading = (entry: Span): boolean =>
    candidates.some((each) => each.role === 'heading' && overlaps(each, entry));
  const next = spansIn(listEntries(outline), text).find((entry) => {
    const previous = entry.list[entry.rank - 1];
    return (
      previous && previous.start < start && isHeading(previous) && isHeading(entry) && !outcomeIn(outline, [entry])
    );
  });
  return next?.start ?? Infinity;
}

/** `own` are the decisions of the item outside its history. */
function likelyEnd(passage: HistoryPassage, own: readonly Span[], survey: Survey): number {
  const { outline, meeting, decisions, votes } = survey;
  const { head, isLabelled, text, start, end } = passage;
  // A misread meeting date must not turn the only decision into history.
  const isCited = isLabelled || (head?.isFormal && (own.length > 0 || isOtherBody(head, outline, meeting)));
  if (!isCited) return start;
  if (head && own.some((each) => each.end <= start)) return end;
  const blocks = spansIn(outline.layout.blocks, text);
  // That meeting has one result, whatever the network makes of it.
  const result =
    head && blocks.find((block) => outcomeIn(outline, [{ ...block, start: Math.max(block.start, text.start) }]));
  const from = result?.end ?? text.start;
  const resumed = blocks.find(
    (block) => block.end > from && spansIn(decisions, block).length + spansIn(votes, block).length > 0,
  );
  return result || !head || own.length > 0 ? (resumed?.start ?? end) : start;
}
