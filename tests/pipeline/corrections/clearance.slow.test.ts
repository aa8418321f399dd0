// A clearance covers the words that were public when it was given, and unchecked pages wait for their release.
import { describe, expect, it } from 'vitest';
import { disclosureOf } from '#assist/reading/disclosure.ts';
import { carriedPrefix } from '#extractors/annotators/corrections/log.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment } from '#extractors/outline/segment.ts';
import { asAnswered } from '#extractors/privacy/closures/unchecked.ts';
import { seenInOtherFile, seenPages } from '#extractors/privacy/publication/seen-words.ts';
import { addedWords, wordsIn } from '#extractors/text/word-changes.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type Change, correction, correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const pages = [
  [
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
    '!1. Repair of the footpath',
    'A resident had written about the footpath.',
    'The joiner asks for 400 pounds.',
    'Resolved that the footpath be repaired.',
  ],
  ['!2. Village pond', 'Dexter Oakes says that the pond is full of weed.', 'Resolved that the pond be dredged.'],
  [
    '!3. Street lamps',
    'Resolved that two lamps be bought.',
    '!4. Salary of the clerk',
    'This item was taken in closed session.',
    'The salary rises to 900 pounds.',
  ],
];

interface Reading {
  readonly replace?: readonly [string, string];
  readonly unchecked?: number;
}

async function openMeeting(initial: Reading = {}) {
  const inputs: DocumentInput[] = [];
  const read = async ({ replace = ['', ''], unchecked }: Reading = initial) => {
    const typeset = documentOf(...pages.map((lines) => lines.flatMap((line) => [line.replace(...replace), ''])));
    const marked = typeset.pages.map((page) =>
      page.number === unchecked ? { ...page, unchecked: 'ocr-off' as const } : page,
    );
    const document = { ...typeset, pages: marked };
    const { text, ...extracted } = await extractPages(document, undefined, undefined, undefined, inputs);
    const record = minutesRecord.parse(extracted.record);
    const view = publicView(record, text);
    const newText = record.review?.newText?.map(({ start, end }) => text.slice(start, end));
    return { record, text, layout: layOut(document), view, json: JSON.stringify(view.record), newText };
  };
  let current = await read();
  const append = async (changes: Change[]) => {
    const data = correction.parse({ formatVersion: correctionVersion, author: 'Zelda', time: '', changes });
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    current = await read();
    return current;
  };
  return {
    before: current,
    read,
    correct: (...edits: Edit[]) => append(anchorEdits(current, edits, null)),
    undo: (number: number) => append([{ op: 'undo', number }]),
  };
}

describe('added words', () => {
  it.each([
    ['the foot path is long', 'The footpath is long.', []],
    ['B e s l u t n i n g om bænken', 'om bænken Beslutning', []],
    ['forslag for slaget', 'for slag for slaget', []],
    ['one two three', 'three one', []],
    ['the planning committee', 'the Ann committee', ['ann']],
    ['Moller paid 400', 'Møller paid 4000', ['møller', '4000']],
    ['Ann Ely and Annely', 'Ann Ely and Annely, Annely', ['annely']],
  ])('from "%s" to "%s" are %j', (before, now, added) => {
    const keys = wordsIn(before).map(({ key }) => key);
    expect(addedWords(keys, wordsIn(now)).map(({ key }) => key)).toEqual(added);
  });
});

describe.each(['clear', 'review'] as const)('a clearance by %s', (op) => {
  it('lapses when a word is added or changed, and names it', async () => {
    const { correct, read } = await openMeeting();
    await correct(op === 'review' ? { op, clear: true } : { op });
    for (const [from, to, added] of [
      ['A resident', 'A resident, Edith Pryor,', 'Edith Pryor'],
      ['400', '4000', '4000'],
      // Each is public in another place.
      ['A resident', 'Bruno Marlow', 'Bruno Marlow'],
      ['A resident', 'Dexter Oakes', 'Dexter Oakes'],
    ] as const) {
      const { record, newText, text } = await read({ replace: [from, to] });
      expect([isCleared(record), newText]).toEqual([false, [added]]);
      expect(record.review?.newText?.[0]?.start).toBeGreaterThan(text.indexOf('Repair'));
    }
    expect(isCleared((await read()).record)).toBe(true);
  });

  it('outlasts other spacing, order and closed words, and the loss of words', async () => {
    const { correct, read } = await openMeeting();
    await correct(op === 'review' ? { op, clear: true } : { op });
    for (const replace of [
      ['about the footpath', 'about the foot path'],
      ['joiner asks', 'joinerasks'],
      ['The joiner asks for 400 pounds.', 'For 400 pounds the joiner asks.'],
      ['Dexter Oakes says that', ''],
      ['900', '950'],
    ] as const)
      expect([replace, isCleared((await read({ replace })).record)]).toEqual([replace, true]);
  });

  it('lapses when a mask is removed', async () => {
    const { correct, undo } = await openMeeting();
    await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
    await correct(op === 'review' ? { op, clear: true } : { op });
    expect((await undo(1)).newText).toEqual(['Dexter Oakes']);
  });

  it('lapses when an identity number loses its label', async () => {
    const { correct, read } = await openMeeting({ replace: ['A resident', 'SSN 777 77 7777'] });
    await correct(op === 'review' ? { op, clear: true } : { op });
    expect((await read({ replace: ['A resident', '777 77 7777'] })).newText).toEqual(['777 77 7777']);
  });

  it('covers an item that a reviewer opens only with the words that it had', async () => {
    const { correct, read } = await openMeeting();
    await correct(op === 'review' ? { op, clear: true } : { op });
    expect(isCleared((await correct({ op: 'open', fact: 'i4' })).record)).toBe(true);
    expect((await read({ replace: ['900', '950'] })).newText).toEqual(['950']);
  });
});

