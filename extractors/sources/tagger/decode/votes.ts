// Joins votes with their counts, movers and seconders.
import {
  countedOptions,
  type HeadingAnnotation,
  type VoteAnnotation,
  type VotePart,
} from '../../../annotations/annotation.ts';
import { indexAfter, spansIn } from '../../../annotations/spans.ts';
import { countAt } from '../../../assemble/vote-text.ts';
import type { Span } from '../../../text/span.ts';
import { attributes } from '../labels.ts';
import { bestValue } from './candidates.ts';
import { accepted, sourced, type Tagging } from './choice.ts';
import { tune } from './settings.ts';

export function votesOf(tagging: Tagging, headings: readonly HeadingAnnotation[]): VoteAnnotation[] {
  const { segmented } = tagging.rules;
  const counts = countedOptions.map((part) => ({ part, spans: accepted(tagging, part) }));
  const proposers = (['mover', 'seconder'] as const).map((part) => ({ part, spans: accepted(tagging, part) }));
  return accepted(tagging, 'vote').map((vote, i, all) => {
    const heading = headings[indexAfter(headings, vote.start) - 1];
    const next = Math.min(all[i + 1]?.start ?? Infinity, headings[indexAfter(headings, vote.end)]?.from ?? Infinity);
    const since = { start: Math.max(all[i - 1]?.end ?? 0, heading?.from ?? 0), end: vote.end };
    const ruled = vote.verdict?.vote;
    const parts: Partial<Record<VotePart, Span>> = {};
    // The parsers of the rules are more exact, so the tagger only adds what they lack.
    for (const { part, spans } of counts) {
      const span = spansIn(spans, vote).find((each) => countAt(segmented, each) !== null);
      if (span && (tune.counts > 1 || (tune.counts > 0 && (ruled?.counts[part] ?? null) === null)))
        parts[part] = { start: span.start, end: span.end };
    }
    for (const { part, spans } of proposers) {
      const span = spansIn(spans, since).at(-1);
      if (span && span.end <= next && (tune.movers || !ruled?.[part]))
        parts[part] = { start: span.start, end: span.end };
    }
    const [yes, no] = [parts.yes, parts.no].map((span) => span && countAt(segmented, span));
    const { value } = bestValue(attributes.result.values, vote.values.result);
    const isOutvoted = typeof yes === 'number' && typeof no === 'number' && yes < no;
    const result = isOutvoted ? 'fail' : value === 'unstated' ? null : (value ?? null);
    return { ...sourced(vote), role: 'vote', result, parts };
  });
}
