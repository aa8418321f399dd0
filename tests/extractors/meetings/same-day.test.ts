// Files that hold all the meetings of one day, each with its title page and a footer of its own.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { firstHeader } from '#extractors/meetings/headers.ts';
import { rowTextOf } from '#extractors/meetings/rows.ts';
import { closedBusiness, dayFile, heading, type Page, rollCall, signed, sitting, talk } from './day-files.ts';
import { slicesOf } from './samples.ts';

const starts = (...pages: Page[]) => findBoundaries(layOut(dayFile(...pages))).map(({ page, y }) => page + y);
const regular = sitting('Regular Council', '7.00', 4);
const special = (...lines: string[]): Page => ({ lines, footer: 'Special Meeting' });
const unfinished = regular.slice(0, -1);

describe('a meeting on the same day starts', () => {
  it.each<[string, Page[]]>([
    ['at its title page', sitting('Special Council', '6.00', 3)],
    ['if it opens in public and goes into closed session', sitting('Special Council', '6.00', 1, closedBusiness)],
    ['if another body is called for the same hour', sitting('Harbour Commission', '7.00')],
    ['if it is cancelled', [special(...heading('Special Council', '6.00'), 'No business was heard.', ...signed)]],
    [
      'if the pages of the day are numbered together',
      sitting('Joint Harbour Commission and Library Board', '6.00').map((page) => ({ ...page, number: 5 })),
    ],
    [
      'if it continues one of an earlier day',
      [special(...heading('Continued 6 April 1987 Harbour Commission', '6.00'), ...rollCall, ...talk(0), ...signed)],
    ],
  ])('%s', (_, pages) => expect(starts(...regular, ...pages)).toEqual([5]));

  it('on its own day, not the one to which it was continued', () => {
    const title = '!MINUTES OF THE COUNCIL MEETING OF 27 APRIL 1987, CONTINUED TO 4 MAY 1987';
    const { dates } = firstHeader(rowTextOf(layOut(dayFile(special(title, '', ...rollCall, ...talk(0), ...signed)))));
    expect(dates[0]).toBe('1987-04-27');
  });

  it('after each of several closed meetings', () => {
    const closed = ['5.00', '5.30', '6.00'].flatMap((time) => sitting('Special Council', time, 1, closedBusiness));
    expect(starts(...closed, ...regular)).toEqual([2, 3, 4]);
  });
});

describe('no meeting starts at', () => {
  const closing = ['The Council adjourned to closed session at 9.00 pm.', ...signed.slice(1)];
  const later = (title: string, ...lines: string[]) => special(...heading(title, '9.10'), ...lines, ...signed);

  it.each<[string, Page[]]>([
    ['the title page of a closed session', [...regular, later('Closed Session', ...rollCall, ...talk(0))]],
    [
      'a part that opens in closed session',
      [...regular, later('Council', 'The Council met in closed session.', ...rollCall, ...talk(0))],
    ],
    [
      'the closed session to which the meeting was adjourned',
      [...unfinished, special(...talk(5), ...closing), later('Council', ...rollCall, ...closedBusiness)],
    ],
    [
      'a part without attendees after such an adjournment',
      [...unfinished, special(...talk(5), ...closing), later('Special Council', ...talk(0))],
    ],
    ['the same meeting, reconvened', [...regular, later('Reconvened Council', ...talk(0))]],
    [
      'an item below a paragraph that runs on from the page before',
      [
        special(...heading('Special Council', '6.00'), ...rollCall, ...closedBusiness),
        special(
          ...['Dockers', 'Pilots', 'Porters', 'Wardens'].map(
            (trade) => `the Eastby and District Amalgamated ${trade} and Allied Trades, and also`,
          ),
          '',
          'Conference with the Surveyor',
          'The inspection took place on 11 December 1985.',
          'Present: Ann Reed, Tom Hale',
          '',
          ...talk(1),
          ...signed,
        ),
      ],
    ],
    ['a second copy', [...regular, ...regular]],
    [
      'an appendix',
      [...regular, special('!Appendix A', ...later('Harbour Commission', ...rollCall, ...talk(0)).lines)],
    ],
    [
      'a running header above the time of adjournment',
      [[...rollCall, ...talk(0)], talk(1), [...talk(2), '!ADJOURNMENT'], ['Adjourned at 8.48 P.M.', 'Ann Reed']].map(
        (lines, i) =>
          special(...(i ? ['!Council Meeting Minutes, 4 May 1987', ''] : heading('Regular Council', '7.00')), ...lines),
      ),
    ],
  ])('%s', (_, pages) => expect(starts(...pages)).toEqual([]));
});

describe('a footer that names the meeting and its date', () => {
  const pages = [...sitting('Harbour Commission', '6.00'), ...sitting('Regular Council', '7.00', 12)];

  it('starts no meeting', () => expect(starts(...pages)).toEqual([2]));

  it('is no part of the text, even of a meeting of one page', () => {
    for (const document of [dayFile(...pages), ...slicesOf(dayFile(...pages))]) {
      const { text, bodyEnd } = layOut(document);
      expect(text.slice(0, bodyEnd)).not.toMatch(/Commission Meeting|Council Meeting|Eastby/u);
      expect(text.slice(0, bodyEnd)).toContain('Town Clerk');
    }
  });

  it('may have a page number in the type of the text', () => {
    const document = dayFile(...sitting('Regular Council', '7.00').map((page) => ({ ...page, number: 1 })));
    for (const word of document.pages[0]?.words ?? []) if (word.text === '1') word.style = 0;
    const { text, bodyEnd } = layOut(document);
    expect(text.slice(0, bodyEnd)).toMatch(/Town Clerk$/u);
  });

  it.each(['Carried by 5 votes to 2', 'Signed: Iris Penn', 'Vedtaget enstemmigt'])('leaves "%s" above it', (footer) => {
    const { text, bodyEnd } = layOut(dayFile(...regular.map((page, i) => (i === 1 ? { ...page, footer } : page))));
    expect(text.slice(0, bodyEnd)).toContain(footer);
  });

  it('is not the small signature of an attendee, with place and date', () => {
    const lines = ['!Eastby', ...heading('Council', '7.00'), ...rollCall, ...talk(0)];
    const { text, bodyEnd } = layOut(dayFile({ lines, footer: 'Ann Reed, Mayor' }));
    expect(text.slice(0, bodyEnd)).toContain('Ann Reed, Mayor');
  });

  it('leaves other small print in the text', () => {
    const [page] = sitting('Regular Council', '7.00');
    const { text, bodyEnd } = layOut(dayFile({ lines: page?.lines ?? [], footer: 'Tenders for the harbour wall' }));
    expect(text.slice(0, bodyEnd)).toContain('Tenders');
  });
});
