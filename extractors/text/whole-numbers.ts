// Whole numbers in digits, with the thousands separators of all languages: 4512, 4,512, 4.512, 4 512 and 4'512.

const group = String.raw`[ .,'’\u00A0\u2009\u202F]\d{3}`;

/** The source of a pattern without groups. It never matches only the start of a number. */
const patternFor = (plainDigits: number): string =>
  String.raw`(?:[1-9]\d{0,2}(?:${group}){1,3}|\d{1,${plainDigits}})(?!\d|${group}(?!\d))`;

export const wholeNumber = patternFor(9);

/** For a number that no label adjoins: five digits or more without a separator are the number of a file. */
export const shortOrGroupedNumber = patternFor(4);

const onlyNumber = new RegExp(`^${wholeNumber}$`, 'u');

/** Null if the text is anything else, such as the decimal fraction "1.234,567". */
export function wholeNumberOf(printed: string | undefined): number | null {
  if (!printed || !onlyNumber.test(printed) || new Set(printed.match(/\D/gu)).size > 1) return null;
  return Number(printed.replaceAll(/\D/gu, ''));
}
