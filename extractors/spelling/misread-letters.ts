// Corrects a word if the frequent confusions of its pages make another word far likelier than the one that was read.
//
//   tho Colloge   →   the College            now studonts   →   now students, since "now" is as common as "new"
import { type Dictionary, remembered } from './dictionary.ts';
import { type Confusion, respellings } from './look-alikes.ts';
import { isWellRead, type OwnWords } from './own-words.ts';
import { correcting as t } from './thresholds.ts';
import { isTitleOrInitial } from './titles.ts';
import { hasUsualCase, isLetters, isLowercase, type Token } from './tokens.ts';

interface Knowledge {
  readonly dictionary: Dictionary;
  readonly own: OwnWords;
  readonly rates: ReadonlyMap<Confusion, number>;
  readonly keepsNames: boolean;
}

/** Letters as they were read, in their place among the tokens of a page. */
interface Reading {
  readonly text: string;
  readonly token: Token;
  readonly previous: Token | undefined;
  readonly next: Token | undefined;
}

/** What may have been printed, and the probability that it is read as it was. */
interface Source {
  readonly text: string;
  readonly chance: number;
}

/** Corrects `text`, which stands in the place of the token `at`. */
export type Respeller = (text: string, at: number) => string;

/** For one page. Each part of "ro-eloctod" is corrected by itself. */
export function respellerOf(tokens: readonly Token[], knowledge: Knowledge): Respeller {
  const sources = remembered((read) => sourcesOf(read, knowledge).filter(({ text }) => isPlausible(text, knowledge)));
  return (text, at) => {
    const [previous, token, next] = [tokens[at - 1], tokens[at], tokens[at + 1]];
    if (!token || knowledge.rates.size === 0 || at >= t.wordsOfPage) return text;
    const parts = text.split(/([-'’])/u);
    // Numbers, call signs, file names and addresses have other characters.
    if (!parts.every((part, index) => index % 2 === 1 || part === '' || isLetters(part))) return text;
    const respelled = parts.map((part) =>
      mayBeCorrected(part, parts.length > 1, knowledge.dictionary)
        ? likeliest({ text: part, token, previous, next }, sources(part), knowledge)
        : part,
    );
    return respelled.join('');
  };
}

/** Abbreviations, Roman numerals and the words that minutes depend on are never changed. */
function mayBeCorrected(text: string, isPart: boolean, dictionary: Dictionary): boolean {
  const lower = text.toLowerCase();
  if (text.length < 2 || text.length > t.longestWord || dictionary.isKeyword(lower)) return false;
  if (/^[ivxl]{2,8}$/u.test(lower)) return false;
  if (text === text.toUpperCase()) return text.length >= t.shortestHeading && !dictionary.isWord(lower);
  return text.length > 2 || !isPart;
}

function likeliest(reading: Reading, sources: readonly Source[], knowledge: Knowledge): string {
  const { text: read, token, previous, next } = reading;
  const { dictionary, own } = knowledge;
  const lower = read.toLowerCase();
  const isListed = dictionary.isListed(lower);
  const mayBeName = !isLowercase(read) && !startsSentence(previous);
  const scored = sources.flatMap(({ text, chance }) => {
    const printed = text.toLowerCase();
    const isInContext = own.pairs(previous?.lower, printed) + own.pairs(printed, next?.lower) > 0;
    if (isListed && !(isInContext || dictionary.isKeyword(printed) || own.count(printed) >= t.ownWord)) return [];
    // A ton must not become ten.
    if (isListed && Object.hasOwn(dictionary.lexicon.language.general.numberWords, printed)) return [];
    if (knowledge.keepsNames && areTwoNames(reading, printed, knowledge)) return [];
    if (mayBeName && !mayReplaceName(reading, printed, isInContext, knowledge)) return [];
    return { text, chance, score: frequencyOf(printed, knowledge) * chance * (isInContext ? t.contextFactor : 1) };
  });
  const [best, second] = scored.sort((one, other) => other.score - one.score);
  if (!best || best.score < t.lead * Math.max(second?.score ?? 0, rivalScore(read, knowledge))) return read;
  // A recurring error must not vouch for itself, so only the occurrences that it does not explain count.
  const explained = t.recurrence * best.chance * own.count(best.text.toLowerCase());
  const others = isListed ? Math.max(0, own.count(lower) - Number(isWellRead(token)) - explained) : 0;
  const doubt = t.doubt.find(([below]) => (token.word.confidence ?? t.layerConfidence) < below)?.[1] ?? 1;
  const odds = (doubt * best.score) / (dictionary.frequency(lower) + own.share(others));
  return odds >= (isListed ? t.oddsOfWord : t.oddsOfNonWord) ? best.text : read;
}

const frequencyOf = (word: string, { dictionary, own }: Knowledge): number =>
  dictionary.frequency(word) + own.share(own.count(word));

const startsSentence = (previous: Token | undefined): boolean =>
  !previous || (/[.!?]/u.test(previous.after) && previous.core.length > t.longestTitle);

/** A word of the language or the document that is not itself a misreading, as "Centor" is between "Contor" and "Center". */
function isPlausible(text: string, knowledge: Knowledge): boolean {
  const { dictionary, own, rates } = knowledge;
  const word = text.toLowerCase();
  if (dictionary.isKeyword(word)) return hasUsualCase(text);
  if (word.length <= 2 || !hasUsualCase(text)) return false;
  const isKnown =
    word.length < t.rareWord ? dictionary.isCommon(word) : dictionary.isListed(word) || dictionary.isCompound(word);
  // A text layer states no confidence, so a single occurrence may be another misreading.
  if (!isKnown && own.count(word) < (own.hasConfidences ? 1 : 2)) return false;
  return !respellings(text, (confusion) => rates.has(confusion)).some(({ text: other, confusion }) => {
    const source = other.toLowerCase();
    const isBetterKnown =
      own.count(source) > own.count(word) || dictionary.isListed(source) || !dictionary.isListed(word);
    const frequency = dictionary.isListed(source) || own.count(source) > 0 ? frequencyOf(source, knowledge) : 0;
    return isBetterKnown && frequency * (rates.get(confusion) ?? 0) > dictionary.frequency(word);
  });
}

/** The best explanation by a confusion that is too rare to be corrected: "ond" may be "and" as well as "end". */
function rivalScore(read: string, knowledge: Knowledge): number {
  const rivals = respellings(read, (confusion) => !knowledge.rates.has(confusion)).map(({ text }) =>
    text.toLowerCase(),
  );
  const listed = rivals.filter((word) => knowledge.dictionary.isListed(word));
  return t.rivalRate * Math.max(0, ...listed.map((word) => frequencyOf(word, knowledge)));
}

/** Hanson and Hansen may both be present, also at the start of a sentence. "Forguson" is a name to nobody. */
function areTwoNames({ text, token }: Reading, printed: string, { dictionary, own }: Knowledge): boolean {
  const lower = text.toLowerCase();
  if (isLowercase(text) || dictionary.isKeyword(printed) || own.isInLowercase(printed)) return false;
  return dictionary.isListed(lower) || (isWellRead(token) && own.areTwoPeople(lower, printed));
}

/** A list of words is no evidence of how a person spells a name. */
function mayReplaceName(
  { text, token, previous }: Reading,
  printed: string,
  isInContext: boolean,
  knowledge: Knowledge,
): boolean {
  const { dictionary, own } = knowledge;
  const lower = text.toLowerCase();
  const isCommoner = own.count(printed) > own.count(lower);
  if (text.length <= 2) return dictionary.isKeyword(printed) && isInContext;
  if (dictionary.isListed(lower))
    return (
      isInContext && own.count(printed) > 0 && (dictionary.isKeyword(printed) || (isCommoner && !isWellRead(token)))
    );
  if (own.count(printed) > 0 && dictionary.isListed(printed)) return true;
  const followsTitle = !!previous && isTitleOrInitial(previous, dictionary.lexicon);
  return isCommoner || (!followsTitle && isOrdinary(printed, dictionary));
}

/** A noun, which German and old Danish capitalise, and no rare name. */
const isOrdinary = (word: string, dictionary: Dictionary): boolean =>
  dictionary.isCommon(word) || (word.length >= t.ordinaryNoun && dictionary.isCompound(word));

function sourcesOf(read: string, { dictionary, rates }: Knowledge): Source[] {
  const maxEdits = dictionary.isListed(read.toLowerCase()) ? t.editsOfWord : t.editsOfNonWord;
  const found = new Map<string, number>();
  let last = [{ text: read, chance: 1, end: 0 }];
  for (let edits = 0; edits < maxEdits; edits++) {
    // A word with one fault is worn, and likelier to have another.
    const factor = edits > 0 ? t.nextFault : 1;
    const next = last.flatMap(({ text, chance, end }) =>
      respellings(text, (confusion) => rates.has(confusion), end).map(({ confusion, ...source }) => ({
        ...source,
        chance: chance * Math.min(t.highestRate, factor * (rates.get(confusion) ?? 0)),
      })),
    );
    last = next.sort((one, other) => other.chance - one.chance).slice(0, t.mostSources);
    for (const { text, chance } of last) found.set(text, Math.max(chance, found.get(text) ?? 0));
  }
  found.delete(read);
  return Array.from(found, ([text, chance]) => ({ text, chance }));
}
