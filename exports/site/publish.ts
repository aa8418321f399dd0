// Publishes the public view of a store as a static website. See docs/publishing.md.

import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { catalogueFault } from '#catalogue/faults.ts';
import { parseFilter } from '#catalogue/filter.ts';
import { publishedSearches } from '#catalogue/news/published.ts';
import { readPublicEdits } from '#catalogue/protection/typed-text.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { siteAssetsFolder } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isAddress, isInside } from '#pipeline/system/local-paths.ts';
import { outputFault } from '#pipeline/system/system-errors.ts';
import { readEntries } from '../entries/entries.ts';
import { copiesFolder } from '../output/edited-files.ts';
import { storeIdOf } from '../output/store-id.ts';
import { continueSite } from './addresses/continuity.ts';
import { addDecisionPages } from './decisions/page.ts';
import { localCopyOf, openCache } from './documents/cache.ts';
import { requireNothingHidden } from './documents/later-edits.ts';
import { updateCache } from './documents/update.ts';
import { addDownloads } from './downloads.ts';
import { addFeeds } from './feeds.ts';
import { openSiteFolder, requireOwnSite, type SiteFile } from './folder/site-folder.ts';
import { logoStyle } from './logo.ts';
import type { PublishReport, SiteOptions } from './options.ts';
import { parseOwnerLinks } from './owner-links.ts';
import { addListPages } from './pages/lists.ts';
import { addMatterPages } from './pages/matter.ts';
import { addMeetingPages } from './pages/meeting.ts';
import { readPapers } from './pages/papers.ts';
import { addPeoplePages } from './pages/people.ts';
import { searchPage } from './pages/search.ts';
import { siteOf } from './pages/site.ts';
import { paths } from './paths.ts';
import { addPdfs, dropWaitingPdfs } from './pdfs.ts';
import { reportOn } from './report.ts';
import type { Run } from './run.ts';
import { addSearchIndex, findPagefind } from './search-index.ts';
import { partialScript } from './search-terms.ts';
import { parseBaseUrl, sitemaps } from './sitemap.ts';

/** Rejects with a MinutebookError, or with the reason of the signal. The previous site then remains usable. */
export async function publishSite(run: Run, out: string, options: SiteOptions): Promise<PublishReport> {
  try {
    return await publish(run, out, options);
  } catch (error) {
    run.signal.throwIfAborted();
    throw outputFault(catalogueFault(error, 'of the site'), `Writing ${out}`);
  }
}

