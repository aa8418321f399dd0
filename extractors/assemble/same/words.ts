// Reads the words of a claim: which of them have content, and which say what a sum is for.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { catalogueLists } from '#languages/compiled/catalogue.ts';
import { payeeWords } from '../details/payees/words.ts';
import { type Words, without } from './claim.ts';

/** `link` is a function word, `common` is found in any minutes, and `money` speaks of buying or paying. */
interface Token extends Span {
  readonly word: string;
  readonly role: 'content' | 'link' | 'common' | 'money' | 'stop';
}

const lists = perLexicon((lexicon: Lexicon) => {
  const { code, general, details, meeting, payees, repeats, sums } = lexicon.language;
  const { functionWords, forms } = payeeWords(lexicon);
  const money = [details.amounts.expenditure, details.payments, details.tax, repeats.awards, repeats.instalments];
  const anywhere = [...(catalogueLists[code]?.common ?? []).map(fold), ...payees.subjects, ...payees.ownNames];
  return {
    links: new Set([...functionWords, ...meeting.articles, ...repeats.purposes]),
    leads: new Set([...repeats.purposes, details.substance[0]]),
    stops: new Set([...general.and, ...general.that]),
    common: new Set([...anywhere, ...sums.further, ...forms, ...lexicon.currencies]),
    // A phrase with a gap would take the words in it.
    money: listMatcher([...new Set(money.flat())].filter((phrase) => !phrase.includes('…'))),
  };
});

/** Letters of a common word before an ending, and the lengths of its endings. */
const minRoot = 4;
const endings = [1, 2, 3];

function roleOf(word: string, lexicon: Lexicon): Token['role'] {
  const { links, stops, common } = lists(lexicon);
  if (/^\d/u.test(word)) return 'content';
  if (stops.has(word) || !/\p{L}/u.test(word)) return 'stop';
  if (links.has(word) || word.length < 3) return 'link';
  const isForm = (ending: number): boolean => word.length - ending >= minRoot && common.has(word.slice(0, -ending));
  return common.has(word) || endings.some(isForm) ? 'common' : 'content';
}

export function tokensOf(folded: string, lexicon: Lexicon): Token[] {
  const money = findPhrases(lists(lexicon).money, folded);
  const found = folded.matchAll(/\p{L}{1,40}|\d[\d.,]{0,20}\d|\d|[,;:(\n]|\.(?= |$)/gu);
  const isShortForm = (word = ''): boolean => lexicon.currencies.has(word) || lexicon.abbreviations.has(word);
  const words = [...found].filter(([word], at, all) => word !== '.' || !isShortForm(all[at - 1]?.[0]));
  return words.map(({ 0: word, index }): Token => {
    const role = roleOf(word, lexicon);
    const isMoney = role !== 'link' && role !== 'stop' && money.some(({ start, end }) => start <= index && index < end);
    return { word, role: isMoney ? 'money' : role, start: index, end: index + word.length };
  });
}

/** Without repeats. */
export const wordsAmong = (tokens: readonly Token[], ...roles: Token['role'][]): Words => [
  ...new Set(tokens.flatMap(({ word, role }) => (roles.includes(role) ? word.replace(/[.,]00$/u, '') : []))),
];

export const contentOf = (text: string, lexicon: Lexicon): Words =>
  wordsAmong(tokensOf(fold(text), lexicon), 'content');

/** Tokens on either side of a sum that may say what it is for. */
const purposeReach = 12;

/**
 * The words that follow the sum in its clause, and those between it and the verb that spends it.
 *
 *     Ek moved to buy a ~bench~ from Elm Joinery for £90 for the ~churchyard~, seconded by Lund.
 */
export function purposeOf(tokens: readonly Token[], sum: Span, payee: Words, lexicon: Lexicon): Words {
  const after = upTo(tokens.filter(({ start }) => start >= sum.end).slice(0, purposeReach), 'stop');
  const lead = tokens
    .filter(({ end }) => end <= sum.start)
    .slice(-purposeReach)
    .reverse();
  const before = upTo(lead, 'stop');
  // "that a ~bench~ be bought for" has its object first. In "buy a bench at a cost of", the first word of money is the verb.
  const isClause = lexicon.language.general.that.includes(lead[before.length]?.word ?? '');
  const verb = isClause ? before.length : before.findLastIndex(({ role }) => role === 'money');
  // After a verb of its own, only "to" or "for" leads to a purpose: "£200 be paid to the choir", not "to come from reserves".
  const gap = upTo(after, 'content');
  const link = gap.slice(1).find(({ role }, at) => role === 'link' && gap[at]?.role !== 'link');
  const rest = link && !lists(lexicon).leads.has(link.word) ? [] : upTo(after.slice(gap.length), 'money');
  const words = without(wordsAmong([...before.slice(0, Math.max(0, verb)), ...rest], 'content'), payee);
  return words.some((word) => word >= 'a') ? words : [];
}

function upTo(tokens: readonly Token[], last: Token['role']): readonly Token[] {
  const end = tokens.findIndex(({ role }) => role === last);
  return end < 0 ? tokens : tokens.slice(0, end);
}
