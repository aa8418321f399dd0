// The sheet of sources, silence, and one request at a time for each host.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { isSilent } from '#operations/updates/silence.ts';
import { readSourceSheet } from '#operations/updates/source-sheet.ts';
import { bytesOf } from '#sources/web/body.ts';
import { WebClient } from '#sources/web/client.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { clerkIn } from './clerk.ts';

const place = 'https://example.org/a';

it.each([
  Buffer.from(`address,organization,answer\n${place},Ærø,yes\n`),
  Buffer.from(`\uFEFFKommuner 2025;;\r\n;;\r\nSvar;Kommune;Webadresse\r\nyes; Ærø ;${place}\r\n;;\r\n`),
  Buffer.from(`URL\tOrganisation\tAnswer (yes/no)\n${place}\tÆrø\tyes`, 'latin1'),
  Buffer.from(`\uFEFFAddress\tMunicipality\tAnswer\r\n${place}\tÆrø\tyes\r\n`, 'utf16le'),
])('reads a sheet as it is saved (%#)', async (bytes) => {
  const { rows } = await readSourceSheet(bytes, 'list.csv');
  expect(rows.map(({ cells }) => cells)).toEqual([{ place, organization: 'Ærø', answer: 'yes' }]);
});

it('adds all rows or none, and keeps what a later sheet leaves empty', async () => {
  const { at, run, must } = clerkIn();
  const add = (...lines: string[]) => {
    fs.writeFileSync(at('list.csv'), lines.join('\n'));
    return run('sources', 'add', 'list.csv');
  };
  const wrong = await add('address,answer', `${place},no`, `${place}2,maybe`, 'example.org,no', `${place},yes`);
  expect(wrong).toMatchObject({ code: 1, stderr: expect.stringMatching(/row\s3.*row\s4.*row\s5.*No source was/s) });
  expect(fs.existsSync(at('minutes-store'))).toBe(false);
  expect((await add(place)).stderr).toContain('"address"');
  const added = await add('address,kommune,svar,fra,note', `${place},Oakby,Kræver frigivelse,2020,x`);
  expect(added).toMatchObject({ code: 0, stderr: expect.stringContaining('not used: note') });
  await add('address', place, `${place}2`);
  const { places } = JSON.parse(await must('sources', '--json'));
  expect(places).toMatchObject([
    { place, answer: 'needs-approval', options: { organization: 'Oakby', from: '2020-01-01' }, latestMeeting: null },
    { place: `${place}2` },
  ]);
});

it.each([
  ['monthly, after a summer', 'address', ['2025-04-10', '2025-05-10', '2025-06-10'], '2025-09-01', false],
  ['monthly, after half a year', 'address', ['2025-04-10', '2025-05-10', '2025-06-10'], '2025-12-10', true],
  ['yearly', 'address', ['2023-03-01', '2024-03-01'], '2025-09-01', false],
  ['long dead', 'address', ['2019-03-01'], '2025-09-01', true],
  ['historical', 'folder', ['1950-03-01', '1950-04-01'], '2025-09-01', false],
  ['a desk that is no longer filled', 'folder', ['2024-11-01', '2024-12-01'], '2025-09-01', true],
  ['empty', 'address', [], '2025-09-01', false],
] as const)('judges the silence of a source that is %s', (_, kind, days, today, expected) => {
  expect(isSilent({ kind, added: '2025-01-01T00:00:00Z' }, days, Date.parse(today))).toBe(expected);
});

it('makes one request at a time to a host that several sources share, also after a failure', async () => {
  const site = await startCouncilSite();
  let [open, most] = [0, 0];
  site.route('/file', (_, response) => {
    most = Math.max(most, ++open);
    response.write('first half');
    setTimeout(() => response.end(String(open--)), 30);
  });
  const [missing, file] = [new URL('/missing', site.origin), new URL('/file', site.origin)];
  const clients = [1, 2, 3].map(
    () => new WebClient({ allowPrivateAddresses: true, signal: new AbortController().signal }),
  );
  await Promise.all(
    clients.map(async (client) => {
      await client.startAt([file]);
      await bytesOf(await client.request(file), 100);
      await expect(client.request(missing)).rejects.toMatchObject({ code: 'not_found' });
    }),
  );
  await Promise.all(clients.map((client) => client.close()));
  expect(most).toBe(1);
});
