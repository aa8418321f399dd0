// The topic of a decision comes from a language model or a reviewer.
import { expect, it } from 'vitest';
import { annotateFound, annotateInputs } from '#extractors/annotators/annotators.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { type Edit, latestCorrectionVersion } from '#schemas/edits/correction.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { openLines, openMeeting } from './meeting.ts';

const lines = [
  'Minutes of the Hollowbrook Parish Council',
  'Date: 12 March 2024',
  '!1. Previous minutes',
  'Resolved that the minutes be approved.',
  '!2. Village pond',
  'Resolved that the pond be dredged before the autumn.',
];
const set = (values: object, fact = 'i2.d1'): Edit => ({ op: 'set', fact, values });

/** The topics after corrections that were made before a model gave every decision the topic `environment`. */
async function topicsAfter(...edits: Edit[]) {
  const { record, found } = await extractWithCandidates(documentOf(lines.flatMap((line) => [line, ''])));
  const offline = annotateFound(found);
  const annotations = offline.annotations.map((each) =>
    each.role === 'decision' ? { ...each, topic: 'environment' as const } : each,
  );
  const inputs = edits.map((edit, i) => {
    const changes = anchorEdits({ record, layout: offline.segmented.layout }, [edit], null);
    const data = { formatVersion: latestCorrectionVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    return { number: i + 1, kind: 'correction' as const, at: null, data };
  });
  const { items } = assemble(annotateInputs({ ...offline, annotations }, inputs, null));
  return items.flatMap(({ decisions }) => decisions.map(({ topic }) => topic));
}

it.each<[string, Edit[], string | undefined]>([
  ['no correction', [], 'environment'],
  ['a corrected outcome', [set({ outcome: 'rejected' })], 'environment'],
  ['an accepted decision', [{ op: 'accept', fact: 'i2.d1' }], 'environment'],
  ['a review', [{ op: 'review' }], 'environment'],
  ['another extent', [{ op: 'add', role: 'decision', selection: { quote: 'the pond be dredged' } }], 'environment'],
  ['another topic', [set({ topic: 'recreation' }), { op: 'review' }], 'recreation'],
  ['a removed topic', [set({ topic: null }), set({ outcome: 'rejected' })], undefined],
  ['another kind', [set({ kind: 'step' })], undefined],
])("gives business a model's topic, after %s", async (_name, edits, topic) => {
  expect(await topicsAfter(...edits)).toEqual([undefined, topic]);
});

it('guesses no topic, and lets a reviewer set, change and remove one', async () => {
  const { original, correct } = await openMeeting();
  expect(JSON.stringify(original)).not.toContain('"topic"');
  for (const topic of ['recreation', 'property', null]) {
    const { items } = await correct(set({ topic }, 'i1.d1'));
    expect(items[0]?.decisions[0]?.topic).toBe(topic ?? undefined);
  }
});

it('refuses a topic for procedure, unless it becomes business', async () => {
  const { correct } = await openLines(lines);
  await expect(correct(set({ topic: 'governance' }, 'i1.d1'))).rejects.toThrow('Only a decision of business');
  const { items } = await correct(set({ topic: 'governance', kind: 'business' }, 'i1.d1'));
  expect(items[0]?.decisions[0]).toMatchObject({ topic: 'governance', confirmed: { topic: 'correction' } });
});
