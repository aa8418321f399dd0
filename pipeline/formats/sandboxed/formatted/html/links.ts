// Lists the links of a web page, each with the words that tell a reader what it leads to.
//
//   Date            Agenda   Minutes
//   12 March 2024   [PDF]    [PDF]     ← "12 March 2024 Minutes PDF"
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dateInLabel, kindOfLabel } from '../../../../../extractors/assemble/kind/link-labels.ts';
import { holdsMeeting } from '../../../../../extractors/meetings/holds-meeting.ts';
import type { LinkedPage, PageLink } from '../../../messages.ts';
import { findAll, textOf } from '../../../transcriptions/sandboxed/markup.ts';
import { decodePlainText } from '../../plain-text.ts';
import { openBudget } from '../budget.ts';
import { isFrame, outsideMain } from './parts.ts';
import { closest, elementsIn, type HtmlElement, parseHtml } from './tree.ts';

interface Line {
  /** Without its links. */
  text: string;
  readonly links: Anchor[];
  readonly isNavigation: boolean;
}

interface Anchor {
  readonly element: HtmlElement;
  readonly text: string;
  /** The words between the link before and this one. */
  readonly lead: string;
}

const unread = /^(?:head|script|style|template|noscript|svg|select)$/;
const block = /^(?:p|div|br|li|tr|dt|dd|h[1-6]|ul|ol|table|section|article|summary|blockquote|pre)$/;
const menu = /(?:^|[\s_-])(?:nav|navbar|navigation|menu|breadcrumbs?|footer)(?:\s|$)/i;
/** Characters. A longer row is the layout of a whole page. */
const rowLength = 400;
/** A date heads the links on so many lines below it. */
const dateReach = 5;
/** Characters outside links. A page with fewer is no minutes, and may be waiting for its scripts. */
const minProse = 200;
/** A page with more links to dated minutes is a list of them. */
const maxMinutesLinks = 3;

const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, 300);

export function readLinks(file: Buffer, address: string): LinkedPage {
  const { elements } = parseHtml(decodePlainText(readFileSync(file)), openBudget());
  const named = (name: string): HtmlElement[] => elements.filter((each) => each.name === name);
  const base = URL.parse(named('base').find(({ attributes }) => attributes.href)?.attributes.href ?? '', address);
  const lines = linesOf(elements);
  const all = lines.flatMap((line, at) =>
    line.links.flatMap((anchor) => {
      const { href, src } = anchor.element.attributes;
      const url = href?.startsWith('#') ? null : URL.parse(href ?? src ?? '', base?.href ?? address);
      const above = lines.slice(Math.max(0, at - dateReach), at);
      return url && /^https?:$/.test(url.protocol) && url.href.length < 4_000 ? linkOf(anchor, url, line, above) : [];
    }),
  );
  // An icon, a menu and a row may all link to one file.
  const worth = (link: PageLink): number =>
    4 * Number(!link.isNavigation) + 2 * Number(link.isKindInLabel) + Number(link.isDated);
  const links = [...Map.groupBy(all, ({ url }) => url).values()].map((same) =>
    same.reduce((best, link) => (worth(link) > worth(best) ? link : best)),
  );
  const prose = lines.flatMap(({ text, isNavigation }) => (!isNavigation && text.replace(/\s+/g, ' ').trim()) || []);
  const titles = [named('h1').findLast(({ length }) => length > 0), named('title')[0]].map((each) =>
    tidy(textOf(each)),
  );
  const hasProse = prose.join('').length >= minProse;
  const isList = links.filter(({ kind, date }) => kind === 'minutes' && date).length > maxMinutesLinks;
  const isEmpty = !hasProse && links.filter(({ isNavigation }) => !isNavigation).length < 3;
  const scripted = named('a').filter(({ attributes }) => /^javascript:/i.test(attributes.href ?? ''));
  const hasPassword = named('input').some(({ attributes }) => attributes.type?.toLowerCase() === 'password');
  return {
    address,
    title: titles.find(Boolean) ?? '',
    kind: kindOfLabel(titles.join(' ')),
    date: [...titles, ...prose.slice(0, 20)].values().map(tidy).map(dateInLabel).find(Boolean)?.iso ?? null,
    links,
    holdsMeeting: hasProse && !isList && holdsMeeting([...titles, ...prose]),
    digest: hash('sha256', prose.join('\n')),
    hasScriptedParts: scripted.some((each) => /^\d{1,4}$/.test(tidy(textOf(each)))),
    needs: hasPassword ? 'sign-in' : scripted.length > 0 || (isEmpty && named('script').length > 0) ? 'scripts' : null,
  };
}

