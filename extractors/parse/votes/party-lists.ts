// Reads a list of parties, each with the number of its members who voted that way.
//
//   CDA (5), D66 (1)        (4 SPD, 2 BÜNDNIS 90/DIE GRÜNEN)        PS: 5, PSD: 3

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { andWords } from './list-entries.ts';
import { isTitle } from './names.ts';
import { isNoVoter } from './voters.ts';

export interface PartyList {
  readonly parties: readonly Span[];
  /** The sum over all parties. */
  readonly number: number;
  readonly end: number;
}

const name = String.raw`(?<name>\p{Lu}[^,;:()\n\t]{0,60}?)`;

/** One party with its number, after or before its name. */
const forms = [
  new RegExp(String.raw`\s{0,3}${name}\s?\((?<number>\d{1,3})\)`, 'uy'),
  new RegExp(
    String.raw`\s{0,3}(?<number>\d{1,3})[^\S\n]${name}(?=\s{0,2}(?:[,;)\n\t]|$)| \p{Ll}{1,3} \d{1,3} \p{Lu})`,
    'uy',
  ),
  new RegExp(String.raw`\s{0,3}${name}(?::\s?|\s)(?<number>\d{1,3})(?=\s{0,2}(?:[,;)\n\t]|$))`, 'uy'),
] as const;

/** Maximum parties in one list. */
const most = 30;

const borders = perLexicon(
  (lexicon: Lexicon) => new RegExp(String.raw`\s{0,2}(?:[,;+]|\s(?:${andWords(lexicon)}|&)(?=\s))`, 'uy'),
);

/** The list of parties after a heading; null if there is no name with a number. */
export function partyListAt(text: string, span: Span, lexicon: Lexicon): PartyList | null {
  const opening = /^\s{0,3}\(/u.exec(text.slice(span.start, span.start + 6))?.[0].length ?? 0;
  const start = span.start + opening;
  const lists = forms.map((form) => partiesFrom(text, { start, end: span.end }, form, lexicon));
  const [list] = lists.toSorted((a, b) => b.parties.length - a.parties.length);
  if (!list?.parties.length) return null;
  return opening && text[list.end] === ')' ? { ...list, end: list.end + 1 } : list;
}

function partiesFrom(text: string, { start, end }: Span, form: RegExp, lexicon: Lexicon): PartyList {
  const parties: Span[] = [];
  const border = borders(lexicon);
  let [number, at, last] = [0, start, start];
  while (parties.length < most) {
    form.lastIndex = at;
    const found = form.exec(text);
    const { name: party = '', number: heads = '' } = found?.groups ?? {};
    if (!found || form.lastIndex > end) break;
    const from = at + found[0].indexOf(party);
    parties.push({ start: from, end: from + party.length });
    number += Number(heads);
    last = form.lastIndex;
    border.lastIndex = last;
    if (!border.test(text)) break;
    at = border.lastIndex;
  }
  return { parties, number, end: last };
}

/** "No 4 ⇥ Present 21": after a count, a word with a number is another label, unless parties add up to that count. */
export function countsOthers(
  text: string,
  span: Span,
  total: number | null,
  list: PartyList | null,
  lexicon: Lexicon,
): boolean {
  if (list?.parties.some((name) => isNoVoter(sliceOf(text, name), lexicon)))
    return list.parties.length === 1 || total !== null;
  const isLabel =
    /^[\s,;]{0,3}(?:\p{Lu}(?:\p{Ll}|\p{Lu}{3})[\p{L} .]{2,40}:?\s\d{1,3}|\d{1,3} \p{Lu}\p{Ll}{3,20})(?:[\t\n,;]|$)/u.test(
      text.slice(span.start, span.end),
    );
  return total !== null && isLabel && !(list && list.parties.length > 1 && list.number <= total);
}

/** "11 votes" has the form of a party with its members, "11 SPD". */
export function countsVotes(text: string, { parties }: PartyList, lexicon: Lexicon): boolean {
  return parties.every(({ start, end }) => isTitle(fold(text.slice(start, end)), lexicon));
}
