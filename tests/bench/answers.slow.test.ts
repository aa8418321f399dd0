// The benchmark tries a model, saves its answers without text, and replays them.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { answerAt, placedAnswer } from '#bench/benchmark/answers/placed.ts';
import { replayed } from '#bench/benchmark/answers/replay.ts';
import { savedAnswersIn } from '#bench/benchmark/answers/save.ts';
import { tryModel } from '#bench/benchmark/answers/trial.ts';
import { chosenMeetings } from '#bench/benchmark/answers/trial-command.ts';
import { type Measured, scored } from '#bench/benchmark/measure.ts';
import { runMinutebook } from '#bench/compare/readings.ts';
import { scoreOf } from '#evaluation/archives/scores.ts';
import { promptBlocks, renderBlocks } from '#extractors/annotators/model/blocks.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { inventedPages } from '#training/data/invented.ts';
import { answerTo, minutes, missed } from '../assist/samples.ts';
import { completion } from '../servers/model.ts';
import { serveInThread } from '../servers/thread.ts';
import { importSample } from './answered.ts';

const scoresOf = (measured: Measured | undefined) =>
  (['business', 'topics'] as const).map((measure) => scoreOf([...(measured?.findings.values() ?? [])].flat(), measure));

it('shows the cost first, scores the answers, pays for them once, and replays them', async () => {
  const { archive, build, root } = await importSample();
  const requests = path.join(root, 'requests.jsonl');
  runMinutebook(build, ['assist', '--store', archive.store, '--all', '--model', 'm', '--requests', requests]);
  const answer = answerTo(JSON.parse(fs.readFileSync(requests, 'utf8')).body.messages[1].content);
  for (const decision of answer.items.flatMap(({ decisions }) => decisions))
    Object.assign(
      decision,
      decision.text[0]?.includes(missed) ? { kind: 'business', topic: 'safety' } : { kind: 'procedure' },
    );
  const log = path.join(root, 'received');
  await using server = await serveInThread(
    { log, reply: completion(answer, {}, 5000).body },
    (data, _request, load) => {
      load('node:fs').appendFileSync(data.log, '.');
      return { headers: { 'content-type': 'application/json' }, body: JSON.stringify(data.reply) };
    },
  );
  const estimates: number[] = [];
  const run = (isAgreed: boolean) => {
    const agrees = async ({ requests: count }: { requests: number }) => estimates.push(count) > 0 && isAgreed;
    const flags = ['--model=m', `--model-url=${server.url}/v1`];
    return tryModel([archive], { flags, replies: path.join(root, 'replies'), agrees }, build);
  };

  expect(scoresOf(scored(archive))).toEqual([0, null]);
  expect(await run(false)).toBeNull();
  expect(fs.existsSync(log)).toBe(false);
  expect(scoresOf((await run(true))?.measured[0])).toEqual([100, 100]);
  const [again] = (await run(true))?.measured ?? [];
  expect(scoresOf(again)).toEqual([100, 100]);
  expect([estimates, fs.readFileSync(log, 'utf8')]).toEqual([[1, 1, 0], '.']);

  const saved = await savedAnswersIn(again?.store ?? '');
  expect(JSON.stringify(saved)).not.toMatch(/pond|Finch|Reed/iu);
  expect(scoresOf(scored({ ...archive, store: await replayed(archive.store, saved, build) }))).toEqual([100, 100]);
}, 120_000);

const { document } = inventedPages(minutes().join('\n').replaceAll('!', '# '), 'en-marsh', 0);
const layout = layOut(document);
const blocks = promptBlocks(layout, { text: layout.text, isWithheld: () => false });

it('gives back an answer from its positions, for any numbering of the blocks', () => {
  const placed = placedAnswer(answerTo(renderBlocks(blocks)), { layout, blocks });
  expect(answerAt(placed, { layout, blocks })).toEqual(answerTo(renderBlocks(blocks)));
  const later = blocks.slice(1);
  expect(answerAt(placed, { layout, blocks: later }).items).toEqual(answerTo(renderBlocks(later)).items);
});

it('keeps a misquotation wrong, and a block that does not exist', () => {
  const answer = { ...answerTo(renderBlocks(blocks)), attachments: ['2|the Village Zoo', '999|Ada Finch'] };
  const { attachments } = answerAt(placedAnswer(answer, { layout, blocks }), { layout, blocks });
  expect(attachments).toEqual(['2|the Village xxx', '0|Ada Finch']);
});

it.each([
  [2, { a: ['a1'], c: ['c1'] }],
  [5, { a: ['a1', 'a2'], b: ['b1'], c: ['c1'], d: ['d1'] }],
  [Number.POSITIVE_INFINITY, { a: ['a1', 'a2'], b: ['b1', 'b2'], c: ['c1', 'c2'], d: ['d1', 'd2'] }],
])('spreads %d meetings over the archives', (count, expected) => {
  const keyed = new Map(['a', 'b', 'c', 'd'].map((name) => [name, [`${name}1`, `${name}2`]]));
  expect(Object.fromEntries(chosenMeetings(keyed, count))).toEqual(expected);
});
