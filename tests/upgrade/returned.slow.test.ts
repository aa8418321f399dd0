import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withAnswers } from '../answers.ts';
import { makePdf, minutesLines } from '../apps/command.ts';
import { cliFor, frozen, newFolder } from './frozen-store.ts';

it('keeps a returned file withheld until it is released, and lifts the hold in the change journal', async () => {
  const folder = newFolder();
  fs.cpSync(path.join(frozen, '../../0.11.0-returned'), folder, { recursive: true });
  const { json, compared } = cliFor(withAnswers(path.join(folder, 'store')));
  const cursor = fs.readFileSync(path.join(folder, 'cursor.txt'), 'utf8').trim();
  const changes = () =>
    json('export', '--to', 'ndjson', '--public', '--since', cursor, '--out', path.join(folder, 'out'));
  // A public export reads the files again.
  expect(await compared('0.11.0-returned', changes)).toMatchObject({ documents: 1, items: 2 });
  const [{ id }] = await json('query', "select id from documents where name = 'draft.html'");
  await json('corrections', 'undo', id, '1');
  await json('versions', 'order', id);
  expect(await changes()).toMatchObject({ documents: 1, items: 2 });
  expect(fs.readFileSync(path.join(folder, 'out', 'removed.ndjson'), 'utf8')).not.toContain(id);
  expect(await json('search', 'Quill', '--public', '--all-versions')).toMatchObject({ total: 0 });
});

it('reports a returned file in every import until it is released', async () => {
  const file = path.join(newFolder(), 'minutes.pdf');
  fs.writeFileSync(file, await makePdf([{ lines: minutesLines(1) }]));
  const { json, run } = cliFor(newFolder());
  await json('import', file);
  const [{ id }] = await json('query', 'select id from documents');
  await json('remove', id, '--yes');
  expect(await json('import', file)).toMatchObject({ read: 1, returned: [{ id, name: 'minutes.pdf', correction: 1 }] });
  expect((await run('import', file)).stderr).toContain(`corrections undo ${id.slice(0, 12)} 1`);
  await json('corrections', 'undo', id, '1');
  expect(await json('import', file)).not.toHaveProperty('returned');
});
