// An invented delivery of one organisation with two bodies, whose files mislead about their kind and their names.
import fs from 'node:fs';
import path from 'node:path';
import { textPdf } from './document/pdfs.ts';

/** As the clerks have written them over the years. The first four are the board, and the others the committee. */
const headings = [
  ['Town of Elm', 'Harbour Board'],
  ['City of Elmhaven', 'Port Commission'],
  ['Borough of Quayside', 'Board of Trustees'],
  ['Village of Saltmere', 'Pilotage Authority'],
  ['Town of Elm', 'Finance Committee'],
  ['City of Elmhaven', 'Audit Committee'],
  ['Borough of Quayside', 'Budget Committee'],
  ['Village of Saltmere', 'Accounts Committee'],
  ['Township of Northwick', 'Executive Committee'],
] as const;
export const boardNames = headings.slice(0, 4).map(([, body]) => body);

const surnames = 'Finch Plum Reed Marlow Quill Tennant Oakes Pell Brandt Holm Lund Pryor Ashby Vane Cole'.split(' ');
const subjects = 'jetty crane lighthouse slipway ferry breakwater buoy warehouse dredger pontoon fence'.split(' ');

function linesOf(title: string, at: number, date: Date, outcome: (subject: string) => string): string[] {
  const [organization, body] = headings[at % headings.length] ?? headings[0];
  const people = surnames.slice(((at % headings.length) % 4) * 3).slice(0, 3);
  const items = [0, 1].flatMap((item) => {
    const subject = subjects[(at + item * (1 + (at % 7))) % subjects.length] ?? '';
    return [`!${item + 1}. The ${subject}`, outcome(subject)];
  });
  const day = date.toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });
  const present = title === 'Agenda' ? [] : [`Present: ${people.map((name) => `Ann ${name}`).join(', ')}`];
  return [`!${organization}`, `!${body} ${title}`, day, ...present, ...items].flatMap((line) => [line, '']);
}

const resolved = (subject: string) => `Resolved to repair the ${subject}.`;
const noted = (subject: string) => `The ${subject} gets its repair before the winter.`;
const proposed = (subject: string) => `To consider the repair of the ${subject}.`;

/** Minutes that were typed into the agenda look like papers, and the clerk's drafts for a meeting look like minutes. */
const series = [
  { name: 'minutes', files: 18, title: 'Minutes', outcome: resolved },
  { name: 'agenda', files: 3, title: 'Agenda', outcome: proposed },
  { name: 'agenda with notes', files: 10, title: 'Agenda', outcome: noted },
  { name: 'completed agenda', files: 5, title: 'Agenda', outcome: noted },
  { name: 'script for the chair', files: 4, title: 'Minutes', outcome: resolved },
  { name: 'proposed wording', files: 3, title: 'Minutes', outcome: resolved },
];

export async function writeDelivery(folder: string): Promise<void> {
  let at = 0;
  for (const { name, files, title, outcome } of series)
    for (const end = at + files; at < end; at++) {
      const date = new Date(Date.UTC(2020, at, 14));
      const file = path.join(folder, `${name} ${date.toISOString().slice(0, 10)}.pdf`);
      fs.writeFileSync(file, await textPdf([linesOf(title, at, date, outcome)]));
    }
}
