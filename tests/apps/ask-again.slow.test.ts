// Answers to an earlier prompt keep their effect, and are replaced only on request.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { assistDocument } from '#assist/reading/assist.ts';
import { storeReply } from '#assist/reading/repository.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import { answerTo, missed, settings, textOf } from '../assist/samples.ts';
import { importSample } from '../bench/answered.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { minutebook } from './command.ts';

function withTopics(text: string) {
  const answer = answerTo(text);
  for (const { decisions } of answer.items) for (const each of decisions) Object.assign(each, { topic: 'safety' });
  return completion(answer, {}, 5000);
}

/** A store whose meeting was read with prompt 5. */
async function readEarlier() {
  const { archive, root } = await importSample();
  const store = await openStore(archive.store, { create: false });
  for await (const { id, fileId } of listDocuments(store))
    await assistDocument(id, {
      ...{ store, settings, rebuilder: null },
      async send({ earlier, text }) {
        await storeReply(
          store,
          { fileId, hash: earlier?.find(({ version }) => version === 5)?.hash ?? '' },
          { answer: answerTo(text) },
        );
        return null;
      },
    });
  const run = async (...args: string[]) => (await minutebook([...args, '--store', archive.store])).stdout;
  const topic = async () => {
    const { decisions } = JSON.parse(await run('decisions', '--format', 'json'));
    return decisions.find(({ text }: { text: string }) => text === missed).topic;
  };
  return { root, run, topic };
}

it('says what topics would cost, and sends nothing until --ask-again', async () => {
  const { run, topic } = await readEarlier();
  using model = await startScriptedModel(withTopics);
  const assist = (...args: string[]) => run('assist', '--model', 'scripted', '--model-url', model.url, ...args);
  await assist('--all');
  expect(await assist('--model-reads', 'doubtful', '--price', '3,15')).toMatch(
    /The answers for 1 document are from an earlier version, and give no topics\. `minutebook assist --ask-again` sends them again, for about 4,\d{3} input and \d{3} output tokens, cost 0\.02/u,
  );
  expect([await topic(), model.received.length]).toEqual([null, 0]);
  expect(await assist('--ask-again', '--dry-run')).toContain('Would send 1 request');
  await assist('--ask-again');
  expect([await topic(), model.received.length]).toEqual(['safety', 1]);
  expect(await assist('--ask-again', '--all')).not.toContain('earlier version');
  expect(model.received.length).toBe(1);
}, 120_000);

it('asks again through a batch file', async () => {
  const { root, run, topic } = await readEarlier();
  const [requests, responses] = [path.join(root, 'requests.jsonl'), path.join(root, 'responses.jsonl')];
  expect(await run('assist', '--model', 'scripted', '--all', '--requests', requests)).toContain('Wrote 0 requests');
  await run('assist', '--model', 'scripted', '--ask-again', '--requests', requests);
  const request = JSON.parse(fs.readFileSync(requests, 'utf8'));
  fs.writeFileSync(responses, JSON.stringify({ custom_id: request.custom_id, response: withTopics(textOf(request)) }));
  await run('assist', '--responses', responses);
  expect(await topic()).toBe('safety');
}, 120_000);
