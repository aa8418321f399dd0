// The library API; see docs/library.md.
export { openArchive } from '#apps/library/archive.ts';
export type * from '#apps/library/decision-types.ts';
export type * from '#apps/library/edit-types.ts';
export { extract } from '#apps/library/extract.ts';
export type * from '#apps/library/model-types.ts';
export { schemas } from '#apps/library/schemas.ts';
export type * from '#apps/library/search-types.ts';
export type * from '#apps/library/store-types.ts';
export type * from '#apps/library/types.ts';
export type { CheckUp, Doubt } from '#catalogue/check-up/schema.ts';
export type { Change, FailureChange } from '#exports/changes/entry.ts';
export type { PublishReport } from '#exports/site/options.ts';
export type { LimitName, LimitOverrides } from '#pipeline/system/config/limit-overrides.ts';
export { MinutebookError } from '#pipeline/system/errors.ts';
export type { Issue, IssueCode } from '#schemas/codes.ts';
export type { DecisionSummary, OtherVote } from '#schemas/decision-summary.ts';
export type { CorrectionEntry, CorrectionState, Edit } from '#schemas/edits/correction.ts';
export type { ArchiveMask, ArchiveMaskUpdate, MaskSuggestion } from '#schemas/edits/masks.ts';
export type { Evidence } from '#schemas/evidence.ts';
export type { ErrorCode, Failure } from '#schemas/failure.ts';
export type { GoldRecord } from '#schemas/learning/gold.ts';
export type { Profile } from '#schemas/learning/profile.ts';
export type { Box } from '#schemas/pages.ts';
export type {
  Action,
  Amount,
  Attachment,
  Attendance,
  AttendanceChange,
  Ballot,
  Decision,
  Grade,
  HistoryEntry,
  Item,
  Meeting,
  MinutesRecord,
  Outcome,
  Referral,
  Section,
  Vote,
} from '#schemas/record.ts';
