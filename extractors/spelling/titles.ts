// Corrects the abbreviated titles and the initials in front of names.
//
//   Mre Je Oo Keller,  lire Quill,  Hr, Pe Holm   →   Mr. J. O. Keller,  Mr. Quill,  Hr. P. Holm
//   Clir Holm,  M1le Roy                          →   Cllr Holm,  Mlle Roy
import { lexicons } from '../languages/languages.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { nameParticles } from '../text/international.ts';
import { capitalised, type Dictionary } from './dictionary.ts';
import type { OwnWords } from './own-words.ts';
import { fullStops as t } from './thresholds.ts';
import type { Token } from './tokens.ts';

let doubleL: ReadonlySet<string> | undefined;

/** A capital, two or three upright strokes, the rest of the title, and punctuation. */
const strokes = /^(\p{Lu})[lIi1|!]{2,3}(\p{Ll}{1,3})(?=[.,:;]{0,2}$)/u;
/** `Mile` and `Mille` are words. */
const pronounceable = /^\p{Lu}[il]{2,3}[aeouy]/u;

/** A double `l` is misread in clean print too, so this needs no evidence from the document. */
export function withDoubleL(text: string): string {
  if (pronounceable.test(text)) return text;
  return text.replace(strokes, (misread, first: string, rest: string) => {
    doubleL ??= new Set(
      lexicons.flatMap(({ language }) => [...language.general.abbreviations, ...language.attendance.honorifics]),
    );
    return doubleL.has(`${first}ll${rest}`.toLowerCase()) ? `${first}ll${rest}` : misread;
  });
}

/** In lowercase, without their full stops. */
const abbreviatedTitles = perLexicon(
  ({ language }) =>
    new Set(language.attendance.honorifics.flatMap((title) => /^(\p{L}{2,6})\.$/u.exec(title)?.[1] ?? [])),
);

export const isTitle = (lower: string, lexicon: Lexicon): boolean => abbreviatedTitles(lexicon).has(lower);

export const isTitleOrInitial = (token: Token, lexicon: Lexicon): boolean =>
  isTitle(token.lower, lexicon) || initial.test(writtenOf(token));

/** A title or an initial, and what was read in place of its full stop. */
export interface Abbreviation {
  readonly at: number;
  readonly letters: string;
  readonly stop: string;
}

