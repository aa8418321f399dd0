// Invented minutes of one template, whose wording recurs.

export const missed = 'The pond gets its weeding before the winter.';
export const granted = 'Resolved that permission be granted by the district';

export const parishMinutes = (year: number, ...more: string[]): string[] => [
  'Thornwick Parish Council',
  `Minutes of the meeting held on 9 January ${year}`,
  'Present: Maud Ferris (Chair), Owen Tarrant, Priya Nandy',
  '!1. Planning',
  `${granted} for plot ${year - 2000}.`,
  '!2. Bus shelter',
  `Resolved that the shelter be painted for £${year - 1600}.`,
  '!3. Duck pond',
  'The clerk had walked round the pond.',
  missed,
  ...more,
];

/** They print the office's telephone number, a title that is taken for a closure, and the bills. */
export const officeMinutes = (year: number, ...more: string[]): string[] => [
  ...parishMinutes(year).slice(0, 3),
  '!1. Bills',
  `Resolved that the bills of the month be paid in the amount of £${year - 1600}.`,
  'The papers can be had from the office on telephone 01632 960123.',
  '!2. Agreement with the Confidential Shredding Company',
  `Resolved that the price list of ${year} be adopted.`,
  '!3. Duck pond',
  'The clerk had walked round the pond.',
  '!4. Other business',
  'The chair thanked the clerk.',
  ...more,
];
