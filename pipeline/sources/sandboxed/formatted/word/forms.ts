// Reads the values of Word forms: legacy fields, check box controls, and the boxes and ticks of symbol fonts.
import { symbolTable } from '../../../../pdf/text/symbol-fonts.ts';
import { childrenOf, type Element, findAll, textOf } from '../../../../transcriptions/sandboxed/markup.ts';
import { at, isOn, valueAt } from './elements.ts';

const marks = /[☐☑☒✓✗✔✘]/;
const otherFonts = new Map([
  ['wingdings 2', new Map(Object.entries({ O: '✗', P: '✓', Q: '☒', R: '☑', S: '☒', T: '☒', '£': '☐', '*': '☐' }))],
  ['webdings', new Map(Object.entries({ a: '✓', r: '✗', c: '☐' }))],
]);

/** The box or tick that a character is in a font. Word stores it as Latin-1, or at U+F000 plus that code. */
function markOf(character: string, font: string): string | undefined {
  const code = character.charCodeAt(0);
  const table = otherFonts.get(font.toLowerCase()) ?? symbolTable(font);
  return table?.get(code >> 8 === 0xf0 ? String.fromCharCode(code & 0xff) : character)?.match(marks)?.[0];
}

export const withMarks = (text: string, font: string): string =>
  /ding/i.test(font) ? text.replace(/\S/g, (character) => markOf(character, font) ?? character) : text;

/** Of a `sym` element. Other symbols than boxes and ticks are left out. */
export const symbolOf = ({ attributes: { char = '', font = 'Wingdings' } }: Element): string | undefined =>
  markOf(String.fromCharCode(Number.parseInt(char, 16)), font);

/** The state of a check box control that shows something other than a known box or a word. */
export function controlBox(control: Element): string | undefined {
  const box = at(control, 'sdtPr', 'checkbox');
  if (!box) return undefined;
  const shown = findAll(at(control, 'sdtContent'), 't').map(textOf).join('').trim();
  if (marks.test(shown) || /^x$|../i.test(shown) || findAll(control, 'sym').some(symbolOf)) return undefined;
  return isOn([box], 'checked') ? '☒' : '☐';
}

/** Follows the complex fields of a text, which nest: `begin`, an instruction, `separate`, a result, `end`. */
export class Fields {
  readonly #open: { value: string | undefined; isInstruction: boolean }[] = [];

  /** Text is not shown there, even if it is the result of an inner field. */
  get isInInstruction(): boolean {
    return this.#open.at(-1)?.isInstruction === true;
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
      this.#open.push({ value: isVisible ? formValue(at(character, 'ffData')) : undefined, isInstruction: true });
    if (type === 'separate' && field) field.isInstruction = this.#open.at(-2)?.isInstruction === true;
    return type === 'end' ? this.#open.pop()?.value : undefined;
  }
}

function formValue(data: Element | undefined): string | undefined {
  const [box, list] = [at(data, 'checkBox'), at(data, 'ddList')];
  if (box) return (isOn([box], 'checked') ?? isOn([box], 'default')) ? '☒' : '☐';
  return valueAt(childrenOf(list, 'listEntry')[Number(valueAt(list, 'result') ?? valueAt(list, 'default') ?? 0)]);
}
