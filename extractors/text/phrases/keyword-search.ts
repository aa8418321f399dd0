// Searches for a regular expression only near the keywords that every match contains.
//
//   Ayes: 5. Noes: 0        a pattern with a hundred voting options is tried twice, not at every character
import { openingKeysOf } from './phrase-keys.ts';
import { KeySet, type WordKeys, wordKeys } from './word-keys.ts';

/** The part of a match before its keyword. */
export interface Lead {
  /** Its maximum length in characters. */
  readonly reach: number;
  /** It starts with one of these, unless it starts the text; null allows any. */
  readonly characters: string | null;
}

/** Returns the same matches as `matchAll`. */
export type KeywordSearch = (folded: string, keys?: WordKeys) => RegExpExecArray[];

/** Every match of `source` must have one of the phrases after its lead. */
export function keywordSearch(source: string, phrases: readonly string[], lead: Lead): KeywordSearch {
  const openings = phrases.map(openingKeysOf);
  if (!openings.every((keys) => keys !== null)) {
    const anywhere = new RegExp(source, 'gu');
    return (folded) => [...folded.matchAll(anywhere)];
  }
  const keywords = new KeySet(openings.flat());
  const pattern = new RegExp(source, 'uy');
  return (folded, known) => {
    const keys = wordKeys(folded, known);
    const found: RegExpExecArray[] = [];
    let from = 0;
    for (let word = keywords.scan(keys, keys.from); word < keys.to; word = keywords.scan(keys, word + 1)) {
      const match = matchBefore(folded, pattern, (keys.starts[word] ?? 0) - keys.offset, from, lead);
      if (!match) continue;
      found.push(match);
      from = Math.max(pattern.lastIndex, match.index + 1);
    }
    return found;
  };
}

/** The first match that starts within the lead of a keyword, and not before `from`. */
function matchBefore(
  folded: string,
  pattern: RegExp,
  keyword: number,
  from: number,
  lead: Lead,
): RegExpExecArray | null {
  for (let at = Math.max(from, keyword - lead.reach); at <= keyword; at++) {
    if (lead.characters !== null && at > 0 && !lead.characters.includes(folded.charAt(at))) continue;
    pattern.lastIndex = at;
    const match = pattern.exec(folded);
    if (match) return match;
  }
  return null;
}
