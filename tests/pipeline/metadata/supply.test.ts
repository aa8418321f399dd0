import { describe, expect, it } from 'vitest';
import { withMetadata } from '#extractors/annotators/metadata/apply.ts';
import { metadataIn, noMetadata, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { MetadataOptions } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import { supplyAtIntake } from '#pipeline/stages/edits/metadata/supply.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import { minutesLines } from '#tests/apps/command.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { sha256 } from '../samples.ts';

const sheet = (text: string) => ({ metadata: { name: 'list', open: () => [Buffer.from(text)] } });

/** `copy/NAME` has the same bytes as `NAME`. */
async function supply(options: MetadataOptions, paths: string[], store = openMemoryStore()) {
  const files = paths.map((relative) => ({ path: `/srv/in/${relative}`, relative }));
  const idOf = (relative: string) => sha256(relative.replace('copy/', ''));
  const aid = await openFindingAid(options);
  aid?.match(files);
  const appended = await Array.fromAsync(files, (file) => supplyAtIntake(store, aid, file, idOf(file.relative)));
  const values = await Array.fromAsync(paths, async (path) =>
    suppliedBy(metadataIn(await readInputs(store, idOf(path)))),
  );
  return { store, appended, values, warnings: aid?.report().warnings.join('\n') };
}

const two = ['2019.zip/referat.pdf', '2020/referat.pdf'];
const closed = { access: 'closed', restricted: true };

it.each(['2019/referat.pdf', '.\\2019\\REFERAT.PDF', 'in/2019.zip/referat', 'D:\\Arkiv\\2019\\referat.pdf'])(
  'matches %s to one file',
  async (path) => {
    const { values, warnings } = await supply(sheet(`file,body\n${path},A`), two);
    expect([values, warnings]).toEqual([[{ body: 'A' }, {}], '']);
  },
);

it('applies only the restriction of an ambiguous row, and names unmatched rows', async () => {
  const { values, warnings } = await supply(sheet('file,body,access\nreferat.pdf,A,closed\n2021/referat.pdf,B'), two);
  expect(values).toEqual([closed, closed]);
  expect(warnings).toMatch(/row 2.*matches 2 files.*\n.*row 3.*matches no file/);
});

it('drops what two rows for a file disagree on, except a restriction', async () => {
  const { values } = await supply(sheet('file,body,date,access\na,A,2019,open\na,A,2020,closed'), ['a']);
  expect(values).toEqual([{ body: 'A', ...closed }]);
});

it.each([
  [
    '{organization}/{body}/{year}/*',
    'Egeby/Råd/2019.zip/2019/a.pdf',
    { organization: 'Egeby', body: 'Råd', date: '2019' },
  ],
  ['{date}-{udvalg}.pdf', '2019-05-14-Plan-udvalg.PDF', { date: '2019-05-14', body: 'Plan-udvalg' }],
  ['**/{Box}/{year}-{month}/**', '2019-05/x/a.pdf', { date: '2019-05', extra: { Box: 'in' } }],
  ['{body}/*', 'Råd/bilag/a.pdf', {}],
  [`${'*a'.repeat(40)}{year}`, 'a'.repeat(200), {}],
])('reads the pattern %s', async (pathPattern, path, expected) => {
  expect((await supply({ pathPattern }, [path])).values).toEqual([expected]);
});

it.each(['*/*', '{body}/{year'])('rejects the pattern %s', async (pathPattern) => {
  await expect(openFindingAid({ pathPattern })).rejects.toMatchObject({ code: 'bad_args' });
});

it('appends nothing on a repeat, even if identical files have different rows', async () => {
  const options = sheet('file,body,access\na,A,open\ncopy/a,B,closed');
  const { store, values } = await supply(options, ['a', 'copy/a']);
  expect(values[0]).toEqual({ body: 'A', ...closed });
  expect(await supply(options, ['a', 'copy/a'], store)).toMatchObject({ values, appended: [false, false] });
});

it('lets a later pattern restrict a file, but not replace values of a sheet', async () => {
  const { store } = await supply(sheet('file,body,access\na,A,open'), ['B/closed/a']);
  expect((await supply({ pathPattern: '{body}/{access}/*' }, ['B/closed/a'], store)).values).toEqual([
    { body: 'A', ...closed },
  ]);
});

it('replaces an ambiguous date once the order is given', async () => {
  const options = sheet('file,date\na,03/04/2019');
  const { store } = await supply(options, ['a']);
  expect((await supply({ ...options, dateOrder: 'dmy' }, ['a'], store)).values).toEqual([{ date: '2019-04-03' }]);
});

describe('a record', () => {
  const pages = documentOf(minutesLines(1));
  const inputs = (values: Supplied) => [
    { number: 1, kind: 'metadata' as const, at: null, data: { ...noMetadata, values } },
  ];
  const recordWith = async (values: Supplied) =>
    (await extractPages(pages, undefined, undefined, undefined, inputs(values))).record;

  it.each([
    [{ date: '2024-03-02', body: 'PARISH_COUNCIL' }, { date: '2024-03-02', body: 'PARISH_COUNCIL' }, 0],
    [{ date: '2024-03-09' }, { date: '2024-03-09', confidence: { date: 1 } }, 1],
    [{ date: '2020/2024' }, { date: '2024-03-02' }, 0],
    [{ date: '2023' }, { date: '2024-03-02' }, 1],
    [{ body: 'Harbour Board' }, { body: 'Harbour Board' }, 1],
  ])('takes %j', async (supplied, meeting, mismatches) => {
    const record = await recordWith(supplied);
    expect(record).toMatchObject({ supplied, meeting });
    expect(record.issues.map(({ code }) => code).filter((code) => code.endsWith('MISMATCH'))).toEqual(
      Array(mismatches).fill('METADATA_MISMATCH'),
    );
  });

  it('keeps its own date in a volume', async () => {
    const range = { from: { page: 1, side: 0, y: 0 }, to: null };
    expect(
      assemble(withMetadata(assemble(await extractRuleFacts(pages)), inputs({ date: '2024-01-01' }), range)).meeting
        .date,
    ).toBe('2024-03-02');
  });

  it('is withheld if restricted, and never publishes free columns', async () => {
    expect(publicView(await recordWith(closed)).record).toBeNull();
    expect(publicView(await recordWith({ shelfMark: 'A', extra: { Note: 'x' } })).record?.supplied).toEqual({
      shelfMark: 'A',
    });
  });
});

it('reads the kind of a document, and keeps an unknown one as a free column', async () => {
  const { values } = await supply(sheet('fil;Dokumentart\na.pdf;Dagsorden\nb.pdf;Brev'), ['a.pdf', 'b.pdf']);
  expect(values).toEqual([{ documentKind: 'agenda' }, { extra: { Dokumentart: 'Brev' } }]);
});
