// Checks the counts of a vote against its names and its result. What disagrees is left out, with the reason.
import { countedOptions, type NamedVote } from '#extractors/annotations/annotation.ts';
import { hull } from '#extractors/annotations/spans.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { optionsOf } from '#extractors/parse/votes/options.ts';
import { fold } from '#extractors/text/folding.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { read, scopeOf, sizeOfBody, textOf, type Vote, type VoteContext, withheld, wordsOf } from './context.ts';

/** Characters before and after the voters that were read, in which the same roll call may go on. */
const rollReach = 60;

/** "Ek aye, Holm⏎aye, Lund aye": a count that is taken from the names is wrong if one of them was not read. */
export function countedNamesAreComplete(vote: Vote, context: VoteContext): Vote {
  const { printed, countable, counts } = read(vote, context);
  if (printed.yes !== null || vote.settled?.counts || !countable.some(({ option }) => option === 'yes')) return vote;
  const skipped = skippedVoter(vote, context);
  if (skipped === undefined) return vote;
  const left = { ...counts, yes: null, no: printed.no, abstain: printed.abstain };
  return withheld(vote, { counts: left }, `The vote of ${skipped} could not be read, so the names were not counted.`);
}

/** Someone without a ballot who attends and is named among the voters, or who is named beside them with an answer. */
function skippedVoter(vote: Vote, context: VoteContext): string | undefined {
  const { segmented, context: people } = scopeOf(context);
  const { layout, folded, lexicon } = segmented;
  const names = read(vote, context).countable.map(({ name }) => name);
  const voters = new Set(names.map((name) => people.personId(sliceOf(layout.text, name))));
  const roll = hull(names);
  const around = { start: Math.max(0, roll.start - rollReach), end: Math.min(layout.bodyEnd, roll.end + rollReach) };
  // A roll call runs on over line breaks and tab stops, up to a full stop.
  const joined = layout.text.slice(around.start, around.end).replaceAll(/\s/gu, ' ');
  const stretches = sentencesIn(joined, { start: 0, end: joined.length }, lexicon)
    .map(({ start, end }) => ({ start: around.start + start, end: around.start + end }))
    .filter((sentence) => names.some((name) => overlaps(name, sentence)));
  const isAnswer = (word = ''): boolean => countedOptions.some((option) => option === optionsOf(lexicon).meaning(word));
  // In "Dahl: no response;", the answer has a second word.
  const hasAnswer = ({ end }: Span): boolean => {
    const [, word, second] =
      /^[\s,:(-]{1,4}(\p{L}{2,12})(?: (\p{L}+)[;,.])?/u.exec(folded.slice(end, end + rollReach)) ?? [];
    return isAnswer(word) && (second === undefined || people.personId(second) !== null);
  };
  // "Dahl ⇥ Conflict"
  const standsAside = ({ end }: Span): boolean => {
    const option = optionsOf(lexicon).meaning(
      /^[\s,:(-]{1,4}(\p{L}{2,12})/u.exec(folded.slice(end, end + rollReach))?.[1] ?? '',
    );
    return option === 'recused' || option === 'excused' || option === 'absent';
  };
  // "Jury duty: Dahl"
  const hasOtherLabel = ({ start }: Span): boolean => {
    const from = Math.max(roll.start, ...names.flatMap(({ end }) => (end <= start ? end : [])));
    const label = /\p{L}{1,30}(?=:[^:]{0,200}$)|(?<=\n)[\p{L} ]{1,30}(?=\t$)/u.exec(layout.text.slice(from, start));
    return label !== null && !isAnswer(fold(label[0])) && people.personId(label[0]) === null;
  };
  const isRollCall = 2 * names.filter(hasAnswer).length > names.length;
  return stretches
    .flatMap((stretch) => capitalisedWords(layout.text, stretch))
    .filter((word) => !names.some((name) => overlaps(name, word)) && !hasOtherLabel(word) && !standsAside(word))
    .filter((word) => {
      const person = people.personId(sliceOf(layout.text, word));
      if (person !== null && voters.has(person)) return false;
      if (isRollCall) return hasAnswer(word) && (person !== null || overlaps(word, roll));
      return person !== null && overlaps(word, roll) && textOf(vote).some((span) => overlaps(span, word));
    })
    .map((word) => sliceOf(layout.text, word))[0];
}

function capitalisedWords(text: string, span: Span): Span[] {
  return Array.from(
    text.slice(span.start, span.end).matchAll(/(?<!\p{L})\p{Lu}[\p{L}'’]{1,30}/gu),
    ({ 0: { length }, index }) => ({
      start: span.start + index,
      end: span.start + index + length,
    }),
  );
}

/** "Ayes (2): Ek, Holm, Lund" has no reading. Fewer names than votes may only mean that some were not printed. */
export function namesFitCounts(vote: Vote, context: VoteContext): Vote {
  const { countable, counts } = read(vote, context);
  const { folded, lexicon } = context.rules.segmented;
  // "Carried 7-0, with Ek voting no on item B" counts the votes on the other items.
  const isOnEntry = ({ name, option }: NamedVote): boolean =>
    option !== 'yes' && hasPhrase(resultMatchers(lexicon).itemWords, folded.slice(name.end, hull(textOf(vote)).end));
  const named = Map.groupBy(
    countable.filter((each) => !isOnEntry(each)),
    ({ option }) => option,
  );
  const exceeded = countedOptions.filter((key) => (named.get(key)?.length ?? 0) > (counts[key] ?? Infinity));
  // A voter too many on one side may be the one whom another side lacks.
  const differing = countedOptions.filter((key) => named.has(key) && named.get(key)?.length !== counts[key]);
  const left = { ...counts, ...Object.fromEntries(differing.map((key) => [key, null])) };
  return exceeded.length > 0 ? withheld(vote, { counts: left }, 'More voters are named than counted.') : vote;
}

/** "For: 3. Against: 8." failed, and so did what most of those present voted against. "Carried 3-8" has no result. */
export function resultAgreesWithCounts(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  const { counts, facts } = read(vote, context);
  const { yes, no } = counts;
  if (no === null || facts.sided) return vote;
  const said = firstPhrase(voteMatchers(context.rules.segmented.lexicon).results, wordsOf(vote, context))?.meaning;
  if ((yes ?? 0) >= no)
    return vote.result === 'tied' && said !== 'tied' && (yes ?? 0) > no ? { ...vote, result: 'pass' } : vote;
  if (said === 'pass' && yes !== null)
    return withheld(vote, { result: null }, `The motion is said to be carried with ${yes} for and ${no} against.`);
  const { listed } = sizeOfBody(vote, votes, context);
  const isOutvoted = yes !== null || (facts.result === null && no <= listed && 2 * no > listed);
  return isOutvoted && vote.result !== 'fail' ? { ...vote, result: 'fail' } : vote;
}
