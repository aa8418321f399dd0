// Maps the history of each case. Where no label ends it, the network says where this meeting resumes.
import type { Region } from '../../annotations/regions.ts';
import { spansIn } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { type HistoryPassage, historyIn, isOtherBody } from '../../parse/history/history.ts';
import { type Span, trimmed } from '../../text/span.ts';
import type { Survey } from './survey.ts';

export function historyRegions(survey: Survey): Region[] {
  const { outline, meeting } = survey;
  return outline.items.flatMap((item) => {
    const passages = historyIn(item, outline, { ...meeting, decisions: survey.decisions });
    const own = spansIn(survey.decisions, item.body).filter((each) => spansIn(passages, each).length === 0);
    return passages.flatMap((passage, i) => {
      const isSetApart = passage.isLabelled && Boolean(passage.head ?? passages[i + 1]?.head);
      const end = passage.isCertain ? passage.end : likelyEnd(passage, own, survey);
      const span = trimmed(outline.layout.text, { start: passage.start, end });
      return span.start < span.end ? { ...span, kind: 'history' as const, isSetApart } : [];
    });
  });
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
