// Corrections, a profile and a model's answer keep the items that only a table of contents names.
import { describe, expect, it } from 'vitest';
import { anchorOf } from '#extractors/annotations/anchor.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { published } from '../extractors/closures/published.ts';
import { printed } from '../facts/printed-pages.ts';

const cover = `REFERAT Havneudvalget d. 14-05-2031

Mødedato|@170 Onsdag d. 14. maj 2031 kl. 16:00

Mødested|@170 Mødelokale 2

Mødedeltagere|@170 Alma Quist, Bo Fink, Carl Rask`;

/** Without a word, the item has no page. */
type Entry = [row: string, word?: string | undefined, heading?: string];

const mole: Entry = ['Ny mole', 'molen'];
const news: Entry = ['Meddelelser'];
const crane: Entry = ['Kran', 'kranen'];
const ferry: Entry = ['Salg af færge', 'færgen'];
const all = ['Ny mole: molen', 'Meddelelser: ', 'Kran: kranen', 'Salg af færge: færgen', 'Eventuelt: '];

async function open(entries: Entry[] = [mole, news, crane, ferry, ['Eventuelt']]) {
  const rows = entries.map(([row], at) => {
    const page = 3 + entries.slice(0, at).filter(([, word]) => word).length;
    return `${row}${'.'.repeat(84 - row.length)}|@520 ${page}`;
  });
  const texts = entries.flatMap(([, word, heading]) =>
    word
      ? `${heading ? `#${heading}\n\n` : ''}Sagsfremstilling\nForvaltningen har gennemgået ${word} og fremlægger det nu.\n\nBeslutning\nGodkendt for ${word}.`
      : [],
  );
  const pages = printed([cover, ['Indholdsfortegnelse', ...rows].join('\n\n'), ...texts].join('\n---\n'));
  const [layout, inputs] = [layOut(pages), [] as DocumentInput[]];
  const state = { record: (await extractPages(pages)).record };
  const add = async (kind: 'correction' | 'model', data: object) => {
    inputs.push({ number: inputs.length + 1, kind, at: null, data });
    state.record = (await extractPages(pages, undefined, undefined, undefined, inputs)).record;
    return state.record;
  };
  const correct = (...edits: Edit[]) => {
    const changes = anchorEdits({ record: state.record, layout }, edits, null);
    return add('correction', {
      formatVersion: correctionVersion,
      author: 'Zelda',
      time: '2031-06-01T10:00:00Z',
      changes,
    });
  };
  const shown = () => publicView(state.record, layout.text).record?.items.map(({ title }) => title) ?? [];
  return { pages, layout, state, add, correct, shown };
}

const summary = ({ items }: MinutesRecord) =>
  items.map(
    ({ title, decisions }) => `${title}: ${decisions.map(({ text }) => text.match(/(\S+)\.$/u)?.[1]).join(' ')}`,
  );

describe('a correction', () => {
  it.each<[string, Edit[], string[]]>([
    ['a review', [{ op: 'review' }], all],
    ['accept', ['i1', 'i2', 'i3', 'i5'].map((fact) => ({ op: 'accept', fact })), all],
    ['set', [{ op: 'set', fact: 'i3', values: { title: 'Ny kran' } }], all.with(2, 'Ny kran: kranen')],
    ['set without text', [{ op: 'set', fact: 'i2', values: { title: 'Nyt' } }], all.with(1, 'Nyt: ')],
    ['delete without text', ['i2', 'i5'].map((fact) => ({ op: 'delete', fact })), all.toSpliced(4, 1).toSpliced(1, 1)],
    ['delete', [{ op: 'delete', fact: 'i4' }], all.toSpliced(2, 2, 'Kran: kranen færgen')],
    ['merge', [{ op: 'merge', fact: 'i4' }], all.toSpliced(2, 2, 'Kran: kranen færgen')],
    ['merge without text', [{ op: 'merge', fact: 'i2' }], all.toSpliced(1, 1)],
    ['merge into an entry without text', [{ op: 'merge', fact: 'i3' }], all.toSpliced(1, 2, 'Meddelelser: kranen')],
  ])('keeps the outline: %s', async (_, edits, expected) => {
    const { correct } = await open();
    expect(summary(await correct(...edits))).toEqual(expected);
    const reviewed = await correct({ op: 'review' });
    expect([summary(reviewed), reviewed.review]).toMatchObject([expected, { status: 'reviewed', unanchored: [] }]);
    for (const { pageStart, decisions } of reviewed.items) expect(pageStart).toBe(decisions[0]?.evidence[0]?.page ?? 2);
  });

  it.each(['i2', 'i3', 'i5'])('closes and opens only %s', async (fact) => {
    const { correct, shown, state } = await open();
    const titles = shown();
    await correct({ op: 'close', fact });
    await correct({ op: 'review' });
    expect(state.record.items.flatMap((item) => (item.public === false ? item.id : []))).toEqual([fact]);
    expect(shown()).toEqual(titles.toSpliced(Number(fact[1]) - 1, 1));
    await correct({ op: 'open', fact });
    expect(shown()).toEqual(titles);
  });

  it('opens an entry without text that the contents close, and no other correction does', async () => {
    const { correct, shown } = await open([mole, ['Lukket: Zebra'], crane]);
    await correct({ op: 'set', fact: 'i2', values: { title: 'Zebra' } });
    expect(shown()).toEqual(['Ny mole', 'Kran']);
    await correct({ op: 'open', fact: 'i2' });
    expect(shown()).toEqual(['Ny mole', 'Zebra', 'Kran']);
  });

  it('keeps a fact with its item if it is printed in another', async () => {
    const { correct, state } = await open([mole, crane, ferry]);
    state.record = structuredClone(state.record);
    state.record.items[1]?.decisions.push(...(state.record.items[2]?.decisions.splice(0) ?? []));
    expect(summary(await correct({ op: 'review' }))).toEqual([
      'Ny mole: molen',
      'Kran: kranen færgen',
      'Salg af færge: ',
    ]);
  });
});

