// A vote that a reviewer marks has its voters read from the text, without the tagger.
import { expect, it } from 'vitest';
import { voteAt } from '#extractors/parse/votes/vote-text.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from '#tests/facts/item-minutes.ts';

it.each([
  ['en', 'Recorded Vote: FOR Holm, Lund AGAINST Berg', 'Holm yes, Lund yes, Berg no'],
  ['en', 'AYES              NOES \rHolm              Berg \rLund', 'Holm yes, Berg no, Lund yes'],
  [
    'en',
    'For (2)        Against (3)      Abstained (0) \rA. Vik         B. Moe \rC. Falk        D. Dam \r~              E. Friis',
    'A. Vik yes, B. Moe no, C. Falk yes, D. Dam no, E. Friis no',
  ],
  ['en', 'Motion carried, with dissenting votes being cast by Cllrs Berg and Lund.', 'Berg no, Lund no'],
  ['en', 'Motion carried, although Highways was opposed.', ''],
  ['en', 'Motion carried, and the Harbour Commission voted in favour.', ''],
  ['en', '“To sell the ferry” For the Proposal\nCouncillors Holm and Lund (2)', 'Holm yes, Lund yes'],
  ['fr', 'Contre : 2 (Mme BERG M. LUND)\nPour : 3', 'BERG no, LUND no'],
  ['fr', 'Abstention : 1 (M. LUND qui habite le port)\nPour : 3', 'LUND abstain'],
] as const)('reads the voters of a marked vote: %s %s', async (code, printed, expected) => {
  const { segmented, reading } = await extractRuleFacts(itemMinutes(code, printed));
  const { start = 0, end = 0 } = segmented.items[1]?.body ?? {};
  const marked = { start, end, role: 'vote', source: 'correction', confidence: 1 } as const;
  const { ballots } = voteAt(marked, { segmented, context: reading.context });
  expect(ballots.map(({ name, option }) => `${name} ${option}`).join(', ')).toBe(expected);
});
