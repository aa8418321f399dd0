// Searches plain pages for the documents of a list. A link is followed for what it gives, within a budget of requests.
import { hasExtension, importedExtension } from '#pipeline/readers/formats/file-kind.ts';
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import type { PortalAt, SourceListing, WebContext } from '../source.ts';
import { addressesOf, fileNameOf, withoutSecrets } from '../web/address.ts';
import { DownloadError } from '../web/failures.ts';
import { pageInstead } from '../web/responses.ts';
import { Findings } from './findings.ts';
import { Frontier } from './frontier.ts';
import { reportEnd, reportFailure, reportOtherList } from './gaps.ts';
import {
  forwarded,
  isDocumentName,
  isOfList,
  isWorthTrying,
  isYear,
  type Lead,
  type Linked,
  leadOf,
  namesPapers,
  roleOf,
  shapeOf,
  type Visit,
  viewedFile,
  visitOf,
} from './leads.ts';
import { isMinutes, wholeMinutes } from './minutes-page.ts';
import { open } from './open.ts';
import { Scope } from './scope.ts';

/** Requests for pages. A meeting may have a page, a viewer and a frame. */
const budget = { first: 200, perDocument: 4 } as const;
/** After so many files, other addresses of their form are taken for files without a request. */
const filesOfShape = 2;

interface Search {
  readonly context: WebContext;
  readonly portalAt: PortalAt;
  /** True if the heading of the given page does not limit the bodies. */
  readonly hasAnyBody: boolean;
  readonly found: Findings;
  readonly frontier: Frontier;
  /** For each form of address, how many files it has given. -Infinity once it has given a page. */
  readonly shapes: Map<string, number>;
  /** Documents that are taken only if the search finds no others. */
  readonly spare: Lead[];
  /** Leads that --depth has cut off. */
  readonly tooDeep: Lead[];
  start?: { readonly page: LinkedPage; readonly scope: Scope };
  requests: number;
}

export async function crawl(url: URL, context: WebContext, portalAt: PortalAt): Promise<SourceListing> {
  const { found, start } = await searchFrom(url, { context, portalAt, hasAnyBody: false });
  // A page such as "Committees" seems to name a body, but has no minutes, and links to those of several.
  const bodies =
    start?.page.links.filter((link) => !link.isNavigation && start.scope.namesOtherBody(link.bodies)) ?? [];
  const listsBodies = found.entries.size === 0 && !found.hasPortal && found.otherLists.size > 0 && bodies.length > 1;
  return (listsBodies ? (await searchFrom(url, { context, portalAt, hasAnyBody: true })).found : found).listing();
}

async function searchFrom(url: URL, options: Pick<Search, 'context' | 'portalAt' | 'hasAnyBody'>): Promise<Search> {
  const { context } = options;
  const [found, frontier] = [new Findings(), new Frontier()];
  const search: Search = { ...options, found, frontier, shapes: new Map(), spare: [], tooDeep: [], requests: 0 };
  const given: Lead = { url, address: withoutSecrets(url), role: 'part', link: null, from: null, depth: 0 };
  frontier.add(given);
  const hasRoom = (): boolean =>
    search.requests < budget.first + budget.perDocument * Math.min(found.entries.size, context.maxDocuments);
  for (let lead = frontier.next(); lead; lead = hasRoom() ? frontier.next() : undefined)
    await follow(search, lead).catch((error: unknown) => reportFailure(found, lead, error));
  if (found.entries.size === 0) for (const lead of search.spare) found.take(lead);
  reportEnd(found, given, {
    page: search.start?.page,
    waiting: frontier.waiting(),
    tooDeep: search.tooDeep.filter(({ address }) => frontier.claim(address)),
  });
  return search;
}

