// Restores full stops where a typewriter struck them so hard that OCR read letters or commas.
//
//   Mre Je Oo Quill read the reporte It was adopted, The …   →   Mr. J. O. Quill read the report. It was adopted. The …
import { nameParticles } from '../text/international.ts';
import type { Dictionary } from './dictionary.ts';
import type { Respeller } from './misread-letters.ts';
import type { OwnWords } from './own-words.ts';
import type { ScannedPage } from './scanned-pages.ts';
import { fullStops as t } from './thresholds.ts';
import { type Abbreviation, brokenTitlesIn, initialsIn, isTitle, titlesIn } from './titles.ts';
import { isLetters, isLowercase, type Token } from './tokens.ts';

/** `name` is the first word after the title that is no initial, in lowercase. */
type NamedTitle = Abbreviation & { readonly name: string | undefined };

export interface StopEvidence {
  readonly titles: readonly NamedTitle[];
  readonly brokenTitles: readonly NamedTitle[];
  /** What was read in place of each full stop that is certain to be one. */
  readonly stops: readonly string[];
}

function named(title: Abbreviation, tokens: readonly Token[]): NamedTitle {
  const following = tokens.slice(title.at + 1, title.at + 2 + t.mostInitials);
  return { ...title, name: following.find(({ core }) => core.length > 2)?.lower };
}

export function stopEvidenceOf({ tokens, dictionary }: ScannedPage, own: OwnWords): StopEvidence {
  if (dictionary === null) return { titles: [], brokenTitles: [], stops: [] };
  const titles = titlesIn(tokens, dictionary).map((title) => named(title, tokens));
  const initials = initialsIn(tokens, new Set(titles.map(({ at }) => at)), dictionary, own);
  const ends = tokens.flatMap((token, at) => {
    if (!startsSentence(tokens, at + 1, dictionary) || token.core.length < t.shortestWord) return [];
    if (token.after === '.' || (!token.endsLine && endsInComma(tokens, at, dictionary))) return token.after;
    const isStop = !dictionary.isWord(token.lower) && endsInStop(token, token.core.slice(0, -1), dictionary, own);
    return isStop ? token.core.slice(-1) : [];
  });
  const brokenTitles = brokenTitlesIn(tokens, dictionary, own).map((title) => named(title, tokens));
  return { titles, brokenTitles, stops: [...[...titles, ...initials].flatMap(({ stop }) => stop || []), ...ends] };
}

/** Whether full stops are often read as letters, or as commas, and whether titles are often broken. */
interface StopFaults {
  readonly letters: boolean;
  readonly commas: boolean;
  readonly titles: boolean;
}

function faultsOf(page: StopEvidence, around: readonly StopEvidence[]): StopFaults {
  const stops = around.flatMap((each) => each.stops);
  const isFrequent = (misread: RegExp): boolean =>
    stops.filter((stop) => misread.test(stop)).length >= Math.max(t.sightings, t.share * stops.length);
  const isWorn = page.stops.some((stop) => stop !== '.');
  const broken = around.flatMap((each) => each.brokenTitles).length;
  const titles = page.brokenTitles.length > 0 && broken >= t.sightings;
  return { titles, letters: isWorn && isFrequent(/^\p{L}/u), commas: isWorn && isFrequent(/^,/u) };
}

/**
 * The corrected texts by the places of their tokens. `around` are the neighbouring pages, with this one. `respelled`
 * corrects the letters of a word.
 */
export function restoredStops(
  { tokens, dictionary }: ScannedPage,
  page: StopEvidence,
  around: readonly StopEvidence[],
  own: OwnWords,
  respelled: Respeller,
): Map<number, string> {
  const texts = new Map<number, string>();
  const faults = faultsOf(page, around);
  if (dictionary === null || !(faults.letters || faults.commas || faults.titles)) return texts;
  const isFault = (stop: string): boolean => (/^\p{L}/u.test(stop) ? faults.letters : stop !== '');
  const all = around.flatMap((each) => [...each.titles, ...each.brokenTitles]);
  const titles = [...page.titles, ...page.brokenTitles].map((title) =>
    faults.letters ? likelierTitle(title, all) : title,
  );
  const initials = initialsIn(tokens, new Set(titles.map(({ at }) => at)), dictionary, own);
  const abbreviations = new Map([...titles, ...initials].map((each) => [each.at, each]));
  for (const [at, token] of tokens.entries()) {
    const { letters, stop = '' } = abbreviations.get(at) ?? {};
    if (letters) {
      if (isFault(stop)) texts.set(at, `${token.before.replace(/¥$/u, '')}${letters === '0' ? 'O' : letters}.`);
    } else if (faults.commas && (faults.letters || !token.endsLine) && endsInComma(tokens, at, dictionary)) {
      texts.set(at, `${token.before}${respelled(token.core, at)}.`);
    } else if (faults.letters && mayEndSentence(tokens, at, dictionary) && respelled(token.core, at) === token.core) {
      const shorter = respelled(token.core.slice(0, -1), at);
      if (endsInStop(token, shorter, dictionary, own)) texts.set(at, `${token.before}${shorter}.`);
    }
  }
  return texts;
}

