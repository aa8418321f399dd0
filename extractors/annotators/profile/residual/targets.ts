// Lists the scores of the tagger that a profile adapts, each with the name of its model.

import { meetingFields, voteParts } from '#extractors/annotations/annotation.ts';
import { withAliases } from '#extractors/resolve/waivers.ts';
import {
  type Attribute,
  attributeNames,
  attributes,
  columnOf,
  type Role,
  roles,
  scoresPerRole,
} from '#extractors/tagger/labels.ts';
import { learnedIn, type Profile, type ProfileGroup } from '#schemas/learning/profile.ts';
import type { Outputs } from './design.ts';

/** The spans of a role, or one attribute of them. */
export interface Target extends Outputs {
  readonly model: string;
  readonly group: ProfileGroup;
  readonly role: Role;
  readonly attribute?: Attribute;
  /** Of its first output in a token's row of scores. */
  readonly column: number;
}

/** `closed` is in no group: a profile has no say in what is closed. */
const rolesOf: readonly (readonly [ProfileGroup, readonly Role[]])[] = [
  ['meeting', meetingFields],
  ['attendance', ['attendee']],
  ['items', ['heading', 'itemNumber']],
  ['decisions', ['decision']],
  ['votes', ['vote', ...voteParts]],
  ['attachments', ['attachment']],
];

export const targets: readonly Target[] = rolesOf.flatMap(([group, own]) =>
  own.flatMap((role): Target[] => [
    {
      model: `tagger.${role}`,
      group,
      role,
      column: scoresPerRole * roles.indexOf(role),
      names: ['start', 'inside', 'end'],
      summed: 1,
    },
    ...attributeNames
      .filter((attribute) => attributes[attribute].role === role)
      .map((attribute) => ({
        model: `tagger.${role}.${attribute}`,
        group,
        role,
        attribute,
        column: columnOf(attribute),
        names: attributes[attribute].values,
      })),
  ]),
);

/** Those that the profile has a model for, and has neither turned off nor left to the tagger. */
export function targetsOf(profile: Profile): Target[] {
  return targets.filter(
    ({ model, group, role }) =>
      learnedIn(profile)?.models[model] && !isConfirmed(profile, role) && !profile.useRules?.includes(group),
  );
}

/** The feature whose value is the network's own score. A negative weight damps it. */
export const networkScore = 'network score';

/** The names of the constraints that the profile waives. They are stored as a model, which earlier releases ignore. */
export function waivedIn({ learned }: Profile): string[] {
  return withAliases(Object.keys(learned?.models.constraints?.weights ?? {}));
}

/** Whether the examples agreed with the tagger on a field, on all `roles`, or on its `visitors`. Stored like the waivers. */
export function isConfirmed(profile: Profile, subject: Role | 'roles' | 'visitors'): boolean {
  return learnedIn(profile)?.models.confirmed?.weights[subject] !== undefined;
}
