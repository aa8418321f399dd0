// Reads minutes as if their labelled histories were not printed, since context changes the rules' outline and all scores.
import { type Annotation, passagesOf } from '../../annotations/annotation.ts';
import { merge } from '../../annotations/merge.ts';
import type { Region } from '../../annotations/regions.ts';
import { byStart, disjoint, hull, itemSpan, sameSpan, spansIn } from '../../annotations/spans.ts';
import type { Annotated } from '../../assemble/draft.ts';
import { prepareText } from '../../prepared-text.ts';
import { segment } from '../../segment/segment.ts';
import { withSource } from '../../sources/contribution.ts';
import { applyRules } from '../../sources/rules/rules.ts';
import type { Found } from '../../sources/sources.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';
import { linesIn, outside, type Span, trimmed } from '../../text/span.ts';
import { resolve } from '../resolve.ts';
import { abridged } from './abridged.ts';
import { type LabelledHistory, labelledHistories } from './history-entries.ts';
import { regionsOf } from './regions.ts';
import { meetingOf } from './survey.ts';

export type Tagger = (rules: Annotated) => Promise<readonly Candidate[]>;

/** `tag` reads a shortened text: once to see where this meeting resumes, and again if that moves the end of a history. */
export async function resolveWithoutHistory(tagging: Tagging, tag: Tagger): Promise<Found> {
  const whole = { ...tagging, tagged: resolve(tagging) };
  const mapped = regionsOf(tagging).filter(({ isSetApart }) => isSetApart);
  const labelled = labelledHistories(tagging.rules, meetingOf(tagging).meetingDate);
  const joined = (histories: readonly LabelledHistory[]): Region[] => {
    const inner = mapped.filter(({ end }, i) => mapped[i + 1]?.start === end + 1);
    return disjoint([...inner, ...histories.flatMap(({ regions }) => regions), ...mapped]).sort(byStart);
  };
  const tried = joined(labelled);
  if (tried.length === 0) return whole;
  const trial = await readWithout(tried, whole, tag);

  const headings = merge(trial.tagged, 'heading').sort(byStart);
  const { layout } = tagging.rules.segmented;
  const starts = headings.map(
    ({ from }) => linesIn(layout, { start: from, end: from + 1 })[0]?.words[0]?.start ?? from,
  );
  const nextItem = (at: number): number => starts.find((start) => start >= at) ?? Infinity;
  const results = trial.tagged.filter(({ role }) => role === 'decision' || role === 'vote');
  // The last result may be this meeting's, if the item has no other.
  const confirmed = labelled.filter(({ regions, isCertain }) => {
    const { start, end } = hull(regions);
    const from = starts.findLast((at) => at < start) ?? 0;
    return isCertain || results.some((each) => from <= each.start && each.start < nextItem(end));
  });
  const hidden = joined(confirmed).map((region, i, all) => {
    if (confirmed.some(({ regions, isComplete }) => isComplete && regions.at(-1) === region)) return region;
    const rest = Math.min(hull(spansIn(mapped, region)).end, nextItem(region.end), all[i + 1]?.start ?? Infinity);
    const span = { start: region.start, end: Math.max(region.end, rest) };
    return { ...region, ...trimmed(layout.text, span) };
  });
  const isSame = hidden.length === tried.length && hidden.every((each, i) => sameSpan(each, tried[i] ?? each));
  return isSame ? trial : readWithout(hidden, whole, tag);
}

async function readWithout(hidden: readonly Region[], whole: Found, tag: Tagger): Promise<Found> {
  const { segmented, reading, annotations } = whole.rules;
  const { layout, restore } = abridged(segmented.layout, hidden);
  const rules = applyRules(segment(prepareText(layout)));
  const short = { rules, candidates: await tag(rules) };
  const isHidden = (span: Span): boolean =>
    spansIn(hidden, span).some(({ start, end }) => start <= span.start && span.end <= end);
  // Closures, and the attachments and closing time within a history, stay as they were read in the whole text.
  const completed = (own: readonly Annotation[], all: readonly Annotation[]): Annotation[] => [
    ...restore(own.filter(isOpen)).map((each) => around(hidden, each, segmented.layout.text)),
    ...all.filter((each) => !isOpen(each) || (['attachment', 'endTime'].includes(each.role) && isHidden(each))),
  ];
  const { voteColumns, ...context } = rules.reading.context;
  const ownReading = restore({ ...rules.reading, context });
  const kept = whole.candidates.filter((each) => !isOpen(each) || isHidden(each));
  // What the rules withhold in the whole text stays withheld, and for that it has to lie within the items.
  const { notes } = withSource(whole.rules, 'tagger', []);
  const items = restore(rules.segmented.items.map(itemSpan));
  const isCovered = (notes.earlier?.withheld ?? []).every((span) => spansIn(items, span).length > 0);
  const ownRules = {
    segmented: { ...segmented, kind: rules.segmented.kind },
    reading: { ...ownReading, context: { ...reading.context, ...ownReading.context } },
    annotations: completed(rules.annotations, annotations),
    notes,
  };
  return {
    rules: whole.rules,
    ...(isCovered && { ownRules }),
    tagged: completed(resolve(short), whole.tagged),
    candidates: [...kept, ...restore(short.candidates.filter(isOpen))].sort(byStart),
    regions: [...hidden, ...restore(regionsOf(short))].sort(byStart),
  };
}

const isOpen = ({ role }: { readonly role: string }): boolean => role !== 'closed';

/** A decision or vote may continue below a history. */
function around(hidden: readonly Span[], annotation: Annotation, text: string): Annotation {
  if (annotation.role !== 'decision' && annotation.role !== 'vote') return annotation;
  const cuts = spansIn(hidden, annotation);
  if (cuts.length === 0) return annotation;
  return { ...annotation, passages: passagesOf(annotation).flatMap((span) => outside(span, cuts, text)) };
}
