// Finds the body in the title of a meeting, for the American systems that give nothing else.

const body = /\b(?:council|committee|subcommittee|commission|board|authority|agency|trustees|task force)\b/i;
/** What follows the name: "… Meeting", "… - Cancelled", "… (Special)". */
const occasion =
  /\s(?:[-–—(]|(?:regular|special|adjourned|emergency|closed|meeting|session|study|work ?session|workshop|hearing|cancell?ed)\b)/i;
const prefix =
  /^(?:\W{0,5}(?:regular|special|adjourned|emergency|cancell?ed|revised|meeting of(?: the)?)\b\W{0,5}){1,4}/i;

/** "Special City Council Meeting - Cancelled" gives "City Council". Without a word for a body, the minutes decide. */
export function bodyInTitle(title: string): string | undefined {
  const rest = title.slice(0, 200).replace(prefix, '');
  const [name = ''] = rest.split(occasion);
  return body.test(name) && !/\d{4}|\bjoint\b/i.test(name) ? name.trim() : undefined;
}
