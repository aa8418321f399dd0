// An example to learn from: a gold record aligned with its document.

import { type Alignment, alignGold } from '#evaluation/alignment/align.ts';
import { labelsOf } from '#evaluation/alignment/labels.ts';
import type { Compared } from '#evaluation/findings.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { annotateFound, type Found } from '#extractors/annotators/annotators.ts';
import { adapterFor } from '#extractors/annotators/profile/residual/adapt.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { type Candidate, candidatesIn, type ScoredWindow } from '#extractors/tagger/decode/candidates.ts';
import type { Labels } from '#extractors/tagger/labels.ts';
import { rescored } from '#extractors/tagger/rescore/rescore.ts';
import { verdictsOf } from '#extractors/tagger/verdicts.ts';
import { windowsOf } from '#extractors/tagger/windows.ts';
import type { Span } from '#extractors/text/span.ts';
import { foundFrom } from '#pipeline/stages/resolve.ts';
import { installedNetwork } from '#pipeline/stages/tagger/network.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** All examples are held in memory. */
export const maxExamples = 30;

export interface Example {
  readonly gold: GoldRecord;
  /** The stored record that the gold was made from, which also has amounts and names its answer. */
  readonly record?: MinutesRecord;
  /** What the rules find. */
  readonly rules: Annotated;
  /** What the tagger finds without a profile. */
  readonly plain: Found;
  /** The facts that this gives. */
  readonly untaught: Draft;
  readonly alignment: Alignment;
  readonly labels: Labels;
  /** Text that neither teaches nor is scored, in printed order. */
  readonly unlabelled?: readonly Span[];
  /** How many times it counts in fitting and scoring. Default: 1. */
  readonly weight?: number;
  readonly windows: readonly (ScoredWindow & { readonly candidates: readonly Candidate[] })[];
}

/** `evidence` is that of each decision, if the gold comes from a record. */
export async function exampleOf(
  gold: GoldRecord,
  rules: Annotated,
  evidence?: readonly (readonly Span[])[],
): Promise<Example> {
  const { layout } = rules.segmented;
  const [alignment, verdicts] = [alignGold(gold, rules, evidence), verdictsOf(rules)];
  const windows = await Array.fromAsync(windowsOf(rules.segmented), async (window) => {
    const scored = await (await installedNetwork()).run(window);
    return { ...scored, candidates: candidatesIn(scored, verdicts, layout.text) };
  });
  const plain = await foundFrom(rules, { plain: windows.flatMap(({ candidates }) => candidates) });
  const untaught = assemble(annotateFound(plain));
  return { gold, rules, plain, untaught, alignment, labels: labelsOf(gold, alignment.annotations, layout), windows };
}

export const weighted = <Value>({ weight = 1 }: Example, value: Value): Value[] => Array(weight).fill(value);

export const isOutside = (spans: readonly Span[], fact: Span): boolean => spansIn(spans, fact).length === 0;

/** Leaves out the facts that start in one of the spans. */
export function factsOutside<Facts extends Compared>(spans: readonly Span[], facts: Facts): Facts {
  const outside = <Fact extends { readonly evidence: readonly Span[] }>(list: readonly Fact[]): Fact[] =>
    list.filter(({ evidence: [first] }) => !first || isOutside(spans, first));
  const items = outside(facts.items).map((item) => ({
    ...item,
    decisions: outside(item.decisions),
    votes: outside(item.votes),
    attachments: outside(item.attachments),
  }));
  return { ...facts, items, attendance: outside(facts.attendance), attachments: outside(facts.attachments) };
}

/** What the `resolve` stage gives for the example, without running the network again. */
export function foundIn({ rules, windows, plain }: Example, profile?: Profile): Found {
  const adapt = profile && adapterFor(rules, profile);
  if (!adapt) return plain;
  const candidates = windows.flatMap((window) => adapt(window, window.candidates));
  return { ...plain, adapted: rescored({ rules, candidates }) };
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
