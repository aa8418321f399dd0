// Describes each sum of money by the decision near it, and by the word lists in its sentence, list, decision and title.
//
//   4. Roof                                    <- title
//   Quotes:                                    <- the line that opens its list
//   Ek £800
//   Lund £950
//   Resolved to accept the quote from Ek.      <- its decision
import { indexAfter, overlap, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import type { Features } from '#extractors/confidence/features.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Candidate } from '../decode/candidates.ts';
import { isAccepted } from '../decode/choice.ts';
import { listMatches, type Marked, moneyGroup, priceLists } from '../features/word-lists.ts';
import { attributes } from '../labels.ts';
import { none, type Surroundings } from './surroundings.ts';

/** Characters on either side of a sum that hold its sentence or row. */
const lineReach = 600;
/** Characters. A decision or another sum that is further away does not bear on a sum. */
const far = 3000;
/** Characters between two sums of one list. */
const maxRowGap = 160;
/** Characters above a list in which it is introduced. */
const leadReach = 160;

export function amountFeatures(around: Surroundings): Features[] {
  const { segmented } = around.rules;
  const { text } = segmented.layout;
  const sums = around.of('amount');
  const [headings = [], decisions = []] = (['heading', 'decision'] as const).map((role) =>
    around.of(role).filter(isAccepted),
  );
  // The sums of one sentence, list or item ask for the same spans.
  const found = new Map<string, Marked[]>();
  const cuesIn = (span: Span): Marked[] => {
    const key = `${span.start} ${span.end}`;
    const cues =
      found.get(key) ?? listMatches(segmented, span).filter((cue) => isAboutMoney(cue) || priceLists.has(listOf(cue)));
    found.set(key, cues);
    return cues;
  };
  const lists = listsOf(sums, text);
  return sums.map((sum) => {
    const at = indexAfter(headings, sum.start) - Number(spansIn(headings, sum).length === 0);
    const item = { start: headings[at]?.start ?? 0, end: headings[at + 1]?.start ?? text.length };
    const line = withinLine(text, sum, lineReach);
    const [sentence = line] = spansIn(sentencesIn(text, line, segmented.lexicon), sum);
    const decision = nearest(spansIn(decisions, within(item, sum)), sum);
    const list = lists.get(sum) ?? { start: line.start, rows: 1 };
    const leadEnd = list.rows > 1 ? list.start : sentence.start;
    const lead = { start: Math.min(leadEnd, Math.max(item.start, leadEnd - leadReach)), end: leadEnd };
    const neighbours = spansIn(sums, sentence);
    const previous = neighbours[neighbours.indexOf(sum) - 1];
    const cues = cuesIn(list.rows > 1 ? line : sentence);
    const earlier = cues.filter(({ start }) => start < sum.start);
    return {
      ...Object.fromEntries(attributes.kind.values.map((kind, i) => [kind, sum.values.kind?.[i] ?? 0])),
      isOld: Number(around.isOld),
      hasSign: Number(/[^\d\s.,:-]/u.test(sliceOf(text, sum))),
      isIncrease: Number(/\+ ?$/u.test(text.slice(Math.max(0, sum.start - 2), sum.start))),
      textAfter: sentence.end - sum.end,
      sumsBefore: neighbours.indexOf(sum),
      sumsAfter: neighbours.length - 1 - neighbours.indexOf(sum),
      // A net price stands beside a slightly higher one.
      toPrevious: ratio(previous, sum, text),
      toNext: ratio(neighbours[neighbours.indexOf(sum) + 1], sum, text),
      rows: list.rows,
      endsLine: Number(line.end - sum.end <= 1),
      inHeading: around.cover('heading', sum),
      ...decisionFeatures(sum, decision, spansIn(sums, within(item, sum)), around),
      ...closeness('before', earlier, sum),
      ...closeness(
        'after',
        cues.filter(({ start }) => start >= sum.start),
        sum,
      ),
      ...presence(
        'clause',
        earlier.filter(({ start }) => start >= (previous?.end ?? 0)),
      ),
      ...presence('nearest', lastAboutMoney(earlier)),
      ...presence('lead', lastAboutMoney(cuesIn(lead))),
      ...presence('decision', decision ? cuesIn(decision) : []),
      ...presence('title', headings[at] ? cuesIn(headings[at]) : []),
    };
  });
}

const listOf = ({ features: [list = ''] }: Marked): string => list;
const isAboutMoney = (cue: Marked): boolean => listOf(cue).startsWith(moneyGroup);
const gap = (a: Span, b: Span): number => Math.max(0, a.start - b.end, b.start - a.end);

/** Without cents, and without a magnitude such as "million". */
function unitsOf(sum: Span, text: string): number {
  return Number(sliceOf(text, sum).replaceAll(/[.,]\d\d?(?!\d)|\D/gu, ''));
}

function ratio(other: Span | undefined, sum: Span, text: string): number {
  return other ? unitsOf(other, text) / Math.max(1, unitsOf(sum, text)) : none;
}

function within(item: Span, sum: Span): Span {
  return { start: Math.max(item.start, sum.start - far), end: Math.min(item.end, sum.end + far) };
}

/** The decision that holds the sum, or else the next one, or else the last. */
function nearest(decisions: readonly Candidate[], sum: Span): Candidate | undefined {
  return decisions.find(({ end }) => end > sum.start) ?? decisions.at(-1);
}

function decisionFeatures(
  sum: Candidate,
  decision: Candidate | undefined,
  all: readonly Candidate[],
  { cover, rules }: Surroundings,
): Features {
  const units = (each: Span): number => unitsOf(each, rules.segmented.layout.text);
  const stated = decision ? spansIn(all, decision) : [];
  const outcome = (name: (typeof attributes.outcome.values)[number]): number =>
    decision?.values.outcome?.[attributes.outcome.values.indexOf(name)] ?? none;
  return {
    inDecision: decision && overlap(decision, sum) > 0 ? decision.probability : cover('decision', sum),
    inOperative: cover('operative', sum),
    inRecommendation: cover('recommendation', sum),
    inEarlierDecision: cover('earlierDecision', sum),
    toDecision: decision ? gap(decision, sum) : far,
    followsDecision: Number(decision !== undefined && decision.end <= sum.start),
    decisionLength: decision ? decision.end - decision.start : none,
    sumsInDecision: stated.length,
    isStated: Number(stated.some((each) => units(each) === units(sum))),
    valuesInItem: new Set(all.map(units)).size,
    ...{ noted: outcome('noted'), rejected: outcome('rejected'), recommended: outcome('recommended') },
  };
}

/** For each sum in two or more lines that follow each other closely and are no sentences: their start and number. */
function listsOf(sums: readonly Candidate[], text: string): Map<Span, { start: number; rows: number }> {
  const rows = sums.flatMap((sum) => {
    const line = withinLine(text, sum, lineReach);
    return (line.end - line.start <= maxRowGap && text[line.end - 1] !== '.') || line.end === sum.end
      ? { sum, line }
      : [];
  });
  const runs = runsOf(rows, (above, row) => row.line.start - above.line.end <= maxRowGap);
  return new Map(
    runs.flatMap((run) => {
      const list = { start: run[0]?.line.start ?? 0, rows: new Set(run.map(({ line }) => line.start)).size };
      return run.map(({ sum }) => [sum, list] as const);
    }),
  );
}

/** Several lists may share a word. */
function lastAboutMoney(cues: readonly Marked[]): Marked[] {
  const own = cues.filter(isAboutMoney);
  const last = Math.max(...own.map(({ end }) => end));
  return own.filter(({ end }) => end === last);
}

function presence(place: string, cues: readonly Marked[]): Features {
  return Object.fromEntries(cues.map((cue) => [`${place} ${listOf(cue)}`, 1]));
}

/** For each list, 1 for a word next to the sum, and less for one further away. */
function closeness(side: string, cues: readonly Marked[], sum: Span): Features {
  const nearestLast = cues.toSorted((a, b) => gap(b, sum) - gap(a, sum));
  return Object.fromEntries(nearestLast.map((cue) => [`${side} ${listOf(cue)}`, 1 / Math.max(1, gap(cue, sum))]));
}
