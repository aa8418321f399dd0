// Typesets short minutes around one table of attendance or votes, with page breaks before any of its rows.
import type { ReadDocument, Rule } from '#schemas/pages.ts';
import { column, type Placed, placedDocument, widthOf } from './placed-text.ts';

export const wordings = {
  en: {
    head: ['!Elmford Parish Council', '!Minutes of the Finance Committee', 'Held on 9 March 2021 in the Old School'],
    present: 'Present:',
    attendance: ['Name', 'Present', 'Apologies'],
    votes: ['Member', 'Aye', 'Nay', 'Abstain'],
    motion: ['!1. Sale of the pavilion', 'It was moved that the pavilion be sold. A roll call vote was taken:'],
    rest: ['Motion carried.', '', '!2. Report of the clerk', 'RESOLVED that the report be noted.'],
    continued: '(continued)',
  },
  da: {
    head: ['!Elmelund Kommune', '!Referat af møde i Kulturudvalget', 'Mødedato: 9. marts 2021'],
    present: 'Til stede:',
    attendance: ['Navn', 'Til stede', 'Afbud'],
    votes: ['Medlem', 'For', 'Imod', 'Undlod'],
    motion: ['!1. Salg af pavillonen', 'Det er foreslået, at pavillonen sælges. Der blev stemt ved navneopråb:'],
    rest: ['Forslaget blev vedtaget.', '', '!2. Orientering om driften', 'Beslutning: Taget til efterretning.'],
    continued: '(fortsat)',
  },
  de: {
    head: ['!Gemeinde Ulmenau', '!Protokoll der Sitzung des Bauausschusses', 'Datum: 9. März 2021'],
    present: 'Anwesend:',
    attendance: ['Name', 'Anwesend', 'Entschuldigt'],
    votes: ['Mitglied', 'Ja', 'Nein', 'Enthaltung'],
    motion: ['!1. Verkauf des Pavillons', 'Es wird beantragt, den Pavillon zu verkaufen. Namentliche Abstimmung:'],
    rest: ['Der Antrag ist angenommen.', '', '!2. Bericht der Verwaltung', 'Der Bericht wird zur Kenntnis genommen.'],
    continued: '(Fortsetzung)',
  },
} as const;

const givenNames = ['Anna', 'Bruno', 'Clara', 'David', 'Erika', 'Felix', 'Greta', 'Henrik', 'Irene'];
const surnames = ['Holm', 'Berger', 'Lund', 'Winter', 'Dahl', 'Krause', 'Falk', 'Sander', 'Brandt'];
export const members = givenNames.map((name, i) => `${name} ${surnames[i]}`);

export interface TableStyle {
  readonly language: keyof typeof wordings;
  readonly pitch: number;
  readonly boldHeader: boolean;
  readonly ruled: boolean;
  /** Marks are centred below headers at the left of their cells, or both are centred, or neither is. */
  readonly centred: 'marks' | 'all' | 'none';
  readonly repeatsHeader: boolean;
  /** A running header on every page, or from the second on. */
  readonly running: 'all' | 'later' | 'none';
  readonly footer: boolean;
  /** Points by which even pages are shifted. */
  readonly mirror: number;
}

export const plainStyle: TableStyle = {
  language: 'en',
  pitch: 18,
  boldHeader: true,
  ruled: false,
  centred: 'none',
  repeatsHeader: false,
  running: 'none',
  footer: false,
  mirror: 0,
};

/** For each member, the index of the marked column; null for no mark. */
export function markedRows(header: readonly string[], marks: readonly (number | null)[]): string[][] {
  const rows = marks.map((mark, i) => [members[i] ?? '', ...header.slice(1).map((_, k) => (k === mark ? 'X' : ''))]);
  return [[...header], ...rows];
}

/** `breaks` are the indices of the rows that begin a page; the first row is the header. */
export function tableMinutes(
  kind: 'attendance' | 'votes',
  rows: readonly (readonly string[])[],
  style: TableStyle,
  breaks: readonly number[] = [],
): ReadDocument {
  const { head, present, motion, rest } = wordings[style.language];
  const listed = [`${present} ${members.slice(0, 5).join(', ')},`, members.slice(5).join(', ')];
  const before = kind === 'votes' ? [...head, ...listed, '', ...motion] : head;
  const after = kind === 'votes' ? rest : [motion[0], ...rest];
  const pages = [{ texts: column(before, left, top), rules: [] as Rule[] }];
  let y = top + 14 * before.length + 10;
  const print = (cells: readonly string[], isHeader: boolean): void => {
    pages.at(-1)?.texts.push(...cellsOf(cells, y, isHeader, style));
    if (style.ruled) pages.at(-1)?.rules.push(...bordersOf(cells.length, y, style.pitch));
    y += style.pitch;
  };
  rows.forEach((cells, i) => {
    if (breaks.includes(i)) {
      pages.push({ texts: [], rules: [] });
      y = top;
      if (style.repeatsHeader && i > 0) print(rows[0] ?? [], true);
    }
    print(cells, i === 0);
  });
  pages.at(-1)?.texts.push(...column(after, left, y + 12));
  return placedDocument(
    ...pages.map(({ texts, rules }, i) => {
      const shift = i % 2 === 1 ? style.mirror : 0;
      return {
        texts: [...texts.map((text) => ({ ...text, x: text.x + shift })), ...marginsOf(i, style)],
        rules: rules.map((rule) => ({ ...rule, x1: rule.x1 + shift, x2: rule.x2 + shift })),
      };
    }),
  );
}

const [left, top] = [60, 90];

function edgeOf(index: number, count: number): number {
  const [first, width] = count > 4 ? [70, 400 / (count - 1)] : [160, 90];
  return index === 0 ? left : left + first + (index - 1) * width;
}

function cellsOf(cells: readonly string[], y: number, isHeader: boolean, style: TableStyle): Placed[] {
  return cells.map((text, i) => {
    const [from, to] = [edgeOf(i, cells.length), edgeOf(i + 1, cells.length)];
    const isCentred = i > 0 && (style.centred === 'all' || (style.centred === 'marks' && !isHeader));
    return { text, x: isCentred ? (from + to - 8 - widthOf(text)) / 2 : from, y, bold: isHeader && style.boldHeader };
  });
}

function bordersOf(count: number, baseline: number, pitch: number): Rule[] {
  const [y1, y2] = [baseline + 4 - pitch, baseline + 4];
  const edges = Array.from({ length: count + 1 }, (_, i) => edgeOf(i, count) - 4);
  return [
    ...[y1, y2].map((y) => ({ x1: left - 4, x2: edges.at(-1) ?? 0, y1: y, y2: y, width: 0.5 })),
    ...edges.map((x) => ({ x1: x, x2: x, y1, y2, width: 0.5 })),
  ];
}

function marginsOf(page: number, { running, footer, language }: TableStyle): Placed[] {
  const header = [
    { text: wordings[language].head[0].slice(1), x: left, y: 45, size: 9 },
    { text: '2021-03-09', x: 470, y: 45, size: 9 },
  ];
  return [
    ...(running === 'all' || (running === 'later' && page > 0) ? header : []),
    ...(footer ? [{ text: `- ${page + 1} -`, x: 285, y: 805, size: 9 }] : []),
  ];
}
