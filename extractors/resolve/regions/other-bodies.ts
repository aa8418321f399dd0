// Maps the sentences that name another body as the one that decided.
//
//   The Planning Commission approved this item on 3 March.
//   Permission was granted by the District Council.
import { spansIn } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { namesConsentList } from '#extractors/parse/items/consent.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, longestAt, type PhraseMatch } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isOwnAct, isUnderDecisionLabel, ownNames, reportsDecision } from './own-business.ts';
import { isOfOtherTime } from './quotations.ts';
import type { Survey } from './survey.ts';

/** Words between "approved by" and the noun of the body's name: "the Cotswold". */
const maxNameWords = 3;
/** The share of the decisions from which a committee without a name is taken for this meeting. */
const maxNamingShare = 0.3;
/** Characters between a sentence and the next paragraph. */
const maxGap = 2;

/** `suspects` are the sorted, disjoint spans in which a reader sees a decision or a vote. */
export function decidedByOthers(item: ItemSegment, suspects: readonly Span[], survey: Survey): Span[] {
  const { layout, folded, lexicon } = survey.outline;
  const { committees, authorities } = regionMatchers(lexicon);
  const paragraphs = spansIn(layout.blocks, item.body).filter((block) => spansIn(suspects, block).length > 0);
  return paragraphs
    .flatMap(({ start, end }) => sentencesIn(layout.text, { start, end }, lexicon))
    .filter((sentence) => {
      const words = folded.slice(sentence.start, sentence.end);
      const names = [...findPhrases(authorities, words), ...findPhrases(committees, words)];
      return (
        names.some((name) => isActor(name, sentence, item, survey) && isOtherBody(name, sentence, survey)) &&
        !isUnderDecisionLabel(sentence, item) &&
        !isVotedOn(sentence, survey) &&
        !isEndorsed(words, survey)
      );
    });
}

/** Whether folded text names a body with powers of its own, other than this meeting. */
export function namesAuthority(words: string, survey: Survey): boolean {
  return findPhrases(regionMatchers(survey.outline.lexicon).authorities, words).some(
    (name) => !ownNames(survey).includes(sliceOf(words, name).split(' ', 1).join()),
  );
}

/** The body decides, and the sentence tells of no other decision. */
function isActor(name: Span, sentence: Span, { body }: ItemSegment, { outline }: Survey): boolean {
  const { folded, lexicon } = outline;
  const { deciding, advising, agents } = regionMatchers(lexicon);
  const words = folded.slice(sentence.start, sentence.end);
  const at = name.end + 1;
  const [decided, advised] = [
    longestAt(deciding, words, at, words.length),
    longestAt(advising, words, at, words.length),
  ];
  // A recommendation is the wording of whatever this meeting then decides on it.
  const rest = { start: sentence.end, end: body.end };
  if (advised > at && outcomeIn(outline, [rest]) && !namesConsentList(sliceOf(folded, rest), lexicon)) return false;
  const verbEnd = Math.max(decided, advised);
  const agent = findPhrases(agents, words).find(
    ({ end }) => end < name.start && wordCount(words, end, name.start) <= maxNameWords,
  );
  if (verbEnd === at && !agent) return false;
  const [before, after] = [words.slice(0, (agent ?? name).start), words.slice(verbEnd)];
  return !isOwnAct(before, lexicon) && ![before, after].some((each) => reportsDecision(each, lexicon));
}

/** A committee has many names for itself, so in its own minutes only another time shows that another one is meant. */
function isOtherBody(name: PhraseMatch<true>, sentence: Span, survey: Survey): boolean {
  const { outline, meeting, decisions } = survey;
  const { folded, layout, lexicon } = outline;
  const { committees, authorities } = regionMatchers(lexicon);
  const own = ownNames(survey);
  const noun = folded.slice(sentence.start + name.start, sentence.start + name.end);
  const [first = noun] = noun.split(' ');
  if (hasPhrase(authorities, noun)) return namesAuthority(noun, survey);
  const lead = layout.text.slice(sentence.start, sentence.start + name.start);
  const word = /(\p{Lu}[\p{L}-]{0,30}) $/u.exec(lead)?.[1]?.toLowerCase();
  const qualifier = word && !lexicon.language.general.functionWords.includes(word) ? word : undefined;
  if (own.includes(qualifier ?? first)) return false;
  if (hasPhrase(committees, own) || meeting.bodies.length === 0) return isOfOtherTime(sentence, survey);
  // A bare "the Committee" may be the meeting itself, whose name was misread. It would then take many decisions.
  const naming = decisions.filter((each) => sliceOf(folded, each).includes(noun));
  const isBare = qualifier === undefined && name.phrase.replace('*', '').split(' ')[0] === noun;
  return !isBare || naming.length < maxNamingShare * decisions.length;
}

/** "The Committee had no objection ~and the Parish Council agreed~." */
function isEndorsed(words: string, survey: Survey): boolean {
  const { lexicon } = survey.outline;
  const { deciding, committees } = regionMatchers(lexicon);
  const own = ownNames(survey).split(/\s/u);
  return findPhrases(deciding, words).some(({ start }) => {
    const before = words.slice(0, start).trimEnd().split(' ');
    const joint = before.findLastIndex((word) => lexicon.language.general.and.includes(word));
    const subject = joint < 0 ? [] : before.slice(joint + 1);
    const isShort = subject.length > 0 && subject.length <= maxNameWords + 1;
    return isShort && own.includes(subject.at(-1) ?? '') && !hasPhrase(committees, subject.join(' '));
  });
}

/** A tally directly below, with no motion of its own, shows that the body sits within this meeting. */
function isVotedOn({ end }: Span, { outline: { folded, lexicon }, votes }: Survey): boolean {
  const next = votes.find(({ start }) => start >= end && start <= end + maxGap);
  return next !== undefined && !hasPhrase(voteMatchers(lexicon).moving, sliceOf(folded, next));
}
