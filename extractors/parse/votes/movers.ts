// Finds the mover and the seconder in a sentence.
//
//   Motion by Ek, second by Holm to …      Ek moved … Holm seconded …      M/S Ek/Holm      Moved by Cr Ek
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, openingOf, type PhraseMatch, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { voteMatchers } from './matchers.ts';
import { closingPair, moverPairAt } from './mover-pairs.ts';
import { namedMotion } from './named-motions.ts';
import { bareName, nameAfter, nameBefore } from './names.ts';

export interface Movers {
  readonly mover: Span | null;
  readonly seconder: Span | null;
  /** The spans of the moving and seconding phrases, with their names. */
  readonly spans: readonly Span[];
}

export const nobody: Movers = { mover: null, seconder: null, spans: [] };

/** The mover and seconder of a sentence; null for one without a name near its phrase. */
export function moversIn(text: string, folded: string, sentence: Span, lexicon: Lexicon, keys: WordKeys): Movers {
  const matchers = voteMatchers(lexicon);
  const inside = folded.slice(sentence.start, sentence.end);
  const pair = pairIn(text, inside, sentence, lexicon, keys);
  if (pair) return pair;
  const named = namedMotion(text, sentence, lexicon);
  if (named) return { mover: named.mover, seconder: null, spans: [named.mover] };
  const beside = moverPairAt(text, folded, sentence, lexicon) ?? closingPair(text, sentence, lexicon);
  if (beside) return { mover: beside.mover, seconder: beside.seconder, spans: [beside] };
  const mover =
    personAt(text, keys, sentence, lexicon, matchers.moverAfter, matchers.moverBefore) ??
    agentBeforeSecond(text, inside, sentence, lexicon);
  const seconder = personAt(text, keys, sentence, lexicon, matchers.seconderAfter, matchers.seconderBefore);
  const same = mover && seconder && mover.name.start === seconder.name.start;
  const first = same ? aheadOfSecond(text, sentence, seconder, lexicon) : mover;
  const spans = [first, seconder].flatMap((person) => person?.span ?? []);
  const both = first && !seconder ? partedNames(text, first.name, lexicon) : null;
  return { mover: first?.name ?? null, seconder: seconder?.name ?? null, ...both, spans };
}

/** "Councillor Ek, seconded by Councillor Holm, moved that …": the name before the words of seconding, not the last one. */
function aheadOfSecond(text: string, sentence: Span, { name, span }: Person, lexicon: Lexicon): Person | null {
  const mover = span.start < name.start ? nameBefore(text, span.start, lexicon, sentence.start) : null;
  return mover && { name: mover, span: mover };
}

/** "Motion by Ek/Holm to …": a mover and a seconder, separated by a slash. */
function partedNames(text: string, { start, end }: Span, lexicon: Lexicon): Pick<Movers, 'mover' | 'seconder'> | null {
  const stroke = text.slice(start, end).indexOf('/');
  if (stroke < 0) return null;
  const mover = bareName(text, { start, end: start + stroke }, lexicon);
  return { mover, seconder: bareName(text, { start: start + stroke + 1, end }, lexicon) };
}

interface Person {
  readonly name: Span;
  readonly span: Span;
}

function personAt(
  text: string,
  keys: WordKeys,
  sentence: Span,
  lexicon: Lexicon,
  after: PhraseMatcher<true>,
  before: PhraseMatcher<true>,
): Person | null {
  const inside = keys.folded;
  const { seconderAfter } = voteMatchers(lexicon);
  const seconding = findPhrases(seconderAfter, inside, keys).map(({ start }) => sentence.start + start);
  const following = longestFirst(findPhrases(after, inside, keys)).map((match) => {
    const name = nameUntil(text, sentence.start + match.end, seconding, lexicon);
    return name && name.end <= sentence.end
      ? { name, span: { start: sentence.start + match.start, end: name.end } }
      : null;
  });
  const ahead = longestFirst(findPhrases(before, inside, keys)).map((match) => {
    const called = calledAfter(text, inside, sentence, match, lexicon);
    if (called) return { name: called, span: { start: sentence.start + match.start, end: called.end } };
    const name =
      nameBefore(text, sentence.start + match.start, lexicon, sentence.start) ??
      subjectOf(text, sentence, match, lexicon);
    return name && name.start >= sentence.start
      ? { name, span: { start: name.start, end: sentence.start + match.end } }
      : null;
  });
  return [...following, ...ahead].find((person) => person !== null) ?? null;
}

/** "Moved by Ann Ek Seconded by Bo Holm": a name ends where the words of seconding begin, in capitals or not, and before a label. */
function nameUntil(text: string, at: number, seconding: readonly number[], lexicon: Lexicon): Span | null {
  const name = beforeLabel(text, nameAfter(text, at, lexicon), lexicon);
  const end = name && seconding.find((start) => start > name.start && start < name.end);
  return name && end ? bareName(text, { start: name.start, end }, lexicon) : name;
}

/** "SECONDED: B. EK ACCEPTED: UNANIMOUS", "SECONDED: B. EK ROLL CALL:": the words before the colon are no part of the name. */
function beforeLabel(text: string, name: Span | null, lexicon: Lexicon): Span | null {
  if (!name || text[name.end] !== ':') return name;
  const printed = text.slice(name.start, name.end);
  const { results, verdicts, tallyLeads } = voteMatchers(lexicon);
  const folded = fold(`${printed}:`);
  const label = [results, verdicts, tallyLeads].flatMap((matcher) => findPhrases<unknown>(matcher, folded)).at(0);
  const length = label?.start ?? printed.lastIndexOf(' ');
  return length > 0 ? bareName(text, { start: name.start, end: name.start + length }, lexicon) : name;
}

