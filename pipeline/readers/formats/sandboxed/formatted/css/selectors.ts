// Finds the rules whose selectors match an element.
import { compile, type Options } from 'css-select';
import { isTraversal, parse, type Selector } from 'css-what';
import { list } from 'postcss';
import type { Spend } from '../budget.ts';
import { type HtmlDocument, type HtmlElement, wordsOf } from '../html/tree.ts';
import type { Rule } from './sheets.ts';

type Node = HtmlElement | string;

export interface Match {
  readonly rule: Rule;
  /** Its place among all selectors. */
  readonly order: number;
  readonly specificity: number;
  /** The pseudo-element, or empty. */
  readonly pseudo: string;
  /** `maybe` also if the selector cannot be evaluated. */
  applies: Rule['applies'];
}

interface Entry extends Match {
  readonly tokens: Selector[];
  test?: (element: HtmlElement) => boolean;
}

const interactions = wordsOf(
  'focus focus-within focus-visible target modal popover-open fullscreen autofill indeterminate invalid host',
);
const pseudos = {
  ...Object.fromEntries(interactions.map((name) => [name, (_: HtmlElement) => false])),
  defined: '*',
  open: '[open]',
};

/** Given no elements, it keeps all rules and can match any element. */
export function matcherOf(
  rules: readonly Rule[],
  { elements, quirks: quirksMode }: HtmlDocument,
  spend: Spend,
): (element: HtmlElement) => Match[] {
  const options = { adapter: adapterOf(spend), pseudos, quirksMode, relativeSelector: false };
  let order = 0;
  const entries = rules.flatMap((rule) =>
    selectorsOf(rule.selector).flatMap((all): Entry[] => {
      const pseudo = all.find((token) => token.type === 'pseudo-element')?.name ?? '';
      if (!/^(?:before|after|first-line|details-content|)$/.test(pseudo)) return [];
      const tokens = all.map((token) => (token.type === 'pseudo-element' ? universal : token));
      const entry = { rule, tokens, order: order++, specificity: specificityOf(all) };
      // The others style a part of the element's own text.
      const isWhole = /^(?:before|after|)$/.test(pseudo);
      return [{ ...entry, pseudo: isWhole ? pseudo : '', applies: isWhole ? rule.applies : 'maybe' }];
    }),
  );
  // Most rules of a site are for its other pages.
  const present = new Set<string>();
  for (const element of elements) for (const key of keysOf(element)) present.add(key);
  const possible = entries.filter(
    ({ tokens }) => present.size === 0 || tokens.every((token) => present.has(keyOf([token]).toLowerCase())),
  );
  const index = Map.groupBy(possible, ({ tokens }) => keyOf(tokens).toLowerCase());
  return (element) => {
    const matches: Match[] = [];
    for (const key of keysOf(element))
      for (const entry of index.get(key) ?? []) {
        spend(1);
        entry.test ??= compiled(entry, options);
        if (entry.test(element)) matches.push(entry);
      }
    return matches;
  };
}

const universal = { type: 'universal', namespace: null } as Selector;

function selectorsOf(text: string): Selector[][] {
  return list.comma(text).flatMap((selector) => {
    try {
      return /:-(?:moz|ms|o)-/.test(selector) ? [] : parse(selector.replaceAll('*|', ''));
    } catch {
      return [];
    }
  });
}

/** A selector with an unknown pseudo-class may match whatever the rest of it matches. */
function compiled(entry: Entry, options: Options<Node, HtmlElement>): (element: HtmlElement) => boolean {
  const [rough, exact] = [entry.tokens.map((token) => (token.type === 'pseudo' ? universal : token)), entry.tokens].map(
    (tokens) => {
      try {
        return compile([tokens], options);
      } catch {
        return null;
      }
    },
  );
  if (!exact && entry.applies === 'always') entry.applies = 'maybe';
  // Pseudo-classes are tested last, because `:nth-child` counts all earlier siblings.
  return (element) => Boolean(rough?.(element)) && (exact?.(element) ?? true);
}

function keysOf({ name, attributes }: HtmlElement): string[] {
  const classes = wordsOf(attributes.class).map((each) => `.${each}`);
  const others = Object.keys(attributes).map((each) => `[${each}`);
  return ['', name, `#${attributes.id ?? ''}`, ...classes, ...others].map((key) => key.toLowerCase());
}

/** The parser marks `#a` and `.a` in this way, but not `[id=a]`. */
const isShort = (token: Selector): boolean => token.type === 'attribute' && token.ignoreCase === 'quirks';

/** An id, class, attribute or name that every matching element has. */
function keyOf(tokens: readonly Selector[]): string {
  const last = tokens.slice(tokens.findLastIndex(isTraversal) + 1);
  const token = last.find(isShort) ?? last.find(({ type }) => type === 'tag' || type === 'attribute');
  if (token?.type !== 'attribute') return token?.type === 'tag' ? token.name : '';
  return isShort(token) ? (token.name === 'id' ? '#' : '.') + token.value : `[${token.name}`;
}

function specificityOf(tokens: readonly Selector[]): number {
  const weightOf = (token: Selector): number => {
    if (token.type === 'attribute') return isShort(token) && token.name === 'id' ? 1e6 : 1e3;
    if (token.type !== 'pseudo') return Number(token.type === 'tag');
    if (!Array.isArray(token.data)) return 1e3;
    return token.name === 'where' ? 0 : Math.max(0, ...token.data.map(specificityOf));
  };
  return tokens.reduce((sum, token) => sum + weightOf(token), 0);
}

function adapterOf(spend: Spend): Options<Node, HtmlElement>['adapter'] {
  const counted = <Value>(value: Value, steps = 1): Value => {
    spend(steps);
    return value;
  };
  return {
    isTag: (node): node is HtmlElement => counted(typeof node !== 'string', 0.2),
    getAttributeValue: ({ attributes }, name) =>
      counted(Object.hasOwn(attributes, name) ? attributes[name] : undefined, 1 + (attributes[name]?.length ?? 0) / 50),
    hasAttrib: ({ attributes }, name) => counted(Object.hasOwn(attributes, name)),
    getName: ({ name }) => counted(name),
    getParent: ({ parent }) => counted(parent),
    getChildren: (node) => (typeof node === 'string' ? [] : node.children),
    getSiblings: (node) => (typeof node === 'string' ? [node] : (node.parent?.children ?? [node])),
    prevElementSibling: (node) => (typeof node === 'string' ? null : node.previous),
    getText: (node) => (typeof node === 'string' ? node : ''),
    removeSubsets: (nodes) => nodes,
  };
}
