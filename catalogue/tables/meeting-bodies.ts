// SQL expressions for the bodies of a meeting.

/** The ids of the meetings that belong to one of some bodies, joint ones included. `bodies` is a value or a query. */
export const meetingsOfBodies = (bodies: string): string =>
  `(SELECT meeting FROM meeting_bodies WHERE body_id IN (${bodies}))`;

/** The name that a user gave the body of a meeting, with the other bodies of a joint one. Otherwise null. */
export const givenBodyName = (meeting: string): string =>
  `(SELECT iif(max(gb.name_given), group_concat(gb.name, ', ' ORDER BY gm.position), NULL)
    FROM meeting_bodies gm JOIN bodies gb ON gb.id = gm.body_id WHERE gm.meeting = ${meeting}.id)`;

/** That name, or else the printed one. */
export const shownBodyName = (meeting: string): string => `coalesce(${givenBodyName(meeting)}, ${meeting}.body)`;
