// Reads minutes a second time without their labelled histories and inserted appendices, because these change the rules'
// outline and the network's scores around them. The first reading is still needed to find them, and any closure in them.
import { type Annotation, passagesOf } from '../annotations/annotation.ts';
import type { Region } from '../annotations/regions.ts';
import { byStart, itemSpan, spansIn } from '../annotations/spans.ts';
import type { Annotated } from '../assemble/draft.ts';
import { prepareText } from '../outline/prepared-text.ts';
import { segment } from '../outline/segment.ts';
import { abridged } from '../resolve/regions/abridged.ts';
import { regionsOf } from '../resolve/regions/regions.ts';
import { resolve } from '../resolve/resolve.ts';
import { applyRules } from '../rules/rules.ts';
import type { Candidate } from '../tagger/decode/candidates.ts';
import type { Tagging } from '../tagger/decode/choice.ts';
import { outside, type Span } from '../text/span.ts';
import type { Found } from './annotators.ts';
import { withSource } from './contribution.ts';

export type Tagger = (rules: Annotated) => Promise<readonly Candidate[]>;

/** `tag` scores the shortened text. */
export async function resolveWithoutHistory(tagging: Tagging, tag: Tagger): Promise<Found> {
  const whole = { ...tagging, tagged: resolve(tagging) };
  const hidden = historiesIn(whole);
  return hidden.length > 0 ? readWithout(hidden, whole, tag) : whole;
}

/** The labels and entries to remove, in printed order. */
function historiesIn(whole: Found): Region[] {
  return regionsOf(whole).filter(({ isSetApart }) => isSetApart);
}

async function readWithout(hidden: readonly Region[], whole: Found, tag: Tagger): Promise<Found> {
  const { segmented, reading, annotations } = whole.rules;
  const { layout, restore } = abridged(segmented.layout, hidden);
  const rules = applyRules(segment(prepareText(layout, { isSaidMinutes: segmented.isSaidMinutes })));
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
