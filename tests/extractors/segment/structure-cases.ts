// Builds small minutes and summarises the items found in them.
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { segmentedText } from '../segmented-text.ts';

/** Paragraphs with a blank line between them; a line feed inside one makes adjacent lines. */
export const page = (...paragraphs: string[]) => paragraphs.flatMap((text) => [...text.split('\n'), '']);

export const english = [
  '!Minutes of the Harbour Board',
  'The meeting was held on 3 May 2021 in the hall of the club, and all of the members were there.',
];
export const danish = [
  '!Referat af møde i Havneudvalget',
  'Mødet blev holdt den 3. maj 2021 på skolen, og der var ikke afbud fra nogen af de valgte til mødet.',
];
export const german = [
  '!Niederschrift der Sitzung des Gemeinderates',
  'Die Sitzung fand am 3. Mai 2021 im Rathaus statt, und es wurde mit der Ladung auch auf die Frist hingewiesen.',
];

export const factsOf = (...pages: string[][]) => extractFacts(segmentedText(...pages));

/** "number title: outcomes" for each item; sub-items are indented. */
export const outline = (...pages: string[][]) =>
  factsOf(...pages).items.map(({ level, number, title, decisions }) => {
    const outcomes = decisions.map(({ outcome }) => outcome).join();
    return `${level > 1 ? '  ' : ''}${number ? `${number} ` : ''}${title}${outcomes && `: ${outcomes}`}`;
  });