async function publish(run: Run, out: string, options: SiteOptions): Promise<PublishReport> {
  const filter = parseFilter({ ...options, to: options.until });
  const unreviewed = options.unreviewed === true;
  const baseUrl = options.baseUrl === undefined ? null : parseBaseUrl(options.baseUrl);
  const ownerLinks = parseOwnerLinks(options);
  const logo = options.logo === undefined ? '' : await logoStyle(options.logo);
  const pagefind = await findPagefind();
  const bucket = isS3Address(out) ? await (await import('./folder/bucket.ts')).openSiteBucket(run.store, out) : null;
  if (!bucket) checkApart(out, run.store.place);
  using folder = bucket
    ? openSiteFolder(localCopyOf(run.store, out, run.cacheBeside), run.signal)
    : openSiteFolder(out, run.signal, await storeIdOf(run.store));
  if (!bucket) await requireOwnSite(run.store, folder.root);
  using db = openCache(run.store, folder.root, run.cacheBeside);
  const lastEdit = run.followsLogs ? run.store.lastEdit : undefined;
  run.announce?.('entries', Object.keys(run.store.checked).length);
  const entries = await readEntries({ ...run, publicStore: run.store, onlyCleared: !unreviewed, filter });
  const { edits, withheld } = await readPublicEdits(run.store);
  await updateCache(db, run, entries, edits);
  const { archive, lastingIdOf, feeds, forward } = await continueSite(run.store, db, {
    filter,
    unreviewed,
    root: folder.root,
    edits,
  });
  if (archive.meetings.length === 0 && folder.previousOptions === null && !bucket?.hasSite) {
    await run.beforeWrite?.();
    return {
      written: false,
      ...(await reportOn(db, entries)),
      files: { written: 0, unchanged: 0, deleted: 0 },
      droppedOptions: [],
    };
  }

  const pdfs = await addPdfs(folder, db, run, options.pdf === false ? [] : [...archive.meetings, ...archive.extracts]);
  const site = siteOf(archive, folder, options, { ownerLinks, baseUrl, lastingIdOf, feeds });
  const people = options.people ? await addPeoplePages(site) : new Map<string, string>();
  const matters = await addMatterPages(site);
  const papers = readPapers(site);
  await addMeetingPages(
    site,
    { pdfPages: pdfs.pages, people, papers },
    run.startStep('pages', archive.meetings.length),
  );
  const withheldTexts = [...withheld];
  const followed = await publishedSearches(run.store, ({ name }) => withheldTexts.push(name));
  const searches =
    followed.length > 0 ? await (await import('./searches/pages.ts')).addSearchPages(site, run, followed, filter) : [];
  await addListPages(site, matters, papers, searches);
  await addDecisionPages(site);
  await addFeeds(site);
  run.announce?.('downloads', archive.meetings.length);
  await addDownloads(site);
  await addSearchIndex(site, run, pagefind, pdfs.pages);
  folder.add('assets', [searchPage(site), ...assets(logo)]);
  const pages = folder.paths().filter((file) => file.endsWith('.html'));
  if (baseUrl !== null) folder.add('sitemap', sitemaps(baseUrl, pages));
  // After the sitemap, which must not list the forwarding pages.
  const saveHistory = await forward(site, { people, matters });
  run.signal.throwIfAborted();

  const given = Object.entries(options).flatMap(([name, value]) => (isGiven(name, value) ? [name] : []));
  const droppedOptions = folder.previousOptions?.filter((name) => !given.includes(name)) ?? [];
  run.announce?.('commit', archive.meetings.length);
  await requireNothingHidden(run.store, entries, lastEdit);
  await saveHistory();
  const copies = copiesFolder(run.store, 'site', folder.root);
  const editedPaths = folder.saveEdited(copies);
  const edited = editedPaths.length > 0 && { edited: { paths: editedPaths, copies } };
  if (!bucket) await run.beforeWrite?.();
  const committed = folder.commit(given.sort());
  dropWaitingPdfs(db);
  const changes = (await bucket?.send(folder.root, run)) ?? committed;
  const texts = withheldTexts.length > 0 && { withheldTexts };
  return {
    written: true,
    ...(await reportOn(db, entries, pdfs.errors)),
    ...texts,
    ...edited,
    files: changes,
    droppedOptions,
  };
}

const isGiven = (name: string, value: unknown): boolean => (name === 'pdf' ? value === false : Boolean(value));

function assets(logo: string): SiteFile[] {
  const read = (file: string): string => readFileSync(path.join(siteAssetsFolder, path.basename(file)), 'utf8');
  return [
    [paths.style, read(paths.style) + logo],
    ...[paths.script, paths.decisionsScript, paths.queryScript, paths.forwardScript].map(
      (file): SiteFile => [file, read(file)],
    ),
    [paths.partialScript, partialScript()],
  ];
}

/** A store inside the site would be uploaded with it. */
function checkApart(out: string, store: string): void {
  if (out.trim() === '' || isAddress(out))
    throw new MinutebookError('bad_args', 'The site must be written to a local folder, or to s3://bucket/prefix.');
  if (existsSync(store) && (isInside(out, store) || isInside(store, out)))
    throw new MinutebookError(
      'bad_args',
      `The site ${out} and the store must not contain each other. Choose another --out.`,
    );
}
