// Reads the voters that a sentence names in brackets, after a phrase or before a verb.
//
//   nine votes for and two against (Holm, Ek)        with the abstention of Ms. Holm        Holm and Ek voted against

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import { disjoint, hull } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { yesOrNo } from '#extractors/text/international.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import { withoutAside } from '../people/name-ends.ts';
import { numberOf, type VoteCounts } from './counts.ts';
import { inBracket } from './list-entries.ts';
import { voteMatchers } from './matchers.ts';
import { namesEndingAt, namesStartingAt, partyAfter } from './name-runs.ts';
import { followsTitle, isTitle, looksLikeName } from './names.ts';
import { countedAs, totalsOf } from './options.ts';
import { isNoVoter, type VoterList, votersIn } from './voters.ts';

interface Sentence extends Span {
  /** Of the whole document. */
  readonly text: string;
  readonly folded: string;
  readonly lexicon: Lexicon;
  readonly keys: WordKeys;
  /** The numbers that were read in it. */
  readonly counts: VoteCounts;
  /** Names may run on to here, because a sentence can be cut at a short title or suffix. */
  readonly limit?: number;
}

/** Words that say how somebody voted. */
interface Cue extends Span {
  readonly option: BallotOption;
}

/** More than a mover and a seconder. */
const fewestSupporters = 3;

/** A name that several phrases claim belongs to the first of their lists. */
export function proseVoters(sentence: Sentence): VoterList[] {
  const { text, folded, lexicon, keys } = sentence;
  const { options, voterLeads, spoken } = voteMatchers(lexicon);
  const cuesOf = (matcher: PhraseMatcher<BallotOption>): Cue[] =>
    disjoint(
      findPhrases(matcher, sliceOf(folded, sentence), keys)
        .map((match) => ({ ...placedIn(match, sentence), option: match.meaning }))
        .sort((a, b) => a.start - b.start || b.end - a.end),
    );
  const labels = cuesOf(options).filter(({ option }) => countedAs(option) !== null);
  const answers = labels.flatMap((label) => jointAnswer(label, sentence) ?? (endsClause(label, sentence) ? label : []));
  const verbs = [...cuesOf(spoken), ...answers];
  // In "seconded by Ek, all in favour" and "with Ek in favour", the names are not all who voted for it.
  const isPlausible = ({ option, ballots, end }: VoterList): boolean => {
    const verb = verbs.find((each) => each.end === end);
    const [word = ''] = verb ? sliceOf(folded, verb).split(' ') : [];
    const isLoose = answers.some((answer) => answer === verb) || lexicon.language.decisions.everybody.includes(word);
    return option !== 'yes' || !isLoose || ballots.length >= fewestSupporters;
  };
  const lists = [
    ...labels.flatMap((label) => afterLabel(label, sentence)),
    ...besideNumbers(sentence),
    ...cuesOf(voterLeads).flatMap((lead) => afterLead(lead, verbs, sentence)),
    ...verbs.map((verb) => listOf(verb, namesBefore(verb, sentence), 'verb', sentence)).filter(isPlausible),
  ];
  const taken: Span[] = [];
  return lists.flatMap((list) => {
    const ballots = list.ballots.filter(
      ({ name }) => !taken.some((other) => overlaps(other, name)) && !isNoVoter(withLead(text, name), lexicon),
    );
    taken.push(...ballots.map(({ name }) => name));
    return ballots.length > 0 ? { ...list, ballots } : [];
  });
}

/** A name with the words directly before it: "rest of the Council". */
function withLead(text: string, { start, end }: Span): string {
  return (
    (/\p{L}{3,12} (?:\p{Ll}{2,3} ){0,2}$/u.exec(text.slice(Math.max(0, start - 24), start))?.[0] ?? '') +
    text.slice(start, end)
  );
}

/** "…, with Holm in favour and Ek against." A bare "no" or "for" after a name is too common for this. */
function endsClause(label: Cue, { text, folded, lexicon }: Sentence): boolean {
  const words = sliceOf(folded, label);
  const isPhrase = words.includes(' ') || hasPhrase(voteMatchers(lexicon).sideNames, words);
  const isDistinct = label.option === 'no' ? !yesOrNo.test(words) : label.option === 'yes' && isPhrase;
  return isDistinct && /^(?:[.,;)\n]|$| \p{Ll}{1,3} \p{Lu})/u.test(text.slice(label.end, label.end + 6));
}

