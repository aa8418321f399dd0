// Synthetic files with the meetings of one day. Each page has a footer of three lines in small type.
import type { ReadDocument } from '#schemas/pages.ts';
import { documentOf } from '../typeset.ts';

export interface Page {
  readonly lines: readonly string[];
  /** The first line of the footer. */
  readonly footer: string;
  readonly number?: number;
}

export const heading = (body: string, time: string) => [
  `!MINUTES OF THE ${body.toUpperCase()} MEETING`,
  `!MONDAY, 4 MAY 1987, ${time} P.M.`,
  '',
];
export const rollCall = ['The Mayor convened the meeting.', 'Present: Ann Reed, Tom Hale, Mary Lowe', ''];
export const signed = ['The Mayor adjourned the meeting.', '', 'Respectfully submitted,', 'Iris Penn', 'Town Clerk'];
export const closedBusiness = [
  'The meeting was adjourned to Closed Session to consider:',
  '',
  '!1. Claim of Dexter Oakes',
  'RESOLVED that the claim of Dexter Oakes be settled.',
  '',
];

const subjects = 'wall roof pump gate pond stile lamp bench clock well green bridge'.split(' ');

export const talk = (n: number) => [
  `The Clerk had been to see the ${subjects[n]}, and reported on its state.`,
  '',
  `!${n + 1}. Repair of the ${subjects[n]}`,
  `RESOLVED that the ${subjects[n]} be repaired.`,
  '',
];

/** `business` is that of the first page. */
export function sitting(body: string, time: string, pages = 1, business = talk(0)): Page[] {
  return Array.from({ length: pages }, (_, i) => ({
    lines: [
      ...(i === 0 ? [...heading(body, time), ...rollCall, ...business] : talk(i)),
      ...(i === pages - 1 ? signed : []),
    ],
    footer: `${body} Meeting`,
    ...(pages > 1 && { number: i + 1 }),
  }));
}

export function dayFile(...pages: Page[]): ReadDocument {
  const footers = documentOf(
    ...pages.map(({ footer, number }) => [footer, `Eastby${' '.repeat(30)}${number ?? ''}`, '4 May 1987']),
  );
  const document = documentOf(...pages.map(({ lines }) => lines));
  for (const [i, page] of document.pages.entries()) {
    const style = page.styles.length;
    page.styles = [...page.styles, { font: 'Test', size: 8, bold: false, italic: false, colour: '#000000' }];
    for (const { text, box, baseline } of footers.pages[i]?.words ?? []) {
      const y = 0.8 * (page.height + baseline) + 40;
      page.words.push({ text, box: [0.8 * box[0] + 10, y - 6, 0.8 * box[2], 8], baseline: y, style });
    }
  }
  return document;
}
