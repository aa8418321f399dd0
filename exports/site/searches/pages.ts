// The timeline and the feed of each published search.
import type { FollowedSearch } from '../../../catalogue/news/schema.ts';
import { feedFile, feedId, updatedAt } from '../feeds.ts';
import { html } from '../pages/html.ts';
import { listPages } from '../pages/layout.ts';
import { stepRenderer } from '../pages/matter.ts';
import type { Site } from '../pages/site.ts';
import { paths } from '../paths.ts';
import { keyOf } from '../version.ts';
import { completeIndex, itemsFound } from './hits.ts';

const maxSteps = 1_000;

export async function addSearchPages(
  site: Site,
  searches: readonly FollowedSearch[],
  signal: AbortSignal,
): Promise<void> {
  const { archive, text } = site;
  await completeIndex(archive.db, signal);
  const render = stepRenderer(site);
  for (const { id, name, query } of searches) {
    const hits = Map.groupBy(itemsFound(archive.db, query), (item) => item.slice(0, item.indexOf('.')));
    const found = archive.meetings.flatMap((meeting) => hits.get(meeting.id)?.map((item) => ({ item, meeting })) ?? []);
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
}
