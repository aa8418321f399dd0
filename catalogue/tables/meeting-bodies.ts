// SQL expressions for the bodies of a meeting.

/** The ids of the meetings that belong to one of some bodies, joint ones included. `bodies` is a value or a query. */
export const meetingsOfBodies = (bodies: string): string =>
  `(SELECT meeting FROM meeting_bodies WHERE body_id IN (${bodies}))`;

/** The names of all bodies of a meeting, with commas between them. Null if it has none, or if the `condition` fails. */
const bodyNames = (meeting: string, condition = 'true'): string =>
  // A view uses it, and SQLite before 3.44 cannot open a file that has ORDER BY in an aggregate.
  `(SELECT iif(${condition}, group_concat(gb.name, ', '), NULL) FROM (SELECT gn.name, gn.name_given
    FROM meeting_bodies gm JOIN bodies gn ON gn.id = gm.body_id WHERE gm.meeting = ${meeting}.id ORDER BY gm.position) gb)`;

/** The same, but null unless a user has given or confirmed one of them. */
export const givenBodyName = (meeting: string): string => bodyNames(meeting, 'max(gb.name_given)');

/** The name under which every screen and result shows the body of a meeting. It is as printed only if it has no body. */
export const shownBodyName = (meeting: string): string => `coalesce(${bodyNames(meeting)}, ${meeting}.body)`;
