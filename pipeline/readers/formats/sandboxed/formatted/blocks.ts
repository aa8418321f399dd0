// Collects the blocks of a tree of elements. Each format only says what its elements mean.

import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { type Element, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { checkCount } from '../problems.ts';
import { type Block, type Cell, type Hyperlink, type Omitted, paragraphsIn, type Run } from './model.ts';
import { type Appearance, leavesGap, omissionOf } from './visibility.ts';

type Node = Element | string;

/** What an element passes on to its content. */
interface Style extends Appearance {
  readonly bold?: boolean | undefined;
  readonly italic?: boolean | undefined;
  readonly keepsSpaces?: boolean | undefined;
  readonly level?: number;
  readonly link?: Hyperlink | undefined;
}

/** The empty object is an inline element without effect. */
export interface Meaning extends Style {
  readonly role?: 'paragraph' | 'list' | 'table' | 'row' | 'cell' | undefined;
  /** The number or bullet before its first text. */
  readonly label?: string | undefined;
  /** Written before its content, with its white space. */
  readonly text?: string | undefined;
  /** It stands within a word, so the spaces and the hyphen around it go. */
  readonly joins?: boolean;
  readonly raised?: boolean;
  /** Replaces its children. */
  readonly content?: readonly Node[];
  /** Of a table: it stays one although it holds another. */
  readonly keepsRows?: boolean;
  /** Of a cell. */
  readonly columns?: number;
  readonly rows?: number;
}

/** Null leaves the element out. It is called once for each element, in document order. */
export type Reader = (element: Element) => Meaning | null;

interface OpenTable {
  readonly rows: Cell[][];
  /** For each column, the first row that no cell has taken. */
  readonly free: number[];
}

/** Leaves out the words that a reader does not see, and adds their number to `omitted`. */
export function blocksOf(nodes: readonly Node[], meaningOf: Reader, omitted: Omitted = {}): Block[] {
  const collector = new Collector(meaningOf, omitted, null);
  collector.read(nodes, {});
  return collector.finish();
}

class Collector {
  readonly #meaningOf: Reader;
  readonly #omitted: Omitted;
  readonly #table: OpenTable | null;
  readonly #blocks: Block[] = [];
  #runs: Run[] = [];
  #level = 0;
  #label = '';
  /** After a break within a word: what follows the rest of the word. */
  #deferred: string | null = null;

  constructor(meaningOf: Reader, omitted: Omitted, table: OpenTable | null) {
    this.#omitted = omitted;
    this.#meaningOf = meaningOf;
    this.#table = table;
  }

  read(nodes: readonly Node[], style: Style): void {
    for (const node of nodes) {
      if (typeof node !== 'string') this.#element(node, style);
      else if (style.keepsSpaces) this.#write(this.#seen(node, style), style);
      else
        this.#words(
          this.#seen(node, style)
            .replaceAll(/\u00AD\s/g, '\u00AD')
            .replace(/[ \t\r\n\f]+/g, ' '),
          style,
        );
    }
  }

  finish(): Block[] {
    if (this.#runs.length > 0) this.#blocks.push({ runs: this.#runs, level: this.#level });
    this.#runs = [];
    return this.#blocks;
  }

  #element(element: Element, outer: Style): void {
    const meaning = this.#meaningOf(element);
    if (!meaning) return;
    const { role, label, text, content = element.children } = meaning;
    const { bold = outer.bold, italic = outer.italic, keepsSpaces = outer.keepsSpaces } = meaning;
    const { colour = outer.colour, background = outer.background, size = outer.size, hidden = outer.hidden } = meaning;
    const level = meaning.level ?? (outer.level ?? 0) + Number(role === 'list');
    const style = {
      bold,
      italic,
      keepsSpaces,
      level,
      colour,
      background,
      size,
      hidden,
      link: meaning.link ?? outer.link,
    };
    if (role) this.finish();
    if (label) this.#label += `${label} `;
    if (meaning.joins) this.#join(text ?? '');
    else if (text) this.#write(this.#seen(text, style), style);
    if (role === 'row') this.#table?.rows.push([]);
    if (role === 'table') this.#readTable(content, style, meaning.keepsRows);
    else if (role === 'cell' && this.#table) this.#readCell(this.#table, content, meaning, style);
    else this.read(meaning.raised ? raised(content) : content, style);
    if (role) this.finish();
    if (label) this.#label = '';
  }

  #seen(text: string, style: Style): string {
    const reason = omissionOf(style);
    if (reason === null) return text;
    const words = text.split(/\s/).filter(Boolean).length;
    if (words > 0) this.#omitted[reason] = (this.#omitted[reason] ?? 0) + words;
    if (words > 0 && reason === 'redacted' && style.link) style.link.url = null;
    if (!leavesGap(reason)) return '';
    if (words === 0) return text;
    return /\S/.test(this.#runs.at(-1)?.text.at(-1) ?? '') ? ' ' : '';
  }

  /** White space counts once, and not at the start of a line. */
  #words(text: string, style: Style): void {
    const isAtStart = this.#deferred !== null || /^\s?$/.test(this.#runs.at(-1)?.text.at(-1) ?? '');
    const own = isAtStart ? text.trimStart() : text;
    if (own === '') return;
    this.#write(this.#deferred ? own.replace(/ |$/, this.#deferred) : own, style);
    this.#deferred = null;
  }

  #write(text: string, { bold = false, italic = false, level = 0, link }: Style): void {
    const label = /\S/.test(text) ? this.#label : '';
    if (label) this.#label = '';
    this.#level = Math.max(0, level - 1);
    if (text !== '') this.#runs.push({ text: label + text, bold, italic, ...(link && { link }) });
  }

  #join(after: string): void {
    const last = this.#runs.pop();
    if (last) this.#runs.push({ ...last, text: last.text.trimEnd().replace(/[-¬=\u00AD\u2010\u2E17]$/, '') });
    this.#deferred = after === '\f' ? after : (this.#deferred ?? '');
  }

  /** A table of one column, or one around another, only arranges the page. */
  #readTable(content: readonly Node[], style: Style, keepsRows = false): void {
    const table: OpenTable = { rows: [], free: [] };
    const inner = new Collector(this.#meaningOf, this.#omitted, table);
    inner.read(content, { ...style, level: 0 });
    const others = inner.finish();
    const rows = table.rows.filter((cells) => cells.some(({ paragraphs }) => paragraphs.length > 0));
    const isOuter = others.some((block) => 'rows' in block);
    const isGrid = rows.some((cells) => cells.length > 1) && (keepsRows || !isOuter);
    const inCells = new Set(rows.flat().flatMap(({ blocks = [] }) => blocks));
    for (const block of others) if (!isGrid || !inCells.has(block)) this.#blocks.push(block);
    if (isGrid) this.#blocks.push({ rows, ...(isOuter && { isOuter }) });
  }

  #readCell({ rows, free }: OpenTable, content: readonly Node[], meaning: Meaning, style: Style): void {
    const inner = new Collector(this.#meaningOf, this.#omitted, null);
    inner.read(content, style);
    const blocks = inner.finish();
    for (const block of blocks) this.#blocks.push(block);
    const span = Math.min(Math.max(1, Math.trunc(meaning.columns ?? 1) || 1), sourceLimits.tableColumns / 2);
    let column = 0;
    while ((free[column] ?? 0) >= rows.length && column < free.length) column += 1;
    checkCount(column + span, sourceLimits.tableColumns, 'table', 'columns');
    for (let at = column; at < column + span; at++) free[at] = rows.length - 1 + Math.max(1, meaning.rows || 1);
    rows.at(-1)?.push({ column, span, paragraphs: paragraphsIn(blocks), blocks });
  }
}

/** A raised number, such as that of a footnote, must not become part of the number before it. */
function raised(content: readonly Node[]): readonly Node[] {
  const text = content.map(textOf).join('');
  return /^\d{1,4}$/.test(text) ? [text.replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)))] : content;
}
