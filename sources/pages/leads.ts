// Describes the links of a page as leads. Their words decide how soon and how often they are tried.
import { hasExtension, importedExtension, isWordName } from '#pipeline/readers/formats/file-kind.ts';
import type { LinkedPage, PageLink } from '#pipeline/readers/formats/messages.ts';
import { fileNameOf, isWebAddress, withoutSecrets } from '../web/address.ts';

/**
 * In the order in which they are tried.
 * - `part`: a frame, a refresh, or the file of a viewer.
 * - `meeting`: a dated link, or one that looks like a download.
 * - `next`: a further page, or the same page with other numbers, such as another month.
 * - `named`: its words or its address suggest a list of minutes.
 */
export const roles = ['part', 'meeting', 'year', 'next', 'named', 'plain', 'menu', 'abroad'] as const;
export type Role = (typeof roles)[number];

export interface Linked {
  readonly url: URL;
  readonly address: string;
  readonly link: PageLink;
}

/** An address that may give documents. */
export interface Lead {
  /** For requests only, since it may hold a secret. */
  readonly url: URL;
  readonly address: string;
  readonly role: Role;
  /** It names the document. Null for the given address, and for where that forwards. */
  readonly link: PageLink | null;
  readonly from: Visit | null;
  /** The viewer or the refresh that stood in its place. */
  readonly forwardedBy?: Lead;
  /** Pages that were followed in a row to reach it, without further pages of one list. */
  readonly depth: number;
}

/** A page that has been read. */
export interface Visit {
  readonly lead: Lead;
  readonly url: URL;
  readonly page: Pick<LinkedPage, 'title' | 'kind' | 'isOfPapers'>;
  /** The page whose site and folder the search keeps to: the given one, or a list in a frame. */
  readonly root: URL;
  /** True if it belongs to the given list, so that all its documents are taken. */
  readonly isOwn: boolean;
  /** True for the given page, its frames, years, further pages and meetings. */
  readonly isOfGivenList: boolean;
  /** Pages in a row, up to this one, that have given nothing new. */
  idle: number;
}

const otherFile =
  /\.(?:ics|xlsx?|ods|csv|pptx?|mp[34]|m4[av]|wav|mov|wmv|gif|svg|webp|png|jpe?g|txt|xml|rss|json|css|js|exe)$/i;

/** Most pictures and texts on a site are no minutes. */
export const isDocumentName = (name: string, link: PageLink | null): boolean =>
  hasExtension(name, 'pdf', 'zip') ||
  isWordName(name) ||
  /\.tiff?$/i.test(name) ||
  (link?.kind === 'minutes' && hasExtension(name, 'image', 'text'));

export const namesPapers = (named: Pick<PageLink, 'kind'> | null): boolean =>
  named?.kind === 'minutes' || named?.kind === 'agenda';

export const isYear = (text: string): boolean => /^(?:1[89]|20)\d\d(?:\W{1,3}\d{2,4})?\/?$/.test(text);

const siteOf = ({ host }: URL): string => host.replace(/^www\./, '');
export const isOfSite = (url: URL, root: URL): boolean => `.${siteOf(url)}`.endsWith(`.${siteOf(root)}`);

export const isHome = ({ pathname, search }: URL): boolean =>
  search === '' &&
  /^\/(?:(?:da|de|en|es|fi|fr|nb|nl|no|pt|sv)\/?)?(?:(?:index|default|home)(?:\.\w{2,5})?)?$/i.test(pathname);

/** The same for `ViewFile?id=12` and `ViewFile?id=13`. */
export const shapeOf = ({ host, pathname, search }: URL): string =>
  host + (pathname + search).replace(/[\da-f-]{20,64}|\d{1,20}/gi, '0');

export function isBelow(url: URL, root: URL): boolean {
  const folder = root.pathname.replace(/(?:\/(?:index|default))?\.\w{2,5}$|\/$/i, '');
  return folder !== '' && url.host === root.host && url.pathname.startsWith(`${folder}/`);
}

