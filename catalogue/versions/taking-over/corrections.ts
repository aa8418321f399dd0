// Gives a meeting the corrections and the approval of its earlier versions.

import { memoised } from '#catalogue/memoised.ts';
import { keyOf, type Meeting, type Protection, readProtected } from '#catalogue/protection/meeting.ts';
import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { overlap } from '#extractors/annotations/spans.ts';
import { isMeetingField } from '#extractors/annotators/corrections/locate.ts';
import { isCarried, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import { seenInOtherFile, seenPages } from '#extractors/privacy/publication/seen-words.ts';
import { readCorrections, withLayout } from '#pipeline/jobs/review/corrections/state.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { carriedKey } from '#pipeline/stages/edits/added-corrections.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { LostCorrection } from '#schemas/replacement.ts';
import { movedAnchor } from './places.ts';

/** A correction of an earlier version. Its key stays the same through all later ones. */
interface Offered {
  readonly source: Meeting;
  readonly entry: LoggedCorrection;
  readonly key: string;
}

/** Hiding is inherited by all versions, and the other changes concern only the pages of their own file. */
const ofFacts: ReadonlySet<Change['op']> = new Set(['add', 'set', 'delete', 'secondary', 'sum']);
/** A person must do these again. */
const ofOneText: ReadonlySet<Change['op']> = new Set(['review', 'line', 'open']);

const subjectOf = ({ record }: Meeting, entry: LoggedCorrection): string =>
  entry.inherited && isCarried(entry) ? entry.inherited.key : carriedKey(keyOf(record.id, entry.number), entry.time);

/** What people have corrected in the `earlier` versions, which come latest first, and the target lacks. Oldest first. */
function offeredTo(target: Meeting, earlier: readonly Meeting[], ops = ofFacts.union(ofOneText)): Offered[] {
  // Whoever has reviewed the target has seen its facts as they are.
  if (target.record.review?.status === 'reviewed') return [];
  const all = earlier.flatMap((source) =>
    source.ownLog
      .filter((entry) => (!entry.inherited && !entry.automatic) || isCarried(entry))
      .filter(({ changes }) => changes.some(({ op }) => ops.has(op)))
      .map((entry): Offered => ({ source, entry, key: subjectOf(source, entry) })),
  );
  // The latest version that has a correction says whether it is undone.
  const latest = new Map(all.toReversed().map((each) => [each.key, each]));
  for (const entry of target.ownLog) latest.delete(subjectOf(target, entry));
  const own = new Set(target.ownLog.flatMap(({ inherited, changes }) => (inherited ? [] : changes.flatMap(factOf))));
  return [...latest.values()]
    .filter(({ entry }) => !entry.undone && !entry.changes.flatMap(factOf).some((fact) => own.has(fact)))
    .sort((one, other) => one.entry.time.localeCompare(other.entry.time) || one.entry.number - other.entry.number);
}

/** Those that the target lacks and nobody has redone. Call it after the privacy check, which carries over the others. */
export async function notCarried(store: Store, id: string, earlier: readonly string[]): Promise<LostCorrection[]> {
  const [target, ...sources] = await Array.fromAsync([id, ...earlier], (each) => readProtected(store, each));
  if (!target) return [];
  const intact = sources.filter((source) => source !== null);
  const own = new Set(
    [target, ...intact].flatMap(({ ownLog }) =>
      ownLog.filter((entry) => !entry.undone && !entry.inherited && !entry.automatic),
    ),
  );
  return offeredTo(target, intact).flatMap(({ source, entry, key }) => {
    const lost = summaryOf(entry);
    // The words have changed, so only the subject and the values show that it was redone.
    const again = [...own].find((later) => {
      const { subject, values } = summaryOf(later);
      const isLater = later.time > entry.time && !source.ownLog.includes(later);
      return isLater && subject === lost.subject && lost.values.every((value) => values.includes(value));
    });
    if (again && own.delete(again)) return [];
    return { document: source.record.id, correction: entry.number, key: keyOf(key).slice(0, keyDigits), ...lost };
  });
}

const keyDigits = 8;
const maxQuote = 200;

function summaryOf({ changes }: LoggedCorrection): Pick<LostCorrection, 'subject' | 'quote' | 'values'> {
  const leavesOf = (value: unknown): string[] =>
    typeof value === 'object'
      ? Object.values(value ?? {}).flatMap(leavesOf)
      : value === undefined
        ? []
        : [String(value)];
  const [first] = changes;
  const values = changes.flatMap((change) => {
    if (change.op === 'line') return change.text;
    if (change.op === 'sum') return change.kind;
    const before = 'before' in change ? leavesOf(change.before) : [];
    return 'values' in change ? leavesOf(change.values).filter((value) => !before.includes(value)) : [];
  });
  const quote = first?.op === 'line' ? first.before : first && 'anchors' in first ? first.anchors[0]?.quote : '';
  return {
    subject: (first && 'role' in first && first.role) || (first?.op ?? ''),
    quote: (quote ?? '').slice(0, maxQuote),
    values: [...new Set(values)],
  };
}

/** Tells whether a person has corrected the same fact in the target, which then holds. */
function factOf(change: Change): string[] {
  if (!ofFacts.has(change.op) || !('anchors' in change)) return [];
  const role = ('role' in change && change.role) || 'sum';
  const isField = change.op !== 'secondary' && 'role' in change && change.role && isMeetingField(change.role);
  return [isField ? role : `${role} ${textKey(change.anchors[0]?.quote ?? '')}`];
}

export async function carriedCorrections(
  store: Store,
  target: Meeting,
  earlier: readonly Meeting[],
): Promise<Protection[]> {
  const pagesOf = memoised((id) =>
    readCorrections(store, id)
      .then(({ state }) => withLayout(store, state))
      .catch(() => null),
  );
  const carried: Protection[] = [];
  for (const { source, entry, key } of offeredTo(target, earlier)) {
    // A correction that is lost is asked about by every check, and its words are quicker to test than its places.
    if (!entry.changes.every((change) => mayFit(change, target))) continue;
    const [from, to] = [await pagesOf(source.record.id), await pagesOf(target.record.id)];
    const changes = from && to ? entry.changes.flatMap((change) => moved(change, from, to) ?? []) : [];
    if (changes.length < entry.changes.length) continue;
    const { formatVersion, author, time } = entry;
    const inherited = { document: source.record.id, key };
    carried.push({ inherited, quote: '', carried: { formatVersion, author, time, changes } });
  }
  return [
    ...carried,
    ...(await carriedDismissals(target, earlier, pagesOf)),
    ...(await carriedApproval(target, earlier, pagesOf)),
  ];
}

/** What a person has left public stays so where it stands as it did. Elsewhere the question is asked again. */
async function carriedDismissals(
  target: Meeting,
  earlier: readonly Meeting[],
  pagesOf: (id: string) => Promise<LaidOutRecord | null>,
): Promise<Protection[]> {
  const carried: Protection[] = [];
  for (const { source, entry, key } of offeredTo(target, earlier, new Set(['dismiss-mask']))) {
    const [from, to] = [await pagesOf(source.record.id), await pagesOf(target.record.id)];
    if (!from || !to) continue;
    const isOpen = (anchor: Anchor): boolean => {
      const span = resolveAnchor(from.layout, anchor);
      return span !== null && !from.record.review?.masks?.some((mask) => overlap(mask, span) > 0);
    };
    const changes = entry.changes.flatMap(
      (change) => (change.op === 'dismiss-mask' && change.anchors.every(isOpen) && moved(change, from, to)) || [],
    );
    const [{ formatVersion, author, time }, inherited] = [entry, { document: source.record.id, key }];
    if (changes.length > 0) carried.push({ inherited, quote: '', carried: { formatVersion, author, time, changes } });
  }
  return carried;
}

function mayFit(change: Change, { text }: Meeting): boolean {
  if (!('anchors' in change) || !(ofFacts.has(change.op) || change.op === 'dismiss')) return false;
  const words = textKey(text);
  return change.anchors.every(({ quote }) => words.includes(textKey(quote)));
}

/** Null if some of its words are gone. */
function moved(change: Change, from: LaidOutRecord, to: LaidOutRecord): Change | null {
  if (!('anchors' in change)) return null;
  let isLost = false;
  const move = (anchor: Anchor): Anchor => {
    const found = movedAnchor(anchor, from.layout, to.layout);
    isLost ||= found === null;
    return found ?? anchor;
  };
  const result = {
    ...change,
    anchors: change.anchors.map(move),
    ...('under' in change && change.under && { under: move(change.under) }),
    ...('decision' in change && change.decision && { decision: change.decision.map(move) }),
  };
  // A field that was typed because it was not printed may be printed now.
  const field = change.anchors.length === 0 && 'role' in change ? change.role : undefined;
  const isPrinted = Object.entries(to.record.meeting.evidence).some(([name, own]) => name === field && own.length > 0);
  return isLost || isPrinted ? null : result;
}

const approves = (change: Change): change is Extract<Change, { op: 'clear' | 'review' }> =>
  change.op === 'clear' || (change.op === 'review' && change.clear !== false);

export const approvalsIn = (log: readonly LoggedCorrection[]): LoggedCorrection[] =>
  log.filter(({ changes }) => changes.some(approves));

/** It covers the words that were approved, so it lapses by itself if the target has others. A scan shows more than words. */
async function carriedApproval(
  target: Meeting,
  earlier: readonly Meeting[],
  pagesOf: (id: string) => Promise<LaidOutRecord | null>,
): Promise<Protection[]> {
  const { ocrPages, mixedPages } = target.record.extraction.coverage;
  const source = earlier.find(({ ownLog }) => approvalsIn(ownLog).length > 0);
  const entry = approvalsIn(source?.ownLog ?? []).findLast(({ undone }) => !undone);
  if (!source || !entry || ocrPages + mixedPages > 0 || approvalsIn(target.ownLog).length > 0) return [];
  const pages = isCleared(source.record) ? await pagesOf(source.record.id) : null;
  const seen = pages ? seenPages(pages.record, pages.layout) : entry.changes.find(approves)?.seen;
  if (seen === undefined) return [];
  const { formatVersion, author, time } = entry;
  const range = target.range ?? { from: startOfFile, to: null };
  const changes: Change[] = [{ op: 'clear', ...range, seen: seenInOtherFile(seen) }];
  const inherited = { document: source.record.id, key: carriedKey('approval', time) };
  return [{ inherited, quote: '', carried: { formatVersion, author, time, changes } }];
}
