// Recognises what a list prints beside the title of an attachment, and says how many rows must share it to make it a field.
//
//   PDF   2031-10432   dok.nr. 3366958   12.03.2031   217 KB   Åben   12 sider   zu TOP 3

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { ambiguousFileType, registerLabels } from '#extractors/text/international.ts';
import { findPhrases, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/** What parts a value from the title: a cell or brackets, a sign such as a dash, or only a space. */
export type Setting = 'cell' | 'brackets' | 'sign' | 'space';

export interface Field {
  readonly kind: 'number' | 'reference' | 'case' | 'date' | 'file' | 'pages' | 'open' | 'closed' | 'item';
  readonly value: string;
  /** Equal for the values of one field in different rows. */
  readonly shape: string;
  readonly setting: Setting;
  /** The number of rows that must share it. With 0, it is no part of any title. */
  readonly needs: number;
}

/** The rows that a value needs in brackets, after a sign and after a space. One in a cell needs none. */
const rowsNeeded = {
  /** `PDF 217 KB`, `dok.nr. 3366958` */
  certain: [0, 0, 0],
  /** `2031-10432`, `217 KB`, `PDF` */
  evident: [0, 0, 1],
  /** `612-3`, `41877` */
  likely: [0, 2, 2],
  /** `12.03.2031`, `Resolution No. 14`: many titles have one. */
  common: [2, 2, 3],
  /** `1108`, `120331` */
  doubtful: [3, 3, Infinity],
} as const;
type Strength = keyof typeof rowsNeeded;

const type = '(?:pdf|docx?|xls[xm]?|pptx?|od[tsp]|rtf|csv|msg|eml|jpe?g|png|tiff?|txt|word|excel|powerpoint|zip)';
const size = String.raw`(?:\d{1,3}(?:[,. ]\d{3}){1,2}|\d{1,4})(?:[.,]\d{1,3})? ?(?:[kmg]i?[bo]|[km]t|[km]?bytes?)`;

const patterns = {
  file: new RegExp(`^(${type})?[ ,:-]{0,3}(${size})?$`, 'iu'),
  date: /^(?:\d\d?([./-]) ?\d\d?\1 ?(?:19|20)?\d\d|(?:19|20)\d\d([./-])\d\d\2\d\d)$/u,
  secondWord: /(?<=^\p{L}{3,10})[- ](\p{L}{3,10})/u,
  dateLabel: /^\p{L}{4,16}(?: \p{L}{2,3})?:? (?=\d)/u,
  time: /,? (?:\p{L}{2}\.? )?\d\d?[:.]\d\d(?::\d\d)?(?: ?[ap]m)?$/iu,
  /** `Dok.nr. 123`, `DocID: 123`, `#123`: the groups are the label and the number. */
  register:
    /^(?:(\p{L}[\p{L}. °º-]{1,28}?[.:°º ] ?)[:#]? ??|#)??((?:\p{Lu}{1,5}[ .]?)?[\p{Lu}\d]{1,12}(?:(?:[-–/.:_]|(?<=\d)[-/] )[\p{Lu}\d]{1,10}){0,5})$/u,
  compactDate: /^(?:[0-3]\d[01]\d(?:19|20)?\d\d|(?:19|20)?\d\d[01]\d[0-3]\d)$/u,
  /** `1 -`, `1.`, `(a)`, `ii.`, `1°`; no part of a date or of a document number. */
  running:
    /^\(?(\d{1,3}|\p{L}|[ivx]{2,4}|[IVX]{2,4})(?:\s{0,2}(?:[.)°º]|\.-|\.\))\s{1,3}|\s{0,2}[-–]\s{1,3}|\s?[-–.)]?$)/u,
  /** `2.1.a`, `3b)`, and a bare number. */
  compound:
    /^(\d{1,2}(?=\s{1,3}\p{L})|\d{1,3}(?:\.\d{1,2}){1,3}(?:\.?\p{L})?|\d{1,3}\.?\p{Ll})[.):]?(?:\s{1,3}(?=\p{Lu})|(?<=^\d\d?) |$)/u,
  labelNumber:
    /^\s?(?:(?:[Nn]\p{Ll}{1,2}\.?|[Nn]\.?[°º])\s?)?(\p{Lu}?\d{1,3}(?:\.\d{1,3}){0,3}[a-z]?|[A-Z]|[IVX]{1,4})(?=[\s.,:)–-]|$)/u,
} as const;

