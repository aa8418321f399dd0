// Sets aside what was read as the name of a body or an organization, but names none.
//
//   MONTH YEAR        FINAL AGENDA        the person who wrote the minutes        the place where others meet
import { nameWords, slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { memberKey } from './members.ts';
import { isTemplateText, namesBody, statesKind } from './name-similarity.ts';
import type { EditsOf } from './volumes.ts';

/** Returns copies of the meetings that change. A user who has edited a name takes it for one. */
export function withUsableNames(meetings: readonly Signature[], editsOf: EditsOf): readonly Signature[] {
  const spellings = Map.groupBy(meetings, (meeting) => (meeting.supplied.organization ? null : meeting.organization));
  const people = new Set([...spellings].flatMap(([name, own]) => (name !== null && isAttendee(name, own) ? own : [])));
  const places = new Set(meetings.map(({ location }) => slug(location?.split(',')[0] ?? '')));
  const isVenue = (name: string): boolean => places.has(slug(name)) && !namesBody(name);
  return meetings.map((meeting) => {
    const { body, organization, supplied, isBodyConfirmed } = meeting;
    const isText = body !== null && !supplied.body && !isBodyConfirmed && (isTemplateText(body) || isVenue(body));
    if ((!isText && !people.has(meeting)) || editsOf([meeting]) !== editsOf([])) return meeting;
    return { ...meeting, body: isText ? null : body, organization: people.has(meeting) ? null : organization };
  });
}

/** The first meetings count, because a template keeps the name of its author when he has left. */
function isAttendee(name: string, printing: readonly Signature[]): boolean {
  if (nameWords(name).length < 2 || statesKind(name) || namesBody(name)) return false;
  const first = printing.slice(0, rules.neighbours);
  return (
    2 * first.filter(({ members }) => memberKey(name).some((key) => members().keys.has(key))).length > first.length
  );
}
