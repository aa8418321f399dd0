// Collects the rules of a page's style sheets that apply on a screen. Nothing is fetched.
import path from 'node:path';
import querystring from 'node:querystring';
import { compileQuery, matches } from 'media-query-fns';
import { type AtRule, type ChildNode, list } from 'postcss';
import safeParse from 'postcss-safe-parser';
import { textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import type { Spend } from '../budget.ts';
import { type HtmlElement, wordsOf } from '../html/tree.ts';
import type { SavedSheets } from '../model.ts';
import { longhandsOf, standardName } from './properties.ts';
import { longestValue, screen, unescaped } from './values.ts';

export interface Declaration {
  readonly name: string;
  readonly value: string;
  readonly important: boolean;
}

interface Context {
  readonly selector: string;
  /** The names of its cascade layer and of those around it. */
  readonly layers: readonly string[];
  /** `maybe` under a condition that cannot be evaluated, such as a container query. */
  readonly applies: 'always' | 'maybe' | 'print';
}

export interface Rule extends Context {
  readonly declarations: readonly Declaration[];
}

/** These serve only fonts and icons. Google Docs refers to one in its exports. */
const fontSheet =
  /^(?:https?:)?\/\/(?:fonts\.(?:googleapis\.com|bunny\.net)|use\.typekit\.net|themes\.googleusercontent\.com\/fonts)\/|font-?awesome/i;

/** Style sheets that import each other. */
export const maxImportDepth = 8;

export class StyleSheets {
  readonly rules: Rule[] = [];
  /** The order of the cascade layers. */
  readonly layers = new Map<string, number>();
  /** The last keyframe of each animation. */
  readonly animations = new Map<string, Declaration[]>();
  /** The `content` of the margins of printed pages. */
  readonly margins: string[] = [];
  /** A style sheet is in another file, which is not among the saved ones. */
  isIncomplete = false;
  /** The addresses of such files, also of those that only matter on paper. */
  readonly missing = new Set<string>();
  /** The saved style sheets that apply on a screen, without their comments. */
  readonly linked: string[] = [];
  readonly #spend: Spend;
  readonly #saved: SavedSheets | undefined;
  /** The address that links are relative to, and then those of the style sheets that are being read. */
  readonly #bases: string[];

  constructor(elements: readonly HtmlElement[], spend: Spend, saved?: SavedSheets) {
    this.#spend = spend;
    this.#saved = saved;
    this.#bases = [elements.find(({ name, attributes }) => name === 'base' && attributes.href)?.attributes.href ?? ''];
    let preferred = '';
    for (const element of elements) {
      const { rel = '', href, media = '', type, title, onload, disabled } = element.attributes;
      const relations = wordsOf(rel.toLowerCase());
      // Pages load a sheet late by changing its `rel` or `media` once it has arrived.
      const isLink = element.name === 'link' && (relations.includes('stylesheet') || onload?.includes('stylesheet'));
      if (isLink ? disabled !== undefined || relations.includes('alternate') : element.name !== 'style') continue;
      preferred ||= title ?? '';
      const context = underMedia(onload ? '' : media, { selector: '', layers: [], applies: 'always' });
      if (!context || (type && !/^text\/css/i.test(type)) || (title && title !== preferred)) continue;
      if (!isLink) this.add(textOf(element), context);
      else if (href) this.#link(href, context);
    }
  }

  add(css: string, context: Context): void {
    this.#read(nodesOf(css.replace(/<!--|-->|<!\[CDATA\[|\]\]>/g, ' '), this.#spend), context);
  }

  #link(address: string, context: Context): void {
    const header = /^data:[^,]{0,100},/i.exec(address)?.[0];
    if (!header) this.#linkFile(address, context);
    else {
      const data = querystring.unescape(address.slice(header.length));
      this.add(/base64,$/i.test(header) ? Buffer.from(data, 'base64').toString() : data, context);
    }
  }

  #linkFile(link: string, context: Context): void {
    const address = resolved(link.trim().replaceAll('\\', '/'), this.#bases.at(-1) ?? '');
    const css = this.#bases.length <= maxImportDepth ? this.#saved?.get(address) : undefined;
    if (css === undefined) {
      this.missing.add(address);
      this.isIncomplete ||= context.applies !== 'print' && !fontSheet.test(link);
    } else if (!this.#bases.includes(address, 1)) {
      this.#spend(100);
      if (context.applies === 'always') this.linked.push(withoutComments(css));
      this.#bases.push(address);
      this.add(css, context);
      this.#bases.pop();
    }
  }

  #read(nodes: readonly ChildNode[], context: Context): void {
    const declarations = declarationsIn(nodes);
    if (context.selector && declarations.length > 0) this.rules.push({ ...context, declarations });
    for (const node of nodes) {
      if (node.type === 'atrule') this.#atRule(node, context);
      if (node.type !== 'rule') continue;
      this.#spend(context.selector.length * node.selector.length);
      this.#read(node.nodes, { ...context, selector: nested(withoutComments(node.selector), context.selector) });
    }
  }

  #atRule(rule: AtRule, context: Context): void {
    const { params, nodes = [] } = rule;
    const name = standardName(rule.name);
    const maybe: Context = context.applies === 'print' ? context : { ...context, applies: 'maybe' };
    let inner: Context | null = null;
    if (name === 'media') inner = underMedia(params, context);
    else if (name === 'supports') inner = /\bnot\b|-(?:ms|moz|o)-/i.test(params) ? maybe : context;
    else if (name === 'container' || name === 'scope') inner = maybe;
    else if (name === 'layer') for (const layer of params.split(',')) inner = this.#inLayer(layer.trim(), context);
    else if (name === 'page') rule.walkDecls(/^content$/i, ({ value }) => void this.margins.push(value));
    else if (name === 'keyframes')
      rule.walkRules(
        /\bto\b|100%/i,
        (last) => void this.animations.set(params.toLowerCase(), declarationsIn(last.nodes)),
      );
    else if (name === 'property')
      rule.walkDecls('initial-value', ({ value }) => this.add(`:where(html){${params}:${value}}`, context));
    else if (name === 'import') {
      const [address = '', condition] = list.space(params);
      if (condition !== 'print')
        this.#link(address.replace(/^(?:url\( ?)?["']?|["']?\)?$/gi, ''), condition ? maybe : context);
    }
    if (inner) this.#read(nodes, inner);
  }

  #inLayer(name: string, context: Context): Context {
    const layers = [...context.layers];
    for (const part of (name || String(this.layers.size)).split('.')) {
      const path = `${layers.at(-1) ?? ''}.${part}`;
      this.#spend(path.length);
      if (!this.layers.has(path)) this.layers.set(path, this.layers.size);
      layers.push(path);
    }
    return { ...context, layers };
  }
}

