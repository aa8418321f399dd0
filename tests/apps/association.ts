// Minutes of an invented association. They name neither it nor its board, and "$" is their only currency.
import fs from 'node:fs/promises';
import path from 'node:path';
import { scratchFolder } from '../scratch.ts';
import { makePdf } from './command.ts';

const business = {
  January: ['2. Roof', 'Resolved to accept the quotation of $5,800 for a new roof.'],
  February: ['2. Pond', 'Resolved that the matter of the $1,500 be settled by the clerk.'],
  March: [
    ...['2. Fence', 'The lower offer, from Elm Joinery, came to $9,000.', 'The gate was discussed at length.'],
    'Resolved that the work should start in June.',
  ],
  April: [
    ...['2. Grants', 'Resolved to grant $200 to the Sea Scouts.'],
    ...['3. Garden', 'The new bench, at $450, arrives in May.'],
  ],
};

/** The paths of the four PDFs, and of a store that does not exist yet. */
export async function associationMinutes() {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'association-'));
  const files = await Promise.all(
    Object.entries(business).map(async ([month, own], at) => {
      const opening = [
        `Minutes of the meeting held on 14 ${month} 2024`,
        'Present: Ann Holm (chair), Boris Plum, Cora Tennant, Dan Quill',
        '1. Minutes',
        'Resolved that the minutes of the last meeting be approved.',
      ];
      const file = path.join(folder, `2024-0${at + 1}-14.pdf`);
      await fs.writeFile(
        file,
        await makePdf([opening, own].map((lines) => ({ lines: lines.flatMap((line) => [line, ' ']) }))),
      );
      return file;
    }),
  );
  return { files, store: path.join(folder, 'store') };
}