it('a profile keeps them', async () => {
  const { pages } = await open();
  const profile = {
    formatVersion: '1.0.0' as const,
    name: 'test',
    headings: ['Kran'],
    labels: { decision: ['Afgørelse'] },
  };
  const { record } = await extractPages(pages, undefined, undefined, { profiles: [profile], force: true });
  expect([record.extraction.profile?.name, summary(record)]).toEqual(['test', all]);
});

it.each([false, true])("a model's answer that points at the contents keeps them (closed: %s)", async (closes) => {
  const { layout, add, shown } = await open();
  const at = (words: string) =>
    `${layout.blocks.findIndex(({ start, end }) => layout.text.slice(start, end).includes(words)) + 1}|${words}`;
  const items = [mole, news, crane, ferry].map(([title, word]) => ({
    ...{ title: at(title), number: null, level: 1, votes: [], attachments: [] },
    decisions: word ? [{ text: [at(`Godkendt for ${word}.`)], outcome: 'adopted' }] : [],
    closed: closes && title === 'Kran' ? at(title) : null,
  }));
  const meeting = {
    organization: null,
    body: null,
    number: null,
    date: null,
    startTime: null,
    endTime: null,
    location: null,
  };
  const attendance = [{ status: 'present', role: 'member', names: ['Alma Quist', 'Bo Fink', 'Carl Rask'].map(at) }];
  const answer = { meeting, attendance, items, attachments: [] };
  const parts = [{ request: 'a', runs: [layout.blocks.map((block) => anchorOf(layout, block))], answer }];
  const asked = { formatVersion: 1, model: 'stand-in', promptVersion: 2, settings: '', text: '' };
  const record = await add('model', { ...asked, type: 'answer', parts });
  expect(record.issues.filter(({ code }) => /^MODEL_(?:REJECTED|STALE)/u.test(code))).toEqual([]);
  expect(summary(record)).toEqual(all);
  expect(shown()).toEqual(all.map((each) => each.split(':')[0]).filter((title) => !closes || title !== 'Kran'));
});

describe('a closure holds', () => {
  it.each(['Strictly confidential', 'Ikke offentligt', 'Lukket'])('below the listed divider "%s"', async (divider) => {
    const numbered = ([title, word]: Entry, number: number): Entry => [
      `${number}. ${title}`,
      word,
      `${number}. ${title}`,
    ];
    const entries = [numbered(mole, 5), numbered(['Takster', 'taksterne'], 6), [divider] as Entry];
    const { shown } = await open([...entries, numbered(crane, 7), numbered(ferry, 8)]);
    expect(shown()).toEqual(['Ny mole', 'Takster']);
  });

  it('for one entry where only the pages print numbers', async () => {
    const { shown } = await open([
      ['Ny mole', 'molen', 'Punkt 1: Ny mole'],
      ['Lukket'],
      ['Kran', 'kranen', 'Punkt 3: Kran'],
    ]);
    expect(shown()).toEqual(['Ny mole', 'Kran']);
  });

  it.each([
    'Mødested: Lokale 2.14 (lukket møde)',
    'Sted: Rådhuset 14.05.2031 (lukket møde)',
    'Sted: Rådhuset (lukket møde 14.05.2031)',
    'Sted: Rådhuset (lukket møde i lokale 2.14)',
    'Sted: Rådhuset kl. 17.30 (lukket møde)',
  ])('in the venue "%s"', async (venue) => {
    const header = `!Referat af byrådets møde|Mødedato: 14. maj 2031 kl. 17.30|${venue}|Til stede: Ib Holm`;
    expect((await published('da', `${header}|1|Zebra.|2`)) ?? '').toBe('');
  });

  it('from a sentence that begins the closed part', async () => {
    const sentence = 'The Committee then took the second part of the agenda (closed session) at 8.15 pm.';
    expect(await published('en', `1|${sentence}|2|Zebra.|3`)).toMatch(/^1?$/u);
  });
});
