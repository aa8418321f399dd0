// Items and decisions that are printed as forms and as table rows, with the tagger.
import { describe, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Rule } from '#schemas/pages.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Placed, pageOf } from './layout/placed.ts';

const frames = {
  en: [
    'Minutes of the Harbour Committee',
    'Present',
    'Opening',
    'The chair spoke of the work and of the costs that are to come with it.',
    'Applications',
    'Next meeting',
  ],
  da: [
    'Referat af møde i Havneudvalget',
    'Til stede',
    'Velkomst',
    'Formanden fortalte om arbejdet, og at der ikke blev brugt noget af det.',
    'Ansøgninger',
    'Eventuelt',
  ],
  de: [
    'Protokoll der Sitzung des Bauausschusses',
    'Anwesend',
    'Begrüßung',
    'Der Vorsitzende berichtet von den Kosten, die mit der Arbeit zu tragen sind.',
    'Anträge',
    'Verschiedenes',
  ],
} as const;
type Code = keyof typeof frames;

/** The items from the second heading to the last. In a row, `|` ends a cell, `~` a line, and `!` makes it bold. */
async function itemsOf(code: Code, columns: number[], rows: string[], { gap = 2, align = 0, rules = 'none' } = {}) {
  const [title, present, opening, prose, heading, closing] = frames[code];
  const [lines, drawn]: [Placed[], Rule[]] = [[], []];
  const head = [`!${title} 2031-03-09`, `${present}: Ann Holm, Bo Ek`, `!A. ${opening}`, prose, `!B. ${heading}`];
  let y = 70;
  for (const row of [...head.flatMap((each) => [each, '']), ...rows, '', `!C. ${closing}`, prose]) {
    const cells = row
      .replace('!', '')
      .split('|')
      .map((cell) => cell.split('~'));
    const height = Math.max(...cells.map(({ length }) => length));
    for (const [c, cell] of cells.entries())
      for (const [i, text] of cell.entries())
        lines.push({
          text,
          x: columns[c] ?? 0,
          y: y + 12 * (i + align * (height - cell.length)),
          bold: row.startsWith('!'),
        });
    const top = y - 9 - gap / 2;
    const foot = top + 12 * height + gap;
    if (cells.length > 1 && rules !== 'none')
      drawn.push(...[top, foot].map((at) => ({ x1: 45, x2: 560, y1: at, y2: at, width: 1 })));
    if (cells.length > 1 && rules === 'grid')
      drawn.push(...[...columns, 565].map((x) => ({ x1: x - 5, x2: x - 5, y1: top, y2: foot, width: 1 })));
    y += 12 * height + (cells.length > 1 ? gap : 0);
  }
  const { record } = await extractPages({ info: emptyInfo(1), pages: [{ ...pageOf(lines), rules: drawn }] });
  expect(record.attendance.map(({ name }) => name)).toEqual(['Ann Holm', 'Bo Ek']);
  return record.items.slice(1, -1);
}

const outcomesOf = ({ decisions }: { decisions: { outcome: string }[] }) =>
  decisions.map(({ outcome }) => outcome).join();

describe('cases as forms', () => {
  const words = {
    en: ['Appeal No.', 'Appellant', 'Site', 'Decision', 'Approved', 'Refused'],
    da: ['Sagsnr.', 'Ansøger', 'Adresse', 'Beslutning', 'Godkendt', 'Afvist'],
    de: ['Aktenzeichen', 'Bauherr', 'Grundstück', 'Beschluss', 'Genehmigt', 'Abgelehnt'],
  };

  it.each([
    ['en', ':|', true, 'none'],
    ['en', ': ', true, 'none'],
    ['en', '|', false, 'grid'],
    ['da', '|', true, 'none'],
    ['da', ':|', false, 'none'],
    ['de', ':|', true, 'grid'],
  ] as const)('%s, %j after a label, numbered: %s, rules: %s', async (code, sign, isNumbered, rules) => {
    const [file, person, site, decision, ...verdicts] = words[code];
    const rows = verdicts.flatMap((verdict, i) => [
      `${isNumbered ? `${i + 1}.` : ''}|${file}${sign}BV-2031-01${i}`,
      `|${person}${sign}${['Ida Lund', 'Max Berg'][i]}`,
      `|${site}${sign}Marina ${i + 7}`,
      `|${decision}${sign}${verdict}`,
      '',
    ]);
    const items = await itemsOf(code, [50, 75, 220], rows, { rules });
    expect(items.map((item) => [item.caseNumber, item.level, outcomesOf(item)])).toEqual([
      [null, 1, ''],
      ['BV-2031-010', 2, 'adopted'],
      ['BV-2031-011', 2, 'rejected'],
    ]);
  });

  it('leaves a form below a heading to that item', async () => {
    const rows = ['Sagsnr.:|31/10442', 'Ansøger:|Ida Lund', 'Beslutning:|Godkendt.'];
    expect((await itemsOf('da', [50, 200], rows)).map(outcomesOf)).toEqual(['adopted']);
  });
});

