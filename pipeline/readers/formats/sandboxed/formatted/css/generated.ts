// Writes the text of the `content` property, with its counters.
import { list } from 'postcss';
import type { HtmlElement } from '../html/tree.ts';
import { listNumber } from '../numbering.ts';
import type { Style } from './cascade.ts';
import { callOf, unescaped } from './values.ts';

export const numberForms: ReadonlyMap<string, string> = new Map(
  Object.entries({ 'lower-alpha': 'a', 'upper-alpha': 'A', 'lower-roman': 'i', 'upper-roman': 'I', none: '' }),
);

/** A counter lasts until the parent of the element that created it ends. */
export interface Counters {
  own?: Map<string, number>;
  readonly outer: Counters | null;
}

/** Outermost first. */
function scopesOf(name: string, counters: Counters | null): Map<string, number>[] {
  const scopes = counters ? scopesOf(name, counters.outer) : [];
  if (counters?.own?.has(name)) scopes.push(counters.own);
  return scopes;
}

export function count({ values }: Style, counters: Counters): void {
  for (const action of ['reset', 'increment', 'set']) {
    for (const [, name = '', amount] of values[`counter-${action}`]?.matchAll(/([\w-]{1,99})(?: (-?\d{1,9}))?/g) ??
      []) {
      counters.own ??= new Map();
      const scope = (action !== 'reset' && scopesOf(name, counters).at(-1)) || counters.own;
      scope.set(name, action === 'increment' ? (scope.get(name) ?? 0) + Number(amount ?? 1) : Number(amount ?? 0));
    }
  }
}

export function contentOf(value: string, element: HtmlElement | null, counters: Counters | null): string {
  const textOf = (part = ''): string => {
    if (/^["']/.test(part)) return unescaped(part.slice(1, -1));
    const [kind, [name = '', ...rest]] = callOf(part.toLowerCase());
    if (kind === 'attr') return element?.attributes[name] ?? '';
    const form = numberForms.get(rest.at(-1)?.replace('latin', 'alpha') ?? '');
    const numbers = scopesOf(name, counters).map((scope) => listNumber(scope.get(name) ?? 0, form));
    return kind === 'counters' ? numbers.join(textOf(rest[0])) : (numbers.at(-1) ?? '');
  };
  // What follows a slash is for screen readers.
  const [shown = ''] = list.split(value, ['/'], true);
  const parts = shown.match(/"(?:\\.|[^"\\]){0,999}"|'(?:\\.|[^'\\]){0,999}'|(?:attr|counters?)\([^)]{1,200}\)/g);
  return parts?.map(textOf).join('') ?? '';
}