export const isRemote = (address: string): boolean => /^(?:[a-z][a-z\d+.-]{0,20}:|\/\/)/i.test(address);

/** An address that is relative to the web page stays so, because the page may be anywhere. */
function resolved(link: string, base: string): string {
  if (isRemote(link)) return link;
  if (isRemote(base)) return URL.parse(link, base.replace(/^\/\//, 'https://'))?.href ?? base;
  const [file = ''] = base.split(/[?#]/, 1);
  const folder = file.slice(0, file.lastIndexOf('/') + 1);
  return path.posix.normalize(link.startsWith('/') ? link : folder + link);
}

export function nodesOf(css: string, spend: Spend): ChildNode[] {
  // The parser searches the rest of the text for the end of each open bracket.
  const rest = css.slice(css.lastIndexOf(')') + 1);
  spend(10 * css.length + (rest.split('(').length * rest.length) / 1000);
  // With source maps, the parser would read any file that a comment names.
  return safeParse(css, { map: { prev: false } }).nodes as ChildNode[];
}

const withoutComments = (text: string): string => text.replace(/\/\*.{0,300}?\*\//gs, '');

export function declarationsIn(nodes: readonly ChildNode[]): Declaration[] {
  return nodes.flatMap((node) => {
    // `*display` and `_display` were meant for Internet Explorer alone.
    if (node.type !== 'decl' || /[*_]$/.test(node.raws.before ?? '')) return [];
    const name = node.prop.startsWith('--') ? node.prop : standardName(unescaped(node.prop));
    if (longhandsOf(name).length === 0) return [];
    const parts = list.space(withoutComments(node.value).replace(/\s+/g, ' '));
    const value = parts.map((part) => (/^url\(/i.test(part) ? 'url()' : part)).join(' ');
    return { name, value: name === 'content' ? value : unescaped(value), important: Boolean(node.important) };
  });
}

function nested(selector: string, parent: string): string {
  if (!parent) return selector;
  const own = list.comma(selector).map((each) => (each.includes('&') ? each : `& ${each}`));
  return own.join().replaceAll('&', () => `:is(${parent})`);
}

/** Null if the query matches neither the screen nor paper. */
function underMedia(query: string, context: Context): Context | null {
  const maybe: Context = context.applies === 'print' ? context : { ...context, applies: 'maybe' };
  // The library multiplies out nested conditions, which takes exponential time.
  if (query.length > longestValue || /calc\(|\( ?not\b|\( ?\(/i.test(query)) return maybe;
  try {
    const compiled = compileQuery(query.toLowerCase());
    const size = { widthPx: screen.width, heightPx: screen.height, dppx: 1, prefersColorScheme: 'light' } as const;
    const device = { ...size, deviceWidthPx: screen.width, deviceHeightPx: screen.height };
    if (matches(compiled, device)) return context;
    if (compiled.invalidFeatures.some((feature) => !/^-(?:ms|moz|o)-/.test(feature))) return maybe;
    return matches(compiled, { ...device, mediaType: 'print' }) ? { ...context, applies: 'print' } : null;
  } catch {
    return maybe;
  }
}
