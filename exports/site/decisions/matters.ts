// What became of the matters that a meeting passed on or put off.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type MatterSource, matterColumns, matterFinder } from '#catalogue/decisions/matters.ts';
import type { Matter } from '#catalogue/decisions/schema.ts';
import { memoised } from '#catalogue/memoised.ts';
import { matterFacts } from '#exports/decisions/facts.ts';
import type { Archive } from '../documents/archive.ts';
import type { SiteLocale } from '../options.ts';
import { type Html, html, joined } from '../pages/html.ts';

export interface ShownMatter extends Matter {
  /** To its later step, from the root of the site. */
  readonly link: string | undefined;
}

/** By document, and then by the id of each decision that was not the last word. */
export function readMatters(
  { db, byId }: Archive,
  itemsOf: (document: string) => readonly { readonly id: string; readonly link: string }[],
): Map<string, Record<string, ShownMatter>> {
  const [matterOf, listed] = [matterFinder(db), memoised(itemsOf)];
  const matters = new Map<string, Record<string, ShownMatter>>();
  const sql = `SELECT x.id, i.meeting, ${matterColumns} FROM decisions x JOIN items i ON i.id = x.item
    WHERE x.kind <> 'procedure' ORDER BY i.meeting, i.position, x.position`;
  for (const row of rowsOf<MatterSource & Record<'id' | 'meeting', string>>(db, sql)) {
    const matter = matterOf(row);
    if (!matter || matter.status === 'final') continue;
    const { later } = matter;
    if (later && !byId.has(later.document)) continue;
    const link = later ? listed(later.document).find(({ id }) => id === later.item)?.link : undefined;
    matters.getOrInsert(row.meeting, {})[row.id] = { ...matter, link };
  }
  return matters;
}

/** `root` leads to the root of the site. */
export function matterLine(
  site: { readonly locale: SiteLocale; date(date: string): string },
  matter: ShownMatter,
  root: string,
): Html {
  const facts = matterFacts(matter, site.locale, site.date).map(
    ([label, value], at) =>
      html`${label}: ${at === 0 && matter.link ? html`<a href="${root}${matter.link}">${value}</a>` : value}`,
  );
  return html`<p class="details">${joined(facts)}</p>`;
}
