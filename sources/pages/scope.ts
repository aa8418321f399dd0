// Keeps a search to the bodies of the given list. Their names tell lists apart, or else the time that they cover.
import type { LinkedPage, PageLink } from '#pipeline/readers/formats/messages.ts';
import { decoded, fileNameOf } from '../web/address.ts';
import { isBelow, isDocumentName, isHome, isOfSite, type Lead, type Linked, namesPapers } from './leads.ts';

type Name = readonly string[];

/** Apart from an ending: "byrådet" and "byrådets". */
function isSameWord(one: string, other: string): boolean {
  const length = Math.max(4, Math.min(one.length, other.length) - 2);
  return one.slice(0, length) === other.slice(0, length);
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}{3,60}/gu) ?? [];
const hasAll = (words: Name, name: Name): boolean => name.every((word) => words.some((each) => isSameWord(each, word)));

/** A web server's own list of a folder shows the name of each file. */
const isFolder = (links: readonly Linked[]): boolean =>
  2 * links.filter(({ url, link }) => decoded(url.pathname) === `/${link.text}`).length > links.length;

export class Scope {
  readonly #root: URL;
  readonly #names: ReadonlySet<string>;
  /** The words of the heading that names the body. Empty on a home page, and if there is none. */
  readonly #body: Name;
  readonly #addresses = new Set<string>();
  readonly #labelWords = new Set<string>();
  #days: { first: string; last: string } | undefined;
  /** True until the given page, or one of its years, has shown minutes. It may then lead to several lists. */
  #isHub = true;

  constructor(root: URL, { names }: LinkedPage, hasAnyBody: boolean) {
    this.#root = root;
    this.#names = new Set(names.map(({ text }) => text));
    // The last part of a title is the name of the site.
    const own = names.length > 1 ? names.slice(0, -1) : names;
    this.#body = hasAnyBody || isHome(root) ? [] : wordsOf(own.find(({ bodies }) => bodies.length > 0)?.text ?? '');
  }

  get isHub(): boolean {
    return this.#isHub;
  }

