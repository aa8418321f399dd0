// Maps the history of each case. Where no label ends it, the network says where this meeting resumes.
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, spanDice, spansIn, united } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type HistoryPassage, hasRunInLabel, historyIn, isOtherBody } from '#extractors/parse/history/history.ts';
import { isAccepted } from '#extractors/tagger/decode/choice.ts';
import { listEntries } from '#extractors/tagger/features/lists.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Survey } from './survey.ts';

/** The span similarity from which a candidate is a whole section. */
const minShare = 0.9;
/** A longer text may be a summary of the case. */
const maxResultWords = 5;
/** A shorter list may end with the number of the next item by chance. */
const minListLength = 4;
const sureHeading = 0.7;
/** Characters between a decision and the next paragraph. */
const maxGap = 2;

const headingsOf = memoised((candidates: Survey['candidates']) => candidates.filter(({ role }) => role === 'heading'));

export function historyRegions(survey: Survey): Region[] {
  const { outline } = survey;
  return outline.items.flatMap((item) => {
    const passages = passagesIn(item, survey);
    const own = spansIn(survey.decisions, item.body).filter((each) => spansIn(passages, each).length === 0);
    return passages.flatMap((passage, i) => {
      const isSetApart = passage.isLabelled && Boolean(passage.head ?? passages[i + 1]?.head);
      const end = Math.min(
        passage.isCertain ? passage.end : likelyEnd(passage, own, survey),
        nextItemAt(passage, survey),
      );
      const span = trimmed(outline.layout.text, { start: passage.start, end });
      return span.start < span.end ? { ...span, kind: 'history' as const, isSetApart, head: passage.head } : [];
    });
  });
}

/**
 * A decision label in the last entry makes the network doubt an unlabelled decision above. The label is still that
 * entry's if a bare result opens the item, or if the entry before has one too.
 */
function passagesIn(item: ItemSegment, survey: Survey): readonly HistoryPassage[] {
  const { outline, meeting, candidates } = survey;
  const passages = historyIn(item, outline, { ...meeting, decisions: signsOfDecision(item, survey) });
  const [opening] = item.sections;
  const [previous, last] = [passages.at(-2), passages.at(-1)];
  if (!opening || opening.heading || !previous || !last?.isLabelled) return passages;
  const { body } = opening;
  const labels = item.sections.flatMap(({ role, heading }) => (role === 'decision' && heading) || []);
  const isRepeated = spansIn(labels, previous.text).length > spansIn(labels, last).length;
  const isResult =
    wordCount(outline.folded, body.start, body.end) <= maxResultWords &&
    candidates.some((each) => each.role === 'decision' && spanDice(each, body) > minShare);
  return isRepeated || isResult ? historyIn(item, outline, { ...meeting, decisions: [body] }) : passages;
}

/**
 * A vote or a doubted decision is enough if other items are decided and none has the decision label of this one, or if
 * the last entry, unlike those before, would have no text without that label. Without a label, a doubted decision is enough.
 */
function signsOfDecision(item: ItemSegment, survey: Survey): readonly Span[] {
  const { outline, meeting, decisions, votes } = survey;
  const passages = historyIn(item, outline, { ...meeting, decisions });
  const last = passages.at(-1);
  if (!last?.head) return decisions;
  const labelsOf = ({ sections }: ItemSegment): string[] =>
    sections.flatMap(({ role, heading }) => (role === 'decision' && heading ? sliceOf(outline.folded, heading) : []));
  const label = labelsOf(item).at(-1);
  const doubted = doubtedAbove(hull(passages), survey);
  if (label === undefined) return united([...decisions, ...doubted]);
  if (!hasRunInLabel(item, outline)) return decisions;
  const isForeign =
    spansIn(decisions, item.body).length < decisions.length &&
    !outline.items.some((other) => other !== item && labelsOf(other).includes(label));
  const entries = passages.filter(({ head }) => head);
  const lacksResult = entries.length > 1 && entries.find(({ text }) => text.start >= text.end) === last;
  return isForeign || lacksResult ? united([...decisions, ...votes, ...doubted]) : decisions;
}

/** The network expects one decision in an item, so a history's result makes it doubt an outcome stated right above. */
function doubtedAbove({ start }: Span, survey: Survey): Span[] {
  const above = survey.candidates.filter(({ end }) => end < start && start - end <= maxGap);
  if (above.some((each) => each.role === 'recommendation' && isAccepted(each))) return [];
  return above.filter((each) => each.role === 'decision' && outcomeIn(survey.outline, [each]));
}

/** A heading that the outline lacks still ends a history, if the network is sure of it or it continues the numbers above. */
function nextItemAt({ text, start }: HistoryPassage, { outline, candidates }: Survey): number {
  const headings = headingsOf(candidates);
  const next = spansIn(headings, text).find((heading) => {
    const [entry] = spansIn(listEntries(outline), heading);
    const previous = entry?.list[entry.rank - 1];
    // That meeting may have gone through a list of its own, point by point.
    const opening = entry?.list[0];
    const isInList = opening && opening.start > start && entry.list.length >= minListLength;
    if (isInList) return false;
    const continues = previous && previous.start < start && spansIn(headings, previous).length > 0;
    const isLabel = labelRole(sliceOf(outline.folded, heading), outline.lexicon) !== null;
    return (
      heading.start > text.start &&
      (continues || heading.probability >= sureHeading) &&
      !isLabel &&
      !outcomeIn(outline, [heading])
    );
  });
  return next ? hull(linesIn(outline.layout, next)[0]?.words ?? [next]).start : Infinity;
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