async function follow(search: Search, lead: Lead): Promise<void> {
  const { context, found, frontier, shapes } = search;
  const { url, link } = lead;
  if (await isPortal(search, lead, url)) return;
  const name = fileNameOf(url);
  const isGivenFile = !link && importedExtension.test(name) && !hasExtension(name, 'html');
  if (isGivenFile || isFile(search, lead)) return takeFile(search, lead);
  search.requests += 1;
  const { url: final, reply } = await open(lead, context).catch((error: unknown) => {
    // Another site's viewer may refuse programs, while the file itself is open.
    const file = link && lead.role === 'part' && error instanceof DownloadError && viewedFile(url);
    if (!file) throw error;
    frontier.add(forwarded(lead, file));
    return { url, reply: 'other' as const };
  });
  const files = shapes.get(shapeOf(url)) ?? 0;
  if (reply === 'document') shapes.set(shapeOf(url), files + 1);
  if (reply === 'document') return takeFile(search, lead);
  if (reply !== 'other' && (await isPortal(search, lead, final, reply))) return;
  if (typeof reply === 'string') {
    if (!link) return takeFile(search, lead);
    if (reply === 'json' && lead.role === 'next' && lead.from?.isOwn)
      found.controls.set(lead.from.lead.address, [link.text]);
    return;
  }
  shapes.set(shapeOf(url), -Infinity);
  // Several addresses may lead to one page.
  const address = withoutSecrets(final);
  if (address !== withoutSecrets(url) && !frontier.claim(address) && !reply.needs && !link?.date) return;
  found.pages += 1;
  context.onPage?.(found.pages, found.entries.size);
  await read(search, lead, reply);
}

const isFile = ({ context, shapes }: Search, { url, address, link }: Lead): boolean =>
  isDocumentName(fileNameOf(url), link) || context.isFile(address) || (shapes.get(shapeOf(url)) ?? 0) >= filesOfShape;

/** A file that is not on the list itself must say that it is minutes or an agenda. */
function takeFile(search: Search, lead: Lead): void {
  const { link, from, role } = lead;
  const isOnList = from?.isOwn && !link?.isNavigation && role !== 'abroad';
  if (!link || isOnList || (namesPapers(link) && !search.start?.scope.namesOtherBody(link.bodies))) take(search, lead);
  else if (from && (from.lead.link ? link.date && !link.isNavigation && isInContent(from) : link.isDated))
    search.spare.push(lead);
}

/** In a language without word lists, only their dates show minutes. */
const isInContent = ({ lead, page }: Visit): boolean =>
  !lead.from || (!page.isOfPapers && !lead.link?.isNavigation && isInContent(lead.from));

function take({ found, frontier, start }: Search, lead: Lead, more?: Parameters<Findings['take']>[1]): void {
  if (!found.take(lead, more)) return;
  frontier.reward(lead);
  for (let visit = lead.from; visit; visit = visit.lead.from) visit.idle = 0;
  if (lead.link) start?.scope.add(lead.address, lead.link, !!lead.from?.isOfGivenList && !lead.link.isNavigation);
}

/** A body's page takes only that body from a portal. If it has minutes of its own, it leaves one in its menu alone. */
async function isPortal(search: Search, lead: Lead, url: URL, reply?: LinkedPage | 'json'): Promise<boolean> {
  const portal = search.portalAt(url, reply);
  if (!portal) return false;
  const { found, frontier, start } = search;
  const isList = start?.scope.isHub === false && lead.role !== 'part';
  if (isList && (lead.link?.isNavigation || !lead.from?.isOwn)) {
    if (!reply && !found.hasPortal) found.otherLists.add(lead.address);
    return !reply;
  }
  const before = found.entries.size;
  const isOwn = (body: string, all: readonly string[]): boolean =>
    !!start && (isList ? start.scope.isOwnBody(body) : start.scope.isHeadedBy(body, all));
  const isListed = await found.takePortal(portal, lead.address, isOwn).catch((error: unknown) => {
    if (!lead.from) throw error;
    found.gap(lead.address, error);
    return true;
  });
  if (found.entries.size > before) frontier.reward(lead);
  return isListed;
}

