// Tells the user which documents are no longer approved for publication after they were extracted again.
import type { LostApproval } from '#operations/runs/approvals.ts';
import { notices, oneLine } from './terminal.ts';
import { shownDigits } from './views/report-view.ts';

/** Also with --quiet, because the next `publish` takes these documents off the website. */
export const lostApprovalLines = (lost: readonly LostApproval[] = []): string[] =>
  lost.map(({ id, name, pages }) => {
    const reason = pages.length > 0 ? `it has new public words on page ${pages.join(', ')}` : 'it has changed';
    return `${oneLine(name)} is no longer approved for publication, because ${reason}. Read it, and then approve it again: minutebook corrections clear ${id.slice(0, shownDigits)}`;
  });

export const showLostApprovals = (lost?: readonly LostApproval[]): void => notices(lostApprovalLines(lost));
