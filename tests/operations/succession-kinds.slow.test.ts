// The kind that a person has given a file does not hide that its next version replaces it.
import { expect, it } from 'vitest';
import { openOffice } from './revisions.ts';

const countedKinds = 'SELECT d.kind FROM documents d JOIN meetings m USING (id) WHERE m.preferred';

it('replaces a file whose kind a person has corrected, and keeps that kind', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  await office.archive.metadata({ id: old, set: { documentKind: 'other' } });
  await office.save('a.pdf', { resident: 'A resident' });
  expect((await office.import()).replacements).toMatchObject([{ replaces: [old] }]);
  expect(await office.values(countedKinds)).toEqual(['other']);
  expect(await office.published()).not.toContain('Quill');
});

it('takes minutes for no new version of their agenda', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  await office.archive.metadata({ id: old, set: { documentKind: 'agenda' } });
  await office.save('a.pdf', { remark: 'Birds nest there.' });
  await office.import();
  expect(await office.values(countedKinds)).toEqual(['minutes']);
});
