// Decides which links of a page lead to documents, which to further pages of minutes, and which to the rest of the site.
import { hasExtension, isWordName } from '../../pipeline/formats/file-kind.ts';
import type { LinkedPage, PageLink } from '../../pipeline/formats/messages.ts';
import { fileNameOf } from '../web/address.ts';

/** A `page` may turn out to be a file. `more` continues the list of its own page. */
export type Role = 'document' | 'page' | 'more';

interface Place {
  /** The first page. */
  readonly root: URL;
  readonly url: URL;
  readonly page: LinkedPage;
  /** The link that led here. Null on the first page. */
  readonly from: PageLink | null;
}

const year = /^\d{4}(?:\W{1,3}\d{2,4})?$/;
const otherFile =
  /\.(?:ics|xlsx?|ods|csv|pptx?|mp[34]|m4[av]|wav|mov|wmv|gif|svg|webp|png|jpe?g|txt|xml|rss|json|css|js|exe)$/i;

/** Most pictures and texts on a site are no minutes. */
export const isDocumentName = (name: string, { kind }: PageLink): boolean =>
  hasExtension(name, 'pdf', 'zip') ||
  isWordName(name) ||
  /\.tiff?$/i.test(name) ||
  (kind === 'minutes' && hasExtension(name, 'image', 'text'));

const siteOf = ({ host }: URL): string => host.replace(/^www\./, '');
export const isOfSite = (url: URL, root: URL): boolean => siteOf(url) === siteOf(root);

/** The same for `ViewFile?id=12` and `ViewFile?id=13`. */
export const shapeOf = ({ host, pathname, search }: URL): string =>
  host + (pathname + search).replace(/[\da-f-]{20,64}|\d{1,20}/gi, '0');

function isBelow({ pathname }: URL, root: URL): boolean {
  const folder = root.pathname.replace(/(?:\/(?:index|default))?\.\w{2,5}$|\/$/i, '');
  return folder !== '' && pathname.startsWith(`${folder}/`);
}

/** Null if the link is not followed. */
export function roleOf(link: PageLink, url: URL, { root, url: own, page, from }: Place): Role | null {
  const name = fileNameOf(url);
  const namesPapers = link.kind === 'minutes' || link.kind === 'agenda';
  const isOnTopic =
    !from ||
    !!from.kind ||
    from.isNext ||
    year.test(from.text) ||
    !!page.kind ||
    own.pathname === root.pathname ||
    isBelow(own, root);
  if (isDocumentName(name, link))
    return namesPapers || (isOnTopic && (!link.isNavigation || link.date)) ? 'document' : null;
  if (otherFile.test(name)) return null;
  if (!isOfSite(url, root))
    return !link.isNavigation && ((namesPapers && link.isDated) || /\bpdf\b/i.test(link.text)) ? 'page' : null;
  const isYear = year.test(link.text);
  if (isOnTopic && link.isNext && !isYear) return 'more';
  if (isBelow(url, root) || (isOnTopic && isYear)) return 'page';
  // A menu lists the minutes of other bodies too, so it counts only on a page that is about something else.
  if (link.isNavigation) return !from && !page.kind && namesPapers ? 'page' : null;
  return namesPapers || (isOnTopic && (link.kind || link.isDated || /\bpdf\b/i.test(link.text))) ? 'page' : null;
}

/** True if the link leads to the minutes of the meeting that its page shows. Those are taken instead of the page. */
export const isTwin = (link: PageLink, role: Role, page: LinkedPage): boolean =>
  link.kind === 'minutes' && !link.isNavigation && (link.date ? link.date === page.date : role === 'document');
