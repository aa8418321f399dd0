// Every export is public, follows later masks, and says what it lacks.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { clerkIn, meetings } from '../operations/updates/clerk.ts';
import { textBelow } from '../privacy/written-files.ts';

function clerkWithExports() {
  const clerk = clerkIn();
  const exported = async (...args: string[]) => {
    const { code, stdout } = await clerk.run('export', '--json', '--to', ...args);
    return { code, ...JSON.parse(stdout) };
  };
  return { ...clerk, exported, text: (folder: string) => textBelow(clerk.at(folder)) };
}

async function office(...answer: string[]) {
  const clerk = clerkWithExports();
  const id = await clerk.save('in/january.pdf', meetings.january);
  await clerk.save('in/february.pdf', meetings.february);
  await clerk.must('import', 'in', '--ocr', 'never', ...answer);
  return { ...clerk, id };
}

it('tells the two ways on, and writes nothing, if no file has an answer', async () => {
  const { run, at, exported } = await office();
  for (const [format, out] of Object.entries({ csv: 'tables', xlsx: 'minutes.xlsx', json: 'data' })) {
    const { code, stderr } = await run('export', '--to', format, '--out', out);
    expect([code, fs.existsSync(at(out))], format).toEqual([8, false]);
    expect(stderr).toMatch(/add --all.*minutebook publication FOLDER/s);
  }
  expect(await exported('csv', '--all', '--out', 'tables')).toMatchObject({ code: 0, documents: 2, missing: [] });
});

it('brings each public export up to date, and forgets a deleted one with one notice', async () => {
  const { must, update, exported, text, at } = await office('--already-public');
  const { cursor } = await exported('ndjson', '--out', 'lines');
  await exported('csv', '--out', 'tables');
  await exported('xlsx', '--out', 'minutes.xlsx');
  await exported('csv', '--out', 'once', '--no-remember');
  await exported('csv', '--out', 'own', '--all');
  const states = async () => (await update()).outputs.map(({ state }) => state);
  expect(await states()).toEqual(['unchanged', 'unchanged', 'unchanged']);
  expect(text('lines')).toContain(cursor);

  await must('masks', 'add', 'Ivo Marsh');
  expect(await states()).toEqual(['updated', 'updated', 'updated']);
  const hasName = ['lines', 'tables', 'once', 'own'].map((folder) => text(folder).includes('Marsh'));
  expect(hasName).toEqual([false, false, true, true]);
  // Its reader may have loaded the first files, and takes the cursor from the later ones.
  const later = JSON.parse(fs.readFileSync(at('lines/export.json'), 'utf8')).cursor;
  expect(await exported('ndjson', '--since', later, '--out', 'next', '--no-remember')).toMatchObject({ documents: 2 });
  expect(await exported('ndjson', '--since', cursor, '--out', 'next', '--no-remember')).toMatchObject({ documents: 1 });

  fs.renameSync(at('tables'), at('moved'));
  fs.rmSync(at('minutes.xlsx'));
  expect(await update()).toMatchObject({ code: 0, problems: ['new gone', 'new gone'] });
  expect(await update()).toMatchObject({ code: 0, problems: [], outputs: [{ state: 'unchanged' }] });
  expect(fs.existsSync(at('tables'))).toBe(false);
});

it('counts what a person has withheld, and fails for what nobody chose, in every output', async () => {
  const { id, must, run, at, exported, text } = await office('--already-public');
  const outputs = async () => {
    const site = await run('publish', '--no-pdf', '--out', 'site', '--json');
    const data = [await exported('json', '--out', 'data'), await exported('csv', '--out', 'tables')];
    return [...data, { code: site.code, ...JSON.parse(site.stdout) }];
  };
  await must('publication', '--id', id, '--needs-approval');
  const waiting = { reason: 'needs-approval', documents: 1, items: 0, isFailure: false };
  for (const output of await outputs()) expect(output).toMatchObject({ code: 0, missing: [waiting] });

  fs.writeFileSync(at('in/secret-name.pdf'), '%PDF-1.4\n1 0 obj\n<</Type/Catalog\n%%EOF\n');
  await run('import', 'in');
  fs.mkdirSync(at('minutes-store/arrivals/unfinished'), { recursive: true });
  fs.writeFileSync(at('minutes-store/arrivals/unfinished/1'), '');
  const missing = [waiting, { reason: 'failed', documents: 1 }, { reason: 'unfinished-import', isFailure: true }];
  for (const output of await outputs())
    expect(output).toMatchObject({ code: 8, missing, lacking: [{ reason: 'failed', name: 'secret-name.pdf' }] });
  expect(JSON.parse(fs.readFileSync(at('data/datapackage.json'), 'utf8')).minutebook).toMatchObject({ missing });
  expect(['data', 'tables', 'site'].map(text).join()).not.toContain('secret-name');
});

it('keeps harmless file names, and asks about a first name in the other meetings', async () => {
  const { must, save, exported, text } = clerkWithExports();
  await save('in/2025-01-14.pdf', meetings.january);
  await save('in/letter-IM.pdf', { ...meetings.december, resident: 'Ivo Marsh' });
  const other = await save('in/2025-02-11.pdf', { ...meetings.february, resident: 'Ivo' });
  await must('import', 'in', '--ocr', 'never', '--already-public');
  await must('masks', 'add', 'Ivo Marsh');
  expect(await exported('ndjson', '--out', 'lines')).toMatchObject({
    documents: 3,
    hiddenNames: 1,
    undecided: [other],
  });
  expect(text('lines')).toMatch(/^(?!.*(?:-IM|Marsh))(?=.*2025-01-14\.pdf)(?=.*2025-02-11\.pdf)/s);
});
