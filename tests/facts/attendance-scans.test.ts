// Attendance and names in typescripts, as OCR reads them.
import type { ReadDocument } from '#schemas/pages.ts';
import { asAttendance, reader, whole } from './minutes-frames.ts';
import { fields, people } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const scanned = (document: ReadDocument): ReadDocument => ({
  ...document,
  pages: document.pages.map((page) => ({
    ...page,
    textSource: 'ocr',
    ocrConfidence: 0.9,
    words: page.words.map((word) => ({ ...word, style: 0, confidence: 0.9 })),
  })),
});

const roll = '{label} Karen Skov, Peter Winter, Maria Brandt';
const absentees = (label: string) => `${roll}\n\n${label}\n\nOskar Lind\n\n¥re 7\n\nNora Falk\n\nBert Roe`;
const threeAbsent =
  'Bert Roe absent; Karen Skov present; Maria Brandt present; Nora Falk absent; Oskar Lind absent; Peter Winter present';
const chaired = 'Karen Skov present; Maria Brandt present; Peter Winter present chair';

testFacts([
  ...rows('en', reader('en', asAttendance, people, scanned), [
    [absentees('Members not present:'), threeAbsent],
    [
      `${roll}\n\nMembers not present:\n\nOskar Lind\n\nNora Falk presided.`,
      'Karen Skov present; Maria Brandt present; Nora Falk present chair; Oskar Lind absent; Peter Winter present',
    ],
    [`${roll}\n\nPoter Wintcr called the meeting to order.`, chaired],
  ]),
  ...rows('da', reader('da', asAttendance, people, scanned), [
    [absentees('Fraværende:'), threeAbsent],
    [`${roll}\n\nPoter Viintcr blev valgt til dirigent.`, chaired],
  ]),
  ...rows('de', reader('de', asAttendance, people, scanned), [
    [absentees('Abwesend:'), threeAbsent],
    [`${roll}\n\nDer Vorsitzende Poter Viintcr eröffnet die Sitzung.`, chaired],
  ]),
  ...rows('en, in a newsletter', reader('en', whole, people, scanned), [
    [
      [
        `{header}\n\n${roll}\n\n{items}\n\nThe meeting adjourned at 8:45 PM.\n`,
        'Officers and Staff\n\nDirectors ...... Oskar Lind\nNora Falk\nBert Roe',
      ],
      'Karen Skov present; Maria Brandt present; Peter Winter present',
    ],
  ]),
  ...rows(
    'en, without a title',
    reader('en', whole, ({ meeting }) => fields(meeting, ['organization', 'date']), scanned),
    [
      [
        'June 6, 1978\n\nThe Harbour Club met at the Anchor Inn at 12:30 for\na luncheon.\n\n…\n\n…',
        'Harbour Club | 1978-06-06',
      ],
    ],
  ),
]);