const writtenOf = ({ core, after }: Token): string => core + after;
const initial = /^([\p{Lu}0])([.,]{1,2}|[eosac][.,]?)$/u;
const surname = /^\p{Lu}['’\p{L}]\p{L}/u;

/** The titles of a page, if a name follows them. `Mrs` without a stop may also be `Mr.`. */
export function titlesIn(tokens: readonly Token[], dictionary: Dictionary): Abbreviation[] {
  const { lexicon } = dictionary;
  return tokens.flatMap((token, at) => {
    const { core, lower, after } = token;
    if (!/^\p{Lu}\p{Ll}/u.test(core) || !/^[.,]{0,2}$/u.test(after) || !isName(tokens, at + 1, dictionary)) return [];
    if (isTitle(lower, lexicon)) return { at, letters: core, stop: after };
    const isMisread = /[eosac]$/u.test(core) && isTitle(lower.slice(0, -1), lexicon) && !dictionary.isKeyword(lower);
    return isMisread ? { at, letters: core.slice(0, -1), stop: core.slice(-1) + after } : [];
  });
}

/** Whether initials or a capitalised word that may be a name start here. */
function isName(tokens: readonly Token[], at: number, { lexicon }: Dictionary): boolean {
  const token = tokens[at];
  if (!token) return false;
  if (initial.test(writtenOf(token)) || /^\p{Lu}$/u.test(token.core))
    return /^[\p{Lu}0]/u.test(tokens[at + 1]?.core ?? '');
  return surname.test(token.core) && !lexicon.language.general.functionWords.includes(token.lower);
}

/** Given names and surnames that look like an initial with a misread stop. */
const shortNames: ReadonlySet<string> = new Set('bo jo mo lo yo io'.split(' '));

/** The initials of a page. `titles` are the places of its titles. */
export function initialsIn(
  tokens: readonly Token[],
  titles: ReadonlySet<number>,
  dictionary: Dictionary,
  own: OwnWords,
): Abbreviation[] {
  const found: Abbreviation[] = [];
  for (let start = 0; start < tokens.length; start++) {
    const run: Abbreviation[] = [];
    for (let token = tokens[start]; token && !titles.has(start + run.length); token = tokens[start + run.length]) {
      const [, letters, stop] = initial.exec(writtenOf(token)) ?? [];
      if (!letters || !stop || run.length > t.mostInitials) break;
      run.push({ at: start + run.length, letters, stop });
    }
    if (run.length === 0) continue;
    const hasTitle = titles.has(start - 1);
    if (run.length <= t.mostInitials && areInitials(tokens, run, hasTitle, dictionary, own)) found.push(...run);
    start += run.length;
  }
  return found;
}

function areInitials(
  tokens: readonly Token[],
  run: Abbreviation[],
  hasTitle: boolean,
  dictionary: Dictionary,
  own: OwnWords,
): boolean {
  const start = run[0]?.at ?? 0;
  const end = start + run.length;
  const [letters, name] = [tokens.slice(start, end), tokens[end]];
  if (!name || !surname.test(name.core) || !isName(tokens, end, dictionary) || isTitle(name.lower, dictionary.lexicon))
    return false;
  if (!hasTitle && run.some((each) => each.letters === '0')) return false;
  if (hasTitle && run.length > 1) return true;
  // "Mr. De Witt", "Plan B, Harbour Road" and a row of votes, "No No Quill", have no initials.
  const isSure = ({ lower, after }: Token): boolean => {
    if (shortNames.has(lower) || nameParticles.has(lower) || /^.[ac]/u.test(lower)) return false;
    return hasTitle || (lower.length === 1 ? after === '.' : after === '' && !dictionary.isKeyword(lower));
  };
  const isKnown = own.pairs(run.at(-1)?.letters.toLowerCase(), name.lower) > Number(letters.at(-1)?.lower.length === 1);
  return isKnown || letters.some(isSure);
}

/** What the upright strokes of a broken `M` or `H` are read as. */
const brokenCapital = /^(?:[MNHWVUYKIL¥]{1,2}|[lIiL1!|ftJ]{1,3})$/u;

/** What a broken `r` at the end of a title is read as. */
const brokenR = /[xypei]$/u;

/** The titles with broken letters, of those that the document often has. */
export function brokenTitlesIn(tokens: readonly Token[], dictionary: Dictionary, own: OwnWords): Abbreviation[] {
  const usual = [...abbreviatedTitles(dictionary.lexicon)]
    .filter((title) => /^[mh]/u.test(title) && own.count(title) + own.count(`${title}e`) >= t.usualTitle)
    .sort((one, other) => own.count(other) - own.count(one));
  const titleOf = (text: string): string | undefined =>
    usual.find((title) => text.endsWith(title.slice(1)) && brokenCapital.test(text.slice(0, 1 - title.length)));
  return tokens.flatMap((token, at) => {
    if (usual.length === 0 || !mayBeBroken(token, dictionary) || !isName(tokens, at + 1, dictionary)) return [];
    // Within a name, it is an initial.
    const previous = tokens[at - 1];
    if (previous && !previous.endsLine && isTitleOrInitial(previous, dictionary.lexicon)) return [];
    const { before, core, after } = token;
    const written = (before.endsWith('¥') ? '¥' : '') + core;
    const found = (title: string, stop: string): Abbreviation => ({ at, letters: capitalised(title), stop });
    const whole = after !== '' && titleOf(written);
    if (whole) return found(whole, after);
    // Two broken letters leave little of a title, so the document must have it before the same word.
    const worn = after !== '' && brokenR.test(written) && titleOf(written.replace(brokenR, 'r'));
    if (worn && own.pairs(worn, tokens[at + 1]?.lower) > 0) return found(worn, after);
    const stopless = /[eos]$/u.test(core) && !isTitle(token.lower.slice(0, -1), dictionary.lexicon);
    const title = stopless && titleOf(written.slice(0, -1));
    return title ? found(title, core.slice(-1) + after) : [];
  });
}

function mayBeBroken({ before, core, lower, after, isHalf, word }: Token, dictionary: Dictionary): boolean {
  if (!/^[.,]{0,2}$/u.test(after) || isHalf || core.length > t.longestTitle) return false;
  if (before.endsWith('¥')) return true;
  if (isTitle(lower, dictionary.lexicon) || dictionary.isKeyword(lower) || /^[ivx]{2,4}$/u.test(lower)) return false;
  // "the fire Department" has no title.
  const mayBeWord = core.length > t.shortestBroken || (after === '' && (word.confidence ?? 0) >= t.sureTitle);
  return !(mayBeWord && dictionary.isCommon(lower));
}
