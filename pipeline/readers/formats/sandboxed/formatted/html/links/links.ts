// Lists the links of a web page, each with the words that tell a reader what it leads to.
//
//   Date            Agenda   Minutes
//   12 March 2024   [PDF]    [PDF]     ← "12 March 2024 Minutes PDF"
import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import sniffEncoding from 'html-encoding-sniffer';
import {
  bodiesInLabel,
  dateInLabel,
  isArchiveLabel,
  isMoreLabel,
  isPaperLabel,
  kindOfLabel,
  wordsInLabel,
} from '#extractors/assemble/kind/link-labels.ts';
import { signsOfMeeting } from '#extractors/meetings/holds-meeting.ts';
import type { LinkedPage, PageLink } from '#pipeline/readers/formats/messages.ts';
import { openBudget } from '#pipeline/readers/formats/sandboxed/formatted/budget.ts';
import { decodePlainText } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import { findAll, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { isFrame, outsideMain } from '../parts.ts';
import { closest, elementsIn, type HtmlElement, parseHtml } from '../tree.ts';
import { type Anchor, type Line, tidy, year } from './line.ts';
import { choicesOf, frameTarget, handlerTarget, isPlainLink, refreshTarget, resolver } from './targets.ts';
import { controlsOf, countOf } from './unreachable.ts';

const unread = /^(?:head|script|style|template|noscript|svg)$/;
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
/** A page is dated by a short line among its first few. */
const headLines = { count: 4, length: 100 } as const;

/** `charset` is that of the HTTP header. */
export function readLinks(file: Buffer, address: string, charset?: string): LinkedPage {
  const bytes = readFileSync(file);
  const defaultEncoding = isUtf8(bytes) ? 'UTF-8' : 'windows-1252';
  const declared = sniffEncoding(bytes, { transportLayerEncodingLabel: charset, defaultEncoding });
  const isLegacy = !isUtf8(bytes) && !/^(?:UTF|windows-1252)/.test(declared);
  const { elements } = parseHtml(
    isLegacy ? new TextDecoder(declared).decode(bytes) : decodePlainText(bytes),
    openBudget(),
  );
  const named = (name: string): HtmlElement[] => elements.filter((each) => each.name === name);
  const base = URL.parse(named('base').find(({ attributes }) => attributes.href)?.attributes.href ?? '', address);
  const resolve = resolver(base?.href ?? address, declared);
  const lines = linesOf(elements, address);
  const links = linksOf(lines, resolve);
  const prose = lines.flatMap(({ text, isNavigation }) => (!isNavigation && text.replace(/\s+/g, ' ').trim()) || []);
  const [heading = '', title = ''] = [named('h1').findLast(({ length }) => length > 0), named('title')[0]].map((each) =>
    tidy(textOf(each)),
  );
  const hasProse = prose.join('').length >= minProse;
  const isList = links.filter(({ kind, date }) => kind === 'minutes' && date).length > maxMinutesLinks;
  const isEmpty = !hasProse && links.filter(({ isNavigation }) => !isNavigation).length < 3;
  const controls = controlsOf(lines);
  const hasPassword = named('input').some(({ attributes }) => attributes.type?.toLowerCase() === 'password');
  const signs = hasProse && !isList ? signsOfMeeting([heading, title, ...prose]) : null;
  const head = prose.slice(0, headLines.count).filter(({ length }) => length < headLines.length);
  const refresh = refreshTarget(elements, isEmpty);
  return {
    address,
    title: heading || title,
    names: [heading, ...title.split(/ [|•·–—-] /)].flatMap((text) =>
      text ? { text, bodies: bodiesInLabel(text) } : [],
    ),
    kind: kindOfLabel(`${heading} ${title}`),
    isArchive: isArchiveLabel(heading || title),
    isOfPapers: isPaperLabel(heading || title),
    date: [heading, title, ...prose.slice(0, 20)].values().map(tidy).map(dateInLabel).find(Boolean)?.iso ?? null,
    isDated: [heading, title, ...head].some(dateInLabel),
    links,
    refresh: (refresh && resolve(refresh)?.href) || null,
    holdsMeeting: signs !== null,
    signs: signs ?? { hasAttendance: false, hasDecision: false, hasBody: false },
    digest: hash('sha256', prose.join('\n')),
    controls,
    count: countOf(lines),
    needs: hasPassword ? 'sign-in' : controls.length > 0 || (isEmpty && named('script').length > 0) ? 'scripts' : null,
  };
}

function linksOf(lines: readonly Line[], resolve: (target: string) => URL | null): PageLink[] {
  const all = lines.flatMap((line, at) =>
    line.links.flatMap((anchor) => {
      const url = anchor.target === undefined ? null : resolve(anchor.target);
      return url ? linkOf(anchor, url, line, lines.slice(Math.max(0, at - dateReach), at)) : [];
    }),
  );
  // An icon, a menu and a row may all link to one file.
  const worth = (link: PageLink): number =>
    4 * Number(!link.isNavigation) + 2 * Number(link.isKindInLabel) + Number(link.isDated);
  return [...Map.groupBy(all, ({ url }) => url).values()].map((same) => ({
    ...same.reduce((best, link) => (worth(link) > worth(best) ? link : best)),
    isNext: same.some(({ isNext }) => isNext),
  }));
}

/** A row of a table is one line. */
function linesOf(elements: readonly HtmlElement[], address: string): Line[] {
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
    const anchors = anchorsAt(node, address);
    for (const anchor of anchors) {
      const own = current(isNavigation);
      own.links.push({ ...anchor, element: node, lead: tidy(own.text.slice(leadStart).slice(-100)) });
      leadStart = own.text.length;
    }
    // The words of a row or a heading's button stay in the text, as they may date its links.
    const isTab = name === 'button' && year.test(anchors[0]?.text ?? '');
    if (isTab || name === 'select' || (name === 'a' && attributes.href) || anchors[0]?.via === 'frame') return;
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

function anchorsAt(node: HtmlElement, address: string): Pick<Anchor, 'text' | 'target' | 'via'>[] {
  const { name, attributes } = node;
  if (name === 'select')
    return choicesOf(node, address).map(({ text, target }) => ({ text: tidy(text), target, via: 'option' }));
  const [frame, isPlain] = [frameTarget(node), isPlainLink(node)];
  const target = frame ?? (isPlain ? attributes.href : handlerTarget(node));
  const isButton =
    /^(?:a|button)$/.test(name) ||
    (('onclick' in attributes || attributes.role === 'button') && node.length < 40) ||
    (name === 'input' && /^(?:submit|button)$/i.test(attributes.type ?? ''));
  if (target === undefined && !isButton) return [];
  const hint =
    attributes['aria-label'] ?? attributes.title ?? attributes.value ?? findAll(node, 'img')[0]?.attributes.alt;
  const text = (frame ? '' : tidy(wordsIn(node))) || tidy(hint ?? '');
  return [{ text, target, via: frame ? 'frame' : isPlain ? 'link' : 'handler' }];
}

const wordsIn = (node: HtmlElement | string): string =>
  typeof node === 'string' ? node : unread.test(node.name) ? '' : ` ${node.children.map(wordsIn).join('')} `;

function linkOf({ element, text, lead, via }: Anchor, url: URL, line: Line, above: readonly Line[]): PageLink {
  const isShort = text.split(' ').length <= 4;
  const words = isShort && !kindOfLabel(text) ? [columnOf(element), lead].find(namesPapers) : undefined;
  const own = dateInLabel(text);
  const { rel = '', class: classes = '' } = element.attributes;
  const isPager = /\b(?:next|prev)\b/i.test(`${rel} ${classes}`) || isMoreLabel(text) || /^[›»>→]{1,2}$/.test(text);
  const pageNumber = /[?&/](?:page|paged|side|seite|offset|start)[=/]\d{1,5}(?:[&/]|$)/i;
  const heading = above.slice(-2).findLast((each) => each.links.length > 0 || namesPapers(each.text.slice(0, 100)));
  const beside =
    own || !isShort || (isPager && /\p{L}/u.test(text))
      ? null
      : dateBeside(line, words || namesPapers(text) ? above : []);
  const date = own ?? beside;
  // "12 March", with the year in the title of the page.
  const day = !date && isShort && !/\d/.test(text) && /\d/.test(line.text) && tidy(line.text).length < 30 && line.text;
  const label = tidy(
    [words?.includes(beside?.text ?? '\n') ? '' : (beside?.text ?? day), words, text].filter(Boolean).join(' '),
  );
  const kind = kindOfLabel(label);
  return {
    url: url.href,
    via,
    text,
    label,
    kind: namesPapers(label) ? kind : (kindOfLabel(url.pathname.split('/').findLast(Boolean) ?? '') ?? kind),
    isKindInLabel: namesPapers(label),
    date: date?.iso ?? null,
    isDated: !!date || /\b(?:1[89]|20)\d\d\b/.test(label),
    isNavigation: line.isNavigation,
    bodies: bodiesInLabel(text),
    words: /\d/.test(label) ? wordsInLabel(label) : [],
    isArchive: isShort && isArchiveLabel(text),
    isHinted:
      'download' in element.attributes ||
      /\bpdf\b|\d ?[km]b\b/i.test(`${text} ${element.attributes.type}`) ||
      (isShort && heading?.links.length === 0 && heading.text.length < 40),
    isNext: isPager || /^\d{1,3}$/.test(text) || pageNumber.test(url.pathname + url.search),
  };
}

const namesPapers = (text: string): boolean => /minutes|agenda/.test(kindOfLabel(text) ?? '');

/** The only date of its line, or that of a line above which has nothing else to date. */
function dateBeside(line: Line, above: readonly Line[]): ReturnType<typeof dateInLabel> {
  const links = line.links.filter(({ target }) => target !== undefined);
  const [first] = links;
  const isRow = links.length <= 8;
  const own = isRow && (dateInLabel(tidy(line.text)) ?? dateInLabel(first?.text ?? ''));
  if (own || !isRow || /\d/.test(line.text)) return own || null;
  const head = above.findLast(({ text, links }) => /\d/.test(text) || links.some((link) => dateInLabel(link.text)));
  return head?.links.every(({ target }) => target === undefined) && tidy(head.text).length < 100
    ? dateInLabel(tidy(head.text))
    : null;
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
