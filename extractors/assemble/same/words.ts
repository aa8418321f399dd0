// Reads the words of a claim: which of them have content, and which say what a sum is for.
import { catalogueLists } from '../../../languages/compiled/catalogue.ts';
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, listMatcher } from '../../text/phrases/matcher.ts';
import type { Span } from '../../text/span.ts';
import { payeeWords } from '../details/payees/words.ts';
import { type Words, without } from './claim.ts';

/** `link` is a function word, `common` is found in any minutes, and `money` speaks of buying or paying. */
interface Token extends Span {
  readonly word: string;
  readonly role: 'content' | 'link' | 'common' | 'money' | 'stop';
}

const lists = perLexicon((lexicon: Lexicon) => {
  const { code, general, details, meeting, repeats } = lexicon.language;
  const { functionWords, forms } = payeeWords(lexicon);
  const money = [details.amounts.expenditure, details.payments, details.tax, repeats.awards, repeats.instalments];
  return {
    links: new Set([...functionWords, ...meeting.articles, ...repeats.purposes]),
    stops: new Set([...general.and, ...general.that]),
    common: new Set([...(catalogueLists[code]?.common ?? []).map(fold), ...forms, ...lexicon.currencies]),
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
  return Array.from(found, ({ 0: word, index }): Token => {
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
const purposeReach = 10;
/** Function words that lead to a purpose: "for a new". */
const maxLinks = 3;

/**
 * The words that follow the sum in its clause, and those between it and the verb that spends it.
 *
 *     Ek moved to buy a ~bench~ from Elm Joinery for £90 for the ~churchyard~, seconded by Lund.
 */
export function purposeOf(tokens: readonly Token[], sum: Span, payee: Words): Words {
  const isOwn = ({ word, role }: Token): boolean => role !== 'content' || without([word], payee).length > 0;
  const after = upTo(tokens.filter(({ start }) => start >= sum.end).slice(0, purposeReach), 'stop', 'money');
  const before = upTo(
    tokens
      .filter(({ end }) => end <= sum.start)
      .slice(-purposeReach)
      .reverse(),
    'stop',
  );
  // "at a cost of" stands between the object and its sum.
  const verb = before.findLastIndex(({ role }) => role === 'money');
  const gap = after.findIndex(({ role }) => role === 'content');
  // "£200 to come from reserves" has a verb of its own.
  const hasVerb = after.slice(0, gap).some(({ role }, at) => role === 'common' && after[at + 1]?.role === 'link');
  const rest = gap > maxLinks || hasVerb ? [] : after;
  const words = [...before.slice(0, Math.max(0, verb)), ...rest].filter(isOwn);
  return words.some(({ word, role }) => role === 'content' && word >= 'a') ? wordsAmong(words, 'content') : [];
}

function upTo(tokens: readonly Token[], ...roles: Token['role'][]): readonly Token[] {
  const end = tokens.findIndex(({ role }) => roles.includes(role));
  return end < 0 ? tokens : tokens.slice(0, end);
}
