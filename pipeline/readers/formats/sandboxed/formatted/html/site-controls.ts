// Finds the menus and commands of a web page that are not marked up as navigation or buttons.
//
//   <div id="navigation"><a>Calendar</a> <a>Committees</a></div>      <a href="#">Copy link</a>
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { closes } from '#pipeline/readers/formats/sandboxed/revision/markings.ts';
import { findAll, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { isRunning } from './parts.ts';
import { closest, elementsIn, type HtmlElement, lengthOf } from './tree.ts';

const commands = listMatcher(lexicons.flatMap(({ language }) => language.web.commands));
const attachmentNouns = listMatcher(lexicons.flatMap(({ language }) => language.attachments.nouns));
const fileNoun = /do[ck]ument|asiakirja|\bfil(?:es?|er)?\b/i;
/** The end of a word in a tag, role, class or id. */
const menuName =
  /(?:nav|navi|navigation|navbar|men[uyü]e?|menubar|valikko|breadcrumbs?|toolbar|tools|pagination|pager|share|sharing|skiplinks?)(?![a-z])/;
const documentAddress = /\b(?:pdf|docx?|xlsx?|pptx?|od[tsp]|rtf)\b|file|download|attachment|do[ck]ument/i;
const itemNumber = /^(?:(?:§|\p{Lu}{1,3}) ?)?\d{1,3}(?!\d)/u;
/** Shares: of a menu's text that is in links, and of its links that may be items or documents. */
const shares = { named: 0.7, unnamed: 0.9, content: 1 / 3 } as const;
/** In characters. `entry` is the mean of a menu that has no name, and that has at least `minLinks`. */
const longest = { command: 50, link: 200, entry: 30, siteName: 25 } as const;
const minLinks = 3;

interface Links {
  /** Without commands. */
  readonly count: number;
  /** Those that are numbered, or lead to a document. Infinite if there is a title or a numbered line. */
  readonly content: number;
  /** In characters, with commands and separators. */
  readonly length: number;
}

const isLink = ({ name, attributes }: HtmlElement): boolean =>
  /^(?:button|select)$/.test(name) ||
  (name === 'a' && ('href' in attributes || !('name' in attributes))) ||
  /^(?:button|link|menuitem)$/.test(attributes.role ?? '') ||
  'onclick' in attributes;

const shownText = (element: HtmlElement): string => textOf(element).replace(/\s+/g, ' ').trim();
const ownText = memoised(({ children }: HtmlElement) =>
  children
    .filter((child) => typeof child === 'string')
    .join(' ')
    .trim(),
);

/** `elements` are those that a reader sees, in document order. */
export function siteControls(elements: readonly HtmlElement[]): Set<HtmlElement> {
  const controls = new Set(elements.filter((each) => isCommand(each) || isLinkToClosedFile(each)));
  const links = new Map<HtmlElement, Links>();
  for (const element of elements.toReversed()) links.set(element, linksIn(element, links, controls));
  // The lists of links that belong to minutes, such as members and reports, come after their date.
  const dated = elements.findIndex((each) => /\b(?:19|20)\d\d\b/.test(ownText(each)) && !closest(each, isLink));
  const judged = new Set<HtmlElement>();
  for (const [index, element] of elements.entries()) {
    const { count = 0, content = 0, length = 0 } = links.get(element) ?? {};
    if (count === 0 || content >= shares.content * count || /^(?:html|body|main)$/.test(element.name)) continue;
    const isList = count >= minLinks && length >= shares.unnamed * element.length && length <= longest.entry * count;
    const isAbove = index < dated && !closest(elements[dated] ?? null, (each) => each === element);
    const isMenu = (isAbove && isList) || (isNamedMenu(element) && length >= shares.named * element.length);
    if (!isMenu || closest(element, (each) => judged.has(each))) continue;
    judged.add(element);
    // A note such as "Confidential" must not go with the controls around it.
    const texts = elementsBelow(element).flatMap((each) =>
      closest(each, isAbove ? isLink : isLinkToClosedFile) ? [] : ownText(each),
    );
    if (!texts.some((text) => text !== '' && closes(text))) controls.add(element);
  }
  for (const cell of elements) if (isToolCell(cell, controls)) for (const each of elementsIn(cell)) controls.add(each);
  return controls;
}

const elementsBelow = (element: HtmlElement): HtmlElement[] => [element, ...elementsIn(element).flatMap(elementsBelow)];

function isNamedMenu(element: HtmlElement): boolean {
  const { id = '', class: classes = '', role = '' } = element.attributes;
  const names = `${element.name} ${role} ${id} ${classes}`.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return menuName.test(names) || isRunning(element, 'footer');
}

function linksIn(
  element: HtmlElement,
  known: ReadonlyMap<HtmlElement, Links>,
  controls: ReadonlySet<HtmlElement>,
): Links {
  const { name, length, attributes } = element;
  if (controls.has(element)) return { count: 0, content: 0, length };
  if (isLink(element) && length > 0 && length <= longest.link) {
    const isContent = documentAddress.test(attributes.href ?? '') || itemNumber.test(shownText(element));
    return { count: 1, content: Number(isContent), length };
  }
  const text = ownText(element);
  const isMinutes = (/^h[12]$/.test(name) && length > longest.siteName) || itemNumber.test(text);
  const inner = elementsIn(element).flatMap((child) => known.get(child) ?? []);
  const sum = (key: keyof Links): number => inner.reduce((all, each) => all + each[key], 0);
  return {
    count: sum('count'),
    content: isMinutes ? Number.POSITIVE_INFINITY : sum('content'),
    length: sum('length') + (/[\p{L}\d]/u.test(text) ? 0 : lengthOf(text)),
  };
}

/** One word is a command only as a link, and nothing is one within a sentence or as a whole heading. */
function isCommand(element: HtmlElement): boolean {
  if (element.length === 0 || element.length > longest.command) return false;
  const text = shownText(element).replace(/^[^\p{L}\d]{1,9}|[^\p{L}\d]{1,9}$/gu, '');
  const isTool = closest(element, isLink) !== null;
  if (!(isTool || (text.includes(' ') && /^(?:span|div|label)$/.test(element.name) && 'class' in element.attributes)))
    return false;
  if (!wholeIn(commands, fold(text))) return false;
  const holder = closest(element, ({ length }) => length > element.length);
  const isHeading = closest(element, ({ name }) => /^h[1-6]$/.test(name))?.length === element.length;
  const isInSentence = holder !== null && /\p{L}/u.test(ownText(holder)) && !/^\p{Lu}/u.test(text);
  return !isHeading && !isInSentence;
}

/** "Confidential document" in a list of links says something about another file, and nothing about these minutes. */
function isLinkToClosedFile(element: HtmlElement): boolean {
  if (!isLink(element) || element.length === 0 || element.length > longest.command) return false;
  const text = shownText(element);
  if (itemNumber.test(text) || element.attributes.href?.match(/^#./)) return false;
  if (!(fileNoun.test(text) || hasPhrase(attachmentNouns, fold(text))) || !closes(text)) return false;
  const list = closest(element, (each) => findAll(each, 'a').filter((link) => textOf(link).trim() !== '').length > 1);
  const linked = list ? findAll(list, 'a').reduce((sum, link) => sum + lengthOf(textOf(link)), 0) : 0;
  return list !== null && linked >= shares.named * list.length;
}

/** The last cell of a row, if it has nothing but controls and their counters. */
function isToolCell(cell: HtmlElement, controls: ReadonlySet<HtmlElement>): boolean {
  if (cell.name !== 'td' || !cell.previous || cell.length > longest.link) return false;
  const isBadge = ({ attributes }: HtmlElement): boolean => /badge|count/i.test(attributes.class ?? '');
  const parts = (element: HtmlElement): HtmlElement[] =>
    controls.has(element) || isBadge(element) || ownText(element) ? [element] : elementsIn(element).flatMap(parts);
  const others = parts(cell).filter((part) => !controls.has(part));
  return (
    others.length < parts(cell).length && others.every((part) => isBadge(part) && /^\d{1,3}$/.test(shownText(part)))
  );
}
