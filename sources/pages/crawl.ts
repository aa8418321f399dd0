// Finds the documents at a web address: itself, or those on its page and on the pages for years and meetings below it.
import { rm } from 'node:fs/promises';
import { hasExtension, importedExtension } from '../../pipeline/formats/file-kind.ts';
import { headOf } from '../../pipeline/formats/formats.ts';
import { sourceLimits } from '../../pipeline/formats/limits.ts';
import type { LinkedPage, PageLink } from '../../pipeline/formats/messages.ts';
import type { FailedDownload } from '../../schemas/web.ts';
import type { PortalAt, SourceListing, WebContext, WebEntry } from '../source.ts';
import { addressesOf, fileNameOf, withoutSecrets } from '../web/address.ts';
import { discard } from '../web/client.ts';
import { DownloadError, failureAt } from '../web/failures.ts';
import { mediaTypeOf, obstacleOf, pageInstead, readPage, save, sentNameOf } from '../web/responses.ts';
import { isDocumentName, isOfSite, isTwin, type Role, roleOf, shapeOf } from './links.ts';

interface WebDocument {
  readonly url: URL;
  readonly address: string;
  readonly start: string;
  readonly link: PageLink | null;
  readonly folder: string;
  readonly page?: Pick<LinkedPage, 'title' | 'digest'>;
}

interface Crawled {
  readonly documents: WebDocument[];
  readonly failures: FailedDownload[];
  pages: number;
  /** False if documents may be missing although the site still lists them. */
  isComplete: boolean;
}

interface Crawl extends Crawled, WebContext {
  /** Where the given address has led. */
  root: URL;
  readonly seen: Set<string>;
  /** For each form of address, how many files it has given. -Infinity once it has given a page. */
  readonly shapes: Map<string, number>;
  requests: number;
}

/** Pages for each document that may be taken. A meeting often has one, and its year another. */
const pagesPerDocument = 2;
const minPages = 100;
/** After so many files, other addresses of their form are taken for files without a request. */
const filesOfShape = 2;
const documentType = /pdf|msword|wordprocessing|opendocument\.text|rtf|zip|tiff|octet-stream|download/;

export async function crawl(url: URL, options: WebContext, portalAt: PortalAt): Promise<SourceListing> {
  const listed = await portalAt(url)?.list();
  if (listed) return listed;
  const address = withoutSecrets(url);
  const found = { documents: [], failures: [], pages: 0, isComplete: true };
  const state: Crawl = { ...options, ...found, root: url, seen: new Set([address]), shapes: new Map(), requests: 0 };
  const name = fileNameOf(url);
  const role = importedExtension.test(name) && !hasExtension(name, 'html') ? 'document' : 'page';
  await visit(state, { url, address, start: address, link: null, folder: '' }, role, options.depth);
  if (state.documents.length === 0) state.isComplete = false;
  return {
    entries: state.documents.map(entryOf),
    gaps: state.failures,
    pages: state.pages,
    isComplete: state.isComplete,
  };
}

function entryOf({ link, start: _start, ...place }: WebDocument): WebEntry {
  const fileName = link?.isDated || link?.isKindInLabel ? 'appended' : 'preferred';
  return {
    ...place,
    name: link?.label ?? '',
    kind: link?.kind === 'minutes' || link?.kind === 'agenda' ? link.kind : undefined,
    day: link?.date ?? undefined,
    fileName: link?.date && link.isKindInLabel ? undefined : fileName,
    isGiven: !link,
  };
}

function hasRoom(state: Crawl, { start }: WebDocument): boolean {
  const { documents, maxDocuments, requests, failures } = state;
  if (documents.length < maxDocuments && requests < Math.max(minPages, pagesPerDocument * maxDocuments)) return true;
  const message = `The search stopped after ${documents.length} documents on ${state.pages} pages.`;
  if (failures.at(-1)?.code !== 'incomplete') failures.push(failureAt(start, new DownloadError('incomplete', message)));
  state.isComplete = false;
  return false;
}