async function read(search: Search, lead: Lead, page: LinkedPage): Promise<void> {
  const { found, frontier, context } = search;
  const { from, link, role, address } = lead;
  const scope = link && search.start ? search.start.scope : new Scope(new URL(page.address), page, search.hasAnyBody);
  if (!link) search.start = { page, scope };
  const addresses = addressesOf(page.links);
  const links = page.links.map((each, at) => ({ url: new URL(each.url), address: addresses[at] ?? '', link: each }));
  const isDocument = (each: Linked): boolean =>
    isDocumentName(fileNameOf(each.url), each.link) || context.isFile(each.address);
  const documents = links.filter(isDocument);
  const hasDocuments = documents.some((each) => !each.link.isNavigation);
  const forward = hasDocuments ? null : forwardOf(page);
  if (forward) return frontier.add(forwarded(lead, forward));
  const standing = scope.standingOf(lead, page, links);
  if (standing === 'other') return reportOtherList(found, lead, page, scope);
  const visit = visitOf(lead, page, standing === 'own');
  if ((visit.isOwn || from?.isOwn || scope.isHub) && isMinutes(page, lead)) {
    const claim = (part: URL): boolean => frontier.claim(withoutSecrets(part));
    const whole = await wholeMinutes(page, context, claim).catch((error: unknown) => found.gap(address, error));
    if (whole) take(search, lead, whole);
    for (const each of documents) takeFile(search, leadOf(each, 'meeting', visit));
    return;
  }
  const own = visit.isOfGivenList ? links : scope.withoutOtherBodies(links);
  const { files = [], pages = [] } = Object.groupBy(own, (each) => (isDocument(each) ? 'files' : 'pages'));
  for (const each of files) takeFile(search, leadOf(each, 'meeting', visit));
  // A home page that has little else is a list of files.
  if (!link && 2 * files.length >= links.filter((each) => !each.link.isNavigation).length)
    for (const each of files) if (!each.link.isNavigation) search.spare.push(leadOf(each, 'meeting', visit));
  const leads = newestFirst(pages).flatMap((each) => {
    const next = roleOf(each.link, each.url, visit, search.portalAt(each.url) !== null);
    return next && isWorthTrying(next, each.link, visit, { isHub: scope.isHub, hasDocuments })
      ? leadOf(each, next, visit)
      : [];
  });
  for (const next of leads) {
    const isDownload = next.role === 'meeting' && (next.link?.kind === 'minutes' || next.link?.isHinted);
    if (next.depth <= context.depth + Number(isDownload)) frontier.add(next);
    else if (visit.isOwn && role !== 'meeting' && isOfList(next)) search.tooDeep.push(next);
  }
  if (visit.isOwn && page.controls.length > 0 && !link?.date) found.controls.set(address, page.controls);
  if (visit.isOwn && page.count && !link?.date && !leads.some((each) => each.role === 'next' && each.link?.isNext))
    found.counts.set(address, { ...page.count, linked: new Set(links.map((each) => each.address)) });
  if (!link || !from?.isOwn || hasDocuments || leads.some(isOfList)) return;
  const isBlocked = page.needs !== null && page.links.filter((each) => !each.isNavigation).length < 3;
  if (link.kind === 'minutes' && link.date) throw pageInstead(page);
  if (isBlocked && isOfList(lead) && (role !== 'meeting' || link.kind === 'minutes')) throw pageInstead(page);
}

/** Where a page sends a browser on to, or the file that it shows as a viewer. */
function forwardOf({ refresh, address, holdsMeeting, links, needs }: LinkedPage): URL | null {
  if (holdsMeeting) return null;
  if (refresh && refresh !== address) return new URL(refresh);
  const isEmpty = needs !== 'sign-in' && links.filter(({ isNavigation }) => !isNavigation).length < 3;
  return isEmpty ? viewedFile(new URL(address)) : null;
}

/** Meetings that are still to come have no minutes, so they are last. */
function newestFirst(links: readonly Linked[]): Linked[] {
  const today = new Date().toISOString();
  const dayOf = ({ link: { date, text } }: Linked): string => {
    const day = date ?? (isYear(text) ? text : '');
    return day > today ? '' : day;
  };
  return links.toSorted((one, other) => Number(dayOf(one) < dayOf(other)) - Number(dayOf(one) > dayOf(other)));
}
