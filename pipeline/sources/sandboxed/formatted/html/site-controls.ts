// Finds the menus and commands of a web page that are not marked up as navigation or buttons.
//
//   <div id="navigation"><a>Calendar</a> <a>Committees</a></div>      <a href="#">Copy link</a>
import { lexicons } from '../../../../../extractors/languages/languages.ts';
import { fold } from '../../../../../extractors/text/folding.ts';
import { listMatcher, wholeIn } from '../../../../../extractors/text/phrases/matcher.ts';
import { textOf } from '../../../../transcriptions/sandboxed/markup.ts';
import { closes } from '../../revision/markings.ts';
import { closest, elementsIn, type HtmlElement, lengthOf } from './tree.ts';

const commands = listMatcher(lexicons.flatMap(({ language }) => language.web.commands));
/** A word of a class or id. */
const menuName =
  /(?:nav|navi|navigation|navbar|men[uyü]e?|menubar|valikko|breadcrumbs?|toolbar|tools|pagination|pager|share|sharing|social|skip|skiplinks?|footer)(?![a-z])/;
const documentAddress = /\.(?:pdf|docx?|xlsx?|pptx?|od[tsp]|rtf)\b|getfile|download|attachment/i;
const itemNumber = /^(?:(?:§|\p{Lu}{1,3}) ?)?\d{1,3}(?!\d)/u;
/** The share of a menu's text that is in links, the links of one that has no name, and the characters of a command. */
const limits = { linkShare: 0.7, links: 3, command: 50 } as const;

interface Links {
  count: number;
  length: number;
  /** It has a title, a link to a document or a numbered link, or its plain text closes something. */
  holdsMinutes: boolean;
}

const isLink = ({ name, attributes }: HtmlElement): boolean =>
  /^(?:button|select)$/.test(name) ||
  (name === 'a' && !('name' in attributes && !('href' in attributes))) ||
  /^(?:button|link|menuitem)$/.test(attributes.role ?? '') ||
  'onclick' in attributes;

const shownText = (element: HtmlElement): string => textOf(element).replace(/\s+/g, ' ').trim();

/** `elements` are those that a reader sees, in document order. */
export function siteControls(elements: readonly HtmlElement[]): Set<HtmlElement> {
  const controls = new Set(elements.filter(isCommand));
  const links = new Map<HtmlElement, Links>();
  for (const element of elements.toReversed()) links.set(element, linksIn(element, links, controls));
  // The lists of links that belong to minutes, such as members and reports, come after their date.
  const dated = elements.findIndex(
    (element) => /\b(?:19|20)\d\d\b/.test(ownText(element)) && !closest(element, isLink),
  );
  for (const [index, element] of elements.entries()) {
    const { count = 0, length = 0, holdsMinutes } = links.get(element) ?? {};
    if (holdsMinutes || count === 0 || (/^(?:html|body|main|t[rdh])$/.test(element.name) && !isNamedMenu(element)))
      continue;
    const isList = index < dated && count >= limits.links && length >= 0.9 * element.length;
    if (isList || (isNamedMenu(element) && length >= limits.linkShare * element.length)) controls.add(element);
  }
  for (const cell of elements) if (isToolCell(cell, controls)) for (const each of elementsIn(cell)) controls.add(each);
  return controls;
}

const ownText = ({ children }: HtmlElement): string => children.filter((child) => typeof child === 'string').join(' ');

function isNamedMenu({ name, attributes: { id = '', class: classes = '', role = '' } }: HtmlElement): boolean {
  const names = `${id} ${classes}`.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return !/^(?:html|body|main)$/.test(name) && menuName.test(`${name} ${role} ${names}`);
}

function linksIn(
  element: HtmlElement,
  known: ReadonlyMap<HtmlElement, Links>,
  controls: ReadonlySet<HtmlElement>,
): Links {
  const inner = elementsIn(element).flatMap((child) => known.get(child) ?? []);
  const isTitle = /^h[12]$/.test(element.name) && element.length > limits.command / 2;
  if (controls.has(element)) return { count: 1, length: element.length, holdsMinutes: false };
  if (isLink(element) && element.length <= 4 * limits.command) {
    const isContent = documentAddress.test(element.attributes.href ?? '') || itemNumber.test(shownText(element));
    return { count: Math.sign(element.length), length: element.length, holdsMinutes: isContent };
  }
  const text = ownText(element).trim();
  const isMarked =
    text !== '' &&
    text.length <= limits.command &&
    !closest(element, isLink) &&
    (itemNumber.test(text) || closes(text));
  return {
    count: inner.reduce((sum, { count }) => sum + count, 0),
    // Separators between links count with them.
    length: inner.reduce((sum, { length }) => sum + length, /[\p{L}\d]/u.test(text) ? 0 : lengthOf(text)),
    holdsMinutes: isTitle || isMarked || inner.some(({ holdsMinutes }) => holdsMinutes),
  };
}

/** One word is a command only as a link, and no words are within a sentence or as a whole heading. */
function isCommand(element: HtmlElement): boolean {
  if (element.length === 0 || element.length > limits.command) return false;
  const text = shownText(element).replace(/^\P{L}{1,9}|[^\p{L}\d]{1,9}$/gu, '');
  const isTool = closest(element, isLink) !== null;
  if (!(isTool || (text.includes(' ') && /^(?:span|div|label)$/.test(element.name) && 'class' in element.attributes)))
    return false;
  if (!wholeIn(commands, fold(text))) return false;
  const holder = closest(element, ({ length }) => length > element.length);
  const isHeading = closest(element, ({ name }) => /^h[1-6]$/.test(name))?.length === element.length;
  const isInSentence = holder !== null && /\p{L}/u.test(ownText(holder)) && !/^\p{Lu}/u.test(text);
  return !isHeading && !isInSentence;
}

/** The last cell of a row, if it has nothing but controls and their counters. */
function isToolCell(cell: HtmlElement, controls: ReadonlySet<HtmlElement>): boolean {
  if (cell.name !== 'td' || !cell.previous || cell.length > 4 * limits.command) return false;
  const isBadge = ({ attributes }: HtmlElement): boolean => /badge|count/i.test(attributes.class ?? '');
  const parts = (element: HtmlElement): HtmlElement[] =>
    controls.has(element) || isBadge(element) || ownText(element).trim()
      ? [element]
      : elementsIn(element).flatMap(parts);
  const others = parts(cell).filter((part) => !controls.has(part));
  return (
    others.length < parts(cell).length && others.every((part) => isBadge(part) && /^\d{1,3}$/.test(shownText(part)))
  );
}
