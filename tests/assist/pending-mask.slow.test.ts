// A mask that is stored, but not yet in the record, neither reaches a model nor stops its run.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { clerkIn, meetings } from '../operations/updates/clerk.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { answerTo } from './samples.ts';

it('applies the mask, and then sends the document', async () => {
  const { at, save, must, run } = clerkIn();
  const id = await save('in/january.pdf', meetings.january);
  await must('import', 'in', '--already-public', '--ocr', 'never');
  fs.cpSync(at('minutes-store'), at('copy'), { recursive: true });
  await must('corrections', 'mask', id, 'Ivo Marsh', '--store', 'copy');
  const open = (name: string) => openFolderStore(at(name), { create: false });
  for (const { number: _, ...mask } of await readInputs(await open('copy'), id))
    await appendInput(await open('minutes-store'), id, () => mask);

  using model = await startScriptedModel((text) => completion(answerTo(text)));
  await run('assist', '--all', '--model', 'scripted', '--model-url', model.url);
  expect(model.received.map(({ text }) => text).join()).toMatch(/^(?!.*Marsh).*pond/s);
});