/** "Ek, Holm and Lund – all ayes.": the word for all or both makes an option the answer of those before it. */
function jointAnswer(label: Cue, { text, folded, start, lexicon }: Sentence): Cue | null {
  const before = folded.slice(Math.max(start, label.start - 20), label.start);
  const [lead = '', word = ''] = /(?: ?[–—:-] )?(?<!\p{L})(\p{L}+) $/u.exec(before) ?? [];
  const isJoint =
    lexicon.language.decisions.everybody.includes(word) && /^(?:[.,;)\n]|$)/u.test(text.charAt(label.end));
  const votes = countedAs(label.option) !== 'absent' && !totalsOf(lexicon).meaning(sliceOf(folded, label));
  return isJoint && votes ? { ...label, start: label.start - lead.length } : null;
}

/** A list may begin in the block above, if that breaks off after a comma, "and" or a title. */
function listStart({ text, folded, start, lexicon }: Sentence): number {
  const above = text[start - 1] === '\n' ? folded.slice(Math.max(0, start - 30), start - 1) : '';
  const [last] = /(?:,|\p{L}{1,30})$/u.exec(above) ?? [];
  const goesOn = last && (last === ',' || isTitle(last, lexicon) || /^\p{Ll}/u.test(text.charAt(start)));
  return goesOn ? text.lastIndexOf('\n', start - 2) + 1 : start;
}

