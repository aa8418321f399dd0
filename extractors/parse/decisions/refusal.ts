// Tells whether the wording of a decision refuses its matter. The first verb of the main clause says so.
//
//   moved to deny the appeal          moved to authorise the clerk to reject late bids
//            ^^^^ refusing                     ^^^^^^^^^ acting

import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  type PhraseMatch,
  phraseMatcher,
  startsWithPhrase,
} from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { decisionMatchers } from './matchers.ts';
import { isAdjective } from './motion-wording.ts';
import { resultMatchers } from './rulings.ts';

/** `mixed`: it refuses one thing and grants another. */
export type Act = 'refusing' | 'granting' | 'acting' | 'mixed';

/** Words from an approval to the recommendation that it approves, and from there to what is recommended. */
const maxLinkWords = 6;

const matchers = perLexicon(({ language: { effects, details } }) => ({
  refusing: listMatcher(effects.refusing),
  verbs: phraseMatcher<Act>([
    ['refusing', effects.refusing],
    ['granting', effects.granting],
    ['acting', effects.acting],
  ]),
  verdicts: listMatcher(effects.verdicts),
  asides: listMatcher(effects.asides),
  lookAlikes: listMatcher(effects.lookAlikes),
  proposals: listMatcher([...details.recommendations, ...details.motions]),
}));

/** A quick test, which most decisions fail. */
export function mayRefuse(folded: string, lexicon: Lexicon): boolean {
  return hasPhrase(matchers(lexicon).refusing, folded);
}

/** "Objection", "Refusal of the permit": a noun in place of the verb. */
export function opensWithRefusal(folded: string, lexicon: Lexicon): boolean {
  return startsWithPhrase(matchers(lexicon).verdicts, folded) !== null;
}

/** A folded text has words for an outcome, but each is negated or means something else: "the right to reject bids". */
export function onlySeemsToState(outcome: Outcome, folded: string, lexicon: Lexicon): boolean {
  const { refusing, lookAlikes } = matchers(lexicon);
  const stated = [decisionMatchers(lexicon).outcomes, resultMatchers(lexicon).effects]
    .flatMap((matcher) => findPhrases<Outcome>(matcher, folded))
    .filter(({ meaning }) => meaning === outcome);
  const verbs = outcome === 'rejected' ? findPhrases(refusing, folded) : [];
  const negated = verbs.filter((verb) => isNegated(verb, folded, lexicon));
  const harmless = [...findPhrases(lookAlikes, folded), ...negated];
  // The phrase of a postponement goes on after its verb, and that of a refusal may start before it.
  const isHarmless = ({ start, end }: Span): boolean =>
    harmless.some((each) =>
      outcome === 'rejected' ? each.start < end && end <= each.end : overlaps(each, { start, end }),
    );
  const words = [...stated, ...verbs];
  return words.length > 0 && words.every(isHarmless);
}

/** "Approved / Rejected": the head of a column, or a form that nobody filled in. */
export function offersOutcomes(folded: string, lexicon: Lexicon): boolean {
  const [options] = /(?<!\S)\p{L}{2,30}(?: ?\/ ?\p{L}{2,30}){1,3}:?$/u.exec(folded.slice(-130)) ?? [];
  if (!options) return false;
  const stated = findPhrases(decisionMatchers(lexicon).outcomes, options).map(({ meaning }) => meaning);
  return stated.includes('adopted') && stated.includes('rejected');
}

/** The words after the refusing verb of a folded sentence, up to the end of its clause. Null if it has no such verb. */
export function refusedWords(sentence: string, lexicon: Lexicon): string | null {
  const verb = verbsIn(sentence, lexicon).findLast(({ meaning }) => meaning === 'refusing');
  return verb ? (sentence.slice(verb.end).split(/[,;]/u, 1)[0] ?? '') : null;
}

/** The part of a folded sentence that grants one thing, if another part refuses something else. */
export function grantedWords(sentence: string, lexicon: Lexicon): string {
  const verbs = verbsIn(sentence, lexicon).filter(({ meaning }) => meaning !== 'acting');
  const [act, last] = [actOf(sentence, lexicon), verbs.at(-1)];
  if (act === 'mixed' && last?.meaning === 'granting') return sentence.slice(last.start);
  if (act !== 'granting' || last?.meaning !== 'refusing') return '';
  const joint = Math.max(...lexicon.language.general.and.map((word) => sentence.lastIndexOf(` ${word} `, last.start)));
  const granted = joint > (verbs[0]?.start ?? 0) ? sentence.slice(0, joint) : '';
  // "to approve the recommendation and reject all bids" does one thing.
  return hasPhrase(matchers(lexicon).proposals, granted) ? '' : granted;
}

