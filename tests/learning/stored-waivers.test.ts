// Each name that a stored profile waives switches off what it named, and nothing else.
import { expect, it } from 'vitest';
import { waivedIn } from '#extractors/annotators/profile/residual/targets.ts';
import { resolveDecisions } from '#extractors/resolve/decisions/decisions.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

interface Trial {
  readonly text: string;
  /** The candidates: their words, outcome and probability. */
  readonly proposed: readonly (readonly [string, string, number?])[];
  readonly votes?: readonly (readonly [string, 'pass' | 'fail'])[];
  readonly heading?: string;
  /** The rules link the first candidate with the first vote. */
  readonly isLinked?: boolean;
  /** The number of decisions without the waiver, and with it. */
  readonly counts: readonly [number, number];
}

const report: Trial = {
  text: 'If the plan is approved, the bridge will be painted.',
  proposed: [['If the plan is approved, the bridge will be painted.', 'adopted']],
  counts: [0, 1],
};

const recommendation: Trial = {
  text: 'Recommendation:\nThe lease is renewed.',
  proposed: [['The lease is renewed.', 'adopted']],
  counts: [0, 1],
};

const trials: Record<string, Trial> = {
  reportIsNotDecided: report,
  speechIsNotDecided: report,
  recommendationIsNotDecided: recommendation,
  backgroundIsNotDecided: recommendation,
  openTextIsNotDecided: {
    text: 'Approved on 6 April 2021',
    proposed: [['Approved on 6 April 2021', 'adopted']],
    counts: [0, 1],
  },
  movedTitleIsDecided: {
    text: 'Ek, Holm: That we buy a mower.\nCarried 4-0.',
    proposed: [['Ek, Holm: That we buy a mower.', 'adopted', 0.3]],
    heading: 'Ek, Holm: That we buy a mower.',
    votes: [['Carried 4-0.', 'pass']],
    counts: [1, 0],
  },
  votedMotionCounts: {
    text: 'Ek moved to buy a mower. Carried 4-0.\nThe motion to sell the boat was lost.',
    proposed: [
      ['Ek moved to buy a mower.', 'adopted', 0.3],
      ['The motion to sell the boat was lost.', 'rejected'],
    ],
    votes: [['Carried 4-0.', 'pass']],
    isLinked: true,
    counts: [2, 1],
  },
  amendmentIsPartOfMotion: {
    text: 'An amendment to halve the fee was lost. The council approved the new fee.',
    proposed: [
      ['An amendment to halve the fee was lost.', 'rejected'],
      ['The council approved the new fee.', 'adopted'],
    ],
    counts: [1, 2],
  },
  tallyIsNoDecision: {
    text: 'The council approved the budget.\nHolm spoke.\n(4-0)',
    proposed: [
      ['The council approved the budget.', 'adopted'],
      ['(4-0)', 'adopted'],
    ],
    votes: [['(4-0)', 'pass']],
    counts: [1, 2],
  },
  resultJoinsMotion: {
    text: 'Ek moved that the boat be sold. The motion was lost.',
    proposed: [
      ['Ek moved that the boat be sold.', 'adopted'],
      ['The motion was lost.', 'rejected'],
    ],
    counts: [1, 2],
  },
  resultIsStatedOnce: {
    text: 'Ek proposed that the accounts be approved. Holm spoke. The proposal on the accounts was agreed.',
    proposed: [
      ['Ek proposed that the accounts be approved.', 'adopted'],
      ['The proposal on the accounts was agreed.', 'adopted'],
    ],
    counts: [1, 2],
  },
};

async function contextOf({ text, proposed, votes = [], heading, isLinked }: Trial) {
  const rules = await extractRuleFacts(itemMinutes('en', text));
  const at = (quote: string) => {
    const start = rules.segmented.layout.text.replaceAll('\n', ' ').indexOf(quote);
    return { start, end: start + quote.length, source: 'tagger', confidence: 0.9 } as const;
  };
  const link = (quote: string) => {
    const [entry, related] = [at(quote), votes.map(([vote]) => at(vote))];
    const annotation = { ...entry, role: 'decision' };
    return {
      agreement: 1,
      verdict: { ...entry, entry, passages: [entry], related, annotation, rule: 'decision-motion' },
    };
  };
  const candidates = proposed.map(([quote, outcome, probability = 0.9], i) => ({
    ...at(quote),
    role: 'decision',
    values: { outcome: attributes.outcome.values.map((value) => Number(value === outcome)) },
    ...{ probability, network: probability, touched: probability, agreement: 0 },
    ...(isLinked && i === 0 && link(quote)),
  }));
  return {
    rules,
    candidates,
    isAdapted: true,
    headings: heading ? [{ ...at(heading), role: 'heading', from: at(heading).start, number: null, level: 1 }] : [],
    votes: votes.map(([quote, result]) => ({ ...at(quote), role: 'vote', result })),
  } as unknown as Parameters<typeof resolveDecisions>[0];
}

function waiving(...names: string[]): string[] {
  const weights = Object.fromEntries(names.map((name) => [name, [1]]));
  return waivedIn({ learned: { models: { constraints: { weights } } } } as unknown as Profile);
}

it.each(Object.entries(trials))('keeps the effect of %s, which no other waiver has', async (name, trial) => {
  const context = await contextOf(trial);
  const found = (...names: string[]) => resolveDecisions({ ...context, waived: waiving(...names) }).facts.length;
  const others = Object.keys(trials).filter((other) => trials[other] !== trial);
  expect([found(), found(name)]).toEqual(trial.counts);
  expect(found(...others, 'ownResolutionCounts')).toBe(trial.counts[0]);
});
