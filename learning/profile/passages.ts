// Cuts the windows of an example into the labelled passages that one model of a profile learns from.
import { type Annotation, voteParts } from '#extractors/annotations/annotation.ts';
import { byStart, disjoint, hull, spansIn } from '#extractors/annotations/spans.ts';
import type { Design } from '#extractors/annotators/profile/residual/design.ts';
import type { Target } from '#extractors/annotators/profile/residual/targets.ts';
import type { ScoredWindow } from '#extractors/tagger/decode/candidates.ts';
import type { Range } from '#extractors/tagger/decode/crf.ts';
import { type Label, scoresPerToken } from '#extractors/tagger/labels.ts';
import { tokenRange } from '#extractors/tagger/windows.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Example } from './example.ts';
import { type Loss, spanLoss, valueLoss } from './losses.ts';

export interface Passage {
  readonly design: Design;
  /** The network's scores for the outputs of the model. */
  readonly scores: Float64Array;
  readonly loss: Loss;
}

/** Characters on each side of a vote in which other numbers and names are counterexamples. */
const voteContext = 100;
/** Characters after a vote within which a name belongs to its text. */
const proposerReach = 100;

export function passagesOf(example: Example, window: ScoredWindow, design: Design, target: Target): Passage[] {
  const { role, attribute, names } = target;
  const { tokens, core } = window;
  const isOwn = ({ start }: Span): boolean => start >= core.start && start < core.end;
  const passage = (extent: Span, lossFor: (range: Range) => Loss): Passage[] => {
    const range = tokenRange(tokens, extent);
    return range
      ? [{ design: sliced(design, range), scores: scoresIn(window, range, target), loss: lossFor(range) }]
      : [];
  };
  const withSpans = (extent: Span, spans: readonly Span[]): Passage[] =>
    passage(extent, (range) => spanLoss(rangesIn(window, range, spans)));
  const part = voteParts.find((each) => each === role);
  // A vote whose part was not found on the page says nothing about that part.
  if (part) {
    const votes = example.alignment.annotations.filter((each) => each.role === 'vote').filter(isOwn);
    const spans = votes.flatMap(({ parts }) => parts?.[part] ?? []);
    return votes.flatMap(({ start, end, parts = {} }) => {
      const around = { start: start - voteContext, end: end + voteContext };
      return parts[part] ? withSpans(hull([around, ...Object.values(parts)]), spans) : [];
    });
  }
  const own = example.labels.spans.filter((label) => label.role === role);
  const labels = role === 'vote' ? own.map((vote) => withProposers(vote, example.alignment.annotations)) : own;
  if (!attribute && example.labels.incomplete.includes(role)) return [];
  if (!attribute) return between(example.unlabelled ?? [], core).flatMap((extent) => withSpans(extent, labels));
  return labels.filter(isOwn).flatMap((label) => {
    const right = names.indexOf(label[attribute] ?? '');
    return right < 0 ? [] : passage(label, () => valueLoss(right, names.length));
  });
}

function between(gaps: readonly Span[], within: Span): Span[] {
  const own = spansIn(gaps, within);
  return [within.start, ...own.map(({ end }) => end)]
    .map((start, i) => ({ start, end: own[i]?.start ?? within.end }))
    .filter(({ start, end }) => start < end);
}

/** The tagger looks for a mover and seconder up to the end of a vote, so the vote includes those printed after it. */
function withProposers(vote: Label, annotations: readonly Annotation[]): Label {
  const ends = annotations
    .flatMap((each) =>
      each.role === 'vote' && each.start === vote.start ? [each.parts?.mover, each.parts?.seconder] : [],
    )
    .flatMap((part) => (part && part.end <= vote.end + proposerReach ? part.end : []));
  return { ...vote, end: Math.max(vote.end, ...ends) };
}

/** Clipped to `within`, and counted from its start. */
function rangesIn({ tokens }: ScoredWindow, within: Range, spans: readonly Span[]): Range[] {
  const clipped = spans
    .flatMap((span) => tokenRange(tokens, span) ?? [])
    .map(({ first, last }) => ({ start: Math.max(first, within.first), end: Math.min(last, within.last) + 1 }))
    .filter(({ start, end }) => start < end);
  return disjoint(clipped)
    .sort(byStart)
    .map(({ start, end }) => ({ first: start - within.first, last: end - 1 - within.first }));
}

function sliced({ tokens, sentences, sentenceOf, lengths }: Design, { first, last }: Range): Design {
  const [from = 0, to = 0] = [sentenceOf[first], sentenceOf[last]];
  return {
    tokens: tokens.slice(first, last + 1),
    sentences: sentences.slice(from, to + 1),
    sentenceOf: sentenceOf.slice(first, last + 1).map((sentence) => sentence - from),
    lengths: lengths.slice(from, to + 1),
  };
}

function scoresIn({ scores }: ScoredWindow, { first, last }: Range, { column, names }: Target): Float64Array {
  const width = names.length;
  const own = new Float64Array((last - first + 1) * width);
  for (let i = first; i <= last; i++)
    for (let k = 0; k < width; k++) own[(i - first) * width + k] = scores[i * scoresPerToken + column + k] ?? 0;
  return own;
}
