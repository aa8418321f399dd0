// Under which organization and bodies a site lists its meetings.
import { afterAll, expect, it } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { saveDefaults } from '#operations/defaults.ts';
import { person } from '#tests/catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, everyText, meeting, publish, put, read, review, storeWith } from './publishing.ts';

afterAll(removeFolders);

it('lists a joint meeting under each of its bodies', async () => {
  const joint = meeting('sluse', { body: 'Byrådet og Havneudvalget', date: '2024-05-06' });
  const out = emptyFolder();
  await publish(
    await storeWith(meeting('vej'), meeting('kaj', { body: 'Havneudvalget', date: '2024-04-08' }), joint),
    out,
  );
  for (const [key, name] of [
    ['byraadet', 'Byrådet'],
    ['havneudvalget', 'Havneudvalget'],
  ]) {
    const page = read(out, paths.body(`klithede-kommune--${key}`));
    expect(page).toContain(paths.meeting(joint.id));
    expect(page).toContain(`<h1 lang="da">${name}</h1>`);
  }
  expect(read(out, paths.meeting(joint.id))).toContain('Byrådet, Havneudvalget');
  expect(brokenLinks(out)).toEqual([]);
});

it('shows the names that were confirmed for a meeting that is not published', async () => {
  const attendance = ['Anna Holm', 'Bo Lind', 'Carl Dam'].map((name, at) => person(at + 1, name));
  const said = { organization: null, body: null, attendance };
  const store = await storeWith(meeting('tag', { ...said, more: { review: review({ clearance: undefined }) } }));
  await saveDefaults(store, { organization: 'Elmeparken', body: 'Bestyrelsen' }, {});
  put(store, meeting('hegn', { ...said, date: '2024-04-08' }));
  const out = emptyFolder();
  await publish(store, out);
  expect(read(out, paths.home)).toMatch(/Elmeparken.*Bestyrelsen/s);
  expect(everyText(out)).not.toContain('Om tag');
});
