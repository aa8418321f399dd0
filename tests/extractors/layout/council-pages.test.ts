import { describe, expect, it } from 'vitest';
import { bodyOf, full, type Lines, type Placed, prose } from './placed.ts';

const bold = (text: string, more: Partial<Placed> = {}): Placed => ({ text, bold: true, ...more });
const header: Placed = { text: 'Harbour Board', size: 8, y: 30 };
const belowProse = (lines: Lines): string[] => bodyOf([...prose, ...lines]).slice(1);
const count = (body: string[], text: string): number => body.filter((line) => line === text).length;
const matters = ['The pier is closed.', 'A ferry was sold.', 'Two buoys are lost.'];

describe('a line that opens several pages', () => {
  it('is text if it is a label that also stands within a page', () => {
    const first = [header, { text: 'Minutes', y: 80 }, bold('Proposal', { y: 400 }), { text: 'Noted.', y: 430 }];
    const body = bodyOf(first, ...matters.map((text) => [header, bold('Proposal', { y: 80 }), { text, y: 110 }]));
    expect(count(body, 'Proposal')).toBe(4);
    expect(body).not.toContain(header.text);
  });

  it('is text if it is a bold label directly above its own text', () => {
    const pages = matters.map((text) => [header, bold('GROUNDS', { y: 80 }), text]);
    expect(count(bodyOf([header, { text: 'Minutes', y: 80 }], ...pages), 'GROUNDS')).toBe(3);
  });

  it.each(['Item #', '§ #', '#. Closed item'])('is text if it is the heading "%s"', (form) => {
    const headings = ['7', '8', '9'].map((number) => form.replace('#', number));
    const pages = matters.map((text, i) => [header, bold(headings[i] ?? '', { y: 80 }), { text, y: 110 }]);
    expect(bodyOf(...pages)).toEqual(headings.flatMap((heading, i) => [heading, matters[i]]));
  });

  it.each(['Page #', 'Harbour Board minutes'])('is a header if it is "%s" in bold', (form) => {
    const pages = matters.map((text, i) => [bold(form.replace('#', `${i + 2}`), { y: 50 }), { text, y: 90 }]);
    expect(bodyOf([{ text: 'Minutes', y: 90 }], ...pages)).toEqual(['Minutes', ...matters]);
  });

  it('is a header if it repeats the heading of an item that continues', () => {
    const pages = matters.map((text) => [bold('E. Reports', { y: 80 }), { text, y: 110 }]);
    expect(count(bodyOf([bold('E. Reports', { y: 500 })], ...pages), 'E. Reports')).toBe(1);
  });
});

describe('a number that is centred beside a wrapped title', () => {
  const title = [
    'Repairs to the eastern pier after the great storms of',
    'January and the plan for paying for them over the next',
    'three years',
  ];
  const titled = (lines: string[]) =>
    lines.map((text, i) => bold(text, { x: 95, y: 320 + 12 * i, ...(i < lines.length - 1 && { to: 350 }) }));

  it.each([
    ['12', 2],
    ['12.', 3],
    ['§ 12', 2],
    ['4.1', 3],
  ])('begins it: %s beside %i lines', (number, length) => {
    const lines = title.slice(-length);
    const body = belowProse([
      ...titled(lines),
      bold(number, { y: 320 + 6 * (length - 1) }),
      { text: 'Noted.', y: 380 },
    ]);
    expect(body.map((line) => line.replace('\t', ' '))).toEqual([`${number} ${lines.join(' ')}`, 'Noted.']);
  });

  it('stays on its line in a list with hanging numbers', () => {
    const body = belowProse([
      full('1. The clerk asks three firms for their estimates for the'),
      full('repair of the deck and of the two piles below its end', 65),
      full('2. the chair signs a contract with the cheapest of them if'),
      { text: 'the price is fair', x: 65 },
    ]);
    expect(body.map((line) => line.slice(0, 12))).toEqual(['1. The clerk', '2. the chair']);
  });
});

describe('a bold label below a full bold heading', () => {
  const heading = { ...full('4 Repairs to the eastern pier after the storms of January'), bold: true };

  it('begins a block if it stands apart, on a page of single lines', () => {
    const texts = ['Proposal', 'Repair it.', 'Decision', 'Approved.'];
    const lines = texts.map((text, i) => ({ text, bold: i % 2 === 0, y: 320 + 17 * i }));
    expect(bodyOf([{ ...heading, y: 300 }, ...lines])).toEqual([heading.text, ...texts]);
  });

  it('begins a block if it stands alone under other items', () => {
    const item = [bold('Decision'), 'Approved.', ''];
    expect(belowProse([...item, ...item, heading, ...item]).slice(4)).toEqual([heading.text, 'Decision', 'Approved.']);
  });

  it('is no subtitle after a dash', () => {
    expect(belowProse([heading, bold('- Request for funds')])).toEqual([`${heading.text} - Request for funds`]);
  });
});

describe('lines of attachments stay apart', () => {
  it('on a page that has no full line', () => {
    const files = [
      'Map of the eastern harbour basin',
      'Estimate for the deck and piles',
      'Letter from the ferry company',
    ];
    expect(bodyOf(prose, files).slice(1)).toEqual(files);
  });

  it.each([
    ['Annex 1 - Map of the eastern harbour basin and the old pier', 'Annex 2 - Estimate'],
    ['Map of the eastern harbour basin and of the old pier.pdf', 'Estimate.pdf'],
  ])('below the full line "%s"', (first, second) => {
    expect(belowProse([full(first), second])).toEqual([first, second]);
  });
});

it.each(['•', '-', '\uF0B7', '➢'])('reads entries after a hanging %s as paragraphs', (bullet) => {
  const body = belowProse([
    { text: bullet, y: 320 },
    { ...full('The clerk asks three firms for their estimates for', 86), y: 320 },
    { text: 'the deck.', x: 86 },
    { text: bullet, y: 344 },
    { text: 'The chair signs.', x: 86, y: 344 },
  ]);
  expect(body).toEqual([
    `${bullet} The clerk asks three firms for their estimates for the deck.`,
    `${bullet} The chair signs.`,
  ]);
});
