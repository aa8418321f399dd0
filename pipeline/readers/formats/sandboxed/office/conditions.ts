// Evaluates the conditions under which OpenDocument hides a section, a paragraph or a text.
import { attributeOf, textIn, type XmlElement } from './package.ts';

const operand = String.raw`"[^"]{0,200}"|[\p{L}\p{N}_.]{1,100}`;
/** `0`, `public`, `public == 1`, `edition NEQ "public"`. */
const comparison = new RegExp(`^(${operand})(?: {0,9}(==|!=| EQ | NEQ ) {0,9}(${operand}))?$`, 'iu');

type Value = number | string;

/** Give it the elements of a document in their order, because a variable can be set again. */
export class Conditions {
  readonly #variables = new Map<string, Value | undefined>([
    ['true', 1],
    ['false', 0],
  ]);

  note(element: XmlElement): void {
    if (!/^(?:variable-set|variable-input|user-field-decl)$/.test(element.name)) return;
    const number = attributeOf(element, 'value') ?? attributeOf(element, 'boolean-value');
    const value = number === undefined ? (attributeOf(element, 'string-value') ?? textIn(element)) : this.#of(number);
    this.#variables.set(attributeOf(element, 'name')?.toLowerCase() ?? '', value);
  }

  /** True unless the condition is known to be false. Not every program saves its result. */
  mayHide(element: XmlElement): boolean {
    if (attributeOf(element, 'is-hidden') === 'true') return true;
    const formula = attributeOf(element, 'condition')?.replace(/^\w{1,9}:/, '') ?? '';
    const [, left, operator, right] = comparison.exec(formula.trim()) ?? [];
    const [one, other] = [this.#of(left), operator ? this.#of(right) : 0];
    if (one === undefined || typeof one !== typeof other) return true;
    return (one === other) === /^(?:==| EQ )$/i.test(operator ?? '');
  }

  #of(text = ''): Value | undefined {
    if (text.startsWith('"')) return text.slice(1, -1);
    return /^-?\d{1,15}(?:\.\d{1,15})?$/.test(text) ? Number(text) : this.#variables.get(text.toLowerCase());
  }
}
