// Reads roll calls, in which each name has its own answer.
//
//   Roll call: Trustee Ek – yes, Trustee Holm – no.

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { yesOrNo } from '#extractors/text/international.ts';
import { keywordSearch } from '#extractors/text/phrases/keyword-search.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { noCounts } from './counts.ts';
import type { Tally } from './labelled-lists.ts';
import { voteMatchers } from './matchers.ts';
import { namesEndingAt, partyAfter } from './name-runs.ts';
import { nameBefore } from './names.ts';
import { wordsOf } from './options.ts';

/** An option after a name: "– yes", ": Aye", ", no;", "(Yes)", "- Y", or alone at the end of its row or clause. */
const answers = perLexicon(({ language: { votes } }: Lexicon) => {
  const { source, phrases, meaning } = wordsOf([...votes.options, ...votes.letters]);
  const sign = String.raw`[-:=/…]|\.{2,40}|,(?=\s{0,2}\S{1,12}(?:[;,.]|\s*$))|\((?=[^()]{1,20}\))`;
  const pattern = String.raw`(?:(${sign})\s{0,2}|\s)"?(${source})(?=[\s;,.)\]}"]|$)`;
  return { meaning, search: keywordSearch(pattern, phrases, { reach: 4, characters: '-:=/….,(" ' }) };
});

/** Minimum answers of a roll call in which no punctuation sets them apart from the names. */
const fewestUnsigned = 3;

/** Maximum characters between two answers of one roll call. */
const gap = 90;

/** Given a span, returns the roll calls in it: at least two names, each with its answer, one of them for or against. */
export function rollCallsIn(text: string, folded: string, span: Span, lexicon: Lexicon): Tally[] {
  const { meaning, search } = answers(lexicon);
  const hits = search(folded.slice(span.start, span.end), wordKeysWithin(folded, span.start, span.end));
  const found = hits.flatMap(({ 0: whole, 1: sign, 2: word = '', index }) => {
    const [start, end] = [span.start + index, span.start + index + whole.length];
    const isBare = sign === undefined || word.length === 1;
    const next = text.slice(end, Math.min(span.end, end + 6));
    // "Ek (for two years)" gives a term of office.
    if (sign === '(' && /^ [\p{L}\d]/u.test(next) && lexicon.language.general.functionWords.includes(word)) return [];
    const isLast =
      sign === '(' ||
      /^(?:[\n\t;,."”]|$| (?:\p{Ll}{1,3}|&) \p{Lu})/u.test(next) ||
      (/^ \p{Lu}/u.test(next) && isAnswer(word, lexicon));
    // An answer belongs to the name in its row, and "Ek, N." has an initial.
    if (
      text.slice(start, end).includes('\n')
        ? isBare
        : isBare && (!isLast || (word.length === 1 && !/[-:=(\t]/u.test(sign ?? text.charAt(start))))
    )
      return [];
    const [name, option] = [voterBefore(text, start, lexicon, span.start), meaning(word)];
    if (!name || !option || name.start < span.start) return [];
    // "Ek - No Show" has an answer that only starts like an option.
    if (option === 'no' && sign !== ',' && /^ \p{L}{4,20}(?:[;,)]|\.?(?:\n|$))/u.test(text.slice(end, end + 24)))
      return [];
    // "Ek and Holm voted for." is a sentence about several voters.
    const row = { start: Math.max(span.start, start - gap, text.lastIndexOf('\n', start) + 1), end: start };
    const isShared = isBare && word.includes(' ') && namesEndingAt(text, row, lexicon).length > 1;
    return [{ name, option, start, end, isBare, isShared }];
  });
  const anew = (between: Span) => leadsRollCall(folded.slice(between.start, between.end), lexicon);
  return runsOf(found, anew).flatMap((run) => {
    // "Holm, Lund and Ek - yes. Dahl - no." gives each answer once, after all who gave it.
    const isGrouped = new Set(run.map(({ option }) => option)).size === run.length;
    const ballots = run.flatMap(({ name: own, option, start }, i) => {
      const from = Math.max(run[i - 1]?.end ?? span.start, text.lastIndexOf('\n', start) + 1);
      const listed = isGrouped ? namesEndingAt(text, { start: from, end: start }, lexicon) : [];
      return [...listed.filter(({ end }) => end < own.start), own].map(
        (name): NamedVote => ({
          name,
          party: partyAfter(text, name),
          heads: name === own ? 'one' : 'one-if-known',
          option,
        }),
      );
    });
    const reported = ballots.some((ballot) => ballot.option === 'yes' || ballot.option === 'no');
    const [first, last] = [ballots[0], run.at(-1)];
    const fewest = run.some(({ isBare }) => isBare) ? fewestUnsigned : 2;
    if (!first || !last || run.length < fewest || !reported || run.some(({ isShared }) => isShared)) return [];
    return [{ span: { start: first.name.start, end: last.end }, ballots, counts: noCounts }];
  });
}

/** In "Holm yes Lund no", only the next name ends an answer. "For" and "against" are followed by names in any text. */
function isAnswer(word: string, lexicon: Lexicon): boolean {
  return yesOrNo.test(word) || (word.length === 3 && !lexicon.language.general.functionWords.includes(word));
}

/** "Ann Ek, Chair (Ware) (Yes)": the name is before an office and what is said in brackets. */
function voterBefore(text: string, at: number, lexicon: Lexicon, first: number): Span | null {
  let end = at;
  for (let round = 0; round < besideName; round++) {
    // In a row of cells the name comes first, before a party or a ward.
    const row = /(?:^|\n)([^\n\t]{2,60})(?:\t[^\n\t]{1,30})?\t$/u.exec(text.slice(Math.max(first, end - gap), end + 1));
    const cell =
      row?.[1] && !/[,;:]|\s[–-]\s/u.test(row[0]) ? text.lastIndexOf(row[1], end - row[1].length) + row[1].length : end;
    const name = nameBefore(text, cell, lexicon, first) ?? nameBefore(text, end, lexicon, first);
    if (name) return name;
    const beside = /(?:\s?\([^()\n]{1,30}\)|,\s?[^,()\n]{2,40})\s?$/u.exec(text.slice(Math.max(first, end - gap), end));
    if (!beside) return null;
    end -= beside[0].length;
  }
  return null;
}

/** Maximum offices and brackets between a name and its answer, and the name itself. */
const besideName = 3;

/** "Moved by Ek – yes, seconded by Holm. Roll call: Ek – yes, Holm – yes": the roll call begins after the words that open it. */
function leadsRollCall(between: string, lexicon: Lexicon): boolean {
  return between.length > answerGap && hasPhrase(voteMatchers(lexicon).tallyLeads, between);
}

/** Longest text between two answers that holds no more than a title: "; Board Member". */
const answerGap = 24;

function runsOf<T extends { name: Span; end: number }>(
  answers: readonly T[],
  beginsAnew: (between: Span) => boolean,
): T[][] {
  const runs: T[][] = [];
  for (let answer of answers) {
    const run = runs.at(-1);
    const last = run?.at(-1);
    // In "Ek-yes, 4 yes votes", the second answer has no name of its own. No name includes an answer.
    if (last && answer.name.end <= last.end) continue;
    if (last && answer.name.start < last.end) answer = { ...answer, name: { ...answer.name, start: last.end + 1 } };
    const joins = last && answer.name.start - last.end < gap;
    if (run && joins && !beginsAnew({ start: last.end, end: answer.name.start })) run.push(answer);
    else runs.push([answer]);
  }
  return runs;
}
