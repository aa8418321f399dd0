// The business that a meeting decided, as the home page, the feeds and the page of decisions show it.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { subjectTitle } from '#catalogue/tables/items.ts';
import type { Outcome } from '#schemas/record.ts';
import type { Meeting } from '../documents/archive.ts';
import { withPlainBullets } from '../pages/bullets.ts';
import { type Html, html } from '../pages/html.ts';
import { langOf } from '../pages/layout.ts';
import { type ListedItem, listedDecisions, type Site } from '../pages/site.ts';
import { isParagraph, repeatsTitle, shortened, shortTitle } from '../statements.ts';

/** Characters of a decision in a list. Its item has the rest. */
const maxText = 400;
/** Characters of a decision that names no subject: "This was agreed." */
const maxBare = 30;

export interface ListedDecision {
  readonly id: string;
  readonly item: ListedItem;
  /** `unknown` if it is uncertain. */
  readonly outcome: Outcome;
  readonly text: string;
}

/** Of one document, in printed order. */
export function decisionsOf(site: Site, { id, language }: Meeting): ListedDecision[] {
  const items = new Map(site.itemsOf(id).map((item) => [item.id, item]));
  return rowsOf<{
    id: string;
    item: string;
    outcome: Outcome;
    text: string;
    operative: string | null;
    title: string;
  }>(
    site.archive.db,
    `SELECT x.id, x.item, x.outcome, x.text, x.operative, ${subjectTitle} AS title
      FROM ${listedDecisions} WHERE i.meeting = ? ORDER BY i.position, x.position`,
    id,
  ).flatMap(({ id, item: itemId, outcome, text, operative, title }) => {
    const item = items.get(itemId);
    if (item === undefined) return [];
    // The link has only the start of a title that is a paragraph.
    const subject = operative ?? (text.length <= maxBare && isParagraph(title) ? title : null);
    const [own, referred] = [repeatsTitle(text, item.title) ? null : text, subject].map(
      (part) => part && shortened(withPlainBullets(part.split('\n'), language).join(' '), maxText),
    );
    return {
      id,
      item: { ...item, title: shortTitle(title) },
      outcome,
      text: [own, referred].filter(Boolean).join(' — '),
    };
  });
}

/** `root` leads to the root of the site. */
export function decisionLine(site: Site, meeting: Meeting, decision: ListedDecision, root: string): Html {
  const { item, outcome, text } = decision;
  const lang = langOf(meeting);
  const title = html`<a href="${root}${item.link}" ${lang}>${item.title || item.number || '…'}</a>`;
  const badge = html`<span class="badge ${outcome}">${site.text.outcomes[outcome] || site.text.unknownOutcome}</span>`;
  // A rejected motion to postpone an item must not look like a rejection of the item.
  return text === '' ? html`${title} ${badge}` : html`${title}<p>${badge} <span ${lang}>${text}</span></p>`;
}

/** The first `most` decisions of a meeting with all its parts. Null if it has none. */
export function decisionList(site: Site, meeting: Meeting, root: string, most = Infinity): Html | null {
  const lines = site.archive
    .partsOf(meeting)
    .flatMap((part) => decisionsOf(site, part).map((each) => html`<li>${decisionLine(site, part, each, root)}</li>`));
  if (lines.length === 0) return null;
  const more = lines.length > most && html`<li><small>${site.text.moreDecisions(lines.length - most)}</small></li>`;
  return html`<ul class="decided">${lines.slice(0, most)}${more}</ul>`;
}
