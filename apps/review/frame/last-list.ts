// Remembers the list from which a document was opened, which decides the next one to review. It lasts as long as the tab.
import type { MouseEvent } from 'react';

export interface LastList {
  /** The page of the list. */
  readonly url: string;
  /** Its documents in order. Null for the lists of meetings and documents, which have more than they show. */
  readonly ids: readonly string[] | null;
}

const storageKey = 'last-list';
const documentLinks = 'a[href^="/documents/"]';

export const lastList = (): LastList => JSON.parse(sessionStorage.getItem(storageKey) ?? '{"url":"/","ids":null}');

/** For every click, because any list on any page may lead to a document. */
export function rememberList({ target }: MouseEvent): void {
  if (!(target instanceof Element) || /^\/(?:documents|meetings)\//.test(location.pathname)) return;
  const list = target.closest('ul, ol, table');
  const links = [...(list?.querySelectorAll<HTMLAnchorElement>(documentLinks) ?? [])];
  const ids = [...new Set(links.map(({ pathname }) => pathname.replace('/documents/', '')))];
  const isArchive =
    location.pathname === '/' ||
    (location.pathname === '/documents' && (list === null || list.matches('.archive-table')));
  const last: LastList = { url: location.pathname + location.search, ids: isArchive ? null : ids };
  sessionStorage.setItem(storageKey, JSON.stringify(last));
}