/** Null if the link cannot lead to a page of minutes or to a document. */
export function roleOf(link: PageLink, url: URL, { url: own, root, lead }: Visit, isPortal: boolean): Role | null {
  if (isPortal && link.via !== 'frame') return link.isNavigation ? 'menu' : 'named';
  if (otherFile.test(fileNameOf(url))) return null;
  if (link.via === 'frame') return link.isNavigation ? null : 'part';
  const isAbroad = !isOfSite(url, root) && url.host !== own.host;
  if (isYear(link.text) && !(isAbroad && link.isNavigation)) return 'year';
  if (isAbroad && link.isNavigation) return namesPapers(link) ? 'menu' : null;
  if (isAbroad)
    return (namesPapers(link) && link.isDated) || link.isHinted ? 'meeting' : namesPapers(link) ? 'named' : 'abroad';
  if (link.isNext && !link.date) return 'next';
  if (!link.isNavigation && (link.date || link.isHinted)) return 'meeting';
  const isSamePage = url.pathname === own.pathname || (/\d/.test(own.pathname) && shapeOf(url) === shapeOf(own));
  if (isSamePage && /\d/.test(url.pathname + url.search) && link.bodies.length === 0 && !link.isNavigation)
    return 'next';
  // The words that led here lead on, in whatever language.
  if (link.text && link.text === lead.link?.text && !link.isNavigation) return 'next';
  if (isBelow(url, root)) return 'named';
  if (link.isNavigation) return 'menu';
  return link.kind || link.isDated || link.isArchive ? 'named' : 'plain';
}

export const forwarded = (lead: Lead, url: URL): Lead => ({
  ...lead,
  url,
  address: withoutSecrets(url),
  forwardedBy: lead,
});

/** The file that a viewer's address names: `viewer.html?file=%2Ffiles%2Fmay.pdf`. */
export function viewedFile(viewer: URL): URL | null {
  const [, value] =
    [...viewer.searchParams].find(([name, text]) =>
      importedExtension.test(text.split('?')[0] ?? '')
        ? !hasExtension(text, 'html')
        : /^(?:file|pdf)$/.test(name) && /^(?:\/|http)/.test(text),
    ) ?? [];
  // `get.asp?file=may.pdf` is a download, and has no such file beside it.
  const url =
    value && (value.includes('/') || hasExtension(viewer.pathname, 'html')) ? URL.parse(value, viewer.href) : null;
  return url && isWebAddress(url.href) ? url : null;
}

/** Off the given list, and on the page of one meeting, fewer links are tried. */
export function isWorthTrying(
  role: Role,
  link: PageLink,
  { lead, page, isOwn }: Visit,
  { isHub, hasDocuments }: { readonly isHub: boolean; readonly hasDocuments: boolean },
): boolean {
  if (role === 'part') return isOwn || isHub;
  if (!lead.link) return true;
  // The page of one year has the same menu of years again.
  if (role === 'abroad' || (role === lead.role && link.via === 'option' && lead.link.via === 'option')) return false;
  if (role === 'menu') return isHub && namesPapers(link);
  if (lead.link.date) {
    const isAbroad = lead.from !== null && !isOfSite(lead.url, lead.from.root);
    const isOfMeeting = link.isHinted || namesPapers(link) || (role === 'plain' && !hasDocuments && !isAbroad);
    return !link.isNavigation && (isOwn || isHub) && isOfMeeting;
  }
  if (role === 'next') return isOwn || page.kind !== null || (isHub && hasDocuments);
  return isOwn || isHub || role === 'year' || (role === 'named' && (namesPapers(link) || link.isArchive));
}

/** True if the lead is a part of its list, and no guess. */
export const isOfList = ({ role, link }: Lead): boolean =>
  /^(?:part|meeting|year)$/.test(role) ||
  (role === 'next' && !!link?.isNext) ||
  (role === 'named' && !link?.isNavigation && (namesPapers(link) || !!link?.isArchive));

export function leadOf({ url, address, link }: Linked, role: Role, from: Visit): Lead {
  const outer = from.lead.link;
  // "Minutes, 12 March 2024" also names the file in the frame of its page.
  const isNamedOutside = outer?.date && !link.date && link.via === 'frame';
  const isFree = role === 'part' || role === 'next' || (role === 'year' && from.isOwn && from.lead.depth > 0);
  return { url, address, role, link: isNamedOutside ? outer : link, from, depth: from.lead.depth + Number(!isFree) };
}

export function visitOf(lead: Lead, { address, title, kind, isOfPapers }: LinkedPage, isOwn: boolean): Visit {
  const { from, link, role } = lead;
  const url = new URL(address);
  const isPart = /^(?:part|year|next)$/.test(role) || !!link?.isDated;
  return {
    lead,
    url,
    // The page of a year is often headed by the year alone.
    page: {
      title,
      isOfPapers,
      kind: kind ?? (role === 'meeting' ? null : (link?.kind ?? ((isPart && from?.page.kind) || null))),
    },
    root: link && from && isOfSite(url, from.root) ? from.root : url,
    isOwn,
    isOfGivenList: isOwn && (!link || (isPart && !!from?.isOfGivenList)),
    idle: from ? from.idle + 1 : 0,
  };
}
