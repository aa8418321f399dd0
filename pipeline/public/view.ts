// The public view of a record, shared by exports, search and the HTTP API. See docs/publishing.md#the-public-view.
// After a change, raise `publicRules` in catalogue/version.ts so that public catalogues are rebuilt.

import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { asPublished } from '#extractors/privacy/closures/published.ts';
import { asAnswered, pagesOf, uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { isCleared } from './clearance.ts';
import { needsReextraction } from './earlier/outdated.ts';
import { allowedFields } from './fields.ts';
import { historyFault } from './history.ts';
import { hasOwnMasks } from './markers.ts';
import { withMasks } from './masked-facts.ts';
import type { Absence } from './missing.ts';
import { openParts } from './open-parts.ts';
import { type CheckedDocument, type Hold, holdOn, type ProtectedStore } from './protected-store.ts';
import { restrictionsOf } from './restrictions.ts';
import { harmlessTest, maskedInFile, withoutAddress, withSourceNames } from './source-names.ts';
import { awaitsApproval, standingOf } from './standing.ts';
import { publicMatches } from './undecided.ts';
import { withoutUnreviewedBallots } from './unreviewed-ballots.ts';
import { reasonToWithhold, type Withheld } from './withheld.ts';
import { withoutWording } from './wording.ts';

export interface PublicView {
  /** A valid record whose items keep their ids. Null if the whole document is withheld. */
  readonly record: MinutesRecord | null;
  readonly withheld: readonly Withheld[];
  /** If the file is already public: the full record with only what people have hidden. Like `fullText`, it is not public. */
  readonly withoutWording?: () => MinutesRecord;
  readonly answer?: PublicationAnswer | undefined;
  /** A mask has taken its file's name, or a web address. */
  readonly hidesNames?: boolean | undefined;
}

/** The full record that a view was made from. It is not public. */
export const sourceOf = (
  { withoutWording, answer }: Omit<PublicView, 'record'>,
  stored: MinutesRecord,
): MinutesRecord => withoutWording?.() ?? asAnswered(stored, answer);

export interface StoredView extends PublicView {
  /**
   * The canonical text, or null if it is damaged or the record is outdated. It is not public, so it is no field that
   * could be serialised with the view.
   */
  fullText(): string | null;
  /** The document is withheld until it is extracted again. */
  readonly outdated: boolean;
  /** Why there is no record, unless `withheld` tells. */
  readonly absence?: Absence;
  /** The document has public parts, but is not cleared for publication. */
  readonly uncleared: boolean;
  /** Its public parts have words that may be a masked name. */
  readonly hasUndecidedMatches?: true;
}

interface ViewOptions {
  /** Only a document that is cleared for publication has a view. */
  readonly onlyCleared?: boolean | undefined;
  /** For the person who is to approve it: a document that waits for that has its view already. Never for the public. */
  readonly isPreview?: boolean | undefined;
  /** With `isPreview`: so has a version that another has replaced. */
  readonly isCompared?: boolean | undefined;
  /** The canonical text, if the caller has it already. */
  readonly text?: string;
}

/** What the public gets of a stored record. Use it for every public output. */
export function readPublicView(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  options: ViewOptions = {},
): Promise<StoredView> {
  const hold = holdOn(store, record.id, version, options.isPreview);
  const known = store.checked[record.id];
  if (hold === 'superseded' && options.isPreview && options.isCompared && known?.version === version)
    return readView(store, record, version, options, null, { answer: known.answer });
  return readView(store, record, version, options, hold, known ?? {});
}

/** The same for the current record of a document. Null if it has none. */
export async function readCurrentView(
  store: ProtectedStore,
  id: string,
  options?: ViewOptions,
): Promise<StoredView | null> {
  const { record: ref } = await documentState(store, id);
  const hold = ref && holdOn(store, id, ref.version, options?.isPreview);
  if (hold) return heldView(id, hold);
  const loaded = await readRecord(store, ref);
  return ref && loaded && readPublicView(store, loaded.record, ref.version, options);
}

const absentView = (absence: Absence, withheld: readonly Withheld[] = []): StoredView => ({
  record: null,
  absence,
  withheld,
  fullText: () => null,
  outdated: absence === 'outdated',
  uncleared: false,
});

function heldView(id: string, hold: Hold): StoredView {
  const part: Withheld = { document: id, type: 'document', id, page: null, reason: 'possibly-closed', [hold]: true };
  return absentView(hold, hold === 'superseded' ? [] : [part]);
}

export type WithheldParts = Omit<StoredView, 'record'>;

/** Tells the archivist what a record withholds as it is stored. It gives no view that could be published. */
export async function readWithheldParts(store: Store, record: MinutesRecord, version: string): Promise<WithheldParts> {
  const answer = await readAnswer(store, record.file.sha256);
  const { record: _, ...parts } = await readView(store, record, version, { isPreview: true }, null, { answer });
  return parts;
}

async function readView(
  store: Store,
  record: MinutesRecord,
  version: string,
  { onlyCleared = false, isPreview, text: given }: ViewOptions,
  hold: Hold | null,
  document: Partial<CheckedDocument>,
): Promise<StoredView> {
  const fault =
    (await historyFault(store, record, version)) ?? hold ?? ((await needsReextraction(store, record)) && 'outdated');
  if (fault) return heldView(record.id, fault);
  const { answer } = document;
  const standing = standingOf(document, { isApproved: isCleared(record) });
  if (awaitsApproval(standing) && !isPreview)
    return { ...absentView(standing.reason as Absence), uncleared: onlyCleared && answer !== undefined };
  const isAlreadyPublic = answer === 'already-public';
  const source = isAlreadyPublic ? await withoutWording(store, record) : asAnswered(record, answer);
  const bytes = given === undefined && (await orCorruption(readText(store, record, version)));
  const text = given ?? (bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : null);
  const isShared = !!record.file.part && inputsOfVersion(version) !== null;
  const quotes = isShared ? await maskedInFile(store, record.file.sha256, isAlreadyPublic) : [];
  const { record: open, withheld, hidesNames } = publicView(source, text, { quotes, shared: document.sharedParts });
  const shown = open && isAlreadyPublic ? withClosedMarks(open, record) : open;
  const view = {
    record: shown,
    withheld,
    hidesNames,
    answer,
    fullText: () => text,
    outdated: false,
    uncleared: shown !== null && standing.state !== 'public',
    ...(publicMatches(source).length > 0 && { hasUndecidedMatches: true as const }),
    ...(isAlreadyPublic && { withoutWording: () => source }),
  };
  return onlyCleared && view.uncleared ? { ...view, record: null, withheld: [], absence: 'not-cleared' } : view;
}

/** An item that is shown although the minutes call it closed still says so. */
function withClosedMarks(shown: MinutesRecord, stored: MinutesRecord): MinutesRecord {
  const closed = new Set(asPublished(stored).items.flatMap((item) => (item.public === false ? item.id : [])));
  return { ...shown, items: shown.items.map((item) => (closed.has(item.id) ? { ...item, public: false } : item)) };
}

/** True if `publicView` withholds the whole document. It is much quicker than taking that view. */
export function isWithheld(record: MinutesRecord): boolean {
  return reasonToWithhold(record, closuresOf(record, null)) !== null;
}

interface OfFile {
  /** Those of the masks in all meetings of a volume. */
  readonly quotes?: readonly string[];
  readonly shared?: readonly string[] | undefined;
}

/** The part of `readPublicView` that needs no store. A record with masks is withheld without its canonical `text`. */
export function publicView(record: MinutesRecord, text: string | null = null, ofFile: OfFile = {}): PublicView {
  const document = record.id;
  const { documentReason: reason, itemReasons, isClosed, mask, hasClosed, maskedText } = restrictionsOf(record, text);
  const unchecked = uncheckedPages(record);
  if (reason !== null) {
    const pages = because(reason === 'possibly-closed' ? unchecked : []);
    return { record: null, withheld: [{ document, type: 'document', id: document, page: null, reason, ...pages }] };
  }
  const open = openParts(withoutUnreviewedBallots(record), new Set(itemReasons.keys()), isClosed);
  const withheldIds = idsIn(record).difference(idsIn(open));
  const attachments = (list: readonly Attachment[]): Withheld[] =>
    list
      .filter(({ id }) => withheldIds.has(id))
      .map(({ id, evidence }) => ({
        document,
        type: 'attachment',
        id,
        page: evidence[0]?.page ?? null,
        reason: 'closed-attachment',
        ...because(unchecked.filter((page) => page === evidence[0]?.page)),
      }));
  const items = record.items.flatMap((item): Withheld[] => {
    const reason = itemReasons.get(item.id);
    return reason
      ? [{ document, type: 'item', id: item.id, page: item.pageStart, reason, ...because(pagesOf(item, unchecked)) }]
      : attachments(item.attachments);
  });
  const hasMasks = record.review?.masks !== undefined;
  const masked = hasMasks ? withMasks(open, text ?? '', mask) : open;
  const hidesAny = itemReasons.size > 0 || withheldIds.size > 0;
  const shown = allowedFields(hidesAny ? withoutAddress(masked) : masked, 'record', { mask, withheldIds });
  const withheld = [...items, ...attachments(record.attachments)];
  // An extract is named after its item, often in other words.
  if (record.items.length > 0 && open.items.length === 0) return { record: withSourceNames(shown), withheld };
  const { quotes = [], shared = [] } = ofFile;
  if (!hasMasks && !hasOwnMasks(record) && quotes.length === 0) return { record: shown, withheld };
  const { masks = [], maskedQuotes = [] } = record.review ?? {};
  const isHarmless = harmlessTest(shown, {
    masked: [...quotes, ...maskedQuotes, ...masks.map((span) => sliceOf(text ?? '', span))],
    text: hasClosed ? '' : maskedText(),
    shared,
    origin: URL.parse(record.supplied?.sourceUrl ?? '')?.origin,
    isDateMasked: shown.meeting.date !== record.meeting.date,
  });
  let hidesNames = false;
  const named = withSourceNames(shown, (name) => {
    const isKept = isHarmless(name);
    hidesNames ||= !isKept;
    return isKept;
  });
  return { record: named, withheld, hidesNames };
}

function because(pages: readonly number[]): Pick<Withheld, 'uncheckedPages'> {
  return pages.length > 0 ? { uncheckedPages: pages } : {};
}

function idsIn({ items, attendance, attachments }: MinutesRecord): Set<string> {
  const parts = items.flatMap((item) => [item, ...item.votes, ...item.attachments]);
  return new Set([...parts, ...attendance, ...attachments].map(({ id }) => id));
}
