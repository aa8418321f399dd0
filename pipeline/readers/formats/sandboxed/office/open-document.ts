// Takes out of an ODT file what it hides and what it links to, before LibreOffice gets it. DOCX has no hidden sections,
// hidden paragraphs or conditions, so the conversion would show them.
import { wordsIn } from '#extractors/text/word-changes.ts';
import { colourOf, isDark } from '#pipeline/readers/pdf/graphics/colour.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { collapsedCells } from './collapsed-cells.ts';
import { Conditions } from './conditions.ts';
import type { OriginalText } from './original-text.ts';
import {
  attributeOf,
  descendantsOf,
  type Entries,
  elementsIn,
  pack,
  parseXml,
  serialised,
  textIn,
  unpack,
  type XmlElement,
  type XmlNode,
} from './package.ts';

/** Comments, sources outside the file, scripts, and fields whose value would be that of the conversion. */
const dropped =
  /^(?:annotation(?:-end)?|section-source|dde-source|dde-connection-decls|floating-frame|plugin|applet|scripts?|event-listeners|file-name|template-name|editing-duration)$/;
/** Unless it is fixed, such a field would also get the value of the conversion. */
const dateField = /^(?:(?:creation|modification|print)-)?(?:date|time)$/;
/** Fields that LibreOffice would compute again. They are replaced by the text that was saved with them. */
const saved = /^(?:conditional-text|dde-connection|database-display|expression|author-\w{1,9}|sender-[\w-]{1,20})$/;
const outsideAddress = /^(?:[a-z][\w+.-]{0,30}:|[/\\]|\.\.)/i;
/** They would be seen although the text around them is hidden. */
const anchored =
  /^(?:frame|custom-shape|g|rect|ellipse|circle|(?:regular-)?polygon|(?:poly)?line|path|connector|control|caption|note|drop-down)$/;

export interface VisibleDocument {
  readonly bytes: () => Buffer;
  readonly hiddenWords: number;
  readonly text: OriginalText;
}

export function withoutHiddenText(odt: Buffer): VisibleDocument {
  const entries = unpacked(odt);
  const parts = ['content.xml', 'styles.xml'].flatMap((name) => {
    const bytes = entries.get(name);
    return bytes ? [{ name, root: parseXml(bytes) }] : [];
  });
  if (parts[0]?.name !== 'content.xml') throw new Error('it is not an OpenDocument text');
  const shared = parts.flatMap(({ root }) => stylesIn(root, 'styles'));
  const conditions = new Conditions();
  let hiddenWords = 0;
  const visible = parts.map(({ name, root }) => {
    const filter = new Filter([...shared, ...stylesIn(root, 'automatic-styles')], conditions);
    const children = filter.content(root, false);
    hiddenWords += filter.hiddenWords;
    return { name, root: { ...root, children } };
  });
  const bytes = (): Buffer => {
    for (const { name, root } of visible) entries.set(name, serialised(root));
    // A document's own settings could switch its links on again.
    const settings = entries.get('settings.xml');
    if (settings?.length) entries.set('settings.xml', serialised({ ...parseXml(settings), children: [] }));
    return pack(entries, 0);
  };
  const body = [{ text: bodyText(visible[0]?.root ?? ''), isConcealed: false }];
  return { bytes, hiddenWords, text: { body, asides: [], concealsObject: false } };
}

function bodyText(node: XmlNode): string {
  if (typeof node === 'string') return node;
  if (anchored.test(node.name) || node.name === 'change-info') return '';
  return node.children.map(bodyText).join('') + (/^(?:[phs]|tab|line-break)$/.test(node.name) ? ' ' : '');
}

function unpacked(odt: Buffer): Entries {
  const entries = unpack(odt);
  if (Buffer.from(entries.get('META-INF/manifest.xml') ?? []).includes('encryption-data'))
    throw new MinutebookError('encrypted', 'The file opens only with a password. Save a copy without one.');
  return entries;
}

const stylesIn = (root: XmlElement, group: string): XmlElement[] =>
  elementsIn(root)
    .filter(({ name }) => name === group)
    .flatMap(elementsIn);

/** Styles inherit through far fewer levels, unless they form a loop. */
const maxStyleDepth = 50;

/** The family of styles that each element takes. */
const families = new Map(
  Object.entries({
    span: 'text',
    a: 'text',
    p: 'paragraph',
    h: 'paragraph',
    section: 'section',
    table: 'table',
    'table-cell': 'table-cell',
    frame: 'graphic',
  }),
);

class Filter {
  hiddenWords = 0;
  readonly #styles: ReadonlyMap<string, XmlElement>;
  readonly #conditions: Conditions;
  readonly #collapsed = new Set<XmlElement>();
  /** DOCX has no background for a section, so the conversion would show black text on a black one. */
  #isOnDarkSection = false;

