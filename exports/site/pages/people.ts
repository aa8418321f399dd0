// The optional pages of members: their bodies, offices, attendance and named votes. Staff, guests and ambiguous names get none.
// Doubtful attendance is left out, and so is a name that may be a masked one.
import type { SQLOutputValue } from 'node:sqlite';
import { fullestName } from '#catalogue/browse/seats.ts';
import { textOrNull } from '#catalogue/links/values.ts';
import { isHeldOffice } from '#catalogue/person-record.ts';
import { attendanceOf, isCertainAttendance, isHeld } from '#catalogue/tables/views.ts';
import type { AttendanceStatus, BallotOption } from '#schemas/record.ts';
import { isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { paths } from '../paths.ts';
import { keyOf } from '../version.ts';
import { html, joined } from './html.ts';
import { bodyLabel, langOf, listPages, sourceLabel } from './layout.ts';
import type { Site } from './site.ts';

type Row = Record<string, SQLOutputValue>;

/** No name of the person `p` is masked, or may be a masked one. */
export const isUnmasked = `NOT instr(p.names, '█') AND NOT EXISTS (SELECT 1 FROM json_each(p.names) n
  WHERE n.value IN (SELECT u.value FROM site_documents d, json_each(d.undecided) u))`;

const members = `SELECT p.id, p.name, p.across, p.parties ->> 0 AS party FROM people p
  WHERE p.member AND p.body_id NOT NULL AND EXISTS (SELECT 1 FROM ${attendanceOf('person = p.id')} a
    JOIN meetings m ON m.id = a.meeting WHERE m.preferred AND ${isCertainAttendance}
    AND a.role NOT IN ('staff', 'guest', 'secretary', 'keeper-of-minutes'))
  AND ${isUnmasked} ORDER BY p.id`;

const ofPeople = (column: string): string => `${column} IN (SELECT value FROM json_each(?1))`;

/** Returns the path of each person's page. Someone who sits on several bodies has one page. */
export async function addPeoplePages(site: Site): Promise<ReadonlyMap<string, string>> {
  const { archive, folder, text } = site;
  const statusesOf = archive.db.prepare(
    `SELECT a.meeting, a.status FROM ${attendanceOf(ofPeople('person'))} a JOIN meetings m ON m.id = a.meeting
      JOIN documents d ON d.id = m.id WHERE ${isHeld('d')} AND ${isCertainAttendance} ORDER BY m.date DESC, m.id, a.position NULLS LAST`,
  );
  const ballotsOf = archive.db.prepare(
    `SELECT i.meeting, v.item, v.motion, b."option" FROM ballots b JOIN votes v ON v.id = b.vote JOIN items i ON i.id = v.item
      WHERE ${ofPeople('b.person')} ORDER BY (SELECT part FROM meetings WHERE id = i.meeting), i.meeting, i.position, v.position, b.position`,
  );
  const officesOf = archive.db.prepare(
    `SELECT office, meeting, first_date, last_date FROM offices WHERE ${ofPeople('person')} AND ${isHeldOffice} AND office NOT NULL
      ORDER BY first_date, office`,
  );
  const pathOf = new Map<string, string>();
  const listed: { path: string; name: string; bodies: string }[] = [];
  for (const same of Map.groupBy(archive.db.prepare(members).all(), ({ id, across }) => across ?? id).values()) {
    const [first] = same;
    const path = paths.person(String(first?.id));
    const fullName = fullestName(same.map((row) => ({ name: String(row.name) })));
    const name = first?.party ? `${fullName} (${first.party})` : fullName;
    const ids = JSON.stringify(same.map(({ id }) => id));
    const pageOf = ({ meeting }: Row): string | undefined => archive.byId.get(String(meeting))?.page;
    const ballots = Map.groupBy(ballotsOf.all(ids), pageOf);
    const statuses = new Map(statusesOf.all(ids).map((row) => [pageOf(row), row.status as AttendanceStatus]));
    const entries = [...new Set([...statuses.keys(), ...ballots.keys()])].flatMap((id) => {
      const meeting = archive.byId.get(String(id));
      return meeting && isOfMeeting(meeting)
        ? [{ meeting, status: statuses.get(id), ballots: ballots.get(id) ?? [] }]
        : [];
    });
    if (entries.length === 0) continue;
    entries.sort((one, other) => (other.meeting.date ?? '').localeCompare(one.meeting.date ?? ''));
    for (const { id } of same) pathOf.set(String(id), path);
    listed.push({
      path,
      name,
      bodies: [...new Set(entries.map(({ meeting }) => site.bodyName(meeting.body)))].join(' · '),
    });
    const offices = officesOf.all(ids).filter(({ meeting }) => archive.byId.has(String(meeting)));
    const seats = seatsOf(site, entries, offices);
    await folder.update(keyOf(site.key, path, name, entries, seats), () =>
      personPages(site, path, name, entries, seats),
    );
  }
  const { compare } = new Intl.Collator(site.locale);
  listed.sort((one, other) => compare(one.name, other.name));
  const index = listPages(site, { path: paths.people, title: text.people }, listed, (some) => {
    const entries = some.map(
      ({ path, name, bodies }) => html`<li><a href="${path}">${name}</a> <small>${bodies}</small></li>\n`,
    );
    return html`<p class="lead">${text.personLead}</p><ul class="rows">${entries}</ul>`;
  });
  folder.add('people', index);
  return pathOf;
}

interface Appearance {
  readonly meeting: Meeting;
  readonly status: AttendanceStatus | undefined;
  readonly ballots: readonly Row[];
}

/** The name of a body, and the periods in which it lists the person at all and with an office. */
type Seat = readonly [body: string, periods: string];

/** Takes the appearances newest first, and returns the bodies oldest first. */
function seatsOf(site: Site, appearances: readonly Appearance[], offices: readonly Row[]): Seat[] {
  const years = (first: unknown, last: unknown): string =>
    [...new Set([first, last].flatMap((date) => (date ? String(date).slice(0, 4) : [])))].join('–');
  const bodies = Map.groupBy(appearances.toReversed(), ({ meeting }) => meeting.body);
  return Array.from(bodies, ([body, own]) => {
    const dates = own.flatMap(({ meeting }) => meeting.date ?? []);
    const held = offices.flatMap((row) =>
      site.archive.byId.get(String(row.meeting))?.body === body
        ? `${row.office} ${years(row.first_date, row.last_date)}`
        : [],
    );
    return [site.bodyName(body), [years(dates[0], dates.at(-1)), ...held].filter(Boolean).join(' · ')];
  });
}

function personPages(
  site: Site,
  path: string,
  title: string,
  appearances: readonly Appearance[],
  seats: readonly Seat[],
): Iterable<SiteFile> {
  const { text } = site;
  const facts = seats.map(([body, periods]) => html`<div><dt>${body}</dt><dd>${periods}</dd></div>`);
  return listPages(site, { path, title, parents: [[paths.people, text.people]] }, appearances, (some) => {
    const entries = some.map(({ meeting, status, ballots }) => {
      const items = ballots.length > 0 ? site.archive.partsOf(meeting).flatMap(({ id }) => site.itemsOf(id)) : [];
      const votes = ballots.map(({ item: id, motion, option }) => {
        const item = items.find((one) => one.id === id);
        return html`<div><dt>${text.ballots[option as BallotOption]}</dt><dd ${langOf(meeting)}><a href="../${item?.link}">${item?.title}</a> <small>${textOrNull(motion)}</small></dd></div>`;
      });
      return html`<li><p><a href="../${paths.meeting(meeting.id)}">${site.date(meeting.date)}</a></p>
<div><p>${joined([bodyLabel(site, meeting), status && status !== 'unknown' && text.statuses[status]])} ${sourceLabel(site, meeting)}</p>
${votes.length > 0 && html`<dl class="facts ballots">${votes}</dl>`}</div></li>\n`;
    });
    return html`<p class="lead">${text.personLead}</p><dl class="facts">${facts}</dl><ul class="rows dated">${entries}</ul>`;
  });
}
