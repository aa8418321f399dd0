// Recognises the wording of a consent list: matters that one motion decides together.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import {
  findPhrases,
  firstPhrase,
  hasPhrase,
  listMatcher,
  openingOf,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { resultMatchers } from '../decisions/rulings.ts';
import { voteMatchers } from '../votes/matchers.ts';

/** Words of a title before the name of the list: "Approval of the". */
const maxLeadWords = 5;

const wordsOf = perLexicon(({ language: { results, details, general } }: Lexicon) => ({
  lists: listMatcher(results.consentLists),
  nothing: listMatcher(details.nothing),
  none: listMatcher(general.none.filter((word) => /\p{L}/u.test(word))),
}));

export function namesConsentList(folded: string, lexicon: Lexicon): boolean {
  return hasPhrase(wordsOf(lexicon).lists, folded);
}

/** "approved en bloc", "under ét". A single word, such as "consent", has other meanings. */
export function decidesTogether(folded: string, lexicon: Lexicon): boolean {
  return findPhrases(voteMatchers(lexicon).consent, folded).some(({ phrase }) => phrase.includes(' '));
}

/** "Consent Agenda", but neither "Consent to the sale" nor "Items removed from the consent agenda". */
export function headsConsentList(title: string, lexicon: Lexicon): boolean {
  const name = firstPhrase(wordsOf(lexicon).lists, title);
  if (!name) return wholeIn(voteMatchers(lexicon).consent, title) !== null;
  const [lead = ''] = title.split(/[(:.]/u);
  const isOther = hasPhrase(resultMatchers(lexicon).pulled, lead) || /\p{L}-$/u.test(title.slice(0, name.start));
  return !isOther && wordCount(title.slice(0, name.start)) <= maxLeadWords;
}

/** "None.", "Grants: None", "Appointments: The mayor made no appointments." */
export function listsNothing(folded: string, lexicon: Lexicon): boolean {
  const { nothing, none } = wordsOf(lexicon);
  const [title = '', rest = title] = folded.trim().split(/:\s|\s[-–]\s|\s\(/u);
  if (openingOf(none, rest.replace(/^\(/u, ''))) return true;
  const denial = firstPhrase(nothing, rest);
  const [, denied] = (denial && /^ (\p{L}{4,30})/u.exec(rest.slice(denial.end))) || [];
  return (
    denied !== undefined && (rest === title ? denial?.start === 0 && wordCount(rest) <= 3 : title.includes(denied))
  );
}