  constructor(styles: readonly XmlElement[], conditions: Conditions) {
    this.#styles = new Map(styles.map((one) => [`${attributeOf(one, 'family')} ${attributeOf(one, 'name')}`, one]));
    this.#conditions = conditions;
  }

  /** `isHidden` says whether the style of the text around it hides it. */
  content(element: XmlElement, isHidden: boolean): XmlNode[] {
    return element.children.flatMap((child) => {
      if (typeof child !== 'string') return this.#visible(child, isHidden);
      return isHidden ? this.#omit(child) : child;
    });
  }

  #visible(element: XmlElement, isInHidden: boolean): XmlNode[] {
    const { name } = element;
    if (name === 'change-info') return [element];
    // The text of a tracked deletion is stored apart. LibreOffice shows it if it does not understand the change.
    if (name === 'deletion')
      return [{ ...element, children: elementsIn(element).filter((child) => child.name === 'change-info') }];
    this.#conditions.note(element);
    const address = name === 'a' ? '' : (attributeOf(element, 'href') ?? '');
    if (dropped.test(name) || outsideAddress.test(address)) return [];
    if (this.#isHidden(element) || (isInHidden && anchored.test(name))) return this.#omitAll(element);
    if (name === 'table') for (const cell of collapsedCells(element)) this.#collapsed.add(cell);
    if (name === 'covered-table-cell') return [{ ...element, children: this.#omit(element) }];
    if (dateField.test(name)) return attributeOf(element, 'fixed') === 'true' ? this.content(element, isInHidden) : [];
    if (name === 'hidden-text')
      return this.content({ ...element, children: [attributeOf(element, 'string-value') ?? ''] }, isInHidden);
    if (saved.test(name)) return this.content(element, isInHidden);
    const children = this.#collapsed.has(element) ? this.#omitAll(element) : this.#styledContent(element, isInHidden);
    // An entry of a list that has lost its paragraphs would still take a number.
    const isEmptied = name === 'list-item' && children.every((child) => typeof child === 'string');
    return isEmptied && elementsIn(element).length > 0 ? [] : [{ ...element, children }];
  }

  #isHidden(element: XmlElement): boolean {
    const { name } = element;
    const display = attributeOf(element, 'display');
    if (name === 'section') return display === 'none' || (display === 'condition' && this.#conditions.mayHide(element));
    if (name === 'table') return this.#property(element, 'table', 'display') === 'false';
    if (name === 'hidden-text') return this.#conditions.mayHide(element);
    if (name === 'p' || name === 'h') return fieldsIn(element).some((field) => this.#conditions.mayHide(field));
    const isDrawing = anchored.test(name) && (display === 'none' || display === 'printer');
    return isDrawing || (display === 'none' && /^(?:variable|user-field)-/.test(name));
  }

  #styledContent(element: XmlElement, isInHidden: boolean): XmlNode[] {
    const wasOnDark = this.#isOnDarkSection;
    const family = families.get(element.name);
    if (family === undefined) return this.content(element, isInHidden);
    const ground = colourOf(this.#property(element, family, 'background-color'));
    if (ground !== null) this.#isOnDarkSection = isDark(ground) && (wasOnDark || family === 'section');
    const isBlackedOut = this.#isOnDarkSection && isDark(colourOf(this.#property(element, 'text', 'color')));
    const display = this.#property(element, 'text', 'display');
    const children = this.content(element, isBlackedOut || (display === undefined ? isInHidden : display !== 'true'));
    this.#isOnDarkSection = wasOnDark;
    return children;
  }

  /** From the element's style, or else from the last of its classes that has it. `group` is as in `text-properties`. */
  #property(element: XmlElement, group: string, property: string): string | undefined {
    const family = families.get(element.name);
    const classes = attributeOf(element, 'class-names')?.split(/\s/) ?? [];
    for (let name of [attributeOf(element, 'style-name'), ...classes.reverse()])
      for (let depth = 0; name !== undefined && depth < maxStyleDepth; depth++) {
        const style = this.#styles.get(`${family} ${name}`);
        const properties = style && elementsIn(style).find((child) => child.name === `${group}-properties`);
        const value = properties && attributeOf(properties, property);
        if (value !== undefined) return value;
        name = style && attributeOf(style, 'parent-style-name');
      }
    return undefined;
  }

  /** A variable is set even where it is hidden. */
  #omitAll(element: XmlElement): [] {
    for (const inner of descendantsOf(element)) this.#conditions.note(inner);
    return this.#omit(element);
  }

  #omit(node: XmlNode): [] {
    this.hiddenWords += wordsIn(textIn(node)).length;
    return [];
  }
}

/** The fields that can hide a paragraph, without those of the frames and notes in it. */
function fieldsIn(paragraph: XmlElement): XmlElement[] {
  return elementsIn(paragraph).flatMap((child) => {
    if (child.name === 'hidden-paragraph') return child;
    return /^[ph]$/.test(child.name) ? [] : fieldsIn(child);
  });
}
