// The names and values of filters. The review app uses this module too.

/** What a person did at a decision, by the name of its filter. */
export const personFilters = {
  movedBy: 'moved',
  opposedBy: 'opposed',
  abstainedBy: 'abstained',
  missedBy: 'absent',
} as const;
export type PersonFilter = keyof typeof personFilters;
export type Role = (typeof personFilters)[PersonFilter];
export const personFilterNames = Object.keys(personFilters) as PersonFilter[];

/** The filters that are true or false. */
export const flagFilters = ['final', 'divided', 'withAttachments', 'closed', 'confirmed', 'uncertain'] as const;
export type FlagFilter = (typeof flagFilters)[number];

export const measureKinds = ['ordinance', 'resolution'] as const;
export type MeasureKind = (typeof measureKinds)[number];

export const rejections = ['failed', 'refused', 'unknown'] as const;
export type Rejection = (typeof rejections)[number];

/** The value of the filter `topic` for the decisions that have none. */
export const noTopic = 'none';
