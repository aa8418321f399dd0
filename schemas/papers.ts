// Says what a paper is, and what is left of its record in views and exports. The review app uses this module too.
import type { IssueCode } from './codes.ts';
import type { DocumentKind, MinutesRecord } from './record.ts';

/** A paper is any document that does not show that a meeting was held. */
export const isPaperKind = (kind: unknown): boolean => kind === 'agenda' || kind === 'other';

/** These say nothing about how well a meeting was read, so they matter in a paper too. */
const paperIssues: ReadonlySet<IssueCode> = new Set([
  'PAGE_FAILED',
  'PAGE_WITHOUT_TEXT',
  'TEXT_LAYER_SUSPECT',
  'METADATA_MISMATCH',
  'ATTACHMENTS_EMBEDDED',
  'ACTIVE_CONTENT',
  'PERSONAL_NUMBER',
  'HIDDEN_TEXT',
  'TEXT_STRUCK',
  'TEXT_LOST',
  'TEXT_EXCLUDED',
  'CORRECTION_UNANCHORED',
  'REVIEW_OUTDATED',
]);

/** A shorter text, such as the labels of a map, has too few words to show its language. */
const minCharactersForLanguage = 1_000;

/** A document that could not be read or understood may well be minutes, so it still counts as a poor reading. */
export function isReadPaper({ documentKind, extraction: { coverage }, issues }: MinutesRecord): boolean {
  const isUnread = issues.some(
    ({ code, path, severity }) =>
      severity !== 'info' &&
      (code.startsWith('PAGE_') ||
        (code === 'TEXT_LAYER_SUSPECT' && path.endsWith('/garbled')) ||
        (code === 'LANGUAGE_UNSUPPORTED' && coverage.characters >= minCharactersForLanguage)),
  );
  const hasPoorPages = Boolean(coverage.handwrittenPages?.length || coverage.poorPages?.length);
  return isPaperKind(documentKind) && coverage.characters > 0 && !isUnread && !hasPoorPages;
}

/** The record under the kind that the catalogue has settled. A paper keeps its text, but no people and no decisions. */
export function shownAs(stored: MinutesRecord, documentKind: DocumentKind = stored.documentKind): MinutesRecord {
  if (!isPaperKind(documentKind)) {
    if (documentKind === stored.documentKind) return stored;
    return { ...stored, documentKind, issues: stored.issues.filter(({ code }) => code !== 'NOT_MINUTES') };
  }
  const { disputes: _disputes, ...record } = { ...stored, documentKind };
  const isRead = isReadPaper(record);
  return {
    ...record,
    meeting: { ...record.meeting, chair: null, secretary: null },
    attendance: [],
    attendanceChanges: [],
    items: record.items.map(withoutBusiness),
    issues: record.issues.filter(
      ({ code, path }) => paperIssues.has(code) || (!isRead && !/^\/(?:items|attendance)\//u.test(path)),
    ),
  };
}

type Item = MinutesRecord['items'][number];

function withoutBusiness({ amounts: _sums, participantIds: _people, ...item }: Item): Item {
  return { ...item, decisions: [], votes: [], history: [], referrals: [], actions: [], recusals: [], presentIds: null };
}
