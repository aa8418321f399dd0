// A line with nothing but two numbers → the votes for and against.
//
//   The permit is granted.
//                                   12 : 0

/** A blank stands on both sides of the sign, or the second number has one digit: "19:30" is a time. */
const pair = /^\(?(\d{1,3})(?:\s{1,3}[:/]\s{1,3}(\d{1,3})|:(\d))\)?\.?$/u;

/** "(4/0/1)": the last figure has one digit, unlike a year. */
const triple = /^\(?(\d{1,3}) ?[:/] ?(\d{1,2}) ?[:/] ?(\d)\)?\.?$/u;

/** Given the folded text of a whole line, returns the votes counted on it; null where it holds anything else. */
export function lonePairIn(folded: string): { yes: number; no: number; abstain?: number } | null {
  const three = triple.exec(folded.trim());
  if (three) return { yes: Number(three[1]), no: Number(three[2]), abstain: Number(three[3]) };
  const [, yes, no, digit] = pair.exec(folded.trim()) ?? [];
  return yes === undefined ? null : { yes: Number(yes), no: Number(no ?? digit) };
}
