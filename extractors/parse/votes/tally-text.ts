// Rewrites a sentence without what stands between a count and its label, so that each notation is parsed only once.
//
//   four (4) ayes        11 (9 Ap, 2 SV) mot 16        Venstre (6) stemte imod        7 votes (78 %) for
//   4 ayes               11 mot 16                     Venstre 6 stemte imod          7 votes for

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { partitives, yesOrNo } from '#extractors/text/international.ts';
import { spelledNumbers } from '#extractors/text/number-words.ts';
import type { Span } from '#extractors/text/span.ts';
import { wholeNumber, wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { inBracket } from './list-entries.ts';
import { countersOf, optionsOf, wordsOf } from './options.ts';
import { partyCountsIn, type Replacement } from './party-counts.ts';

interface TallyText {
  readonly text: string;
  /** Maps a span of `text` to one of the original. */
  readonly printed: (span: Span) => Span;
}

export function tallyText(folded: string, lexicon: Lexicon): TallyText {
  const found =
    legendIn(folded, lexicon) ??
    lettersIn(folded, lexicon) ??
    subjectsIn(folded, lexicon) ??
    partyCountsIn(folded, lexicon) ??
    (folded.includes('(') ? replacementsIn(folded, lexicon) : wholesIn(folded, lexicon));
  const printedAt = (at: number): number =>
    found.reduce(
      (place, { start, end, text }) => (start < place ? Math.max(start, place + end - start - text.length) : place),
      at,
    );
  return {
    text: found.reduceRight((all, { start, end, text }) => all.slice(0, start) + text + all.slice(end), folded),
    printed: ({ start, end }) => ({ start: printedAt(start), end: printedAt(end) }),
  };
}

const patterns = perLexicon((lexicon: Lexicon) => {
  const words = `${optionsOf(lexicon).source}|${countersOf(lexicon).source}`;
  const lead = wordsOf([['other', lexicon.language.votes.subjectLeads]]).source;
  const count = ` ?: {1,3}${wholeNumber}(?: (?:${countersOf(lexicon).source}))?(?:$|[.,;)]| [/(-]| ${yesOrNo.source})`;
  return {
    word: new RegExp(words, 'u'),
    atEnd: new RegExp(String.raw`(?:\d|${words})\s?$`, 'u'),
    subject: new RegExp(String.raw`(?<=^|[-•\d.,:;/] )(${yesOrNo.source})( (?:${lead})[^:;]{0,80}?)(?=${count})`, 'gu'),
  };
});

const brackets = new RegExp(String.raw`\s?\((${inBracket})\)`, 'gu');

/** Characters before a bracket that hold a number or a label. */
const reach = 40;

function replacementsIn(folded: string, lexicon: Lexicon): Replacement[] {
  const { word, atEnd } = patterns(lexicon);
  const lastNumber = (text: string) => spelledNumbers(text, lexicon.numbers).find(({ end }) => end === text.length);
  return [...folded.matchAll(brackets)].flatMap(({ 0: bracket, 1: inside = '', index: start }) => {
    const end = start + bracket.length;
    const before = folded.slice(Math.max(0, start - reach), start);
    const [spelled, digits] = [lastNumber(before), /\d{1,4}$/u.exec(before)?.[0]];
    const isNumber = wholeNumberOf(inside) !== null;
    const restated = isNumber ? spelled : digits && lastNumber(inside);
    // Words and digits that disagree give no count.
    if (restated && (isNumber || restated.start === 0)) {
      const length = isNumber ? restated.end - restated.start : (digits?.length ?? 0);
      const text = isNumber ? inside : (digits ?? '');
      return [{ start: start - length, end, text: wholeNumberOf(text) === restated.value ? text : '?' }];
    }
    if (isNumber) {
      const text = ` ${(wholeNumberOf(inside) ?? 0) + partiesBefore(folded.slice(0, start), lexicon)}`;
      return !digits && /^\s\p{L}/u.test(folded.slice(end, end + 2)) ? [{ start, end, text }] : [];
    }
    const isTally = /\d/u.test(inside) && (word.test(inside) || !/[\p{L}%]/u.test(inside));
    return !isTally && (spelled || atEnd.test(before)) ? [{ start, end, text: '' }] : [];
  });
}

/** "(Ja/Nein/Enthaltung): 24/6/3" names the options in the order of the figures. */
function legendIn(folded: string, lexicon: Lexicon): Replacement[] | null {
  const figures = /(?<![\d/:-]|\d[.,'])\d{1,3}(?:[.,']\d{3})?(?: ?[-/:] ?\d{1,3}(?:[.,']\d{3})?){1,3}(?!\d)/u.exec(
    folded,
  );
  if (!figures) return null;
  const [start, end, counts] = [figures.index, figures.index + figures[0].length, figures[0].split(/[-/:]/u)];
  const before = /\(?((?:[\p{L}.]{2,20} ?[-/:] ?){1,3}[\p{L}.]{2,20})\)?[ :]{1,4}$/u.exec(
    folded.slice(Math.max(0, start - 2 * reach), start),
  );
  const after = /^ \(([^()\d]{5,60})\)/u.exec(folded.slice(end));
  const labels = (after ?? before)?.[1]?.split(/ ?[-/:,] ?/u).slice(-counts.length) ?? [];
  if (labels.length < counts.length || !labels.every(optionsOf(lexicon).meaning)) return null;
  const text = labels.map((label, i) => `${label}: ${counts[i]?.trim()}`).join('; ');
  return [
    after ? { start, end: end + after[0].length, text } : { start: start - (before?.[0].length ?? 0), end, text },
  ];
}

/** "4Y 1N", "J: 4 N: 1 E: 0", "4x Ja": the letters of the options are spelled out, and a count is set apart. */
function lettersIn(folded: string, lexicon: Lexicon): Replacement[] | null {
  if (!/\d/u.test(folded)) return null;
  const { letters, options } = lexicon.language.votes;
  const pattern = /(?<![\p{L}\d.$-])(?:(\d{1,2})[ -]?(\p{L})|(\p{L}) ?[-:=] ?(\d{1,2}))(?![\p{L}\d]|[.-]\d)/gu;
  const found = [...folded.matchAll(pattern)].flatMap((match): (Replacement & { option: unknown })[] => {
    const { 0: whole, 1: before, 2: last, 3: first, 4: after, index } = match;
    const span = { start: index, end: index + whole.length, option: null };
    if (whole === `${before}x`) return [{ ...span, text: `${before} x` }];
    const [option] = letters.find(([, list]) => list.includes(last ?? first ?? '')) ?? [];
    const word = options.find(([meaning]) => meaning === option)?.[1].find((each) => /^\p{L}+$/u.test(each));
    return word ? [{ ...span, option, text: `${word}: ${before ?? after};` }] : [];
  });
  const hasBoth = ['yes', 'no'].every((side) => found.some(({ option }) => option === side));
  const kept = found.filter(({ option }) => hasBoth || option === null);
  return kept.length > 0 ? kept : null;
}

/** "Yes ~to the sale~: 10 / No ~to the sale~: 20". Two counts for one answer are those of rival proposals. */
function subjectsIn(folded: string, lexicon: Lexicon): Replacement[] | null {
  const rows = folded.includes(':') && yesOrNo.test(folded) ? [...folded.matchAll(patterns(lexicon).subject)] : [];
  if (rows.length === 0 || new Set(rows.map(([, answer]) => answer)).size < rows.length) return null;
  return rows.map(({ 0: row, 1: answer = '', index }) => ({
    start: index + answer.length,
    end: index + row.length,
    text: '',
  }));
}

/** "Venstre (~11~) og SF (2) stemte for": the members of the earlier parties in one enumeration. */
function partiesBefore(text: string, lexicon: Lexicon): number {
  const {
    0: found,
    1: members,
    2: link = '',
  } = /\((\d{1,3})\)(,| \p{L}{1,3}) [\p{L} ]{1,40}$/u.exec(text.slice(-2 * reach)) ?? [];
  const isListed =
    found && [',', ...lexicon.language.general.and].includes(link.trim()) && !patterns(lexicon).word.test(found);
  return isListed ? Number(members) + partiesBefore(text.slice(0, -found.length), lexicon) : 0;
}

/** "24 ~of the council's 29~ members voted for" */
function wholesIn(folded: string, lexicon: Lexicon): Replacement[] {
  const shares = folded.matchAll(/(?<=\d) (\p{L}{2,3}) (?:[\p{L}']{2,24} ){0,2}\d{1,3}(?= (\p{L}{4,24}))/gu);
  return [...shares].flatMap(({ 0: whole, 1: link = '', 2: noun = '', index: start }) =>
    partitives.has(link) && countersOf(lexicon).meaning(noun) && !patterns(lexicon).word.test(whole)
      ? { start, end: start + whole.length, text: '' }
      : [],
  );
}
