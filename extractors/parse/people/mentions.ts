// Defines a mention: one person in one attendance statement, before mentions are merged into people.

import type { RoleInfo } from '#extractors/languages/attendance/roles.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { ListOf, RemarkMeaning } from '#extractors/languages/word-lists/attendance-words.ts';
import type { Span } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';

export interface Mention {
  readonly person: NameSpan;
  readonly status: AttendanceStatus;
  /** What the list or sentence alone says, without the remarks after the name. */
  readonly listed: AttendanceStatus;
  readonly of: ListOf;
  readonly roleInfo: RoleInfo;
  /** The absent person this one replaces, as printed. */
  readonly substituteFor: NameSpan | null;
  /** What a remark after the name says. */
  readonly remarks: readonly { readonly meaning: RemarkMeaning; readonly span: Span }[];
  /** Mentions of one list are different people. */
  readonly list: number;
  readonly rule: string;
  /** 0..1. */
  readonly confidence: number;
}

/** What a rule finds: people, and the spans of text that say so. */
export interface Statements {
  readonly mentions: readonly Mention[];
  readonly spans: readonly Span[];
}
