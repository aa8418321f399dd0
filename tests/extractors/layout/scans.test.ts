import { describe, expect, it } from 'vitest';
import type { PageModel } from '#schemas/pages.ts';
import { bodyOf, type Lines, layoutOf, pageOf } from './placed.ts';

const ocr = (page: PageModel): PageModel => ({
  ...page,
  textSource: 'ocr',
  ocrConfidence: 0.9,
  words: page.words.map((word) => ({ ...word, confidence: 0.9 })),
});

/** A library's layer: each word begins in its place, but has the width of a narrow font. */
const layer = (page: PageModel, size = 10): PageModel => ({
  ...page,
  images: [{ box: [0, 0, page.width, page.height], pixelWidth: 2480, pixelHeight: 3508 }],
  styles: page.styles.map((style) => ({ ...style, size })),
  words: page.words.map(({ box: [x, y, , height], ...word }) => ({
    ...word,
    hidden: 'invisible',
    box: [x, y, [...word.text].reduce((sum, letter) => sum + ('iltfrj.,'.includes(letter) ? 1.6 : 3.4), 0), height],
  })),
});

const scanOf = (lines: Lines, number = 1): PageModel => ocr(pageOf(lines, number));
const joined = (lines: readonly string[]): string => lines.join(' ').trim().replaceAll(/ +/gu, ' ');

const typescripts = {
  en: [
    '     The harbour master described the state of the pier.   Several',
    'members asked whether the repairs could wait until the',
    'Spring meeting.  After some discussion between Mrs.',
    'Farrow and the treasurer about their probable cost',
    'it was agreed that three builders should tender for them.',
  ],
  da: [
    '     Formanden redegjorde for skaderne paa broen.   Flere af',
    'medlemmerne spurgte, om arbejdet kunne vente til',
    'Sognefogdens tilbagekomst.  Efter nogen forhandling mellem',
    'kassereren og formanden om udgiftens omfang',
    'vedtoges det at indhente tilbud fra tre af byens smede.',
  ],
  de: [
    '     Der Vorsitzende berichtete über den Zustand der Brücke.   Die',
    'Mitglieder fragten, ob die Arbeiten bis zur nächsten',
    'Versammlung warten könnten.  Nach längerer Aussprache über',
    'die Kosten und die Dauer der Arbeiten',
    'wurde beschlossen, drei Angebote einzuholen.',
  ],
};

describe.each(Object.entries(typescripts))('a ragged typescript in %s', (_, lines) => {
  const twice = [...lines, '', ...lines];
  const paragraphs = [joined(lines), joined(lines)];

  it.each([4, 10, 26])('is prose in a layer of narrow words in size %d', (size) => {
    expect(bodyOf(layer(pageOf(twice), size))).toEqual(paragraphs);
  });

  it.each([18, 24, 30])('is prose with lines %d points apart, and paragraphs that only an indent marks', (spacing) => {
    const spaced = [...lines, ...lines].map((text, i) => ({ text, y: 200 + i * spacing }));
    expect(bodyOf(scanOf(spaced))).toEqual(paragraphs);
  });

  it('is prose whatever size, weight and indent OCR gives each line', () => {
    const page = scanOf(twice.map((text, i) => ({ text, x: 50 + (i % 2) * 4, bold: i % 3 === 1 })));
    const styles = page.styles.map((style, i) => ({ ...style, size: [10, 14, 8, 21][i % 4] ?? 10 }));
    expect(bodyOf({ ...page, styles })).toEqual(paragraphs);
  });

  it.each([1, 2, 3, 4])('goes on over a page break after line %d, below a misread page number', (at) => {
    const first = scanOf([...lines, '', ...lines.slice(0, at)]);
    const second = scanOf([{ text: '«Za', x: 200, y: 50 }, { text: '', y: 80 }, ...lines.slice(at), '', ...lines], 2);
    expect(bodyOf(first, second)).toEqual([...paragraphs, joined(lines)]);
  });
});

it('gives the words of a narrow layer the boxes of their ink', () => {
  const page = pageOf([...typescripts.en, ...typescripts.en]);
  const boxes = layoutOf(layer(page)).lines.flatMap(({ words }) => words.map(({ word }) => word.box));
  expect(boxes).toEqual(page.words.map(({ box }) => box));
});

it.each([ocr, layer])('keeps the columns of a table and the rows of a list', (read) => {
  const rest = [
    '',
    'Rent of the hall        120.00',
    'Postage                   8.50',
    'New keys for the shed    14.25',
  ];
  const names = ['Mr. A. B. Holm', 'Mrs. Edith van der Mellor', 'Mr. C. Farrow', 'Dr. Oskar Lind'];
  expect(bodyOf(read(pageOf([...typescripts.en, ...rest, '', ...names, '', ...typescripts.en]))).slice(1, -1)).toEqual([
    'Rent of the hall\t120.00',
    'Postage\t8.50',
    'New keys for the shed\t14.25',
    ...names,
  ]);
});

it('reads through a lost word and stretched spaces, and sets specks aside', () => {
  const lines = [
    'The treasurer reported that the roof of the hall had been',
    'repaired.       The bill          paid in May, and the two',
    'tenants      were      informed      by      letter     on',
    'the same day.',
  ];
  const specks = [
    { text: ';', x: 420, y: 252 },
    { text: 'i', x: 20, y: 258 },
  ];
  const { text, bodyEnd } = layoutOf(scanOf([...lines, ...specks]));
  expect([text.slice(0, bodyEnd), text.slice(bodyEnd)]).toEqual([joined(lines), '\n\f\n; i']);
});

it.each([ocr, layer])('sets aside a running header that is misread differently on each page', (read) => {
  const headers = [
    'Havneudvalgets protokol, side 1',
    'Havncudvalgcts protokoI. sidc 2',
    'Hawneudvaigets prot okol, slde 3',
  ];
  const pages = headers.map((text, i) =>
    read(pageOf([{ text, y: 40 + 9 * i }, { text: '', y: 200 }, ...typescripts.da], i + 1)),
  );
  expect(bodyOf(...pages).slice(-3)).toEqual(headers.map(() => joined(typescripts.da)));
});

it('sets aside a running header beside a logo that is read as other letters on each page', () => {
  const pages = ['"A', 'gi,', 'CC', '%5'].map((logo, i) => {
    const page = scanOf([{ text: `Havnen ApS ${logo}`, y: 40 }, { text: '', y: 52 }, ...typescripts.da], i + 1);
    return { ...page, words: page.words.map((word) => (word.text === logo ? { ...word, confidence: 0.3 } : word)) };
  });
  expect(bodyOf(...pages).join('\n')).not.toContain('Havnen');
});

it('sets aside a header that interrupts a sentence, though no other page has it', () => {
  const first = scanOf(typescripts.de.slice(0, 4));
  const second = scanOf(
    [{ text: 'Vorstand, 3. Mai 1961, Blatt 2', y: 50 }, { text: '', y: 80 }, ...typescripts.de.slice(4)],
    2,
  );
  expect(bodyOf(first, second)).toEqual([joined(typescripts.de)]);
});

it('keeps a sentence whole if its list begins beside its last words', () => {
  const lead = ['The yearly elections were then held, and the following', 'were chosen:        Ada Holm, President'];
  expect(bodyOf(scanOf([...lead, '                    Oskar Lind, Treasurer']))).toEqual([
    'The yearly elections were then held, and the following were chosen:',
    'Ada Holm, President',
    'Oskar Lind, Treasurer',
  ]);
});
