// The weights of a profile move the tagger's scores, within limits. The network is a stub with chosen scores.
import { expect, it } from 'vitest';
import { adapterFor } from '#extractors/annotators/profile/residual/adapt.ts';
import { bestValue, candidatesIn } from '#extractors/tagger/decode/candidates.ts';
import { attributes, columnOf, roles, scoresPerRole, scoresPerToken } from '#extractors/tagger/labels.ts';
import { windowsOf } from '#extractors/tagger/windows.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { LinearModel, Profile } from '#schemas/learning/profile.ts';
import { documentOf } from '../typeset.ts';

const rules = await extractRuleFacts(documentOf(['The wardens saw the pier and the crane.']));
const { text } = rules.segmented.layout;

const profileOf = (models: Record<string, LinearModel>, rest: Partial<Profile> = {}): Profile => ({
  formatVersion: '1.1.0',
  name: 'a',
  learned: { examples: 1, score: null, models },
  ...rest,
});
const spans = (weights: LinearModel['weights']): LinearModel => ({ outputs: ['start', 'inside', 'end'], weights });
const pier = spans({ 'word=pier': [40, 0, 40] });

/** The stub finds nothing but a closure at "crane", and takes any decision for rejected. */
function adapted(profile: Profile) {
  const adapt = adapterFor(rules, profile);
  return [...windowsOf(rules.segmented)].flatMap((window) => {
    const scores = new Float32Array(window.tokens.length * scoresPerToken).fill(-10);
    for (const [i, { start, end }] of window.tokens.entries()) {
      const closed = i * scoresPerToken + scoresPerRole * roles.indexOf('closed');
      if (text.slice(start, end) === 'crane') scores.fill(5, closed, closed + scoresPerRole);
      scores[i * scoresPerToken + columnOf('outcome') + attributes.outcome.values.indexOf('rejected')] = -5;
    }
    const plain = candidatesIn({ ...window, scores }, [], text);
    return (adapt?.({ ...window, scores }, plain) ?? plain).map((each) => ({
      role: each.role,
      quote: text.slice(each.start, each.end),
      outcome: bestValue(attributes.outcome.values, each.values.outcome).value,
    }));
  });
}

it('a weight adds a candidate, unless its group is turned off', () => {
  const models = { 'tagger.decision': pier };
  expect(adapted(profileOf(models))).toMatchObject([{ role: 'closed' }, { role: 'decision', quote: 'pier' }]);
  expect(adapted(profileOf(models, { useRules: ['decisions'] }))).toMatchObject([{ role: 'closed' }]);
});

it.each([
  { favoured: 'adopted', outcome: 'rejected' },
  { favoured: 'postponed', outcome: 'postponed' },
])('a weight for $favoured gives a lost motion the outcome $outcome', ({ favoured, outcome }) => {
  const model = { outputs: [favoured], weights: { bias: [20] } };
  expect(adapted(profileOf({ 'tagger.decision': pier, 'tagger.decision.outcome': model })).at(-1)).toMatchObject({
    outcome,
  });
});

it('the weights of an older format are not used', () => {
  expect(adapted(profileOf({ 'tagger.decision': pier }, { formatVersion: '1.0.0' }))).toMatchObject([
    { role: 'closed' },
  ]);
});

it('a weight can refer to what the network found', () => {
  const models = { 'tagger.decision': spans({ 'found=closed': [40, 0, 40] }) };
  expect(adapted(profileOf(models))).toMatchObject([{ role: 'closed' }, { role: 'decision', quote: 'crane' }]);
});

it('no weight removes a closure', () => {
  const models = { 'tagger.closed': spans({ bias: [-100, -100, -100] }), 'tagger.vote': spans({}) };
  expect(adapted(profileOf(models))).toMatchObject([{ role: 'closed', quote: 'crane' }]);
});

it('closed text stays closed when the weights remove its heading', async () => {
  const lines = [
    '!Minutes of the Board',
    '!1. Budget',
    'It was adopted.',
    '!2. Staff (closed session)',
    'Wages are low.',
  ];
  const profiles = [profileOf({ 'tagger.heading': spans({ 'opening=staff': [-100, -100, -100] }) })];
  const document = documentOf(lines.flatMap((line) => [line, '']));
  const { record } = await extractPages(document, undefined, undefined, { profiles });
  expect(record.items.at(-1)?.public).toBe(false);
});
