// Takes the resolutions that an agenda prints out of its record, because they are drafts.
import type { MinutesRecord } from '#schemas/record.ts';

const isOfDraft = (path: string): boolean => /^\/items\/\d{1,6}\/(?:decisions|votes)\b/u.test(path);

/** Call it after the closures are found: a draft may be what closes an item. */
export function withoutDrafts(record: MinutesRecord): MinutesRecord {
  const { disputes: all = [], ...rest } = record;
  const disputes = all.filter(({ role }) => role !== 'decision' && role !== 'vote');
  return {
    ...(disputes.length > 0 ? { ...record, disputes } : rest),
    items: record.items.map((item) => ({ ...item, decisions: [], votes: [] })),
    issues: record.issues.filter(({ path }) => !isOfDraft(path)),
  };
}
