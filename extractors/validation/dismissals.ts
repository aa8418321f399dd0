// Marks the issues that a reviewer has dismissed. The review app uses this module too.

import type { Issue } from '#schemas/codes.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Dismissal } from '../assemble/facts.ts';
import type { Span } from '../text/span.ts';

/**
 * Errors and lost corrections mean that the record is incomplete, whatever a reviewer thinks of them. An
 * unchecked page is released instead, and words under a marker are masked or released.
 */
export function isDismissible({ severity, path }: Issue): boolean {
  return severity !== 'error' && path !== '/review' && !/\/(?:unchecked|marker)$/u.test(path);
}

/** What identifies an issue in a later extraction: its text or that of its fact, or else a path that does not shift. */
export function placeOf({ path, evidence }: Issue, record: MinutesRecord): { spans: readonly Span[]; path: string } {
  const [, list, index, part, partIndex] = path.split('/');
  const item = list === 'items' ? record.items[Number(index)] : undefined;
  const person = list === 'attendance' ? record.attendance[Number(index)] : undefined;
  const fact = (part === 'votes' || part === 'decisions' ? item?.[part][Number(partIndex)] : item) ?? person;
  const page = index === 'pages' ? record.extraction.pages[Number(part)] : undefined;
  return { spans: evidence.length > 0 ? evidence : (fact?.evidence ?? []), path: page ? `page ${page.number}` : path };
}

/** A dismissed issue stays in the record as information. It returns if it comes to concern other text too. */
export function withDismissals(record: MinutesRecord, dismissals: readonly Dismissal[] = []): MinutesRecord {
  const isDismissed = (issue: Issue): boolean => {
    const own = dismissals.filter(({ code }) => code === issue.code);
    if (own.length === 0 || !isDismissible(issue)) return false;
    const { spans, path } = placeOf(issue, record);
    const passages = own.flatMap((each) => each.passages);
    if (spans.length === 0) return own.some((each) => each.path === path);
    const isCovered = (span: Span): boolean => passages.some(({ start, end }) => start < span.end && span.start < end);
    // Earlier releases reported each unmatched name of a vote by itself.
    return issue.code === 'NAME_UNRESOLVED' ? spans.some(isCovered) : spans.every(isCovered);
  };
  const issues = record.issues.map(
    (issue): Issue => (isDismissed(issue) ? { ...issue, severity: 'info', dismissed: true } : issue),
  );
  return { ...record, issues };
}