  /** `isOfGivenList` is false for a list that the given page only leads to. */
  add(address: string, link: PageLink, isOfGivenList: boolean): void {
    this.#addresses.add(address);
    if (link.kind !== 'minutes' && !link.date) return;
    if (isOfGivenList && !isHome(this.#root)) this.#isHub = false;
    for (const word of link.words) this.#labelWords.add(word);
    const [first, ...later] = [link.date ?? [], Object.values(this.#days ?? {})].flat().sort();
    if (first) this.#days = { first, last: later.at(-1) ?? first };
  }

  namesOtherBody(names: readonly Name[]): boolean {
    return this.#body.length > 0 && names.some((name) => !hasAll(this.#body, name));
  }

  isOwnBody(name: string): boolean {
    return this.#body.length > 0 && hasAll(this.#body, wordsOf(name));
  }

  /** True if the heading names this body, and has no word of the others, as "Council and committees" has. */
  isHeadedBy(name: string, all: readonly string[]): boolean {
    const stems = this.#body.flatMap((word) =>
      word.length < 5 || hasAll(wordsOf(name), [word]) ? [] : word.slice(0, 6),
    );
    return this.isOwnBody(name) && !all.some((other) => stems.some((stem) => other.toLowerCase().includes(stem)));
  }

  /** A list of several bodies gives only the links of the given one. */
  withoutOtherBodies(links: readonly Linked[]): readonly Linked[] {
    const isOther = ({ link }: Linked): boolean => link.isDated && this.namesOtherBody(link.bodies);
    const isMixed = links.some((each) => each.link.isDated && each.link.bodies.length > 0 && !isOther(each));
    return isMixed ? links.filter((each) => !isOther(each)) : links;
  }

  /** All documents of an `own` page are taken. A `passing` one may lead to a list, and an `other` one is left alone. */
  standingOf(lead: Lead, page: LinkedPage, links: readonly Linked[]): 'own' | 'passing' | 'other' {
    const { link, from, role, url } = lead;
    if (!link || !from)
      return isHome(new URL(page.address)) && !namesPapers(page) && !isFolder(links) ? 'passing' : 'own';
    if (role === 'part') return from.isOwn ? 'own' : 'passing';
    const isUnder = isBelow(url, this.#root);
    const isBare = link.isDated && link.words.length === 0;
    const isOfPapers = page.isOfPapers && !link.kind && !isBare;
    if (role === 'meeting' && link.isDated && from.isOwn && !isOfPapers) {
      return link.kind || page.kind || link.words.length < 2 || isUnder || link.bodies.length > 0 ? 'own' : 'passing';
    }
    if (!link.isDated && !isOfSite(url, from.root)) return 'other';
    if (!(this.#isHub && isUnder) && this.namesOtherBody(this.#bodiesOf(link, page))) return 'other';
    const isInPlace = !link.isNavigation || url.pathname === from.url.pathname;
    // `/page/46` may also be the id of any page.
    const isPager = link.isNext && (isUnder || url.pathname === from.url.pathname || !/\p{L}/u.test(link.text));
    const goesOn = isBare || (link.isDated && namesPapers(link)) || (role === 'next' ? isPager : isUnder);
    if (goesOn && isInPlace && !isOfPapers && (from.isOwn || (role === 'year' && !from.lead.link))) return 'own';
    if (from.isOwn && (role === 'next' || role === 'year') && this.#hasSameName(page)) return 'own';
    return this.#byContent(lead, page, links);
  }

  #byContent(lead: Lead, page: LinkedPage, links: readonly Linked[]): 'own' | 'passing' | 'other' {
    const { link, from, role } = lead;
    const content = links.filter((each) => !each.link.isNavigation);
    const files = content.filter((each) => isDocumentName(fileNameOf(each.url), each.link));
    const isTitled = namesPapers(page) || namesPapers(link) || (role === 'year' && !!from && namesPapers(from.page));
    const isFromList = !!from?.isOwn && namesPapers(from.page) && !link?.isNavigation && !page.isOfPapers;
    const isOfMeetings =
      isTitled || page.kind !== null || !!link?.kind || (!page.isOfPapers && this.#bodiesOf(link, page).length > 0);
    const isPaper = ({ link: each }: Linked): boolean =>
      namesPapers(each) ||
      (each.isDated && isFromList && !!link?.isArchive && each.words.length === 0) ||
      (each.date !== null &&
        (isOfMeetings || each.kind !== null || (role !== 'menu' && !page.isOfPapers && this.#resembles(each))));
    const papers = content.filter((each) =>
      isDocumentName(fileNameOf(each.url), each.link) ? isTitled || isPaper(each) : each.link.isDated && isPaper(each),
    );
    if (papers.length === 0)
      return ((isTitled || (isFromList && isOfMeetings)) && this.#isHub && role !== 'menu') ||
        (page.isArchive && isTitled)
        ? 'own'
        : 'passing';
    const isNamed = isOfMeetings || isFromList || papers.some((each) => each.link.kind);
    const isOfHub = this.#isHub && isNamed && (role !== 'menu' || isHome(this.#root));
    if (!isOfHub && !this.#continues(lead, page, papers)) return 'other';
    return isTitled || 2 * papers.length >= files.length ? 'own' : 'passing';
  }

  /** True if its heading says nothing that the given page does not, apart from numbers. */
  #hasSameName({ names }: LinkedPage): boolean {
    const known = wordsOf([...this.#names].join(' '));
    return names.every(({ text }) => hasAll(known, wordsOf(text.replace(/\p{L}{3,12} \d{4}/gu, ''))));
  }

  /** True if a dated link is worded like those of the given list. */
  #resembles(link: PageLink): boolean {
    return link.date !== null && this.#days !== undefined && link.words.every((word) => this.#labelWords.has(word));
  }

  /** Of a list that names no other body. One that runs beside the given list is another body's, and an earlier one is its archive. */
  #continues(lead: Lead, page: LinkedPage, documents: readonly Linked[]): boolean {
    const bodies = this.#bodiesOf(lead.link, page);
    if (this.#body.length > 0 && bodies.length > 0) return true;
    if (!this.#days) return this.#isHub || bodies.length === 0;
    if (bodies.length > 0)
      return bodies.every((name) => hasAll([...this.#labelWords, ...wordsOf([...this.#names].join(' '))], name));
    if (page.isArchive || lead.link?.isArchive || documents.some(({ address }) => this.#addresses.has(address)))
      return true;
    const days = documents.flatMap(({ link }) => link.date ?? []).sort();
    const [first = '', last = ''] = [days[0], days.at(-1)];
    const isPlain = this.#hasSameName(page) && lead.role !== 'menu';
    if (isPlain || days.length === 0) return isPlain || (lead.role !== 'menu' && !!lead.link?.isDated);
    const length = namesPapers(lead.link) && page.title.split(' ').length === 1 ? 10 : 4;
    return (
      (last < this.#days.first && last.slice(0, length) < this.#days.last.slice(0, length)) ||
      first.slice(0, 4) > this.#days.last.slice(0, 4)
    );
  }

  #bodiesOf(link: PageLink | null, { names }: LinkedPage): Name[] {
    return [...(link?.bodies ?? []), ...names.flatMap(({ text, bodies }) => (this.#names.has(text) ? [] : bodies))];
  }
}
