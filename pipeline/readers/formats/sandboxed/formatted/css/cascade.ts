// The CSS cascade: which declaration wins for each property of an element, with its variables replaced.

import type { Spend } from '../budget.ts';
import type { HtmlDocument, HtmlElement } from '../html/tree.ts';
import type { SavedSheets } from '../model.ts';
import { defaultsOf, utilityClasses } from './defaults.ts';
import { cssWideKeyword, longhandsOf, longhandValue } from './properties.ts';
import { type Match, matcherOf } from './selectors.ts';
import { type Declaration, declarationsIn, nodesOf, StyleSheets } from './sheets.ts';
import { longestValue, partsOf } from './values.ts';

export interface Style {
  /** By longhand or variable. What is inherited or has its initial value is missing. */
  readonly values: Readonly<Record<string, string>>;
  readonly parent: Style | null;
  readonly important: ReadonlySet<string>;
  /** A value is too long to parse, or needs a variable that may be in a missing style sheet. */
  readonly isUnresolved: boolean;
}

export interface Styles {
  readonly own: Style;
  /** With the rules that may apply, if there are any. */
  readonly maybe: Style | undefined;
  readonly print: Style | undefined;
  readonly before?: Styles | undefined;
  readonly after?: Styles | undefined;
}

/** Of the inherited properties. */
const initialValues = new Map(Object.entries({ color: 'black', visibility: 'visible', 'font-size': 'medium' }));
const maxVariableDepth = 32;
/** Parsing a value costs about as much as this many steps of a selector. */
const valueSteps = 50;

export class Cascade {
  readonly sheets: StyleSheets;
  readonly #match: (element: HtmlElement) => Match[];
  readonly #quirks: boolean;
  readonly #spend: Spend;
  /** Elements with the same parent style, rules and attributes share their styles. */
  readonly #shared = new Map<Style | null, Map<string, Styles>>();

  constructor({ elements, quirks }: HtmlDocument, spend: Spend, otherRules = '', saved?: SavedSheets) {
    this.sheets = new StyleSheets(elements, spend, saved);
    this.sheets.add(otherRules, { selector: '', layers: [], applies: 'always' });
    if (this.sheets.isIncomplete) this.sheets.add(utilityClasses, { selector: '', layers: [''], applies: 'always' });
    this.#match = matcherOf(this.sheets.rules, { elements, quirks }, spend);
    this.#quirks = quirks;
    this.#spend = spend;
  }

  stylesOf(element: HtmlElement, parent: Style | null): Styles {
    const matches = this.#match(element);
    const [defaults, inline = ''] = [defaultsOf(element), element.attributes.style];
    const key = JSON.stringify([matches.map(({ order }) => order), defaults, inline]);
    const shared = this.#shared.get(parent) ?? new Map<string, Styles>();
    const known = shared.get(key);
    if (known) return known;
    const { '': own = [], before, after } = Object.groupBy(matches, ({ pseudo }) => pseudo);
    const main = this.#variants(own, parent, defaults, declarationsIn(nodesOf(inline, this.#spend)));
    const styles = {
      ...main,
      before: before && this.#variants(before, main.own, [], []),
      after: after && this.#variants(after, main.own, [], []),
    };
    this.#shared.set(parent, shared.set(key, styles));
    return styles;
  }

  #variants(matches: Match[], parent: Style | null, defaults: Declaration[], inline: Declaration[]): Styles {
    const styleWith = (condition: Match['applies']): Style => {
      const active = matches.filter(({ applies }) => applies === 'always' || applies === condition);
      const normal = [...defaults, ...this.#sorted(active, inline, false)];
      const important = this.#sorted(active, inline, true);
      const style = this.#resolve([...normal, ...important], parent, defaults);
      if (!/forwards|both/.test(style.values['animation-fill-mode'] ?? '')) return style;
      const animated = partsOf(style.values['animation-name']).flatMap(
        (name) => this.sheets.animations.get(name) ?? [],
      );
      return this.#resolve([...normal, ...animated, ...important], parent, defaults);
    };
    const [maybe, print] = (['maybe', 'print'] as const).map((condition) =>
      matches.some(({ applies }) => applies === condition) ? styleWith(condition) : undefined,
    );
    return { own: styleWith('always'), maybe, print };
  }

  /** The strongest comes last. `!important` reverses the order of the layers. */
  #sorted(matches: readonly Match[], inline: readonly Declaration[], important: boolean): Declaration[] {
    const { layers } = this.sheets;
    const rank = (name?: string): number => (name === undefined ? layers.size : (layers.get(name) ?? -1));
    const byLayer = (a: readonly string[], b: readonly string[]): number => {
      const at = [...a, ''].findIndex((name, i) => name !== b[i]);
      return (rank(a[at]) - rank(b[at])) * (important ? -1 : 1);
    };
    return matches
      .toSorted((a, b) => byLayer(a.rule.layers, b.rule.layers) || a.specificity - b.specificity || a.order - b.order)
      .flatMap(({ rule }) => rule.declarations)
      .concat(inline)
      .filter((declaration) => declaration.important === important);
  }

  #resolve(declarations: readonly Declaration[], parent: Style | null, defaults: readonly Declaration[]): Style {
    this.#spend(declarations.length);
    const values: Record<string, string> = {};
    const style = { values, parent, important: new Set<string>(), isUnresolved: false };
    for (const { name, value } of declarations) if (name.startsWith('--')) values[name] = value;
    const decided = new Set(Object.keys(values));
    for (const { name, value: declared, important } of declarations.toReversed()) {
      for (const longhand of longhandsOf(name).filter((each) => !decided.has(each))) {
        const text = this.#substituted(declared, style, 0);
        this.#spend(valueSteps + 5 * (text?.length ?? 0));
        if (text === null && /^(?:display|visibility|opacity|color|background-color|font-size)$/.test(longhand))
          style.isUnresolved ||= this.sheets.isIncomplete || declared.length > longestValue;
        let value = text === null ? undefined : longhandValue(longhand, name, text, this.#quirks);
        // An invalid value gives way to the next, unless a variable made it so.
        if ((value === undefined && text === declared) || value === 'revert-layer') continue;
        decided.add(longhand);
        if (important) style.important.add(longhand);
        if (value === 'initial') value = initialValues.get(longhand);
        else if (value === 'revert') value = defaults.find((each) => each.name === longhand)?.value;
        else if (value === 'inherit' && !initialValues.has(longhand)) value = parent?.values[longhand];
        if (value && !cssWideKeyword.test(value)) values[longhand] = value;
      }
    }
    return style;
  }

  /** Null if a variable has no value or refers to itself, or the result is too long. */
  #substituted(text: string, style: Style, depth: number): string | null {
    if (text.length > longestValue || depth > maxVariableDepth) return null;
    const start = text.search(/var\(/i);
    if (start < 0) return text;
    this.#spend(text.length);
    let end = start + 4;
    for (let open = 1; open > 0 && end <= text.length; end++)
      open += Number(text[end] === '(') - Number(text[end] === ')');
    const [name = '', ...fallback] = text.slice(start + 4, end - 1).split(',');
    let owner: Style | null = style;
    while (owner && /^(?:inherit|unset)$/.test(owner.values[name.trim()] ?? 'inherit')) owner = owner.parent;
    const declared = String(owner?.values[name.trim()]);
    const own = owner && declared !== 'initial' ? this.#substituted(declared, owner, depth + 1) : null;
    if (own === null && fallback.length === 0) return null;
    return this.#substituted(`${text.slice(0, start)}${own ?? fallback.join()}${text.slice(end)}`.trim(), style, depth);
  }
}
