// An example to learn from: a gold record aligned with its document.

import { type Alignment, alignGold } from '../../evaluation/alignment/align.ts';
import { labelsOf } from '../../evaluation/alignment/labels.ts';
import type { Compared } from '../../evaluation/findings.ts';
import { spansIn } from '../../extractors/annotations/spans.ts';
import type { Annotated } from '../../extractors/assemble/draft.ts';
import { adapterFor } from '../../extractors/sources/profile/residual/adapt.ts';
import { type Found, foundFrom } from '../../extractors/sources/sources.ts';
import { type Candidate, candidatesIn, type ScoredWindow } from '../../extractors/sources/tagger/decode/candidates.ts';
import type { Labels } from '../../extractors/sources/tagger/labels.ts';
import { verdictsOf } from '../../extractors/sources/tagger/verdicts.ts';
import { windowsOf } from '../../extractors/sources/tagger/windows.ts';
import type { Span } from '../../extractors/text/span.ts';
import { installedNetwork, type Network } from '../../pipeline/tagger/network.ts';
import type { GoldRecord } from '../../schemas/gold.ts';
import type { Profile } from '../../schemas/profile.ts';

/** All examples are held in memory. */
export const maxExamples = 30;

export interface Example {
  readonly gold: GoldRecord;
  /** What the rules find. */
  readonly rules: Annotated;
  readonly alignment: Alignment;
  readonly labels: Labels;
  /** Text that neither teaches nor is scored, in printed order. */
  readonly unlabelled?: readonly Span[];
  /** False for a model's answer that no person has checked. */
  readonly isReviewed?: boolean;
  readonly windows: readonly (ScoredWindow & { readonly candidates: readonly Candidate[] })[];
}

/** With `network`, that replaces the package's tagger. */
export async function exampleOf(gold: GoldRecord, rules: Annotated, network?: Network): Promise<Example> {
  const { layout } = rules.segmented;
  const [alignment, verdicts] = [alignGold(gold, rules), verdictsOf(rules)];
  const windows = await Array.fromAsync(windowsOf(rules), async (window) => {
    const scored = await (network ?? (await installedNetwork())).run(window);
    return { ...scored, candidates: candidatesIn(scored, verdicts, layout.text) };
  });
  return { gold, rules, alignment, labels: labelsOf(gold, alignment.annotations, layout), windows };
}

/** Leaves out the facts that start in one of the spans. */
export function factsOutside<Facts extends Compared>(spans: readonly Span[], facts: Facts): Facts {
  const outside = <Fact extends { readonly evidence: readonly Span[] }>(list: readonly Fact[]): Fact[] =>
    list.filter(({ evidence: [first] }) => !first || spansIn(spans, first).length === 0);
  const items = outside(facts.items).map((item) => ({
    ...item,
    decisions: outside(item.decisions),
    votes: outside(item.votes),
    attachments: outside(item.attachments),
  }));
  return { ...facts, items, attendance: outside(facts.attendance), attachments: outside(facts.attachments) };
}

/** What the `tag` stage gives for the example, without running the network again. */
export function foundIn({ rules, windows }: Example, profile?: Profile): Found {
  const candidates = windows.flatMap((window) => window.candidates);
  const adapt = profile && adapterFor(rules, profile);
  const adapted = adapt ? windows.flatMap((window) => adapt(window, window.candidates)) : undefined;
  return foundFrom(rules, candidates, adapted);
}

/** How many people, items, decisions and attachments are labelled, and how many of them were found in the document. */
export function alignedCounts({ gold, alignment }: Pick<Example, 'gold' | 'alignment'>): {
  labelled: number;
  found: number;
} {
  const { attendance = [], items = [], attachments = [] } = gold;
  const lists = [attendance, items, attachments, ...items.flatMap((item) => [item.decisions, item.attachments])];
  const roles = new Set(['attendee', 'heading', 'decision', 'attachment']);
  return {
    labelled: lists.reduce((total, list) => total + (list?.length ?? 0), 0),
    found: alignment.annotations.filter(({ role }) => roles.has(role)).length,
  };
}
