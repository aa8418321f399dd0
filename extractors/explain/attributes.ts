// Describes the attributes of a candidate, such as `outcome adopted (adopted 0.81, then noted 0.12)`.

import type { FactAnnotation } from '../annotations/annotation.ts';
import { expectedOutcome } from '../annotations/expected-outcome.ts';
import { recordFields, type Sum } from '../assemble/details/amounts/states.ts';
import { type Attribute, attributeNames, attributes } from '../tagger/labels.ts';
import { type Span, sliceOf } from '../text/span.ts';
import type { Entry } from './entries.ts';
import { quote } from './quote.ts';

type Stated = Readonly<Record<string, string | number | null | undefined>>;

/** Less likely values are not named as the runner-up. */
const minRunnerUp = 0.005;

export function describeAttributes({ annotation, sum, candidate, constraints }: Entry, text: string): string[] {
  const described = new Map<string, string>();
  const stated = annotation ? statedBy(annotation, text) : sum ? stateOf(sum, text) : {};
  for (const [name, value] of Object.entries(stated))
    if (value !== null && value !== undefined) described.set(name, String(value));
  for (const name of attributeNames) {
    const [best, second] = name === 'passage' ? [] : ranked(name, candidate?.values[name]);
    if (!best) continue;
    const value = described.get(name) ?? best.value;
    const first = `${value === best.value ? '' : `${best.value} `}${best.probability.toFixed(2)}`;
    const runnerUp =
      second && second.probability >= minRunnerUp ? `, then ${second.value} ${second.probability.toFixed(2)}` : '';
    described.set(name, `${value} (${first}${runnerUp})`);
  }
  const typed = annotation && annotation.role !== 'closed' ? typedIn(annotation) : [];
  for (const [name, value] of typed)
    described.set(name, quote(typeof value === 'string' ? value : String(JSON.stringify(value))));
  if (candidate) described.set('network', candidate.network.toFixed(2));
  if (constraints) described.set('decided by', constraints.join(', '));
  return [...described].map(([name, value]) => `${name} ${value}`);
}

/** With the values of the corrections that it amends, the latest last. */
function typedIn({ amends, values = {} }: FactAnnotation): [string, unknown][] {
  return [...(amends ? typedIn(amends) : []), ...Object.entries(values)];
}

function stateOf(sum: Sum, text: string): Stated {
  const { state, coveredBy, wording } = sum;
  const cover = coveredBy && state === 'covered' ? ` by ${quote(sliceOf(text, coveredBy))}` : '';
  return { state: `${state}${cover}`, kind: recordFields(sum).kind, wording };
}

function statedBy(annotation: NonNullable<Entry['annotation']>, text: string): Stated {
  const quoted = (span: Span | null | undefined): string | null => (span ? quote(sliceOf(text, span)) : null);
  switch (annotation.role) {
    case 'heading':
      return { number: quoted(annotation.number), level: annotation.level };
    case 'decision': {
      const passages = annotation.passages?.length ?? 1;
      return {
        outcome: expectedOutcome(annotation),
        reason: annotation.isLinked ? annotation.reason : null,
        passages: passages > 1 ? passages : null,
      };
    }
    case 'vote': {
      const { result, parts = {} } = { ...annotation, ...annotation.settled };
      const marked = Object.fromEntries(Object.entries(parts).map(([name, span]) => [name, quoted(span)]));
      return { result, ...marked };
    }
    case 'attendee':
      return { status: annotation.status, office: annotation.office };
    case 'attachment':
      return {};
    case 'closed':
      return { scope: annotation.scope };
    default:
      return { value: annotation.settled && quote(annotation.settled.value) };
  }
}

function ranked(name: Attribute, probabilities: readonly number[] = []): { value: string; probability: number }[] {
  return probabilities
    .map((probability, i) => ({ value: attributes[name].values[i] ?? 'unknown', probability }))
    .sort((a, b) => b.probability - a.probability);
}
