// Joins the labelled lists of voters into tallies.
//
//   Ayes: Holm, Ek (2); Nays: (0)        For stemte: A, B og Ø (Ek, Holm)

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { countsIn, filledIn } from './counts.ts';
import { listsIn, type Tally } from './labelled-lists.ts';
import { proseVoters } from './prose-voters.ts';

/** The lists of voters in a span. Adjacent lists form one tally. */
export function talliesIn(text: string, folded: string, span: Span, lexicon: Lexicon, layout?: Layout): Tally[] {
  const tallies: Tally[] = [];
  for (const list of listsIn(text, folded, span, lexicon, layout)) {
    const last = tallies.at(-1);
    const goesOn =
      last && list.span.start - last.span.end < gap && !repeats(last, list, text) && !sameCount(last, list);
    if (goesOn) tallies[tallies.length - 1] = joined(last, list);
    else tallies.push(list);
  }
  return tallies.filter(isTally).map((tally) => {
    // A row between two lists may have a count but no head: "Abstention 1 Ann Ek".
    const rows = sliceOf(folded, tally.span);
    const abstain = tally.counts.abstain ?? countsIn(rows, 0, lexicon, wordKeys(rows))?.counts.abstain ?? null;
    const counted = withSurnamesFirst({ ...tally, counts: { ...tally.counts, abstain } }, text);
    return withAbstainers(withoutShortParties(counted, text), text, folded, span.end, lexicon);
  });
}

/** Characters of the clause that ends the sentence of a list. */
const clauseLength = 200;

/** "Against: Holm, while ~Ek~ abstained.": the sentence of the last list goes on. */
function withAbstainers(tally: Tally, text: string, folded: string, limit: number, lexicon: Lexicon): Tally {
  const { span, ballots, counts } = tally;
  const [clause = ''] =
    /^, [^.:\t]{5,190}(?:\.|$)/u.exec(text.slice(span.end, Math.min(limit, span.end + clauseLength))) ?? [];
  if (clause === '' || ballots.some(({ option }) => option === 'abstain')) return tally;
  const rest = { start: span.end + 2, end: span.end + clause.length };
  const [list] = proseVoters({ ...rest, text, folded, lexicon, counts, keys: wordKeys(sliceOf(folded, rest)) });
  if (list?.option !== 'abstain' || (counts.abstain ?? list.ballots.length) !== list.ballots.length) return tally;
  return { ...tally, span: { start: span.start, end: list.end }, ballots: [...ballots, ...list.ballots] };
}

/** Maximum characters between two lists of one vote. */
const gap = 60;

/** "Ek, Ann; Holm, Bo": if every row has two names with a comma between them, each row is one voter. */
function withSurnamesFirst(tally: Tally, text: string): Tally {
  const { ballots } = tally;
  const gaps = ballots.slice(1).map(({ name }, i) => text.slice(ballots[i]?.name.end, name.start));
  const isInRows = gaps.every((gap, i) => (i % 2 === 0 ? gap === ', ' : /[;\n\t]/u.test(gap)));
  if (ballots.length % 2 > 0 || !isInRows || !gaps.some((gap) => /^[;\n\t] ?$/u.test(gap))) return tally;
  const voters = ballots.flatMap((given, i): NamedVote[] => {
    const surname = i % 2 > 0 ? ballots[i - 1] : undefined;
    return surname
      ? [{ ...given, name: { start: surname.name.start, end: given.name.end }, party: null, heads: 'one' }]
      : [];
  });
  return { ...tally, ballots: voters };
}

/** "Wu" beside "Holm" is a person's name; beside "H" and "V" it may be a party's, as capitals always may. */
function withoutShortParties(tally: Tally, text: string): Tally {
  if (!tally.ballots.some(({ heads, party }) => heads === 'one' && party === null)) return tally;
  const ballots = tally.ballots.map(
    (vote): NamedVote =>
      vote.heads === 'one-if-known' && /\p{Ll}/u.test(text.slice(vote.name.start, vote.name.end))
        ? { ...vote, party: null, heads: 'one' }
        : vote,
  );
  return { ...tally, ballots };
}

/** An option that comes again opens another vote, unless each row has an option and one new name: "Aye ⇥ Ek". */
function repeats(tally: Tally, { ballots, span }: Tally, text: string): boolean {
  const [first] = ballots;
  if (!first || !tally.ballots.some(({ option }) => option === first.option)) return false;
  const isRow =
    ballots.length === 1 &&
    /^(?:[,;] |\n(?:[^\n\t]{2,30}\t[^\n\t]{2,40}\n)?)$/u.test(text.slice(tally.span.end, span.start));
  return !isRow || tally.ballots.some(({ name }) => sliceOf(text, name) === sliceOf(text, first.name));
}

function sameCount(a: Tally, b: Tally): boolean {
  return (['yes', 'no'] as const).some((key) => a.counts[key] !== null && b.counts[key] !== null);
}

function joined(a: Tally, b: Tally): Tally {
  return {
    span: { start: a.span.start, end: b.span.end },
    ballots: [...a.ballots, ...b.ballots],
    counts: filledIn(a.counts, b.counts),
  };
}

/** A tally says who was for or against: with two names, a number, or two options. */
function isTally({ ballots, counts }: Tally): boolean {
  const options = new Set(ballots.map((vote) => vote.option));
  if (!options.has('yes') && !options.has('no') && counts.yes === null && counts.no === null) return false;
  return ballots.length > 1 || counts.yes !== null || counts.no !== null;
}