/** A row of a table is one line. */
function linesOf(elements: readonly HtmlElement[]): Line[] {
  const [root] = elements;
  const outside = outsideMain(elements);
  const lines: Line[] = [];
  let [line, leadStart]: [Line | null, number] = [null, 0];
  const current = (isNavigation: boolean): Line => {
    if (line?.isNavigation !== isNavigation) {
      [line, leadStart] = [{ text: '', links: [], isNavigation }, 0];
      lines.push(line);
    }
    return line;
  };
  const isAround = (element: HtmlElement): boolean => {
    const { name, attributes, length } = element;
    if (/^(?:header|footer)$/.test(name) && closest(element, (each) => /^(?:main|article)$/.test(each.name)))
      return false;
    const isMenu = menu.test(`${attributes.id} ${attributes.class}`) && !/dropdown/.test(attributes.class ?? '');
    return outside.has(element) || isFrame(element) || (isMenu && length < (root?.length ?? 0) / 2);
  };
  const walk = (node: HtmlElement | string, isNavigation: boolean, isInRow: boolean): void => {
    if (typeof node === 'string') {
      if (line || node.trim()) current(isNavigation).text += node;
      return;
    }
    const { name, attributes, children } = node;
    if (unread.test(name)) return;
    if ((name === 'a' && attributes.href) || (/^(?:i?frame|embed)$/.test(name) && attributes.src)) {
      const own = current(isNavigation);
      const hint = attributes['aria-label'] ?? attributes.title ?? findAll(node, 'img')[0]?.attributes.alt;
      const text = tidy(wordsIn(node)) || tidy(hint ?? '');
      own.links.push({ element: node, text, lead: tidy(own.text.slice(leadStart).slice(-100)) });
      leadStart = own.text.length;
      return;
    }
    const breaks = block.test(name) && !isInRow;
    const isRow = isInRow || (name === 'tr' && node.length <= rowLength && findAll(node, 'tr').length === 0);
    if (breaks) line = null;
    const isOfSite = isNavigation || isAround(node);
    for (const child of children) walk(child, isOfSite, isRow);
    if (breaks) line = null;
    else if (line && (block.test(name) || /^t[dh]$/.test(name))) line.text += ' ';
  };
  if (root) walk(root, false, false);
  return lines;
}

const wordsIn = (node: HtmlElement | string): string =>
  typeof node === 'string' ? node : unread.test(node.name) ? '' : ` ${node.children.map(wordsIn).join('')} `;

function linkOf({ element, text, lead }: Anchor, url: URL, line: Line, above: readonly Line[]): PageLink {
  const isShort = text.split(' ').length <= 4;
  const words = isShort && !kindOfLabel(text) ? [columnOf(element), lead].find(namesPapers) : undefined;
  const own = dateInLabel(text);
  const beside = own || !isShort ? null : dateBeside(line, words || namesPapers(text) ? above : []);
  const date = own ?? beside;
  // "12 March", with the year in the title of the page.
  const day = !date && isShort && !/\d/.test(text) && /\d/.test(line.text) && tidy(line.text).length < 30 && line.text;
  const label = tidy(
    [words?.includes(beside?.text ?? '\n') ? '' : (beside?.text ?? day), words, text].filter(Boolean).join(' '),
  );
  const kind = kindOfLabel(label);
  const { rel = '', class: classes = '' } = element.attributes;
  return {
    url: url.href.split('#')[0] ?? '',
    text,
    label,
    kind: namesPapers(label) ? kind : (kindOfLabel(url.pathname.split('/').findLast(Boolean) ?? '') ?? kind),
    isKindInLabel: namesPapers(label),
    date: date?.iso ?? null,
    isDated: !!date || /\b(?:1[89]|20)\d\d\b/.test(label),
    isNavigation: line.isNavigation,
    isNext:
      /\bnext\b/i.test(`${rel} ${classes}`) ||
      /^(?:\d{1,3}|[›»>→]{1,2})$/.test(text) ||
      /[?&/](?:page|paged|side|seite|offset|start)[=/]\d{1,5}(?:[&/]|$)/i.test(url.pathname + url.search),
  };
}

const namesPapers = (text: string): boolean => /minutes|agenda/.test(kindOfLabel(text) ?? '');

/** The only date of its line, or that of a line above which has nothing else to date. */
function dateBeside(line: Line, above: readonly Line[]): ReturnType<typeof dateInLabel> {
  const [first] = line.links;
  const isRow = line.links.length <= 8;
  const own = isRow && (dateInLabel(tidy(line.text)) ?? dateInLabel(first?.text ?? ''));
  if (own || !isRow || /\d/.test(line.text)) return own || null;
  const head = above.findLast(({ text, links }) => /\d/.test(text) || links.some((link) => dateInLabel(link.text)));
  return head?.links.length === 0 && tidy(head.text).length < 100 ? dateInLabel(tidy(head.text)) : null;
}

function columnOf(element: HtmlElement): string {
  const cell = closest(element, ({ name }) => name === 'td');
  const row = cell?.parent;
  const table = row && closest(row, ({ name }) => name === 'table');
  const section = table?.children.find((child) => typeof child !== 'string' && /^t(?:head|body)$/.test(child.name));
  const head = typeof section === 'object' && section.children.find((child) => typeof child !== 'string');
  if (!row || typeof head !== 'object' || head === row || elementsIn(head).length !== elementsIn(row).length) return '';
  const header = elementsIn(head)[elementsIn(row).indexOf(cell)];
  return header && !/\d/.test(textOf(header)) ? tidy(textOf(header)) : '';
}
