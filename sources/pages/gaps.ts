// Says what a search of plain pages could not list, and what the user can do about it.
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import { DownloadError, failureAt } from '../web/failures.ts';
import { obstacleOf, pageInstead } from '../web/responses.ts';
import type { Findings } from './findings.ts';
import { isOfList, isOfSite, type Lead, namesPapers } from './leads.ts';
import type { Scope } from './scope.ts';

/** Words or addresses in one message. */
const maxNamed = 5;

function listed(texts: readonly string[]): string {
  const more = texts.length - maxNamed;
  return texts.slice(0, maxNamed).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** A page of the list that fails is a gap, and one meeting's page a failed download. A guess may fail. */
export function reportFailure(found: Findings, lead: Lead, error: unknown): void {
  const { address, link, from, role } = lead;
  const failure = failureAt(address, error);
  const isDown = failure.code === 'unavailable';
  const isExpected =
    !!from && (from.isOwn || !from.lead.link) && (isOfList(lead) || (role === 'next' && failure.code !== 'not_found'));
  if (isDown && (!from || isOfSite(lead.url, from.root))) found.isComplete = false;
  if (!link) found.gaps.push(failure);
  else if (role === 'meeting' || (link.isDated && role !== 'year' && role !== 'next')) {
    if (link.kind || (from?.isOwn && (link.isDated || isDown))) found.gaps.push(failure);
  } else if (isExpected && (role !== 'named' || (failure.code !== 'not_found' && isOfSite(lead.url, from.root))))
    if (role !== 'next' || from.idle === 0 || failure.code !== 'not_found')
      // A calendar's first or last month may link to one that does not exist.
      found.gap(address, error);
}

export function reportOtherList(found: Findings, lead: Lead, page: LinkedPage, scope: Scope): void {
  const { address, link, from, role } = lead;
  const isOwnPortal = role === 'named' && from?.isOwn && namesPapers(link) && !scope.namesOtherBody(link?.bodies ?? []);
  const isScripted = page.needs === 'scripts' && page.links.length < 3;
  if (isOwnPortal && isScripted) found.gap(address, pageInstead(page));
  else if (namesPapers(page) || namesPapers(link) || page.links.some((each) => namesPapers(each) && !each.isNavigation))
    found.otherLists.add(address);
}

interface End {
  /** The given one, if it could be read. */
  readonly page: LinkedPage | undefined;
  /** The leads that the budget, and that --depth, has cut off. */
  readonly waiting: readonly Lead[];
  readonly tooDeep: readonly Lead[];
}

export function reportEnd(found: Findings, given: Lead, { page, waiting, tooDeep }: End): void {
  if (found.entries.size === 0 && !found.hasPortal) {
    found.gaps.splice(0, Infinity, ...found.gaps.map(({ isGap: _isGap, ...failure }) => failure));
    if (found.gaps.length > 0) return;
    const others = found.otherLists.size > 0 ? ` The minutes may be at ${listed([...found.otherLists])}` : '';
    const none = new DownloadError('no_documents', `No documents were found on this page or below it.${others}`);
    found.gaps.push(failureAt(given.address, (!others && page && obstacleOf(page)) || none));
    return;
  }
  const controls = new Map(found.unworkedControls());
  for (const [address, text] of found.unmetCounts().filter(([address]) => !controls.has(address))) {
    const message = `Documents may be missing, since this page says "${text}", and no link leads to the rest.`;
    const advice =
      'Show the rest in a browser. If the address changes, import it too. Otherwise save the documents, and import their folder.';
    found.gap(address, new DownloadError('needs_javascript', message, { advice }));
  }
  for (const [address, texts] of controls) {
    const message = `Documents may be missing, since ${listed(texts.map((text) => `"${text}"`))} on this page cannot be followed without JavaScript or a form.`;
    const advice =
      'Choose them in a browser. If the address changes, import it too. Otherwise save the documents, and import their folder.';
    found.gap(address, new DownloadError('needs_javascript', message, { advice }));
  }
  const limits = [
    [
      waiting,
      `the search stopped after ${found.pages} pages`,
      'Import these addresses too, or the pages of single bodies or years.',
    ],
    [tooDeep, 'they lie beyond --depth', 'Raise --depth, or import these addresses too.'],
  ] as const;
  for (const [leads, reason, advice] of limits)
    for (const [address, own] of [...Map.groupBy(leads, ({ from }) => from?.lead.address ?? given.address)].slice(
      0,
      20,
    )) {
      const message = `Documents may be missing. Some links were not followed, as ${reason}: ${listed(own.map((each) => each.address))}`;
      found.gap(address, new DownloadError('incomplete', message, { advice }));
    }
}