/** The language of a row, and its words as the document's folded text has them, in which OCR errors are fixed. */
export interface Wording {
  readonly lexicon: Lexicon;
  fold(words: string): string;
}

export function wordingOf({ layout, folded, lexicon }: Segmented, { start, end }: Span): Wording {
  const printed = layout.text.slice(start, end).replaceAll(/\s/gu, ' ');
  const foldedAt = (at: number, words: string) =>
    at < 0 ? fold(words) : folded.slice(start + at, start + at + words.length);
  return { lexicon, fold: (words) => foldedAt(printed.indexOf(words), words) };
}

const caseLabels = perLexicon(({ language }) => listMatcher(language.items.caseLabels));

/** The number or letter that opens an entry, and the length of it with its signs. */
export function runningNumber(text: string): (Field & { length: number }) | null {
  const [printed, value] = patterns.running.exec(text) ?? patterns.compound.exec(text) ?? [];
  if (!printed || !value || patterns.date.test(text.split(' ')[0] ?? '')) return null;
  const shape = `#${printed.replace(value, /\d/u.test(value) ? '0' : 'a').trim()}`;
  // "10 Year Plan", "2. kvartal"
  const mayBeTitle = printed === `${value} ` ? !/^1 \p{Lu}/u.test(text) : /^\d\. \p{Ll}/u.test(text);
  const setting = printed === `${value} ` ? 'space' : 'sign';
  const needs = printed.length === text.length ? 0 : 1 + Number(mayBeTitle && !value.includes('.'));
  return { kind: 'number', value, shape, setting, needs, length: printed.length };
}

/** `Bilag 1`, `Exhibit A` at the start of a text: the number, and the length of both. */
export function labelOf(text: string, wording: Wording): { value: string; length: number } | null {
  const noun = findPhrases(attachmentMatchers(wording.lexicon).nouns, wording.fold(text.slice(0, 24))).find(
    ({ start }) => start === 0,
  );
  const number = noun ? patterns.labelNumber.exec(text.slice(noun.end)) : null;
  return noun && number?.[1] ? { value: number[1], length: noun.end + number[0].length } : null;
}

/** The fields of a cell or of brackets, if they hold nothing else. A law may follow an access word. */
export function fieldsIn(text: string, setting: Setting, wording: Wording): Field[] | null {
  const whole = fieldOf(text, setting, wording);
  if (whole) return [whole];
  const parts = text.split(/[,;] | [-–|·/] |(?<=\S) ?[([]|[)\]]/u).filter((part) => part.trim() !== '');
  const fields = parts.flatMap((part) => fieldOf(part.trim(), setting, wording) ?? []);
  const isAccessNote = fields[0]?.kind === 'closed' && text.startsWith(`${fields[0].value},`);
  return fields.length === parts.length || isAccessNote ? fields : null;
}