/** What a folded sentence does. Null if its main clause has no known verb. */
export function actOf(sentence: string, lexicon: Lexicon): Act | null {
  const verbs = verbsIn(sentence, lexicon);
  const at = verbs.findIndex(({ meaning }) => meaning === 'refusing');
  const [first, refusal] = [verbs[0], verbs[at]];
  if (!first || !refusal) return first?.meaning ?? null;
  const before = sentence.slice(0, refusal.start);
  if (hasPhrase(resultMatchers(lexicon).conditions, before) || isNegated(refusal, sentence, lexicon)) return 'acting';
  if (at > 1 || (at === 1 && !adoptsProposal(first, refusal, sentence, lexicon))) return first.meaning;
  // "to paint the hall and decline the offer": the main verb is one that the lists lack.
  if (at === 0 && isJoined(before, lexicon)) return 'acting';
  const grantsAnother = ({ meaning, start }: PhraseMatch<Act>): boolean =>
    meaning === 'granting' &&
    sentence
      .slice(refusal.end, start)
      .split(' ')
      .some((word) => lexicon.language.general.and.includes(word) || word.endsWith(';'));
  return verbs.slice(at + 1).some(grantsAnother) ? 'mixed' : 'refusing';
}

/** In printed order, without those in subordinate clauses. A refusal outranks the verb that it negates. */
function verbsIn(sentence: string, lexicon: Lexicon): PhraseMatch<Act>[] {
  const { verbs, asides, lookAlikes } = matchers(lexicon);
  const clauses = findPhrases(asides, sentence).map(({ start }) => {
    const length = sentence.slice(start).search(/[,;:](?!\d)/u);
    return { start, end: length < 0 ? sentence.length : start + length };
  });
  const ignored = findPhrases(lookAlikes, sentence);
  const found = findPhrases(verbs, sentence).filter(
    (verb) =>
      // The parts of a verb stand in one clause.
      !/, /u.test(sentence.slice(verb.start, verb.end)) &&
      !clauses.some(({ start, end }) => start <= verb.start && verb.start < end) &&
      !ignored.some((each) => hides(each, verb)) &&
      !isAdjective(verb, sentence, lexicon),
  );
  const rank = ({ meaning }: PhraseMatch<Act>): number => Number(meaning !== 'refusing');
  return disjoint(found.toSorted((a, b) => rank(a) - rank(b) || a.start - b.start || b.end - a.end)).sort(byStart);
}

/** A look-alike between the parts of a verb is about other words: "no [grant of] £50 be made". */
function hides(lookAlike: Span, verb: Span): boolean {
  return overlaps(lookAlike, verb) && (lookAlike.start <= verb.start || lookAlike.end > verb.end);
}

/** "not to refuse", "afvises ikke" */
function isNegated(verb: Span, sentence: string, lexicon: Lexicon): boolean {
  return findPhrases(resultMatchers(lexicon).negations, sentence).some(({ start, end }) =>
    end <= verb.start
      ? /^ (?:\p{L}{1,4} )?$/u.test(sentence.slice(end, verb.start))
      : start >= verb.end && sentence.slice(verb.end, start) === ' ',
  );
}

/** The text ends in "and", or in "and to". */
function isJoined(before: string, { language: { general } }: Lexicon): boolean {
  const [last = '', previous = ''] = before.trim().split(' ').reverse();
  return general.and.includes(last) || (last.length <= 3 && general.and.includes(previous));
}

/** "to accept the recommendation to deny", "approved that the request be refused" */
function adoptsProposal(approval: PhraseMatch<Act>, refusal: Span, sentence: string, lexicon: Lexicon): boolean {
  if (approval.meaning !== 'granting') return false;
  const between = sentence.slice(approval.end, refusal.start);
  const [next = ''] = between.match(/\p{L}+/gu) ?? [];
  if (next === '' || lexicon.language.general.that.includes(next)) return !isJoined(between, lexicon);
  return findPhrases(matchers(lexicon).proposals, between).some(({ start, end }) => {
    const rest = between.slice(end);
    // "to accept the proposal of Acme and reject the others" accepts an offer.
    const maxWords = isJoined(rest, lexicon) ? 2 : maxLinkWords;
    return wordCount(between.slice(0, start)) <= maxLinkWords && wordCount(rest) <= maxWords;
  });
}
