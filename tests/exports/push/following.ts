// An index follows the catalogue through a seeded sequence of edits. engines.integration.test.ts runs this for each engine.
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Engine } from '#exports/push/engines.ts';
import { minutebook } from '#tests/apps/command.ts';
import { indexContent, searchEnvironment } from '#tests/servers/search.ts';
import { type Archive, openArchive } from '../../../index.ts';
import { emptyFolder } from '../exporting.ts';

const minutes = (body: string, date: string, subject: string, members: string): string => `Eldermoor Parish Council
Minutes of the meeting of the ${body} held on ${date} 2024

Present: ${members}

1. The ${subject}

A letter from Alma Quill about the ${subject} was read.

RESOLVED: that the ${subject} be repaired before the winter.

Attachments:

Appendix A - Survey of the ${subject}

2. Insurance of the ${subject}

RESOLVED: that the ${subject} be insured from ${date}.
`;
const finance = 'Nora Pell (Chair), Ivo Brandreth, Sunita Oakes';
const planning = 'Basil Okoro (Chair), Clara Venn, Denis Marlow';
const leisure = 'Edith Sorrel (Chair), Frank Dray, Greta Lunn';
const files = {
  'finance-1.txt': minutes('Finance Committee', '6 February', 'footbridge', finance),
  'finance-1-corrected.txt': `${minutes('Finance Committee', '6 February', 'footbridge', finance)}\nThe meeting closed.\n`,
  'finance-2.txt': minutes('Finance Committee', '5 March', 'pavilion', finance),
  'planning-1.txt': minutes('Planning Committee', '13 February', 'lychgate', planning),
  'planning-2.txt': minutes('Planning Committee', '12 March', 'bandstand', planning).replace('Alma', 'Mr'),
  'leisure-1.txt': minutes('Leisure Committee', '20 February', 'boathouse', leisure),
  'leisure-2.txt': minutes('Leisure Committee', '19 March', 'paddling pool', leisure),
  'Appendix A - Survey of the pavilion.txt':
    'Survey of the pavilion\n\n1. Findings\n\nThe purlins are rotten.\n\n2. Advice\n\nA new roof is needed.\n',
  'letter.txt': 'Dear Clerk,\n\nThe hedge by the school has grown over the path again.\n',
};

async function filledArchive(): Promise<{ archive: Archive; store: string }> {
  const [store, folder] = [emptyFolder(), emptyFolder()];
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text);
  vi.stubEnv('MINUTEBOOK_MEILISEARCH_KEY', searchEnvironment.MINUTEBOOK_MEILISEARCH_KEY);
  const archive = await openArchive(store).finally(vi.unstubAllEnvs);
  onTestFinished(archive.close);
  await archive.import(folder, { textFiles: true, jobs: 1, alreadyPublic: true });
  return { archive, store };
}

/** Each edit takes a number with which it chooses its subject. */
function editsOf(archive: Archive): Record<string, (at: number) => Promise<unknown>> {
  const pick = async (at: number, sql: string): Promise<string> => {
    const rows = await archive.query(`${sql} ORDER BY 1`);
    return String(rows[at % rows.length]?.id);
  };
  const body = (at: number) => pick(at, 'SELECT id FROM bodies');
  const meeting = (at: number) => pick(at, "SELECT id FROM documents WHERE kind = 'minutes'");
  const paper = () => pick(0, "SELECT id FROM documents WHERE name LIKE 'Appendix%'");
  const supply = async (at: number, set: Record<string, string>) => archive.metadata({ id: await meeting(at), set });
  return {
    rename: async (at) => archive.editBodies({ action: 'rename', targets: [await body(at)], name: `Panel ${at}` }),
    merge: async (at) => archive.editBodies({ action: 'merge', targets: [await body(at), await body(at + 1)] }),
    link: async (at) => archive.editPapers({ action: 'link', paper: await paper(), target: await meeting(at) }),
    mask: async () => ((await archive.masks()).length > 0 ? archive.removeMask : archive.addMask)('Alma Quill'),
    remove: async (at) => archive.remove(await meeting(at)),
    date: (at) => supply(at, { date: `2023-0${1 + (at % 9)}-15` }),
    kind: (at) => supply(at, { 'document kind': 'other' }),
    decisionKind: async (at) =>
      archive.correct(await meeting(at), [{ op: 'set', fact: 'i2.d1', values: { kind: 'procedure' } }]),
  };
}

