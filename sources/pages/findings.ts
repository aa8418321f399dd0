// Collects what a search of plain pages finds: documents, gaps, other lists, and the listings of agenda systems.
import type { Gap, Portal, SourceListing, WebEntry } from '../source.ts';
import { failureAt } from '../web/failures.ts';
import { isYear, type Lead } from './leads.ts';

export class Findings {
  pages = 0;
  isComplete = true;
  readonly entries = new Map<string, WebEntry>();
  readonly gaps: Gap[] = [];
  readonly otherLists = new Set<string>();
  /** By their page, the words of the controls that could not be worked. */
  readonly controls = new Map<string, readonly string[]>();
  /** By their page, the counts such as "10 of 34" that have no link to a next page. */
  readonly counts = new Map<string, { text: string; hidden: number; linked: ReadonlySet<string> }>();
  readonly #passedOver: WebEntry[] = [];
  readonly #portals = new Map<string, SourceListing | null>();

  /** False if it was known. */
  take(lead: Lead, more: Pick<WebEntry, 'page' | 'content'> = {}): boolean {
    const { url, address, link, from } = lead;
    let list = from;
    while (list?.lead.link && (list.lead.link.isDated || /part|meeting|year|next/.test(list.lead.role)))
      list = list.lead.from;
    const fileName = link?.isDated || link?.isKindInLabel ? 'appended' : 'preferred';
    return this.#add({
      url,
      address,
      name: link?.label ?? '',
      folder: from?.page.title ?? '',
      kind: more.page ? 'minutes' : link?.kind === 'agenda' || link?.kind === 'minutes' ? link.kind : undefined,
      day: link?.date ?? from?.lead.link?.date ?? undefined,
      body: list?.page.title,
      fileName: link?.date && link.isKindInLabel ? undefined : fileName,
      isGiven: !link,
      ...more,
    });
  }

  #add(entry: WebEntry): boolean {
    if (this.entries.has(entry.address)) return false;
    this.entries.set(entry.address, entry);
    return true;
  }

  /** A part of the list is missing. Rethrows anything but a DownloadError. */
  gap(address: string, error: unknown): void {
    this.gaps.push({ ...failureAt(address, error), isGap: true });
    this.isComplete = false;
  }

  /** False if it is no portal. If it has entries of the given page's body, only those are taken. */
  async takePortal(portal: Portal, address: string, isOwn: (body: string, all: string[]) => boolean): Promise<boolean> {
    if (this.#portals.has(portal.key)) return this.#portals.get(portal.key) !== null;
    this.#portals.set(portal.key, null);
    const listing = await portal.list();
    if (!listing) return false;
    this.#portals.set(portal.key, listing);
    // A list that does not name the bodies is taken whole.
    const bodies = [...new Set(listing.entries.flatMap(({ body, headedBy }) => (!headedBy && body) || []))];
    const own = new Set(bodies.filter((body) => isOwn(body, bodies)));
    for (const entry of listing.entries)
      if (own.size === 0 || own.has(entry.body ?? '')) this.#add(entry);
      else {
        this.#passedOver.push(entry);
        this.otherLists.add(address);
      }
    this.gaps.push(...listing.gaps);
    this.pages += listing.pages;
    this.isComplete &&= listing.isComplete;
    return true;
  }

  get hasPortal(): boolean {
    return [...this.#portals.values()].some(Boolean);
  }

  /** A year whose documents were found is only a tab of its page, or was reached in another way. */
  unworkedControls(): [string, string[]][] {
    const years = new Set(
      [...this.entries.values()].flatMap(
        ({ day, name, url }) => (day ?? `${name} ${url.pathname}`).match(/\d{4}/g) ?? [],
      ),
    );
    const told = new Set<string>();
    const isMissing = (text: string): boolean =>
      !isYear(text) || !(years.has(text.slice(0, 4)) || Number(text.slice(0, 4)) > new Date().getFullYear());
    return [...this.controls].flatMap(([address, texts]): [string, string[]][] => {
      const missing = texts.filter((text) => isMissing(text) && !told.has(text) && told.add(text));
      return missing.length > 0 ? [[address, missing]] : [];
    });
  }

  /** The rest of a count may have been reached in another way, as by the pages of years. */
  unmetCounts(): [string, string][] {
    return [...this.counts].flatMap(([address, { text, hidden, linked }]): [string, string][] =>
      new Set(this.entries.keys()).difference(linked).size < hidden ? [[address, text]] : [],
    );
  }

  listing(): SourceListing {
    const portals = [...this.#portals.values()].filter((each) => each !== null);
    return {
      entries: [...this.entries.values()],
      passedOver: this.#passedOver.filter(({ address }) => !this.entries.has(address)),
      // A portal without minutes lacks nothing, if the page has others.
      gaps: this.gaps.filter(({ code }) => code !== 'no_minutes' || this.entries.size === 0),
      pages: this.pages,
      isComplete: this.isComplete && (this.entries.size > 0 || portals.length > 0),
      otherLists: [...this.otherLists],
      withdrawn: portals.flatMap(({ withdrawn = [] }) => withdrawn),
      meetings: portals.flatMap(({ meetings = [] }) => meetings),
      spare: portals.flatMap(({ spare = [] }) => spare),
      covers: (entry) => portals.length > 0 && portals.every(({ covers }) => covers?.(entry) ?? true),
    };
  }
}
