// Takes the closures that come from wording out of a record whose file is already public. What a person hid stays.
// The result serves only to make the public view; the stored record still says what the minutes print.
import { hash } from 'node:crypto';
import { overlap } from '#extractors/annotations/spans.ts';
import { locate } from '#extractors/annotators/corrections/locate.ts';
import { correctionLog, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { replayed } from '#extractors/privacy/closures/corrected.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { wordingCorrections } from '#pipeline/stages/edits/correction-origins.ts';
import { textOfItem } from '#pipeline/stages/edits/targets.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';

/** What people have closed, and not opened again. */
interface Closed {
  readonly items: readonly string[];
  readonly text: readonly Span[];
  readonly attachments: readonly Span[];
}

const nothingClosed: Closed = { items: [], text: [], attachments: [] };

/** If the history or the text cannot be read, so that the two kinds cannot be told apart, the record is returned as it is. */
export async function withoutWording(store: Store, record: MinutesRecord): Promise<MinutesRecord> {
  if (record.review === undefined) return withOnly(record, nothingClosed, new Set());
  try {
    const inputs = await readInputs(store, record.file.sha256);
    const byWording = wordingCorrections(inputs);
    const isPersonal = ({ number, undone }: LoggedCorrection): boolean => !undone && !byWording.has(number);
    const closes = correctionLog(inputs).some((each) => isPersonal(each) && each.changes.some(isClosing));
    const closed = closes ? await closedBy(store, record, isPersonal) : nothingClosed;
    return closed ? withOnly(record, closed, byWording) : record;
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return record;
    throw error;
  }
}

const isClosing = ({ op }: { readonly op: string }): boolean => op === 'close';

const touches = (one: readonly Span[], other: readonly Span[]): boolean =>
  one.some((a) => other.some((b) => overlap(a, b) > 0));

/** Null if the pages are now read differently. A review only repeats the closures that it found, so it does not count. */
async function closedBy(
  store: Store,
  record: MinutesRecord,
  isPersonal: (correction: LoggedCorrection) => boolean,
): Promise<Closed | null> {
  // This loads every stage, and is needed only where a person has closed something.
  const { readMeeting } = await import('./meeting-pages.ts');
  const { pages, range, inputs } = await readMeeting(store, record.id);
  const layout = layOut(pages);
  if (hash('sha256', layout.text) !== record.extraction.textSha256) return null;
  const corrections = correctionLog(inputs)
    .filter(isPersonal)
    .map((each) => ({ ...each, changes: each.changes.filter(({ op }) => ['close', 'open', 'line'].includes(op)) }));
  const { access } = locate(layout, corrections, range);
  const spansOf = (role: string): Span[] => {
    const changes = access.filter((change) => change.role === role);
    return replayed([], changes, 'close').filter((span) => /[\p{L}\p{N}]/u.test(sliceOf(layout.text, span)));
  };
  const text = spansOf('heading');
  const withheld = withheldItems(record, record.closures ?? []);
  const items = record.items.filter(
    (item) => withheld.has(item.id) && touches([textOfItem({ record, layout }, item)], text),
  );
  return { items: items.map(({ id }) => id), text, attachments: spansOf('attachment') };
}

/** `byWording` are the numbers of the corrections that no longer count. */
function withOnly(record: MinutesRecord, closed: Closed, byWording: ReadonlySet<number>): MinutesRecord {
  const opened = (printed: boolean | null): true | null => printed || null;
  const withAccess = (file: Attachment): Attachment =>
    touches(file.evidence, closed.attachments) ? file : { ...file, public: opened(file.public) };
  const listed = [record, ...record.items].flatMap(({ attachments }) => attachments.flatMap((file) => file.evidence));
  const closedText = [...closed.text, ...closed.attachments.filter((span) => !touches([span], listed))];
  const { review } = record;
  return {
    ...record,
    items: record.items.map((item) => ({
      ...item,
      ...(closed.items.includes(item.id) ? { public: false } : { public: opened(item.public), closedReason: null }),
      attachments: item.attachments.map(withAccess),
    })),
    attachments: record.attachments.map(withAccess),
    closures:
      closed.items.length > 0 ? [{ scope: 'item', items: [...closed.items], suspectedItems: [], evidence: [] }] : [],
    ...(review && {
      review: {
        ...review,
        closedText: closedText.map(({ start, end }) => ({ start, end })),
        closedNames: closed.text.length + closed.attachments.length > 0 ? review.closedNames : [],
        lostMasks: review.lostMasks?.filter((number) => !byWording.has(number)),
      },
    }),
  };
}