/** The field that a whole text could be. */
export function fieldOf(text: string, setting: Setting, wording: Wording): Field | null {
  const { lexicon } = wording;
  const matchers = attachmentMatchers(lexicon);
  const folded = wording.fold(text);
  const field = (kind: Field['kind'], strength: Strength, value = text, shape: string = kind): Field => {
    const [brackets, sign, space] = rowsNeeded[strength];
    return { kind, value, shape, setting, needs: { cell: 0, brackets, sign, space }[setting] };
  };
  const bare = text.replace(patterns.secondWord, (all, word) =>
    lexicon.language.attachments.files.includes(fold(word)) ? '' : all,
  );
  const [, fileType, fileSize] = patterns.file.exec(bare) ?? [];
  if (fileType && fileSize) return field('file', 'certain');
  // "Word", "ZIP Code Map"
  if (fileType && setting !== 'cell' && setting !== 'brackets' && ambiguousFileType.test(folded))
    return field('file', 'common', text, 'type');
  if (fileType || fileSize) return field('file', 'evident', text, fileType ? 'type' : 'size');
  const access = wholeIn(matchers.access, folded) ?? wholeIn(matchers.access, folded.replace(/[.!*]$/u, ''));
  if (access) return field(access.meaning ? 'open' : 'closed', 'evident', text, 'access');
  const digits = /\d[\d.]{0,6}[a-z]?(?=\D{0,12}$)/u.exec(folded)?.[0].replace(/\.$/u, '');
  if (digits === undefined) return null;
  if (wholeIn(matchers.pages, folded)) return field('pages', 'likely', digits);
  if (wholeIn(matchers.items, folded.replace(digits, '1'))) return field('item', 'certain', digits);
  // "(uploaded 12.03.2031)"
  const day = folded.replace(patterns.time, '').replace(setting === 'brackets' ? patterns.dateLabel : '', '');
  if (isDate(day, lexicon) || isDate(folded, lexicon)) return field('date', 'common');
  const [, label, printed] = patterns.register.exec(text) ?? [];
  // A line may break within it.
  const number = printed?.replaceAll(/(?<=[-/]) /gu, '');
  if (label === undefined && /^\p{Lu}{1,5} /u.test(text) && (setting === 'space' || /^(?:PDF|DOC|XLS|PPT)/u.test(text)))
    return null;
  const strength = number && strengthOf(number, label !== undefined, setting);
  if (!number || !strength) return null;
  const shape = number
    .replace(/\p{L}{1,12}/gu, 'A')
    .replace(/\d{1,12}/gu, '0')
    .replace(/–/gu, '-');
  if (label === undefined) return field('reference', strength, number, shape);
  const words = fold(label).replace(/[ :]{1,3}$/u, '');
  const isCase = wholeIn(caseLabels(lexicon), words) !== null;
  if (!isCase && !wholeIn(matchers.references, words) && !registerLabels.whole.test(words)) return null;
  // A title may name its paper as "Planning Application 31/00123", but it seldom abbreviates that.
  const isMarked =
    setting === 'brackets' || registerLabels.start.test(words) || (/[.:]/u.test(label) && !/\p{L}{7}/u.test(label));
  return field(
    isCase ? 'case' : 'reference',
    isMarked && /\p{L}{3}|\..{1,3}\./u.test(label) ? 'certain' : 'common',
    number,
    shape,
  );
}

function isDate(folded: string, { calendar }: Lexicon): boolean {
  if (patterns.date.test(folded)) return true;
  const [date] = /\d{4}$/u.test(folded) && /\p{L}{3}/u.test(folded) ? findDates(folded, calendar) : [];
  return date?.start === 0 && date.end === folded.length;
}

/** How clearly a value is the number of a document. Years and ranges, such as `2016/17` and `10-12`, are not. */
function strengthOf(number: string, isLabelled: boolean, setting: Setting): Strength | null {
  const groups = number.match(/\d{1,12}/gu) ?? [];
  const [first = '', second = ''] = groups;
  const step = Number(second) - Number(first.slice(-second.length));
  const isRange = groups.length === 2 && second.length > 1 && /^(?:19|20)?\d\d$/u.test(first) && step > 0 && step <= 30;
  const [length, longest] = [groups.join('').length, Math.max(...groups.map((group) => group.length))];
  if (isLabelled && length > 1) return 'likely';
  if (length < 3 || isRange || /^\D{0,6}(?:19|20)\d\d$|^\D{0,6}\d{1,3}\.\d{1,3}$|^\p{Lu}{3,9} \d{1,9}$/u.test(number))
    return null;
  if (groups.length > 1 && (longest > 4 || length > 8 || /^\d{4}\/\d\d$/u.test(number))) return 'evident';
  if (groups.length > 1) return setting === 'brackets' ? 'common' : 'likely';
  if (length < 5) return 'doubtful';
  if (patterns.compactDate.test(number)) return setting === 'brackets' ? 'likely' : 'doubtful';
  return length > 6 || first !== number ? 'evident' : 'likely';
}
