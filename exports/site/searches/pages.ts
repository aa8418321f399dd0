// The timeline and the feed of each published search.
import type { Filter } from '#catalogue/filter.ts';
import type { FollowedSearch } from '#catalogue/news/schema.ts';
import { filedUnder } from '#exports/selection/filter.ts';
import { feedFile, feedId, updatedAt } from '../feeds.ts';
import { html } from '../pages/html.ts';
import { listPages } from '../pages/layout.ts';
import { stepRenderer } from '../pages/matter.ts';
import type { Site } from '../pages/site.ts';
import { paths } from '../paths.ts';
import type { Run } from '../run.ts';
import { keyOf } from '../version.ts';
import { completeIndex, itemsFound } from './hits.ts';

const maxSteps = 1_000;

/**
 * Returns those that the site has. A search within an organization is only where that has meetings. On one organization's
 * site, any other needs a hit, since it may be about another.
 */
export async function addSearchPages(
  site: Site,
  { store, signal }: Run,
  searches: readonly FollowedSearch[],
  filter: Filter,
): Promise<FollowedSearch[]> {
  const { archive, text } = site;
  await completeIndex(archive.db, signal);
  const render = stepRenderer(site);
  const shown: FollowedSearch[] = [];
  for (const search of searches) {
    const { id, name, query } = search;
    const isOwn = query.organization ? filedUnder(store.checked, query.organization) : null;
    const meetings = archive.meetings.filter((meeting) => !isOwn || isOwn(meeting.id));
    const items = itemsFound(archive.db, isOwn ? { ...query, organization: undefined } : query);
    const hits = Map.groupBy(items, (item) => item.slice(0, item.indexOf('.')));
    const found = meetings.flatMap((meeting) => hits.get(meeting.id)?.map((item) => ({ item, meeting })) ?? []);
    if (isOwn ? meetings.length === 0 : found.length === 0 && (query.organization ?? filter.organization)) continue;
    shown.push(search);
    const steps = found.slice(0, maxSteps);
    const inputs = steps.map(({ item, meeting }) => [
      item,
      meeting.pageDigest,
      meeting.bodies,
      site.lastingIdOf(meeting),
      updatedAt(site, meeting),
    ]);
    const feed = { path: paths.followed(id, 'xml'), title: `${name} – ${site.title}` };
    await site.folder.update(
      keyOf('search', site.key, site.baseUrl, feedId(site, feed.path), id, name, query, found.length, inputs),
      () => {
        const head = { path: paths.followed(id), title: name, feed };
        const lead = html`<p class="lead">${text.followedLead(query.q)} ${text.followedCount(steps.length, found.length)}</p>`;
        const entries = [...Map.groupBy(steps, ({ meeting }) => meeting.page).values()].flatMap((own) =>
          own.slice(0, 1).map(({ meeting }) => ({
            meeting,
            content: (root: string) => html`${own.map((step) => render.item(step, root))}`,
          })),
        );
        return [
          ...listPages(site, head, steps, (some) => html`${lead}<ol class="timeline">${some.map(render.step)}</ol>`),
          feedFile(site, feed, head.path, entries, id),
        ];
      },
    );
  }
  return shown;
}
