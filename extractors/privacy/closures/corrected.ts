// Determines what is closed after corrections. Text that was withheld before them stays so until a correction opens it.

import { accessSpans, overlap } from '#extractors/annotations/spans.ts';
import type { AccessChange, AppliedCorrections, EarlierAccess, MinutesFacts } from '#extractors/assemble/facts.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';
import type { Attachment, MinutesRecord, Review } from '#schemas/record.ts';

/** `record` was made from `facts` and has its closures. Adds `review`. */
export function withCorrectedAccess(
  record: MinutesRecord,
  facts: MinutesFacts,
  { access, dismissals, status, unanchored }: AppliedCorrections,
  earlier: EarlierAccess,
): MinutesRecord {
  const { layout } = facts.segmented;
  const replay = (start: readonly Span[], role: string, op: AccessChange['op']): Span[] =>
    replayed(
      start,
      access.filter((change) => change.role === role),
      op,
    ).filter((span) => /[\p{L}\p{N}]/u.test(layout.text.slice(span.start, span.end)));
  const idsIn = (spans: readonly Span[]): Set<string> =>
    new Set(facts.segmented.items.filter((item) => touches(accessSpans(item), spans)).map(({ id }) => id));

  const withheldText = replay(earlier.withheld, 'heading', 'close');
  const withheld = idsIn(withheldText);
  const closed = idsIn(replay(earlier.closed, 'heading', 'close'));
  const opened = idsIn(replay([], 'heading', 'open')).difference(withheld);
  const chosen = idsIn(replay([], 'heading', 'close'));
  const closedFiles = replay(
    earlier.attachments.flatMap((file) => (file.public === false ? file.evidence.slice(0, 1) : [])),
    'attachment',
    'close',
  );
  const openedFiles = replay([], 'attachment', 'open');
  const withAccess = (file: Attachment): Attachment => {
    if (touches(file.evidence, closedFiles)) return { ...file, public: false };
    return touches(file.evidence, openedFiles) ? { ...file, public: true } : file;
  };
  const corrected = {
    ...record,
    items: record.items.map((item) => ({
      ...item,
      ...(closed.has(item.id) && { public: false }),
      ...(opened.has(item.id) && { public: true, closedReason: null }),
      attachments: item.attachments.map(withAccess),
    })),
    attachments: record.attachments.map(withAccess),
    closures: correctedClosures(record.closures ?? [], { closed, withheld, opened, chosen }),
  };
  const listed = attachmentsOf(corrected).flatMap(({ evidence }) => evidence);
  const dismissedSuggestions = dismissals.flatMap(({ role, passages }) =>
    role ? passages.map(({ start, end }) => ({ role, start, end })) : [],
  );
  const review: Review = {
    status,
    unanchored,
    openedItems: [...opened],
    closedText: [...withheldText, ...closedFiles.filter((span) => !touches([span], listed))].map(({ start, end }) => ({
      start,
      end,
    })),
    closedNames: [
      ...namesIn(earlier, withheldText, closedFiles).difference(
        namesIn({ titles: corrected.items, attachments: attachmentsOf(corrected) }, withheldText, closedFiles),
      ),
    ],
    ...(dismissedSuggestions.length > 0 && { dismissedSuggestions }),
  };
  return { ...corrected, review };
}

/** The spans for which the last change is `op`. */
export function replayed(
  start: readonly Span[],
  changes: readonly AccessChange[],
  op: AccessChange['op'],
): readonly Span[] {
  let spans = start;
  for (const change of changes) {
    const rest = spans.flatMap((span) => [
      { start: span.start, end: Math.min(span.end, change.start) },
      { start: Math.max(span.start, change.end), end: span.end },
    ]);
    spans = [...rest.filter((span) => span.start < span.end), ...(change.op === op ? [change] : [])];
  }
  return spans;
}

function correctedClosures(
  closures: readonly Closure[],
  { closed, withheld, opened, chosen }: Record<'closed' | 'withheld' | 'opened' | 'chosen', Set<string>>,
): Closure[] {
  const idsOf = ({ items, suspectedItems }: Closure): string[] => [...items, ...suspectedItems];
  const kept = closures
    .filter((closure) => idsOf(closure).length === 0 || idsOf(closure).some((id) => !opened.has(id)))
    .map(
      (closure): Closure => ({
        ...closure,
        scope: closure.scope === 'document' && opened.size > 0 ? 'part' : closure.scope,
        items: closure.items.filter((id) => !opened.has(id)),
        suspectedItems: closure.suspectedItems.filter((id) => !opened.has(id)),
      }),
    );
  const listed = (some: readonly Closure[]): Set<string> => new Set(some.flatMap(idsOf));
  // What a reviewer closed within a closed session is listed too, so that it outlasts the reopening of that session.
  const rest = withheld
    .difference(listed(kept))
    .union(chosen.difference(listed(kept.filter(({ scope }) => scope === 'item'))));
  if (rest.size === 0) return kept;
  return [
    ...kept,
    {
      scope: 'item',
      items: [...rest.intersection(closed)],
      suspectedItems: [...rest.difference(closed)],
      evidence: [],
    },
  ];
}

function namesIn(
  { titles, attachments }: Pick<EarlierAccess, 'titles' | 'attachments'>,
  text: readonly Span[],
  files: readonly Span[],
): Set<string> {
  return new Set([
    ...titles.filter(({ evidence }) => touches(evidence, text)).map(({ title }) => title),
    ...attachments
      .filter(({ evidence }) => touches(evidence, files))
      .flatMap(({ name, reference }) => [name, reference ?? name]),
  ]);
}

function attachmentsOf(record: MinutesRecord): Attachment[] {
  return [...record.items, record].flatMap(({ attachments }) => attachments);
}

function touches(one: readonly Span[], other: readonly Span[]): boolean {
  return one.some((a) => other.some((b) => overlap(a, b) > 0));
}
