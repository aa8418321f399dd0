// Reads the values of Word forms: legacy fields, check box controls, and the boxes and ticks of symbol fonts.

import {
  childrenOf,
  type Element,
  findAll,
  textOf,
} from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { symbolTable } from '#pipeline/readers/pdf/text/symbol-fonts.ts';
import type { Hyperlink } from '../model.ts';
import { at, isOn, valueAt } from './elements.ts';

const marks = /[☐☑☒✓✗✔✘]/;
const otherFonts = new Map([
  ['wingdings 2', new Map(Object.entries({ O: '✗', P: '✓', Q: '☒', R: '☑', S: '☒', T: '☒', '£': '☐', '*': '☐' }))],
  ['webdings', new Map(Object.entries({ a: '✓', r: '✗', c: '☐' }))],
]);

/** Further signs, which only revised pages show. */
const revisedFonts = new Map(
  Object.entries<Record<string, string>>({
    symbol: { Ö: '✓', '´': '×', '-': '-', '±': '±', '°': '°', '³': '≥', '£': '≤', '®': '→' },
    'wingdings 2': { U: '☒', V: '☒', Í: '✗', Î: '✗', Ï: '✗', Ð: '✗', Ñ: '✗', Ò: '✗', Ó: '✗' },
    marlett: { a: '✓', b: '✓', r: '✗' },
    'monotype sorts': { 3: '✓', 4: '✓', 5: '✗', 6: '✗', 7: '✗', 8: '✗', o: '☐', p: '☐', q: '☐', r: '☐' },
  }),
);
const symbolFont = /ding|^(?:symbol(?: ?mt)?|marlett|monotype sorts)$/i;

/** The box or tick that a character is in a font. Word stores it as Latin-1, or at U+F000 plus that code. */
function markOf(character: string, font: string, isRevision: boolean): string | undefined {
  const code = character.charCodeAt(0);
  const own = code >> 8 === 0xf0 ? String.fromCharCode(code & 0xff) : character;
  const table = otherFonts.get(font.toLowerCase()) ?? symbolTable(font);
  const revised = isRevision ? revisedFonts.get(font.toLowerCase().replace(/ ?mt$/, '')) : undefined;
  return table?.get(own)?.match(marks)?.[0] ?? revised?.[own];
}

export const withMarks = (text: string, font: string, isRevision = false): string =>
  (isRevision ? symbolFont : /ding/i).test(font)
    ? text.replace(/\S/g, (character) => markOf(character, font, isRevision) ?? character)
    : text;

/** Of a `sym` element. The ornaments of symbol fonts are left out. */
export function symbolOf(
  { attributes: { char = '', font = 'Wingdings' } }: Element,
  isRevision = false,
): string | undefined {
  const code = Number.parseInt(char, 16);
  const mark = markOf(String.fromCharCode(code), font, isRevision);
  if (mark || !isRevision || !(code > 0x20 && code <= 0x1ffff)) return mark;
  // Text fonts, and all fonts above Latin-1, use Unicode. Symbol has the digits and signs of ASCII.
  const character = String.fromCodePoint(code >> 8 === 0xf0 ? code & 0xff : code);
  if (!symbolFont.test(font) || character > 'ÿ')
    return character
      .replace(/[√🗸]/u, '✓')
      .replace('🗹', '☑')
      .match(/^\P{C}$/u)?.[0];
  return /^symbol/i.test(font) ? /[\d%&()+,./:;<=>]/.exec(character)?.[0] : undefined;
}

export const isPageField = (instruction: string): boolean =>
  /^\s{0,9}(?:PAGE|NUMPAGES|SECTIONPAGES)\b/i.test(instruction);

/** The link that the instruction `HYPERLINK "address"` makes. */
export function fieldLink(instruction: string): Hyperlink | undefined {
  const url = /^\s{0,9}HYPERLINK\s{1,9}"([^"]{1,1000})"/i.exec(instruction)?.[1];
  return url === undefined ? undefined : { url };
}

/** Characters of an instruction that are kept: enough for an address. */
const maxInstruction = 1_100;

/** The state of a check box control that shows something other than a known box or a word. */
export function controlBox(control: Element): string | undefined {
  const box = at(control, 'sdtPr', 'checkbox');
  if (!box) return undefined;
  const shown = findAll(at(control, 'sdtContent'), 't').map(textOf).join('').trim();
  if (marks.test(shown) || /^x$|../i.test(shown) || findAll(control, 'sym').some((symbol) => symbolOf(symbol)))
    return undefined;
  return isOn([box], 'checked') ? '☒' : '☐';
}

/** Follows the complex fields of a text, which nest: `begin`, an instruction, `separate`, a result, `end`. */
export class Fields {
  readonly #open: { value: string | undefined; isInstruction: boolean; code: string; link?: Hyperlink | undefined }[] =
    [];

  /** Text is not shown there, even if it is the result of an inner field. */
  get isInInstruction(): boolean {
    return this.#open.at(-1)?.isInstruction === true;
  }

  get isInPageNumber(): boolean {
    return isPageField(this.#open.at(-1)?.code ?? '');
  }

  get link(): Hyperlink | undefined {
    return this.#open.at(-1)?.link;
  }

  noteInstruction(text: string): void {
    const [outer, field] = [this.#open.at(-2), this.#open.at(-1)];
    if (field) field.code = (field.code + text.slice(0, maxInstruction)).slice(0, maxInstruction);
    // A formula such as `= PAGE - 1` gives a page number too.
    if (outer?.code.trim().startsWith('=') && this.isInPageNumber) outer.code = 'PAGE';
  }

  /** Call it for each text. A field that has a result needs no other value. */
  noteText(text: string): void {
    const field = this.#open.at(-1);
    if (field && !field.isInstruction && text.trim()) field.value = undefined;
  }

  /** Call it for each `fldChar`. Returns the value of a form field at its end. */
  step(character: Element, isVisible: boolean): string | undefined {
    const [type, field] = [character.attributes.fldCharType, this.#open.at(-1)];
    if (type === 'begin')
      this.#open.push({
        value: isVisible ? formValue(at(character, 'ffData')) : undefined,
        isInstruction: true,
        code: '',
      });
    if (type === 'separate' && field) field.isInstruction = this.#open.at(-2)?.isInstruction === true;
    if (type === 'separate' && field) field.link = fieldLink(field.code);
    return type === 'end' ? this.#open.pop()?.value : undefined;
  }
}

function formValue(data: Element | undefined): string | undefined {
  const [box, list] = [at(data, 'checkBox'), at(data, 'ddList')];
  if (box) return (isOn([box], 'checked') ?? isOn([box], 'default')) ? '☒' : '☐';
  return valueAt(childrenOf(list, 'listEntry')[Number(valueAt(list, 'result') ?? valueAt(list, 'default') ?? 0)]);
}
