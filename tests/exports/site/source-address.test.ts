// A meeting links to the address that it came from, unless that gives something away.
import { afterAll, expect, it } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { deleteArchiveMask, markApplied, putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { decided, everyText, meeting, publish, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const from = (sourceUrl: string, month = 1, items = [decided(1, `Sag${month}`)]) =>
  meeting(`month ${month}`, { date: `${2000 + month}-03-04`, items, more: { supplied: { sourceUrl } } });
const linkIn = (out: string, { id }: { id: string }) =>
  /href="([^"]+)" rel="nofollow noreferrer">Kilde: example.org/.exec(read(out, paths.meeting(id)))?.[1];

it('links to a public address without its credentials, and gives no other in any file', async () => {
  const open = from('https://clerk:SECRET@example.org/a.pdf?id=7&token=SECRET');
  const others = [
    'file:///home/SECRET.pdf',
    'C:\\Minutes\\SECRET.pdf',
    'javascript:SECRET',
    'http://192.168.1.7/SECRET.pdf',
    'http://0x7f.1:8080/SECRET.pdf',
    'http://[fd00::1]/SECRET.pdf',
    'http://esdh/SECRET.pdf',
    'https://files.town.local./SECRET.pdf',
    'https://intranet.example.org/SECRET.pdf',
  ].map((address, at) => from(address, at + 2));
  const closed = from('https://example.org/SECRET.pdf', 20, [
    decided(1, 'Havn'),
    { ...decided(2, 'Salg'), public: false },
  ]);
  const out = emptyFolder();
  expect((await publish(await storeWith(open, closed, ...others), out)).published).toBe(11);
  expect(linkIn(out, open)).toBe('https://example.org/a.pdf?id=7');
  expect(read(out, paths.meeting(open.id, 'json'))).toContain('"sourceUrl":"https://example.org/a.pdf?id=7"');
  expect(everyText(out)).not.toContain('SECRET');
});

it('drops an address while a name is masked that only the address has', async () => {
  const names = ['klage-hester-quill.pdf', 'HesterQuill.pdf', 'vis?navn=Hester%20Quill', 'marts.pdf'];
  const records = names.map((name, at) => from(`https://example.org/${name}`, at + 1));
  const [store, out] = [await storeWith(...records), emptyFolder()];
  await publish(store, out);
  const before = hashesBelow(out);
  const mask = await putArchiveMask(store, 'Hester Quill', 'Clerk');
  await markApplied(store, mask);
  await publish(store, out);
  expect(records.flatMap((record) => linkIn(out, record) ?? [])).toEqual(['https://example.org/marts.pdf']);
  expect(everyText(out)).not.toMatch(/hester/i);
  await deleteArchiveMask(store, mask);
  await publish(store, out);
  expect(hashesBelow(out)).toEqual(before);
});
