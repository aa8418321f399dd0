// Describes each candidate decision by its rivals under the same heading.

import { indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import type { Features } from '#extractors/confidence/features.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Candidate } from '../decode/candidates.ts';
import { accepted } from '../decode/choice.ts';
import { mean, none, ownFeatures, type Surroundings } from './surroundings.ts';

/** Characters around a candidate in which a vote supports it. */
const reach = 200;

/** The rules that read a label or a formal resolution, and not the wording of a sentence. */
const formalRules: ReadonlySet<string> = new Set(['decision-label', 'decision-resolution']);

export function decisionFeatures(around: Surroundings): Features[] {
  const { bodyEnd } = around.rules.segmented.layout;
  const [headings, all] = [accepted(around, 'heading'), around.of('decision')];
  const itemOf = ({ start }: Candidate): number =>
    indexAfter(headings, start) - Number(start < (headings[indexAfter(headings, start)]?.start ?? Infinity));
  const byItem = Map.groupBy(all, itemOf);
  const bestOf = (own: readonly Candidate[]): number => own.reduce((max, each) => Math.max(max, each.probability), 0);
  const decidedShare = mean(headings.map((_, i) => bestOf(byItem.get(i) ?? [])));
  const confirmedShare = mean(all.filter(({ agreement }) => agreement > 0).map(({ touched }) => touched));
  const formalShare = mean(accepted(around, 'decision').map((each) => Number(isFormal(each))));
  return all.map((candidate, i) => {
    const { start, end, values } = candidate;
    const at = itemOf(candidate);
    const item = { start: headings[at]?.start ?? 0, end: headings[at + 1]?.start ?? bodyEnd };
    const near = { start: Math.max(item.start, start - reach), end: Math.min(item.end, end + reach) };
    const beside = (from: number, to: number): Candidate[] =>
      spansIn(all.slice(Math.max(0, i - 20), i + 21), { start: from, end: to });
    return {
      ...ownFeatures(candidate, around),
      heading: headings[at]?.probability ?? none,
      inHeading: around.cover('heading', candidate),
      inOperative: around.cover('operative', candidate),
      bestBefore: bestOf(beside(item.start, start)),
      bestAfter: bestOf(beside(end, item.end)),
      restOfItem: item.end - end,
      decidedShare,
      confirmedShare,
      isFormal: Number(isFormal(candidate)),
      outcome: Math.max(0, ...(values.outcome ?? [])),
      further: values.passage?.[1] ?? 0,
      votes: around.count('vote', near),
      formalShare,
      formalRival: bestOf((byItem.get(at) ?? []).filter((each) => each !== candidate && isFormal(each))),
      ...wording(candidate, around),
    };
  });
}

function isFormal({ agreement, verdict }: Candidate): boolean {
  return agreement > 0 && formalRules.has(verdict?.rule ?? '');
}

function wording(candidate: Candidate, { rules: { segmented } }: Surroundings): Features {
  const { outcomes, formal, soft, reported, proposing, otherTimes } = decisionMatchers(segmented.lexicon);
  const has = (matcher: PhraseMatcher<unknown>): number =>
    Number(hasPhrase(matcher, sliceOf(segmented.folded, candidate)));
  return {
    statesOutcome: has(outcomes),
    decides: has(formal) || has(soft),
    reports: has(reported) || has(otherTimes),
    proposes: has(proposing),
  };
}
