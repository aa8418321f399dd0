// Adds up the counts that are printed for each party. The first alone would be a false tally.
//
//   Ja: 5 CDU, 4 SPD        3 votos a favor do PS, 2 do PSD e 1 contra
//   Ja: 9 SPD               5 votos a favor do PSD e 1 contra

import { byStart } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { spelledNumbers } from '#extractors/text/number-words.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { andWords } from './list-entries.ts';
import { voteMatchers } from './matchers.ts';
import { countersOf, optionsOf, totalsOf } from './options.ts';

export interface Replacement extends Span {
  readonly text: string;
}

/** A number with the words up to the next one. */
interface Entry extends Span {
  readonly value: number;
  readonly tail: string;
}

/** Before the name of a party, in the languages that print a count in this way. */
const origin = ' d(?:[aeo]s?|el|u) ';

/** What follows an option. Few sentences have it, and it is much faster to find than the options. */
const afterOption = new RegExp(String.raw` ?: {0,3}\d{1,2} \(?\p{L}|${origin}`, 'u');

const patterns = perLexicon((lexicon: Lexicon) => {
  const [option, counter] = [optionsOf(lexicon).source, countersOf(lexicon).source];
  return {
    any: new RegExp(`(?:${option})(?:${afterOption.source})`, 'u'),
    label: new RegExp(`(?:${option}) ?: {0,3}$`, 'u'),
    lead: new RegExp(`^(?: (?:${counter})){0,2}?(?: (${option}))?(?=${origin})`, 'u'),
    listed: new RegExp(String.raw`^ \(?\p{L}[^,;:.]{0,50}?(?:,| \+| (?:${andWords(lexicon)})) $`, 'u'),
    word: new RegExp(`${option}|${counter}|${totalsOf(lexicon).source}`, 'u'),
  };
});

export function partyCountsIn(folded: string, lexicon: Lexicon): Replacement[] | null {
  if (!afterOption.test(folded) || !patterns(lexicon).any.test(folded)) return null;
  const digits = [...folded.matchAll(/(?<=^|[ :])\d{1,2}(?= )/gu)].map(({ 0: number, index: start }) => ({
    start,
    end: start + number.length,
    value: Number(number),
  }));
  const numbers = [...digits, ...spelledNumbers(folded, lexicon.numbers)].sort(byStart);
  const entries = numbers.map((each, i): Entry => ({ ...each, tail: folded.slice(each.end, numbers[i + 1]?.start) }));
  const sums: Replacement[] = [];
  for (const [i, { start }] of entries.entries()) {
    if (start < (sums.at(-1)?.end ?? 0)) continue;
    const rest = entries.slice(i);
    const sum = underLabel(folded, rest, lexicon) ?? inProse(folded, rest, lexicon);
    if (sum) sums.push(sum);
  }
  return sums.length > 0 ? sums : null;
}

/** "Ja: ~5 CDU, 4~ SPD" */
function underLabel(folded: string, entries: readonly Entry[], lexicon: Lexicon): Replacement | null {
  const { label, listed, word } = patterns(lexicon);
  if (!label.test(folded.slice(0, entries[0]?.start))) return null;
  const namesParty = ({ tail }: Entry): boolean => /^ \(?\p{L}/u.test(tail) && tail.search(word) !== 1;
  // "11 (SPD und 2 CDU)": the bracket divides the total.
  const goesOn = ({ tail }: Entry): boolean =>
    listed.test(tail) && !word.test(tail) && tail.lastIndexOf('(') <= tail.lastIndexOf(')');
  return added(runOf(entries, namesParty, goesOn), () => '');
}

/** "~3 votos a favor do PS, 2~ do PSD e 1 contra". Without another option, these may be the votes for candidates. */
function inProse(folded: string, entries: readonly Entry[], lexicon: Lexicon): Replacement | null {
  const { lead, listed } = patterns(lexicon);
  const { meaning } = optionsOf(lexicon);
  const { options, subjects } = voteMatchers(lexicon);
  const [, option] = lead.exec(entries[0]?.tail ?? '') ?? [];
  if (option === undefined) return null;
  const isSameSide = ({ tail }: Entry): boolean => {
    const found = lead.exec(tail);
    // "4 del PSOE en contra" has its option after the party.
    const [party = ''] = tail.split(/[,;.]/u, 1);
    const own = found?.[1] ? meaning(found[1]) : (firstPhrase(options, party)?.meaning ?? meaning(option));
    return found !== null && own === meaning(option);
  };
  const goesOn = ({ tail }: Entry): boolean => listed.test(tail) && !hasPhrase(subjects, tail);
  const sum = added(runOf(entries, isSameSide, goesOn), ({ tail }) => lead.exec(tail)?.[0] ?? '');
  return sum && hasPhrase(options, `${folded.slice(0, sum.start)} ${folded.slice(sum.end)}`) ? sum : null;
}

function runOf(entries: readonly Entry[], fits: (entry: Entry) => boolean, goesOn: (entry: Entry) => boolean): Entry[] {
  const run: Entry[] = [];
  for (const entry of entries) {
    if (!fits(entry)) break;
    run.push(entry);
    if (!goesOn(entry)) break;
  }
  return run;
}

/** The option's words stay once, after the sum. "5 a favor dos vereadores, 3 do PS e 2 do PSD" has its sum already. */
function added(run: readonly Entry[], leadOf: (entry: Entry) => string): Replacement | null {
  const [first, ...others] = run;
  const last = others.at(-1);
  const sum = others.reduce((total, { value }) => total + value, 0);
  if (!first || !last || (leadOf(first) && others.length > 1 && sum === first.value)) return null;
  return { start: first.start, end: last.end + leadOf(last).length, text: `${first.value + sum}${leadOf(first)}` };
}
