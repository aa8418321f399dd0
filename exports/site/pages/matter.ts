// The page of each matter: its items across meetings and bodies.
import { textOrNull } from '#catalogue/links/values.ts';
import { linkedByUser } from '#catalogue/outcomes.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Body, isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { ownAnchors, paths } from '../paths.ts';
import { repeatsTitle, shortTitle } from '../statements.ts';
import { keyOf } from '../version.ts';
import { type Html, html, joined } from './html.ts';
import { bodyLabel, kindLabel, langOf, operativeText, outcomeBadges, page, sourceLabel } from './layout.ts';
import { paragraphs } from './paragraphs.ts';
import type { Site } from './site.ts';

export interface Matter {
  readonly path: string;
  readonly title: string;
  readonly number: string | null;
  /** Of its latest item. */
  readonly meeting: Meeting;
  readonly meetingCount: number;
  /** Their ids in the catalogue. */
  readonly items: readonly string[];
}

/** Null for a masked case number, which may be that of several cases. */
export function matterPath(site: Site, caseId: string): string | null {
  if (caseId.includes('█')) return null;
  // A case without a number is named after its first item, whose link is more stable than its id.
  const [, item, document] = /\/(([0-9a-f]{64})\.i\d+)$/.exec(caseId) ?? [];
  const anchor = document && item && ownAnchors(site.itemsOf(document)).get(item);
  return paths.matter(document && anchor ? `${paths.meeting(document)}#${anchor}` : caseId);
}

/** Returns the matters of each body. */
export async function addMatterPages(site: Site): Promise<ReadonlyMap<Body, Matter[]>> {
  const { db, byId } = site.archive;
  const byBody = new Map([...site.bodies.keys()].map((body): [Body, Matter[]] => [body, []]));
  const cases = db.prepare(
    `SELECT c.id, c.number, c.title, group_concat(i.id ORDER BY m.date NULLS LAST, m.start_time, m.meeting_key, m.part, i.position) AS items,
        count(*) FILTER (WHERE i.next_reason = '${linkedByUser}') AS by_user
      FROM cases c JOIN items i ON i.case_id = c.id JOIN meetings m ON m.id = i.meeting GROUP BY c.id ORDER BY c.id`,
  );
  const render = matterRenderer(site);
  for (const row of cases.iterate()) {
    const path = matterPath(site, String(row.id));
    const steps = String(row.items)
      .split(',')
      .flatMap((item) => {
        const meeting = byId.get(item.slice(0, item.indexOf('.')));
        return meeting ? [{ item, meeting }] : [];
      });
    const meetings = [...new Set(steps.map(({ meeting }) => meeting))];
    const meeting = meetings.findLast(isOfMeeting) ?? meetings.at(-1);
    if (path === null || meeting === undefined) continue;
    const matter = {
      path,
      title: shortTitle(String(row.title)),
      number: textOrNull(row.number),
      meeting,
      items: steps.map(({ item }) => item),
      meetingCount: new Set(meetings.filter(isOfMeeting).map(({ page }) => page)).size,
    };
    for (const body of new Set(meetings.filter(isOfMeeting).map(({ body }) => body))) byBody.get(body)?.push(matter);
    const inputs = steps.map(({ item, meeting }) => [item, meeting.pageDigest, meeting.bodies]);
    const linkedBy = row.by_user === 0 ? 'program' : Number(row.by_user) < steps.length - 1 ? 'both' : 'user';
    await site.folder.update(keyOf('matter', site.key, path, inputs, linkedBy), () => [
      render(matter, steps, linkedBy),
    ]);
  }
  return byBody;
}

function matterRenderer(
  site: Site,
): (matter: Matter, steps: readonly Step[], linkedBy: keyof Site['text']['linkedBy']) => SiteFile {
  const { text } = site;
  const render = stepRenderer(site);
  return ({ path, title, number, meeting: latest }, steps, linkedBy) => {
    const heading = html`<p class="kicker">${number === null ? text.matter : `${text.caseNumber} ${number}`}</p><h1 ${langOf(latest)}>${title}</h1>`;
    const { key } = latest.body;
    const parents = [
      [paths.body(key), bodyLabel(site, latest, latest.body)],
      [paths.body(key, 'matters'), text.matters],
    ] as const;
    return page(
      site,
      { path, title, heading, parents: isOfMeeting(latest) ? parents : [] },
      html`<p class="lead">${text.matterLead} ${text.linkedBy[linkedBy]}</p><ol class="timeline">${steps.map(render.step)}</ol>`,
    );
  };
}

/** An item on a timeline, by its id in the catalogue. A search can also find a document without items. */
interface Step {
  readonly item: string;
  readonly meeting: Meeting;
}

/** `item` gives the link and the decisions, and `step` the entry of a timeline with them. */
export function stepRenderer(site: Site): { item(step: Step, root: string): Html; step(step: Step): Html } {
  const { text, archive } = site;
  const decisionsOf = archive.db.prepare(
    'SELECT text, operative, outcome FROM decisions WHERE item = ? ORDER BY position',
  );
  const itemOf = ({ item: id, meeting }: Step, root: string): Html => {
    const item = site.itemsOf(meeting.id).find((one) => one.id === id);
    if (item === undefined)
      return html`<p><a href="${root}${paths.meeting(meeting.page)}">${text.openDocument}</a></p>`;
    const decisions = decisionsOf.all(id).map(
      (
        row,
      ) => html`<div class="decision"><p class="label"><strong>${text.decision}</strong> ${outcomeBadges(site, [row.outcome as Outcome])} ${sourceLabel(site, meeting)}</p>
<div class="text" ${langOf(meeting)}>${!repeatsTitle(String(row.text), item.title) && paragraphs(String(row.text).split('\n'), meeting)}</div>${operativeText(site, meeting, textOrNull(row.operative)?.split('\n') ?? [])}</div>`,
    );
    return html`<p><a href="${root}${item.link}" ${langOf(meeting)}>${joined([item.number, item.title], ' ')}</a></p>${decisions}`;
  };
  return {
    item: itemOf,
    step: (
      step,
    ) => html`<li><h2>${site.date(step.meeting.date)} · ${bodyLabel(site, step.meeting)}${kindLabel(site, step.meeting)}</h2>
${itemOf(step, '../')}</li>\n`,
  };
}
