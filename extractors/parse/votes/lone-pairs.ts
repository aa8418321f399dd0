// Reads a line of only two numbers as the votes for and against.
//
//   The permit is granted.
//                                   12 : 0

/** The separator has a space on both sides, or the second number has one digit: "19:30" is a time. */
const pair = /^\(?(\d{1,3})(?:\s{1,3}[:/]\s{1,3}|:(?!\d\d))(\d{1,3})\)?\.?$/u;

/** "(4/0/1)": the last figure has one digit, unlike a year. */
const triple = /^\(?(\d{1,3}) ?[:/] ?(\d{1,2}) ?[:/] ?(\d)\)?\.?$/u;

/** "(11-0)", "(5-1-1)" */
const dashed = /^\(([1-9]\d?|0) ?- ?([1-9]\d?|0)(?: ?- ?(\d))?\.?\)\.?$/u;

/** The counts on a whole folded line; null if it contains anything else. */
export function lonePairIn(folded: string): { yes: number; no: number; abstain?: number } | null {
  const [, yes, no, third] = triple.exec(folded.trim()) ?? dashed.exec(folded.trim()) ?? pair.exec(folded.trim()) ?? [];
  return yes === undefined ? null : { yes: Number(yes), no: Number(no), ...(third && { abstain: Number(third) }) };
}
