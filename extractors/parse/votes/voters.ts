// Reads the voters in one entry of a list.

import type { NamedVote, Voter } from '#extractors/annotations/annotation.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { isNameTail } from '#extractors/text/name-suffixes.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { resultMatchers } from '../decisions/rulings.ts';
import { inBracket, partsOf } from './list-entries.ts';
import { voteMatchers } from './matchers.ts';
import { namesStartingAt } from './name-runs.ts';
import { afterAddress, bareName, followsTitle, looksLikeName } from './names.ts';
import { totalsOf } from './options.ts';

/** Those who voted one way. The span covers their names and the words that say how they voted. */
export interface VoterList extends Span {
  readonly option: NamedVote['option'];
  readonly ballots: readonly NamedVote[];
  /** `label`: "Against: Ek". `lead`: "with the votes against of Ek". `verb`: "Ek voted against". */
  readonly form: 'label' | 'lead' | 'verb';
}

const footnoteMark = /(?<=[\p{L})])\s?[*†‡¹²³⁴]{1,3}\.?$/u;

const bracketed = new RegExp(String.raw`^\(${inBracket}\)$`, 'u');

const party = /^(?:\p{Lu}{1,4}|\p{Lu}\p{Ll}{0,2}|Ø|Å)$/u;

/** One entry: a name, "Name (A)", a party "A", "A (Name, Name)" or "(A, B)"; null if it is none of these. */
export function votersIn(text: string, span: Span, lexicon: Lexicon): Voter[] | null {
  const lead = /^[\s•●▪·*\-–:]{0,6}/u.exec(text.slice(span.start, span.end))?.[0].length ?? 0;
  const start = span.start + lead;
  const entry = text.slice(start, span.end).trimEnd().replace(footnoteMark, '');
  const printed = isNameTail(/ (\S{2,6})$/u.exec(entry)?.[1] ?? '') ? entry : entry.replace(/[.:]$/u, '');
  if (bracketed.test(printed)) {
    const voters = partsOf(text, { start: start + 1, end: start + printed.length - 1 }, lexicon);
    return voters.flatMap((part) => votersIn(text, part, lexicon) ?? []);
  }
  const folded = printed.toLowerCase();
  if (lexicon.language.general.none.some((word) => word === folded)) return [];
  const bracket = /^([^()]{1,60}?)\s{0,2}\(([^()]{1,400})\)$/u.exec(printed);
  const outer = bracket?.[1] ?? printed;
  if (!bracket) return single(text, { start, end: start + printed.length }, null, lexicon);
  const inner = { start: start + printed.indexOf('(') + 1, end: start + printed.length - 1 };
  if (!party.test(outer)) return single(text, { start, end: start + outer.length }, bracket[2] ?? null, lexicon);
  const names = partsOf(text, inner, lexicon).flatMap((part) => single(text, part, outer, lexicon) ?? []);
  return names.length ? names : null;
}

function single(text: string, span: Span, of: string | null, lexicon: Lexicon): Voter[] | null {
  const printed = text.slice(span.start, span.end).trim();
  if (party.test(printed) && printed.length < 4 && of === null) {
    const start = span.start + text.slice(span.start, span.end).indexOf(printed);
    const heads = /\p{Ll}|\p{Lu}{2}/u.test(printed) ? 'one-if-known' : 'unknown';
    return [{ name: { start, end: start + printed.length }, party: printed, heads }];
  }
  const named = afterAddress(text, span, lexicon);
  if (!looksLikeName(text.slice(named.start, named.end).replace(/!$/u, ''))) return null;
  if (isNoVoter(printed, lexicon)) return null;
  const name = bareName(text, named, lexicon);
  return name ? [{ name, party: of, heads: 'one' }] : [];
}

/** "Mr Ek, who finds it too dear", "(Mr Ek lives there)": the only voter of a list, shown by a title, and a remark. */
export function voterBeforeRemark(text: string, { start, end }: Span, lexicon: Lexicon): Voter | null {
  const gap = /^ ?\(?/u.exec(text.slice(start, end))?.[0].length ?? 0;
  const [name, another] = namesStartingAt(text, { start: start + gap, end }, lexicon);
  if (!name || another || text.slice(start - 1, name.start).includes('\n')) return null;
  const isVoter = followsTitle(text, name, lexicon) && !isNoVoter(text.slice(start, name.end), lexicon);
  return isVoter ? { name, party: null, heads: 'one' } : null;
}

/** "Ek on item 4": the voter before the entry of a list that the vote is limited to. */
export function votersOnItem(text: string, span: Span, lexicon: Lexicon): Voter[] | null {
  const item = firstPhrase(resultMatchers(lexicon).itemWords, fold(text.slice(span.start, span.end)));
  const link = item && / \p{Ll}{2,4} $/u.exec(text.slice(span.start, span.start + item.start));
  return link && votersIn(text, { start: span.start, end: span.start + link.index }, lexicon);
}

/** "Present" labels a number, and "All Others" and "Item B" name nobody. */
export function isNoVoter(printed: string, lexicon: Lexicon): boolean {
  const matchers = [voteMatchers(lexicon).others, resultMatchers(lexicon).itemWords];
  return totalsOf(lexicon).meaning(fold(printed)) !== null || matchers.some((each) => hasPhrase(each, fold(printed)));
}
