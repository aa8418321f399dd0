// A store without a publication answer, and the way to ask it with a stand-in model.
import path from 'node:path';
import { afterAll, expect } from 'vitest';
import { openArchive } from '#operations/archive/archive.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { minutebook } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { startScriptedModel } from '../servers/model.ts';
import { awarded, calling, hidden, idOf, stating, writeMinutes } from './asking.ts';

export type Script = Parameters<typeof startScriptedModel>[0];

export async function openForQuestions() {
  const folder = scratchFolder();
  const store = path.join(folder, 'store');
  await writeMinutes(path.join(folder, 'minutes'));
  await minutebook(['import', path.join(folder, 'minutes'), '--store', store]);
  const archive = await openArchive({ store });
  afterAll(() => archive.close());
  async function ask(script: Script, options: Partial<InputOf<'ask'>> = {}, signal?: AbortSignal) {
    using model = await startScriptedModel(script);
    try {
      const input = { question: 'Who got the roof?', model: 'm', modelUrl: model.url, ...options };
      return { ...(await archive.run('ask', input, { signal })), sent: model.received.map(({ text }) => text) };
    } finally {
      if (!options.sendConfidential) expect(JSON.stringify(model.received)).not.toMatch(hidden);
    }
  }

  return { store, archive, ask };
}

/** Reads every item, and then insists on its statements. */
export const claiming =
  (statements: (text: string) => object[], ...calls: [string, object][]): Script =>
  (text, earlier) =>
    earlier === 0 ? calling(...calls, ['search', {}]) : stating(...statements(text));

export const roof = (text: string, quote = awarded) => [{ id: idOf(text, 'Hall roof'), quote }];
