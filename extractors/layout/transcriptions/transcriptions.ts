// Text that keeps the line breaks of a handwritten original → whether a line continues the one above.
// Such lines end anywhere, so the right edge says little and the words on both sides of the break decide.
//
//   4. Application from the              ← far from full, and yet it goes on
//   Rifle Club for a grant.
//   Refused.
import { lexicons } from '#extractors/languages/languages.ts';
import { type Line, right } from '../model.ts';
import { endsBroken } from '../word-breaks.ts';
import { transcriptionThresholds as t } from './transcription-thresholds.ts';

/** The lines of a column or a cell from top to bottom, and its right edge in points. */
export interface TextColumn {
  readonly lines: readonly Line[];
  readonly edge: number;
}

/**
 * True where many sentences wrap although the next word would have fitted, which no word processor or typesetter does.
 * Forms and lists have short lines too, so a document with bold type must also break words without need.
 */
export function isTranscribed(columns: readonly TextColumn[], pageWidth: number): boolean {
  const wraps = columns.flatMap(({ lines, edge }) =>
    lines.flatMap((line, i) => {
      const above = lines[i - 1];
      if (!above || !isWrap(above, line)) return [];
      return [{ isEarly: roomAfter(above, line, edge) > t.earlyEm * line.size, isBroken: endsBroken(above.text) }];
    }),
  );
  const early = wraps.filter(({ isEarly }) => isEarly);
  const broken = early.filter(({ isBroken }) => isBroken).length;
  const isRagged = early.length >= t.earlyWraps && early.length + broken >= t.earlyShare * wraps.length;
  if (columns.some(({ lines }) => lines.some(({ bold }) => bold))) return isRagged && broken >= t.brokenWords;
  const isNarrow = columns.every(({ edge }) => edge < t.narrowShare * pageWidth);
  return isRagged || (isNarrow && early.length > 0 && wraps.length >= t.narrowWraps);
}

/** A sentence plainly goes on from a line of at least this many words to the next. */
export function isWrap(above: Line, line: Line, words: number = t.wrapWords): boolean {
  if (line.baseline - above.baseline > t.pitchEm * line.size || above.words.length < words) return false;
  if (opensMatter(line.text) || !(/\p{L}$/u.test(above.text.slice(-2)) || endsBroken(above.text))) return false;
  return /^[=¬]?\p{Ll}{1,40}(?:[ ,]|\.?$)/u.test(line.text) || endsOpen(above.text);
}

/** Points that would be left before the edge if the first word of the next line stood on this one. */
function roomAfter(above: Line, line: Line, edge: number): number {
  return edge - right(above.box) - (line.words[0]?.word.box[2] ?? 0);
}

/**
 * Whether `line` continues `paragraph`, given the lines near both (`around`, which give the local width of the
 * handwriting) and the line after it.
 */
export function continuesTranscribed(
  paragraph: readonly Line[],
  line: Line,
  around: readonly Line[],
  below: Line | undefined,
): boolean {
  const above = paragraph.at(-1);
  if (!above) return false;
  if (endsBroken(above.text) && /^[-=–¬]?\p{L}/u.test(line.text) && !opensMatter(line.text)) return true;
  if (hasDitto(line.text) && !(paragraph.length === 1 && isBareNumber(above.text))) return false;
  const isOpen = endsOpen(above.text);
  if (opensMatter(line.text)) return isOpen && /^\d/u.test(line.text) && !above.text.endsWith(',');
  if (paragraph.length === 1 && isBareNumber(above.text)) return !isBareNumber(line.text);
  if (isBareNumber(line.text)) return isOpen;
  if (above.text.endsWith(':')) return false;
  if (/^\p{Ll}/u.test(line.text)) return true;
  if (isName(line.text) && !isOpen && (isName(above.text) || isName(below?.text ?? ''))) return false;
  if (isOpen && !above.text.endsWith(',')) return true;
  if (paragraph.length === 1 && isName(above.text)) return false;
  const edge = Math.max(...around.map(({ box }) => right(box)));
  const room = roomAfter(above, line, edge);
  if (endsSentence(above.text)) return false;
  if (!isOpen && opensSentence(line.text)) return false;
  if (/ \p{Ll}{3,6}\.$/u.test(above.text)) return true;
  const width = Math.max(...around.map(({ box }) => box[2]));
  return above.words.length > 1 && room < t.slackShare * width && above.box[2] > t.leastWidthShare * width;
}