describe('a clearance under a new layout', () => {
  const head = [...(pages[0] ?? []).slice(0, 4).flatMap((line) => [line, ''])];
  /** Approves the first document, and gives the words of the second that this does not cover. */
  async function newWords(before: string[][], after: string[][]) {
    const first = documentOf(...before);
    const changes = anchorEdits({ ...(await extractPages(first)), layout: layOut(first) }, [{ op: 'clear' }], null);
    const data = correction.parse({ formatVersion: correctionVersion, author: 'Zelda', time: '', changes });
    const inputs: DocumentInput[] = [{ number: 1, kind: 'correction', at: null, data }];
    const { record, text } = await extractPages(documentOf(...after), undefined, undefined, undefined, inputs);
    const added = record.review?.newText?.map(({ start, end }) => text.slice(start, end)) ?? [];
    expect(isCleared(record)).toBe(added.length === 0);
    return added;
  }
  const left = ['The joiner has sent an esti-', 'mate for the gate and the bench.'];
  const right = ['members thought that too dear', 'and asked for another one.'];
  const byRows = [[...head, left[0] ?? '', right[0] ?? '', left[1] ?? '', right[1] ?? '']];
  const byColumns = [[...head, ...left, ...right]];

  it('outlasts another order of the lines, which joins other halves of words', async () => {
    expect([await newWords(byRows, byColumns), await newWords(byColumns, byRows)]).toEqual([[], []]);
  });

  it('still lapses for a broken word that is new', async () => {
    const named = [[...head, ...left, ...right, 'So said Edith Pen-', 'hallow of the mill.']];
    expect((await newWords(byRows, named)).join(' ')).toBe('So said Edith Pen- hallow of the mill');
  });

  it('outlasts the loss of a footer between the halves of a word', async () => {
    const long = 'The joiner has been to see the gate and the bench by the pond, and has sent an esti-';
    const [first, second] = [[...head, long], ['mate for the repair of both of them.']];
    expect(await newWords([[...first, 'printed by the clerk'], second], [first, second])).toEqual([]);
  });

  it('outlasts a page header that is no longer taken for text of a closed item', async () => {
    const header = ['Hollowbrook minute book', ''];
    const closed = ['!2. Salary of the clerk', '', 'This item was taken in closed session.', ''];
    const texts = [['The gate is broken.'], ['The bench is too.', '', ...closed], ['The salary rises to 900 pounds.']];
    const withHeader = (place: (text: string[]) => string[]) =>
      texts.map((text, at) => (at === 0 ? [...header, ...head, ...text] : place(text)));
    const [inText, onTop] = [(text: string[]) => [...text, '', ...header], (text: string[]) => [...header, ...text]];
    expect(
      await newWords(
        withHeader((text) => [...inText(text), text.join(' ')]),
        withHeader(onTop),
      ),
    ).toEqual([]);
  });
});