/** `depth` is the number of pages that may still follow this one. */
async function visit(state: Crawl, target: WebDocument, role: Role, depth: number): Promise<void> {
  const { url, address, link } = target;
  const files = state.shapes.get(shapeOf(url)) ?? 0;
  const isFile = role === 'document' || state.isFile(address) || files >= filesOfShape;
  // Beyond the depth, only a link that may lead straight to minutes is worth a request.
  if ((!isFile && depth < 0 && link?.kind !== 'minutes') || !hasRoom(state, target)) return;
  if (isFile) return void state.documents.push(target);
  try {
    const opened = await open(state, target);
    if (opened === null) return;
    state.shapes.set(shapeOf(url), opened === 'file' ? files + 1 : -Infinity);
    if (opened === 'file') state.documents.push(target);
    else await visitPage(state, target, opened, depth);
  } catch (error) {
    const failure = failureAt(address, error);
    if (failure.code === 'unavailable') state.isComplete = false;
    if (!link || link.kind || link.isDated || failure.code === 'unavailable') state.failures.push(failure);
  }
}

/** Null for a file of a kind that is not imported. */
async function open(state: Crawl, { url, link }: WebDocument): Promise<LinkedPage | 'file' | null> {
  state.requests += 1;
  const response = await state.client.request(url);
  if (!link) state.root = new URL(response.url);
  const [type, name] = [mediaTypeOf(response), sentNameOf(response)];
  if (name.includes('.') || (type !== '' && !type.includes('html'))) {
    await discard(response);
    return !link || (name.includes('.') ? isDocumentName(name, link) : documentType.test(type)) ? 'file' : null;
  }
  const file = state.converter.temporaryFile();
  try {
    await save(response, file, sourceLimits.textBytes);
    if ((await headOf(Buffer.from(file))).subarray(0, 5).toString() === '%PDF-') return 'file';
    const page = await readPage(response, file, state.converter);
    // Several addresses may lead to one page.
    const final = withoutSecrets(response.url);
    if (final !== withoutSecrets(url) && state.seen.has(final) && !page.needs && !link?.date) return null;
    state.seen.add(final);
    state.onPage?.(++state.pages, state.documents.length);
    return page;
  } finally {
    await rm(file, { force: true });
  }
}

async function visitPage(state: Crawl, target: WebDocument, page: LinkedPage, depth: number): Promise<void> {
  const { link: from, start } = target;
  const before = state.documents.length + state.failures.length;
  const place = { root: state.root, url: new URL(page.address), page, from };
  const addresses = addressesOf(page.links);
  const links = page.links.flatMap((link, at) => {
    const url = new URL(link.url);
    const role = roleOf(link, url, place);
    return role ? { role, next: { url, address: addresses[at] ?? '', start, link, folder: page.title } } : [];
  });
  const isMinutes =
    page.holdsMeeting &&
    (!from || from.kind === 'minutes' || page.kind === 'minutes') &&
    !links.some(({ role, next }) => next.address !== target.address && isTwin(next.link, role, page));
  if (isMinutes) state.documents.push({ ...target, page: { title: page.title, digest: page.digest } });
  const mayGoOn = isOfSite(place.url, state.root);
  const wanted = links.filter(({ role }) => depth >= 0 && (role === 'document' || (mayGoOn && !isMinutes)));
  // All are claimed first, so that none is reached later on a longer way.
  const fresh = wanted.filter(({ next }) => !state.seen.has(next.address) && state.seen.add(next.address));
  const { more = [], others = [] } = Object.groupBy(fresh, ({ role }) => (role === 'more' ? role : 'others'));
  const known = state.documents.length;
  for (const { next, role } of others) await visit(state, next, role, depth - 1);
  // A list goes on for as long as it gives documents. A calendar without any ends at the depth.
  const rest = state.documents.length > known ? depth : depth - 1;
  for (const { next } of more) await visit(state, next, 'page', rest);
  if (!from && page.hasScriptedParts && state.documents.length > known) {
    const message = 'Some years or pages of this list need JavaScript, so their documents may be missing.';
    state.failures.push(failureAt(start, new DownloadError('needs_javascript', message)));
  }
  if (state.documents.length + state.failures.length > before) return;
  const obstacle = obstacleOf(page);
  if (!from) throw obstacle ?? noDocuments(page, state.root);
  if (links.some(({ role }) => role === 'document')) return;
  if (from.kind === 'minutes' && (from.date || obstacle)) throw pageInstead(page);
}

function noDocuments({ links }: LinkedPage, root: URL): DownloadError {
  const other = links.find(({ url, kind }) => kind === 'minutes' && !isOfSite(new URL(url), root));
  const hint = other ? ` The minutes may be at ${withoutSecrets(other.url)}` : '';
  return new DownloadError('no_documents', `No documents were found on this page or below it.${hint}`);
}