/** "Mrs" without a stop may be "Mr.", and "Mre," may be "Mrs.". The other titles before the same name decide. */
function likelierTitle(title: NamedTitle, all: readonly NamedTitle[]): Abbreviation {
  const isBare = title.stop === '' && title.letters.endsWith('s');
  if (!isBare && !/^\p{L}[.,]/u.test(title.stop)) return title;
  const short = isBare ? title.letters.slice(0, -1) : title.letters;
  const long = `${short}s`;
  const certain = all.filter(({ stop }) => stop.length === 1);
  const count = (letters: string, name?: string): number =>
    certain.filter((each) => each.letters === letters && (name ?? each.name) === each.name).length;
  const hasLong = count(long, title.name) > 0;
  if (!isBare) {
    if (hasLong) return { ...title, letters: long };
    // Without a stop to correct, the title stays as it was read.
    return count(long) > 0 && count(short, title.name) === 0 ? { ...title, stop: '' } : title;
  }
  const withoutStop = all.filter((each) => each.letters === short && each.stop === '').length;
  if (hasLong || count(short) < Math.max(t.usualTitle, t.commonerTitle * withoutStop)) return title;
  const isShort = count(short, title.name) > 0 || count(short) >= t.commonerTitle * count(long);
  return isShort ? { ...title, letters: short, stop: 's' } : title;
}

/** A capitalised function word or a title. */
function startsSentence(tokens: readonly Token[], at: number, { lexicon }: Dictionary): boolean {
  const token = tokens[at];
  if (!token || !/^\p{Lu}\p{Ll}/u.test(token.core)) return false;
  if (isTitle(token.lower, lexicon)) return true;
  const isOfName = token.core.length === 2 || nameParticles.has(token.lower);
  if (isOfName && !isLowercase(tokens[at + 1]?.core ?? '')) return false;
  return token.after === '' && lexicon.language.general.functionWords.includes(token.lower);
}

/** Before any capital, only a non-word may: a name follows many a plural. */
function mayEndSentence(tokens: readonly Token[], at: number, dictionary: Dictionary): boolean {
  const [token, next] = [tokens[at], tokens[at + 1]];
  if (!token) return false;
  const isOrdinary = isLowercase(token.core) && dictionary.isCommon(token.lower);
  // "valgte Hr. Holm" and "the members Mr. Quill and" go on.
  if (isOrdinary && (!token.lower.endsWith('s') || isTitle(next?.lower ?? '', dictionary.lexicon))) return false;
  if (startsSentence(tokens, at + 1, dictionary)) return true;
  return isLowercase(token.core) && /^[\p{Lu}\d]/u.test(next?.core ?? '0') && !dictionary.isWord(token.lower);
}

/** Whether the word is far likelier to be `printed` and a full stop. */
function endsInStop(token: Token, printed: string, dictionary: Dictionary, own: OwnWords): boolean {
  const { core, lower, after, isHalf, endsLine } = token;
  if (isHalf || after !== '' || core.length < t.shortestWord || !isLetters(core) || !/[eos]$/u.test(core)) return false;
  const shorter = printed.toLowerCase();
  if (own.count(shorter) === 0 && !(isLowercase(core) && dictionary.isListed(shorter))) return false;
  // A heading or an entry of a list ends its line without a stop.
  if (endsLine && dictionary.isWord(lower) && lower.endsWith('s')) return false;
  const likelihood = (word: string, count: number): number =>
    dictionary.frequency(word) + own.share(Math.max(0, count));
  return likelihood(shorter, own.count(shorter)) >= t.odds * likelihood(lower, own.count(lower) - 1);
}

/** A comma is right in "Quill, Mr. Holm", "Whereas, The board" and "be it resolved, That", and after a number. */
function endsInComma(tokens: readonly Token[], at: number, dictionary: Dictionary): boolean {
  const [previous, token, next] = [tokens[at - 1], tokens[at], tokens[at + 1]];
  if (token?.after !== ',' || token.isHalf || !isLetters(token.core) || !next) return false;
  if (!isLowercase(token.core) && !isLowercase(previous?.core ?? '')) return false;
  const { lexicon } = dictionary;
  if (isTitle(next.lower, lexicon) || lexicon.language.general.that.includes(next.lower)) return false;
  return startsSentence(tokens, at + 1, dictionary);
}
