// Warns where no reading of a fact agreed with the rest of the document.

import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Issue } from '#schemas/codes.ts';
import { isConfirmed } from '#schemas/confirmation.ts';

/** Leaves out what `reported` already says of the same fact. */
export function contradictionIssues(facts: MinutesFacts, reported: readonly Issue[]): Issue[] {
  return facts.contradictions.flatMap(({ id, annotation }) => {
    if (!annotation.contradiction) return [];
    const person = facts.attendance.find((each) => each.id === id);
    if (person && isConfirmed(person, ['status'])) return [];
    const { code, message } = annotation.contradiction;
    const role = annotation.role === 'not-fact' ? annotation.rejects : annotation.role;
    const path = pathOf(id, facts) ?? (role === 'attendee' ? '/attendance' : '/items');
    if (id && reported.some((issue) => issue.code === code && `${issue.path}/`.startsWith(`${path}/`))) return [];
    return issueOf(code, 'warning', path, message, evidenceOf(facts.segmented.layout, annotation, 'contradiction'));
  });
}

function pathOf(id: string | undefined, { attendance, items, attachments }: MinutesFacts): string | undefined {
  const within = (path: string, facts: readonly { readonly id: string }[]): string[] =>
    facts.flatMap((fact, i) => (fact.id === id ? `${path}/${i}` : []));
  return [
    ...within('/attendance', attendance),
    ...within('/attachments', attachments),
    ...within('/items', items),
    ...items.flatMap((item, i) =>
      (['decisions', 'votes', 'attachments'] as const).flatMap((list) => within(`/items/${i}/${list}`, item[list])),
    ),
  ][0];
}
