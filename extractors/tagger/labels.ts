// What the tagger predicts. The order is that of the network's outputs, so a change needs a new model.
import { amountKind, attendanceRole, attendanceStatus, outcome } from '#schemas/record.ts';
import { closedScopes, meetingFields, voteParts } from '../annotations/annotation.ts';
import { detailRoles } from '../annotations/details.ts';
import type { Span } from '../text/span.ts';

/**
 * Text that is no fact by itself: the words that a bare decision adopts or rejects, what is recommended to the meeting,
 * and the quoted decision of another body or meeting.
 */
export const contextRoles = ['operative', 'recommendation', 'earlierDecision'] as const;

/** Spans of different roles may overlap; those of one role never do. A `heading` is the title alone. */
export const roles = [
  'heading',
  'itemNumber',
  'decision',
  'vote',
  'attendee',
  'attachment',
  'closed',
  ...meetingFields,
  ...voteParts,
  ...contextRoles,
  ...detailRoles,
] as const;
export type Role = (typeof roles)[number];

/** Each token has three scores per role: for starting a span, lying in one and ending one. */
export const scoresPerRole = 3;

export const attributes = {
  level: { role: 'heading', values: ['1', '2'] },
  outcome: { role: 'decision', values: outcome.options },
  /** A decision may consist of several passages. */
  passage: { role: 'decision', values: ['first', 'further'] },
  result: { role: 'vote', values: ['pass', 'fail', 'tied', 'unstated'] },
  status: { role: 'attendee', values: attendanceStatus.options },
  office: { role: 'attendee', values: attendanceRole.options },
  scope: { role: 'closed', values: closedScopes },
  /** `other` unless a decision of this meeting spends, receives or sets the sum. */
  kind: { role: 'amount', values: amountKind.options },
} as const satisfies Record<string, { role: Role; values: readonly string[] }>;
export type Attribute = keyof typeof attributes;

export const attributeNames: readonly Attribute[] = [
  'level',
  'outcome',
  'passage',
  'result',
  'status',
  'office',
  'scope',
  'kind',
];

/** The column of the first score of an attribute in a token's row of scores. */
export function columnOf(attribute: Attribute): number {
  return attributeNames
    .slice(0, attributeNames.indexOf(attribute))
    .reduce((column, name) => column + attributes[name].values.length, roles.length * scoresPerRole);
}

export const scoresPerToken: number = attributeNames.reduce(
  (total, name) => total + attributes[name].values.length,
  roles.length * scoresPerRole,
);

/** A span that is known to be right. */
export interface Label extends Span, Partial<Record<Attribute, string>> {
  readonly role: Role;
}

export interface Labels {
  readonly spans: readonly Label[];
  /** The roles whose spans are not all labelled, so that nothing may be learned from their absence. */
  readonly incomplete: readonly Role[];
}