function namesBefore(cue: Cue, sentence: Sentence): Span[] {
  const { text, lexicon } = sentence;
  const start = listStart(sentence);
  // "Holm ~took part in the debate and~ abstained"
  const [verbs = '', last = ''] =
    /(?<=\p{Lu}\p{L}{1,30} |, )\p{Ll}[^\p{Lu}.;:]{1,160} (\p{Ll}{1,3}) $/u.exec(text.slice(start, cue.start)) ?? [];
  const skipped = cue.option === 'abstain' && lexicon.language.general.and.includes(last) ? verbs.length : 0;
  const names = namesEndingAt(text, withoutAside(text, { start, end: cue.start - skipped }, lexicon), lexicon);
  // The name must be the subject, unlike that in "Holm objected to the letter from ~Mr Ek~ and abstained".
  const isSubject = !/(?<![\p{L}'’-])\p{Ll}/u.test(text.slice(sentence.start, names[0]?.start));
  if (skipped > 0) return isSubject ? names.filter((name) => followsTitle(text, name, lexicon)) : [];
  if (names.length < 2 || names[0]?.start !== start) return names;
  // "Ek, Holm. Lund and Berg voted for.": a full stop is typed for a comma if the sentence before it has only names.
  const [, listed] =
    /(?:\. |\n)([^.\n,]{1,60}(?:, [^.\n,]{1,60}){1,20})\. $/u.exec(text.slice(Math.max(0, start - listReach), start)) ??
    [];
  if (!listed?.split(', ').every(looksLikeName)) return names;
  return [...namesEndingAt(text, { start: start - listed.length - 2, end: start - 2 }, lexicon), ...names];
}

/** Characters before a sentence in which its list of names may start. */
const listReach = 200;

function afterLead(lead: Cue, verbs: readonly Cue[], sentence: Sentence): VoterList[] {
  const { text, lexicon, limit: end = sentence.end } = sentence;
  const colon = /^ ?:/u.exec(text.slice(lead.end, end))?.[0].length ?? 0;
  // In "Holm voted against Ek's motion", the name after the words is no voter.
  if (!colon && verbs.some((verb) => verb.end === lead.end && namesBefore(verb, sentence).length > 0)) return [];
  const names = namesStartingAt(text, { start: lead.end + colon, end }, lexicon);
  // The next line may as well open a sentence.
  const isSubject = text[lead.end + colon] === '\n' && /^ \p{Ll}/u.test(text.slice(names.at(-1)?.end, end));
  return isSubject ? [] : [listOf(lead, names, 'lead', sentence)];
}

const bracket = String.raw`(\((?=\p{L})${inBracket}\))`;
const labelledList = new RegExp(String.raw`^(?:\s?[:=]?\s{0,2}\d{1,3})?\s{0,2}${bracket}`, 'u');

/** "against (Holm, Ek)", or after a count also "2 against: Holm and Ek". Names that match the count are people. */
function afterLabel(label: Cue, sentence: Sentence): VoterList[] {
  const { text, lexicon, counts } = sentence;
  const { option } = label;
  const [count, rest] = [counts[countedAs(option) ?? 'absent'], text.slice(label.end, sentence.end)];
  const [whole, list] = labelledList.exec(rest) ?? [];
  if (!whole || !list) {
    const sign = count && countedAs(option) !== 'absent' && /^ ?[:–-] /u.exec(rest)?.[0].length;
    const names = sign ? namesStartingAt(text, { start: label.end + sign, end: sentence.end }, lexicon) : [];
    return names.length === count ? [listOf(label, names, 'label', sentence)] : [];
  }
  const end = label.end + whole.length;
  const voters = votersIn(text, { start: end - list.length, end }, lexicon) ?? [];
  const heads = count === voters.length ? 'one' : 'one-if-known';
  const ballots = voters.map(
    (each): NamedVote => ({ ...each, heads: each.heads === 'unknown' ? 'unknown' : heads, option }),
  );
  return [{ ...label, end, ballots, form: 'label' }];
}

/** A number of votes, perhaps with what is counted, and the list in brackets after it. */
const numberedList = new RegExp(String.raw`(?<!\p{L})(\d{1,3}|\p{L}{2,12})(?:\s(\p{L}{2,20}))?\s{1,2}${bracket}`, 'gu');

/** "2 (Ek, Holm) voted against": the names take the option of the count, if there are that many. */
function besideNumbers({ text, folded, lexicon, counts, ...sentence }: Sentence): VoterList[] {
  if ((counts.yes ?? counts.no ?? counts.abstain) === null) return [];
  return [...sliceOf(folded, sentence).matchAll(numberedList)].flatMap((match): VoterList[] => {
    const [whole, first = '', second = '', list = ''] = match;
    const number = (numberOf(first, lexicon) ?? numberOf(second, lexicon))?.value;
    const [option, another] = (['yes', 'no', 'abstain'] as const).filter((key) => counts[key] === number);
    const end = sentence.start + match.index + whole.length;
    const span = { start: end - list.length, end };
    const voters = votersIn(text, span, lexicon) ?? [];
    if (!option || another || voters.length !== number || hasPhrase(voteMatchers(lexicon).spoken, list)) return [];
    return [{ ...span, option, ballots: voters.map((voter) => ({ ...voter, option })), form: 'label' }];
  });
}

function listOf(cue: Cue, names: readonly Span[], form: VoterList['form'], sentence: Sentence): VoterList {
  const { text, folded, lexicon, counts } = sentence;
  const { option } = cue;
  const { held, groups } = voteMatchers(lexicon);
  // Anybody may be "opposed", so such a word needs a count or the attendance to confirm the names.
  const isVoting = option !== 'no' || counts.no === names.length || hasPhrase(held, sliceOf(folded, cue));
  const ballots = names.map((name): NamedVote => {
    const [printed, after] = [sliceOf(text, name), text.slice(name.end, name.end + 5)];
    // A party has a letter, or the number of its members: "Ø", "Venstre (6)".
    if (/^\p{Lu}{1,2}$/u.test(printed)) return { name, party: printed, heads: 'unknown', option };
    if (/^\s?\(\d{1,2}\)/u.test(after)) return { name, party: null, heads: 'unknown', option };
    const isTitled = followsTitle(text, name, lexicon);
    // "The Planning ~Commission~ voted in favour."
    const noun = { start: name.end + 1, end: cue.start };
    const isBody = /^\p{Lu}\p{Ll}{2,20}$/u.test(sliceOf(text, noun)) && !hasPhrase(groups, sliceOf(folded, noun));
    const isDoubtful = isBody || !(isVoting || isTitled);
    return { name, party: partyAfter(text, name), heads: isTitled ? 'one' : 'one-if-known', option, isDoubtful };
  });
  const span = hull([cue, ...names]);
  const before = form === 'verb' ? folded.slice(sentence.start, span.start).split(' ') : [];
  const titles = before.slice(before.findLastIndex((word) => word !== '' && !isTitle(word, lexicon)) + 1).join(' ');
  return { ...span, start: span.start - titles.length, option, ballots, form };
}