/** "Moved Ann Ek, seconded Bo Holm.", "Moved (Ek) and seconded (Holm)": the verb begins the clause, and the name that follows ends it. */
function calledAfter(
  text: string,
  inside: string,
  sentence: Span,
  match: PhraseMatch<true>,
  lexicon: Lexicon,
): Span | null {
  if (!clauseEnd(lexicon).test(inside.slice(0, match.start))) return null;
  const at = sentence.start + match.end;
  if (!/^[ \t]{1,2}\(?\p{Lu}/u.test(text.slice(at, at + 4))) return null;
  const name = nameAfter(text, at, lexicon);
  const rest = name ? inside.slice(name.end - sentence.start) : '';
  const ends = /^\s?(?:[,;:.)]|$)/u.test(rest) || text[name?.end ?? 0] === '\n';
  return ends || openingOf(voteMatchers(lexicon).seconderBefore, rest.trimStart()) !== null ? name : null;
}

const clauseEnd = perLexicon(
  ({ language }: Lexicon) =>
    new RegExp(String.raw`(?:^|[,;:.”"»)–-]|\s(?:${language.general.and.join('|')}))[\s“"«(•-]{0,4}$`, 'u'),
);

/** "A motion was made to … by Trustee Ek, seconded by …", "… – B. EK SECONDED: …": the name after "by" or a dash, right before the seconder. */
function agentBeforeSecond(text: string, inside: string, sentence: Span, lexicon: Lexicon): Person | null {
  const matchers = voteMatchers(lexicon);
  for (const match of findPhrases(matchers.seconderAfter, inside)) {
    const end = sentence.start + match.start;
    const name = nameBefore(text, end, lexicon, sentence.start);
    const before = inside.slice(0, name ? name.start - sentence.start : 0);
    const led = name && (/\s[–—-]\s{1,2}$/u.test(before) || agentWord(lexicon).test(before));
    if (led) return { name, span: { start: name.start, end: name.end } };
  }
  return null;
}

/** "by" at the end of a text, before at most three words of a title. */
const agentWord = perLexicon(
  ({ language }: Lexicon) =>
    new RegExp(
      String.raw`(?<![\p{L}])(?:${language.votes.agents.join('|') || '(?!)'})(?:\s\S{2,20}){0,3}\s{0,2}$`,
      'u',
    ),
);

/** Orders by offset, then longest first. */
function longestFirst(matches: readonly PhraseMatch<true>[]): PhraseMatch<true>[] {
  return matches.toSorted((a, b) => a.start - b.start || b.end - a.end);
}

/** "Trustee Ek mentioned that … and made a motion": the name that begins the sentence, if a verb follows it. */
function subjectOf(text: string, sentence: Span, match: PhraseMatch<true>, lexicon: Lexicon): Span | null {
  const lead = /^[\s•●▪*–-]{0,6}/u.exec(text.slice(sentence.start, sentence.start + 6))?.[0].length ?? 0;
  const name = nameAfter(text, sentence.start + lead, lexicon);
  const joinedOn = /\p{L}\s$/u.test(text.slice(sentence.start, sentence.start + match.start));
  const next = name ? (/^\s(\p{Ll}[\p{L}'’]{1,30})/u.exec(text.slice(name.end, name.end + 32))?.[1] ?? '') : '';
  const verbs = next !== '' && !lexicon.language.general.functionWords.includes(next);
  const titled = name && (name.start > sentence.start + lead || /\s/u.test(text.slice(name.start, name.end)));
  return titled && joinedOn && verbs && name.start - sentence.start < 40 ? name : null;
}

/** "M/S Ek/Holm", "Adopted Motion (Ek – Holm)", "Motion/Second, (Ek, Holm)": both names after one word. */
function pairIn(text: string, inside: string, sentence: Span, lexicon: Lexicon, keys: WordKeys): Movers | null {
  for (const match of findPhrases(voteMatchers(lexicon).pairAfter, inside, keys)) {
    const at = sentence.start + match.end;
    const pair = namesAfter.exec(text.slice(at, at + 120));
    const { first, second } = pair?.groups ?? {};
    if (!pair || !first || !second || !/^\p{Lu}/u.test(first)) continue;
    const end = at + pair[0].length;
    const from = at + pair[0].indexOf(first);
    const mover = bareName(text, { start: from, end: from + first.length }, lexicon);
    const seconder = bareName(text, { start: end - second.length, end }, lexicon);
    return { mover, seconder, spans: [{ start: sentence.start + match.start, end }] };
  }
  return null;
}

/** Two names separated by a slash or a dash; by a comma only where a bracket closes after them. */
const namesAfter =
  /^[\s:,]{0,2}\(?\s?(?<first>[\p{L}\p{M}.'’\u00AD‐‑-]{2,30}(?: [\p{L}\p{M}.'’]{1,30}){0,2})\s?(?:[/–-]|,(?=[^(),]{2,60}\)))\s?(?<second>[\p{Lu}][\p{L}\p{M}.'’\u00AD‐‑-]{1,30}(?: [\p{Lu}][\p{L}\p{M}.'’]{1,30}){0,2})/u;
