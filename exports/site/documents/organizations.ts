// Tells which documents belong to an organization, as the full catalogue has filed them.

import { scopesFitting } from '#catalogue/filter.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { type Archive, isOfMeeting } from './archive.ts';
import type { Membership } from './selection.ts';

/** Null if no organization is filed under this name. */
export function filedUnder(checked: Checked, organization: string): Membership | null {
  const named = new Map(
    Object.values(checked).flatMap(({ filing }) => {
      const [scope, name] = [filing?.scope, filing?.bodies[0]?.organization];
      return scope && name ? [[scope, { scope, name, isPrinted: false }] as const] : [];
    }),
  );
  const own = scopesFitting([...named.values()], organization);
  if (own.length === 0) return null;
  return (id) => {
    const { owner, scope } = checked[id]?.filing ?? {};
    const filed = owner ?? scope ?? '';
    return named.has(filed) ? own.includes(filed) : undefined;
  };
}

/** On a site of several organizations, gives each paper without a body the one that it is filed under. */
export function withOwnersOfPapers(archive: Archive, checked: Checked): Archive {
  const names = new Map(
    archive.meetings.flatMap(({ id, body }) =>
      body.organization ? [[checked[id]?.filing?.scope, body.organization] as const] : [],
    ),
  );
  if (new Set(names.values()).size < 2) return archive;
  const masked = archive.db.prepare(
    "SELECT 1 FROM meetings WHERE id = ? AND instr(concat(organization, body, title), '█')",
  );
  const meetings = archive.meetings.map((paper) => {
    const { owner, scope } = checked[paper.id]?.filing ?? {};
    const filed = owner ?? scope;
    const organization = filed && names.get(filed);
    // The filing could reveal the masked words of a heading.
    if (!organization || isOfMeeting(paper) || paper.body.id !== null || masked.get(paper.id)) return paper;
    const body = { ...paper.body, organization };
    return { ...paper, body, bodies: [body] };
  });
  return { ...archive, meetings, byId: new Map(meetings.map((meeting) => [meeting.id, meeting])) };
}
