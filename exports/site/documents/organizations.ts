// Tells which organization a paper belongs to, as the full catalogue has filed it.
import type { Checked } from '#pipeline/public/protected-store.ts';
import { type Archive, isOfMeeting } from './archive.ts';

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