describe('a number, a file reference and a title', () => {
  const words = {
    en: [
      'This item was approved.',
      'Resolution approving the lease of the old dairy on the quay to the~Harbour Scouts for ten years.',
      'To close the lane behind the school to motor traffic in the~summer.',
    ],
    da: [
      'Udvalget godkendte indstillingen.',
      'Udlejning af det gamle mejeri på havnen til spejderne fra~Nordby i ti år',
      'Lukning af vejen bag skolen for biler og motorcykler om~sommeren',
    ],
  };

  it.each([
    ['en', 'RES.~2031-01#', 'none'],
    ['en', '31-044#', 'none'],
    ['en', 'CPC.2031.0~4#', 'grid'],
    ['da', 'EMN-2031-~0044#', 'none'],
  ] as const)('%s, %s, rules: %s', async (code, reference, rules) => {
    const [verdict, ...titles] = words[code];
    const rows = titles.flatMap((title, i) => [`${i + 1}.|${reference.replace('#', `${i}`)}|${title}`, `||${verdict}`]);
    const items = await itemsOf(code, [50, 78, 138], rows, { rules, gap: 8 });
    expect(items.slice(1).map((item) => [item.number, item.title, outcomesOf(item)])).toEqual(
      titles.map((title, i) => [`${i + 1}`, title.replace('~', ' '), 'adopted']),
    );
  });
});

describe('a verdict in the last cell', () => {
  const tables = {
    en: [
      '!Applicant|Purpose|Sum|Decision',
      '2nd Harbour~Scouts|A new roof is wanted for the~hut, as the insurer refused~to pay for it.|£900|Approved',
      'Chess Club|The club has agreed to host~the county final.|£250|Approved',
      'Ida Lund|Travel|£400|Declined.~Not a group.',
      'Rowing~Club|Two boats are needed for the~juniors, who now have to~borrow them.|£3,000|Deferred',
    ],
    da: [
      '!Ansøger|Formål|Beløb|Afgørelse',
      'Nordby~Spejdere|Der søges om et nyt tag til~hytten, som har været utæt~siden stormen.|9.000 kr.|Godkendt',
      'Skakklubben|Klubben skal være vært for~finalen.|2.500 kr.|Bevilget',
      'Ida Lund|Rejse|4.000 kr.|Afslag',
      'Nordby~Roklub|Der mangler to både til de~unge, som i dag må låne~sig frem.|30.000 kr.|Udsat',
    ],
  };

  it.each([
    ['en', 'grid', 0.5, 40],
    ['en', 'horizontal', 0, 8],
    ['en', 'none', 0.5, 10],
    ['en', 'none', 0, 2],
    ['da', 'grid', 0, 8],
    ['da', 'none', 1, 10],
  ] as const)('%s, rules: %s, aligned at %d, %d points apart', async (code, rules, align, gap) => {
    const items = await itemsOf(code, [50, 140, 330, 420], tables[code], { rules, align, gap });
    expect(outcomesOf({ decisions: items.flatMap(({ decisions }) => decisions) })).toBe(
      'adopted,adopted,rejected,postponed',
    );
  });
});

it('makes no item of the line that ends a part of the agenda', async () => {
  const rows = ['!1. New pier', 'Approved.', '', '!2. Old dairy', 'Approved.', '', '!END OF APPLICATIONS'];
  expect((await itemsOf('en', [50], rows)).map(({ title }) => title)).toEqual([
    'Applications',
    'New pier',
    'Old dairy',
  ]);
});