export function followingTests(engine: Engine, url: () => string): void {
  it('equals a reset index after each of a seeded sequence of edits', { timeout: 300_000 }, async () => {
    const { archive } = await filledArchive();
    const edits = editsOf(archive);
    const names = [...Object.keys(edits), 'rename', 'link', 'mask', 'remove'];
    const steps = fc.tuple(
      fc.shuffledSubarray(names, { minLength: names.length }),
      fc.array(fc.nat(99), { minLength: names.length }),
    );
    const [[order = [], numbers = []] = []] = await fc.sample(steps, {
      seed: Number(process.env.FUZZ_SEED ?? 1),
      numRuns: 1,
    });
    const audiences = { 'follows-items': {}, 'follows-passages': { passages: true, all: true } };
    const push = (index: string, more: object) => archive.push({ to: engine, url: url(), index, ...more });
    for (const [index, options] of Object.entries(audiences)) await push(index, options);
    for (const [step, name] of order.entries()) {
      await edits[name]?.(numbers[step] ?? 0);
      for (const [index, options] of Object.entries(audiences)) {
        await push(index, options);
        await push(`${index}-reset`, { ...options, reset: true });
        const expected = await indexContent(engine, url(), `${index}-reset`);
        expect(Object.keys(expected).length).toBeGreaterThan(5);
        expect(await indexContent(engine, url(), index), `${index} after ${order.slice(0, step + 1)}`).toEqual(
          expected,
        );
      }
    }
  });

  it('sends only what an edit reaches, keeps masked names out, and says what it lacks', async () => {
    const { archive, store } = await filledArchive();
    const push = () => archive.push({ to: engine, url: url(), index: 'names' });
    const sent = async (file: string) =>
      Object.values<Record<string, unknown>>(await indexContent(engine, url(), 'names')).find(
        (one) => one.file === file,
      );
    const run = (...args: string[]) => minutebook([...args, '--store', store], store, searchEnvironment);
    const idOf = async (name: string) =>
      String((await archive.query(`SELECT id FROM documents WHERE name LIKE '${name}%'`))[0]?.id);
    await archive.editPapers({ action: 'link', paper: await idOf('Appendix'), target: await idOf('finance-2') });
    expect(await push()).toMatchObject({ documents: 8, withoutItems: 1 });
    const versions = [await sent('finance-1.txt'), await sent('finance-1-corrected.txt')];
    expect(versions.map((one) => one?.superseded).sort()).toEqual([false, undefined]);

    const { id = '' } = (await archive.bodies()).find(({ name }) => name.includes('Finance')) ?? {};
    await archive.editBodies({ action: 'rename', targets: [id], name: 'Alma Quill Committee' });
    expect(await push()).toMatchObject({ documents: 3, upserted: 6 });
    const renamed = { body: 'Finance Committee', bodyName: 'Alma Quill Committee', dateNumber: 20240305 };
    for (const file of ['finance-2.txt', 'Appendix A - Survey of the pavilion.txt'])
      expect(await sent(file)).toMatchObject({ ...renamed, organizationName: 'Eldermoor Parish Council' });
    expect(await push()).toMatchObject({ documents: 0, upserted: 0 });

    await archive.correct(await idOf('leisure-1'), [{ op: 'set', fact: 'i2.d1', values: { kind: 'step' } }]);
    expect(await push()).toMatchObject({ documents: 1 });
    expect(JSON.stringify(await indexContent(engine, url(), 'names'))).toContain('"decisionKinds":["step"]');

    expect((await run('masks', 'add', 'Alma Quill')).stdout).toContain('until you run publish, push or export again');
    expect((await push()).undecided).toHaveLength(1);
    expect(JSON.stringify(await indexContent(engine, url(), 'names'))).not.toMatch(/alma/i);
    const { stdout, stderr } = await run('push', '--to', engine, '--url', url(), '--index', 'names');
    expect(stdout).toMatch(/no changes.*lacks 1 document with no items.*--passages/);
    expect(stderr).toContain('1 document with words that may be a masked name');
  });
}