describe('an approval of an earlier version', () => {
  const head = (pages[0] ?? []).slice(0, 4);
  const text = ['The field should not be sold.', 'The barn should be let for 5.00 a week.', 'Carried by 4 to 3.'];
  const spaced = (all: string[][]) => documentOf(...all.map((lines) => lines.flatMap((line) => [line, ''])));
  async function isCarriedOver(before: string[][], after: string[][], ...edits: Edit[]) {
    const [first, second] = [spaced(before), spaced(after)];
    const seen = seenInOtherFile(seenPages((await extractPages(first)).record, layOut(first)));
    const inherited = { document: 'a'.repeat(64), key: `${carriedPrefix}approval` };
    const own = anchorEdits({ ...(await extractPages(second)), layout: layOut(second) }, edits, null);
    const inputs = [{ inherited, changes: [{ op: 'clear', from: startOfFile, to: null, seen }] }, { changes: own }]
      .filter(({ changes }) => changes.length > 0)
      .map((each, at): DocumentInput => {
        const data = correction.parse({ formatVersion: correctionVersion, author: 'Zelda', time: '', ...each });
        return { number: at + 1, kind: 'correction', at: null, data };
      });
    return isCleared((await extractPages(second, undefined, undefined, undefined, inputs)).record);
  }

  it.each([
    ['loses a word', 'not be', 'be', false],
    ['loses its last line', '|Carried by 4 to 3.', '', false],
    ['moves a word', 'not be sold.|The barn should', 'be sold.|The barn should not', false],
    ['swaps two figures', '4 to 3', '3 to 4', false],
    ['joins two figures', '5.00', '500', false],
    ['has other spacing, case and punctuation', 'sold.|The barn', 'sold; the BARN', true],
    ['spaces its letters', 'field', 'f i e l d', true],
  ])('when a version %s', async (_, from, to, holds) => {
    const revised = text.join('|').replace(from, to).split('|');
    expect(await isCarriedOver([[...head, ...text]], [[...head, ...revised]])).toBe(holds);
  });

  it('holds when a person hides more', async () => {
    for (const edit of [
      { op: 'mask', selection: { quote: 'Dexter Oakes' } },
      { op: 'close', fact: 'i2' },
    ] as const)
      expect(await isCarriedOver(pages, pages, edit)).toBe(true);
  });

  it('holds when the pages break elsewhere', async () => {
    const body = pages.flat().slice(0, -3);
    const paged = (...breaks: number[]) =>
      [0, ...breaks].map((from, at) => ['Hollowbrook minute book', ...body.slice(from, breaks[at])]);
    expect(await isCarriedOver(paged(5, 8, 10), paged(6, 9))).toBe(true);
  });
});

describe('a garbled page', () => {
  const replace = ['full of weed', 'full of w\ufffded'] as const;

  it('is withheld under a mask, until it is released', async () => {
    const { before, correct } = await openMeeting({ replace });
    expect(before.json).toContain('Dexter');
    const { view } = await correct({ op: 'mask', selection: { quote: 'joiner' } });
    expect(view.withheld[0]).toMatchObject({ id: 'i2', uncheckedPages: [2] });
    expect((await correct({ op: 'release', page: 2 })).json).toContain('Dexter');
  });

  it('is withheld if its file goes by its wording, until it is released', async () => {
    const { before, correct } = await openMeeting({ replace });
    const shown = ({ record, text }: typeof before, answer: PublicationAnswer) =>
      JSON.stringify(publicView(asAnswered(record, answer), text).record).includes('Dexter');
    expect([shown(before, 'by-wording'), shown(before, 'needs-approval')]).toEqual([false, true]);
    expect(shown(await correct({ op: 'release', page: 2 }), 'by-wording')).toBe(true);
  });
});

describe('an unchecked page', () => {
  it('is withheld from the public and from a model, and the other pages are not', async () => {
    const { record, view, json, text, layout } = (await openMeeting({ unchecked: 2 })).before;
    expect(view.record?.items.map(({ number }) => number)).toEqual(['1', '3']);
    expect(view.withheld[0]).toMatchObject({ id: 'i2', reason: 'possibly-closed', uncheckedPages: [2] });
    expect([/Dexter|pond/u.test(json), publicDocumentOf(record, view, text)?.text]).toEqual([false, null]);
    const at = text.indexOf('Dexter');
    const { isWithheld } = disclosureOf(record, segment(prepareText(layout)), { sendConfidential: false });
    expect(
      layout.blocks.filter(({ start, end }) => start <= at && at < end).map((block) => isWithheld(block, 2)),
    ).toEqual([true]);
  });

  it('withholds the document if it has the header', async () => {
    const { view } = (await openMeeting({ unchecked: 1 })).before;
    expect(view).toMatchObject({ record: null, withheld: [{ type: 'document', uncheckedPages: [1] }] });
  });

  it('becomes public by its release alone, which needs a new clearance', async () => {
    const { before, correct, undo } = await openMeeting({ unchecked: 2 });
    const index = before.record.issues.findIndex(({ path }) => path === '/extraction/pages/1/unchecked');
    expect(() => correct({ op: 'dismiss', issue: `/issues/${index}` })).toThrow('release it');
    expect(() => correct({ op: 'release', page: 1 })).toThrow('These pages are: 2.');
    for (const edit of [{ op: 'open', fact: 'i2' }, { op: 'review', clear: true }, { op: 'clear' }] as const)
      expect((await correct(edit)).json).not.toContain('Dexter');
    const { record, json, newText } = await correct({ op: 'release', page: 2 });
    expect([json.includes('Dexter'), isCleared(record), newText?.[0]]).toEqual([true, false, '2. Village pond']);
    expect(record.issues[index]).toMatchObject({ code: 'HIDDEN_TEXT', severity: 'info' });
    expect((await undo(4)).json).not.toContain('Dexter');
  });
});