/** Lines without word boxes are mostly handwriting, whose indents and distances say less than its words. */
export function continuesHandwritten(paragraph: readonly Line[], line: Line): boolean {
  const [above, word] = [paragraph.at(-1), line.words[0]?.word];
  if (!above || !word?.lineBox || word.region === undefined || word.region !== above.words[0]?.word.region)
    return false;
  const around = [...paragraph.slice(-t.nearLines), line];
  return isWrap(above, line) || (paragraph.length > 1 && continuesTranscribed(paragraph, line, around, undefined));
}

/** `4.`, `b)`, `ad 4`, `§ 2`, or a dash or bullet, before text. */
function opensMatter(text: string): boolean {
  return /^(?:[•●▪*–—-] |\(?(?:\d{1,3} ?[a-z]?|[a-z]|[IVX]{1,5})\.?\)|(?:\d{1,3}|[IVX]{2,5})\. |[a-h]\. \p{Lu}|[Aa]d\.? ?\d|§\.? ?\d{1,3}\.? \p{Lu})/u.test(
    text,
  );
}

/** The line begins with the number of a matter, or holds nothing else. */
export function opensNumbered(text: string): boolean {
  return isBareNumber(text) || /^(?:\d{1,3}[.)]{1,2} |(?:§\.?|N[or]\.?) ?\d{1,3}\.? \p{Lu})/u.test(text);
}

export function isBareNumber(text: string): boolean {
  return /^(?:(?:§\.?|N[or]\.?|[Aa]d\.?) ?)?\d{1,3} ?[a-z]?[.)]{0,2}$/u.test(text);
}

/** A ditto mark stands alone between blanks; `do.` counts at the start of a line. */
export function hasDitto(text: string): boolean {
  return /^(?:[Dd]o|[Dd]itto)\b|(?:^| )[-–—]{0,20}["„“”″〃]{1,4}[-–—]{0,20}(?: |$)/u.test(text);
}

/** Two to twelve capitalised words or initials and nothing else, as in a row of signatures. */
export function isName(text: string): boolean {
  return /^\p{Lu}[\p{L}.-]{0,24}(?: \p{Lu}[\p{L}.-]{0,24}){1,11}$/u.test(text);
}

/** Layout runs before the language is known. */
const abbreviations = new Set(lexicons.flatMap(({ language }) => language.general.abbreviations));
/** The old ways to write `å`, from all languages. */
const oldSpellings = lexicons
  .flatMap(({ language }) => Object.entries(language.historical.spellings))
  .filter(([, modern]) => modern === 'å');
/** Several languages write the word before an hour. Such a word is frequent, but is no article or preposition. */
const isSharedHourWord = (word: string): boolean =>
  lexicons.filter(({ language }) => language.historical.beforeHour.includes(word)).length > 1;
const functionWords = new Set(
  lexicons
    .flatMap(({ language }) => language.general.functionWords)
    .filter((word) => word.length <= t.functionLetters && !isSharedHourWord(word))
    .flatMap((word) => [word, ...oldSpellings.map(([old, modern]) => word.replace(modern, old))]),
);

function lastWord(text: string): string {
  return text.slice(text.lastIndexOf(' ') + 1);
}

/** No sentence ends in a comma or in a word such as `of`, `the` or `and`. */
export function endsOpen(text: string): boolean {
  const last = lastWord(text);
  return text.endsWith(',') || (last !== text && (functionWords.has(last) || last === 'd.'));
}

/** Nouns may be capitalised anywhere, but `The` and `To` only at the start of a sentence. */
function opensSentence(text: string): boolean {
  const [first = ''] = text.split(' ', 1);
  return first.length > 1 && functionWords.has(first.toLowerCase());
}

/** A full stop after an initial or an abbreviation ends nothing, except after a sum: `20 Kr.` Writers also end with a dash. */
export function endsSentence(text: string): boolean {
  if (/(?: [-–]|\d \p{L}{2,4}\.)$/u.test(text.slice(-8))) return true;
  const last = lastWord(text);
  if (/^(?:\p{L}|\d{1,2})\.$/u.test(last) || abbreviations.has(last.toLowerCase().slice(0, -1))) return false;
  return /[.!?]["”’)]?[-–]?$/u.test(text.slice(-3));
}
