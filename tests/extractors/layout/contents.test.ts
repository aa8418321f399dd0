import { describe, expect, it } from 'vitest';
import { extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';
import { type Lines, layoutOf, prose } from './placed.ts';

const row = (title: string, page: string): string => `${title.padEnd(50)}${page}`;
const titles = ['Harbour dues', 'Ferry timetable', 'Winter storage'];
const body = titles.flatMap((text) => [{ text, bold: true }, ...prose]);

function contentsOf(...pages: Lines[]): string[] {
  const { blocks, text } = layoutOf(...pages);
  return blocks
    .filter(({ contents, cell }) => contents && !cell?.column)
    .map(({ start, end }) => text.slice(start, end));
}

describe('a contents list', () => {
  it.each(['2', 'Page 2', '214'])('names the headings that follow it, with %s', (page) => {
    expect(
      contentsOf(
        titles.map((title) => row(title, page)),
        body,
      ),
    ).toEqual(titles);
  });

  it('may follow the headings', () => {
    expect(
      contentsOf(
        body,
        titles.map((title) => row(title, '1')),
      ),
    ).toEqual(titles);
  });

  it('may name numbered items that are missing from the file', () => {
    expect(contentsOf(titles.map((title, i) => row(`${i + 1}. ${title}`, `${i + 2}`)))).toHaveLength(3);
  });

  it('goes on past a title that wraps', () => {
    const list = [
      row('1. Harbour dues', '2'),
      '2. Ferry timetable for the summer and for the weeks of the',
      row('   regatta', '2'),
      row('3. Winter storage', '2'),
    ];
    expect(contentsOf(list, body)).toHaveLength(4);
  });

  it.each([
    ['terms of office', ['Ann Holm', 'Bo Ek', 'Carl Lund'].map((name) => row(name, 'elected 2020'))],
    ['years of birth', ['1. Ann Holm', '2. Bo Ekman', '3. Carl Lund'].map((name, i) => row(name, `197${i}`))],
    ['a tally', [row('Against', '1'), row('Abstained', '2'), row('In favour', '9')]],
    ['prices with leaders', ['Berth ........ 450', 'Crane ........ 600', 'Storage ...... 900']],
    [
      'headings with annexes',
      titles.flatMap((title, i) => [row(`${i + 1}. ${title}`, `Annex ${i + 1}`), 'It was approved.', '']),
    ],
  ])('is not %s', (_, lines) => {
    expect(contentsOf([...prose, ...lines, '', ...prose])).toEqual([]);
  });

  it('raises no warning where it is a list of board members', async () => {
    const board = ['Ann Holm, chair', 'Bo Ek, treasurer', 'Carl Lund'].map((name) => row(name, 'elected 2020'));
    const minutes = await extractPagesWithoutTagger(
      documentOf([
        '!Minutes of the annual meeting',
        '',
        '!1. Accounts',
        'The accounts were approved.',
        '',
        '!2. Elections',
        'The board is now:',
        ...board,
      ]),
    );
    expect(JSON.stringify(minutes)).toContain('Elections');
    expect(JSON.stringify(minutes)).not.toContain('CONTENTS_MISMATCH');
  });
});
