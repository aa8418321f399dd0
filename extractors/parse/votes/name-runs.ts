// Reads the names that a sentence lists directly before or after a phrase.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameTailEnd } from '#extractors/text/name-suffixes.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { andWords, isShortForm } from './list-entries.ts';
import { voteMatchers } from './matchers.ts';
import { afterAddress, bareName, isTitle, looksLikeName, nameAfter, nameBefore } from './names.ts';

/** "Lars Holm (V)". */
export function partyAfter(text: string, name: Span): string | null {
  return /^\s?\((\p{Lu}{1,2})\)/u.exec(text.slice(name.end, name.end + 5))?.[1] ?? null;
}

/** A comma or "and", perhaps after a party in brackets. */
const separators = perLexicon(
  (lexicon: Lexicon) =>
    new RegExp(String.raw`^(?: ?\([^()]{1,30}\))?(?:(,?\s{1,2}(?:${andWords(lexicon)}|&)\s)|,\s)`, 'u'),
);

/** The name at the start of a span, and the list that follows it if that ends with "and" or with the clause. */
export function namesStartingAt(text: string, { start, end }: Span, lexicon: Lexicon): Span[] {
  const names: Span[] = [];
  let [at, certain] = [start, 1];
  while (at < end) {
    const name = nameAfter(text, afterAddress(text, { start: at, end }, lexicon).start, lexicon);
    if (!name || name.end > end || !/^[\s\p{L}.]*$/u.test(text.slice(at, name.start))) break;
    names.push(name);
    const rest = text.slice(name.end, end);
    if (/^(?:[.;)\n]|$)/u.test(rest)) certain = names.length;
    const [separator, and] = separators(lexicon).exec(rest.toLowerCase()) ?? [];
    if (!separator) break;
    if (and) certain = names.length + 1;
    at = name.end + separator.length;
  }
  return names.slice(0, certain);
}

/** What may precede a name. A bracket must enclose the sentence: "(Mr. Ek abstained.)", not "(Ø) stemte imod". */
const borders = perLexicon(
  (lexicon: Lexicon) => new RegExp(String.raw`(?:,|\s(?:${andWords(lexicon)})\s|\((?![^()]{0,90}\))|^|[.;:])`, 'gu'),
);

/** The names at the end of a stretch of text: "Liste B", "(Ø)", "Holm og Ek". */
export function namesEndingAt(text: string, span: Span, lexicon: Lexicon): Span[] {
  const names: Span[] = [];
  const parts = Array.from(text.slice(span.start, span.end).matchAll(borders(lexicon)));
  let end = span.end;
  for (const border of parts.toReversed()) {
    const at = span.start + border.index;
    if (nameTailEnd(text, at) > at || (border[0] === '.' && isShortForm(text, at, lexicon))) continue;
    const part = withoutBrackets(text, trimmed(text, { start: at + border[0].length, end }));
    end = at;
    if (part.end <= part.start && border[0] === ',') continue;
    const isWhole = looksLikeName(text.slice(part.start, part.end));
    const name = isWhole ? bareName(text, part, lexicon) : nameInFront(text, part, lexicon, names.length);
    if (name) names.unshift(name);
    if (!name || !isWhole || /[.;:(]/u.test(border[0])) break;
  }
  return names;
}

/** The name that ends a longer text ("carried 4-2 with Mr. Hou"). Before other names it must not be a mover: "by Ek". */
function nameInFront(text: string, span: Span, lexicon: Lexicon, already: number): Span | null {
  const folded = fold(text.slice(span.start, span.end));
  const { moverAfter, seconderAfter } = voteMatchers(lexicon);
  const mayVote =
    /^\p{Ll}{2,5} \p{Lu}/u.test(text.slice(span.start, span.end)) ||
    /\d/u.test(folded) ||
    folded
      .split(' ')
      .some((word, i, all) => lexicon.language.general.that.includes(word) && isTitle(all[i + 1] ?? '', lexicon)) ||
    hasPhrase(voteMatchers(lexicon).verdicts, folded);
  if (already > 0 && (!mayVote || hasPhrase(moverAfter, folded) || hasPhrase(seconderAfter, folded))) return null;
  return nameBefore(text, span.end, lexicon, span.start);
}

function withoutBrackets(text: string, span: Span): Span {
  const printed = text.slice(span.start, span.end);
  if (printed.startsWith('(') && printed.endsWith(')')) return { start: span.start + 1, end: span.end - 1 };
  return { start: span.start, end: span.end - (/\s?\((?:\p{Lu}{1,2}|\d{1,2})\)$/u.exec(printed)?.[0].length ?? 0) };
}
