// Finds the headings of lists of voters: "Ayes:", "For (52)", "Imod stemte:".

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { keywordSearch } from '#extractors/text/phrases/keyword-search.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, placedIn, type Span } from '#extractors/text/span.ts';
import { shortOrGroupedNumber, wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { voteMatchers } from './matchers.ts';
import { countersOf, leadsOf, optionsOf } from './options.ts';

export interface ListHead extends Span {
  readonly option: BallotOption;
  /** "(52)" or "13" printed with the head. */
  readonly number: number | null;
}

/** What may precede a heading (`before` and `ahead` below): punctuation, a bullet and a number, with spaces. */
const beginning = { reach: 19, characters: '".:;,()[\n\t' } as const;

/** "84%", "62,5 %": a share of the votes, not their number. */
const share = String.raw`\d{1,3}(?:[.,]\d{1,2})?\s?%`;

/** A heading starts a line, sentence or list, and ends with a colon, a number in brackets or the line. */
const heads = perLexicon((lexicon: Lexicon) => {
  const { source, phrases, meaning } = optionsOf(lexicon);
  const leads = leadsOf(lexicon);
  const before = String.raw`((?:^|"(?= )|[.:;,()\[\n\t])\s{0,3}(?:[•●○◦▪■□‣*·–-]{1,2}\s{0,3})?)`;
  const ahead = String.raw`(?:(?:[a-zß-öø-ſ]{2,5} )?(?<!\d[.,])(?<ahead>\d{1,3}) {1,2})?`;
  // "Aye -- 7 - * Ek": a count that is set off from the names.
  const counted = String.raw`[-:=]{0,3}\s{0,3}\(?(\d{1,3})(?: (?:${countersOf(lexicon).source}))?\)?\s{0,2}(?:-{1,3}(?=\s)|:)(?=[\s•●▪*·]{0,4}(?!${source})[a-zß-öø-ſ])`;
  const after = String.raw`\s{0,2}(?:${counted}|${share}\s?:?(?=\s)|(?:-\s{1,2})?\(?(${shortOrGroupedNumber})\)?\s{0,2}[:=–-]?(?=\s{0,2}(?:[\n\t]|$))|\(?(${shortOrGroupedNumber})(?:\)\s{0,2}[:–-]?|\s?:(?!\s?\d))|(?:[a-zß-öø-ſ]{3,9})?\s?[:=]\s{0,2}(?:\((${shortOrGroupedNumber})\)|(${shortOrGroupedNumber})(?=\s{0,2}[(.;\n]|\s{0,2}[–-]\s|$))?|\s(${shortOrGroupedNumber})\s?(?=\()|-{1,3}(?=\s)|(?=\s{0,2}(?:[\n\t]|$))|(?<opening>\s?(?=\()))`;
  return {
    meaning,
    pattern: keywordSearch(`${before}${ahead}(?<option>${source})${after}`, phrases, beginning),
    lead: leads.meaning,
    running: keywordSearch(
      String.raw`(?<=[\p{L}\d.)]\s)(${source})\s?(${share}\s?:?|(?:\((?<counted>\d{1,3})\))?:|[–-])(?=\s)`,
      phrases,
      {
        reach: 0,
        characters: null,
      },
    ),
    leads: keywordSearch(
      String.raw`${before}(${leads.source})(?:\s(?<counted>\d{1,3})(?=\s?:))?(?:\s?:)?(?=\s)`,
      leads.phrases,
      beginning,
    ),
  };
});

/** Given a span of the text, returns the heads of lists in it. */
export function listHeads(text: string, folded: string, span: Span, lexicon: Lexicon): ListHead[] {
  const { meaning, pattern, running, lead, leads } = heads(lexicon);
  const printed = lined(text, folded, span);
  const keys = { ...wordKeysWithin(folded, span.start, span.end), folded: printed };
  const voters = leads(printed, keys).map((match): ListHead => {
    const start = span.start + match.index + (match[1]?.length ?? 0);
    return {
      start,
      end: span.start + match.index + match[0].length,
      option: lead(match[2] ?? '') ?? 'other',
      number: wholeNumberOf(match.groups?.counted),
    };
  });
  const named = pattern(printed, keys)
    .map((match) => {
      const { ahead, option: printedOption = '', opening: names } = match.groups ?? {};
      const [, before = '', , , counted, line, bracket, afterColon, plain, opening] = match;
      const opens = opening !== undefined || names !== undefined;
      const isBulleted = opening !== undefined && /[•●○◦▪■□‣*·–-]/u.test(before);
      if (opens && !isBulleted && !opensNames(text, span.start + match.index + match[0].length)) return null;
      if (names !== undefined && (ahead === undefined || !/^\s{0,9}$|\n/u.test(before))) return null;
      if (ahead !== undefined && !opens && !/:\s{0,2}$/u.test(match[0])) return null;
      const number = ahead ?? counted ?? line ?? bracket ?? afterColon ?? plain ?? opening;
      const option = meaning(printedOption) ?? 'other';
      const start = span.start + match.index + (match[1]?.length ?? 0);
      return {
        start,
        end: span.start + match.index + match[0].length,
        option,
        number: wholeNumberOf(number),
      };
    })
    .filter((head) => head !== null);
  const leading = voters.filter((voter) => !named.some((head) => overlaps(head, voter) && head.end > voter.end));
  const others = named.filter((head) => !leading.some((voter) => overlaps(head, voter)));
  const first = [...leading, ...others];
  const further = running(printed, keys)
    .map((match): ListHead => {
      const start = span.start + match.index;
      const number = wholeNumberOf(match.groups?.counted);
      return { start, end: start + match[0].length, option: meaning(match[1] ?? '') ?? 'other', number };
    })
    .filter(
      ({ start, end }) =>
        isPrintedAsHead(text.slice(start, end)) && (text[end - 1] === ':' || first.some((head) => head.end <= start)),
    );
  const marked = [...first, ...further.filter((head) => !first.some((other) => overlaps(head, other)))];
  const bare = bareHeads(text, span, keys, lexicon).filter((head) => !marked.some((other) => overlaps(head, other)));
  return [...marked, ...bare].sort((a, b) => a.start - b.start);
}

/** "Recorded vote: FOR Holm, Ek AGAINST Lund": a head without punctuation follows a vote's heading or another such list, or names a side: "Ayes Holm". */
function bareHeads(text: string, span: Span, keys: WordKeys, lexicon: Lexicon): ListHead[] {
  const { headings, options, sideNames } = voteMatchers(lexicon);
  const openings = findPhrases(headings, keys.folded, keys);
  const plurals = findPhrases(sideNames, keys.folded, keys);
  const hasBoth = new Set(plurals.map(({ meaning }) => meaning)).size > 1;
  const matches = openings.length > 0 ? findPhrases(options, keys.folded, keys) : hasBoth ? plurals : [];
  const found: ListHead[] = [];
  for (const match of matches.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const [{ start, end }, last] = [placedIn(match, span), found.at(-1)];
    const isSide =
      hasBoth &&
      plurals.some((each) => each.start === match.start) &&
      /(?:^|[.:;] |\n)$/u.test(text.slice(Math.max(span.start, start - 2), start));
    const comma = Number(isSide && text[end] === ',');
    if (!/^\p{Lu} \p{Lu}/u.test(text.charAt(start) + text.slice(end + comma, end + comma + 2))) continue;
    const isHeaded = openings.some((heading) => /^ ?[:\n-]\s?$/u.test(keys.folded.slice(heading.end, match.start)));
    const continues = last && last.end < start && !/\s\p{Ll}{4}|\d|\n./u.test(text.slice(last.end, start));
    if (isHeaded || isSide || continues) found.push({ start, end: end + comma, option: match.meaning, number: null });
  }
  return found;
}

/** "Against: Ek", "NAY – Ek" or "against 16% …" after another list; "for – as we heard –" is none. */
function isPrintedAsHead(printed: string): boolean {
  if (printed.includes('%')) return true;
  return printed.endsWith(':') ? /^\p{Lu}/u.test(printed) : /^\p{Lu}{2}/u.test(printed);
}

/** "For 18 (A, B)", not "For 5 (five) years". */
function opensNames(text: string, at: number): boolean {
  return /^\(\s?(?:\d{1,2} )?\p{Lu}/u.test(text.slice(at, at + 6));
}

/** Folded text of a span with its line feeds and tabs, which folding turns into spaces. */
function lined(text: string, folded: string, span: Span): string {
  let out = '';
  let from = span.start;
  for (const match of text.slice(span.start, span.end).matchAll(/[\n\t]/gu)) {
    out += `${folded.slice(from, span.start + match.index)}\n`;
    from = span.start + match.index + 1;
  }
  return out + folded.slice(from, span.end);
}
