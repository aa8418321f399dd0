// Decides whether a document is published, and takes its public view.

import { type DateEvidence, dateEvidenceOf, masksDate } from '#catalogue/links/dates/evidence.ts';
import { passageRows } from '#catalogue/rows/passage-rows.ts';
import { withDate } from '#exports/selection/dates.ts';
import { type Filter, matches } from '#exports/selection/filter.ts';
import { garbledPages, uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { type PublicDocument, publicDocumentOf } from '#pipeline/public/document.ts';
import type { Omission } from '#pipeline/public/left-out.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { withoutAddress } from '#pipeline/public/source-names.ts';
import { publicMatches } from '#pipeline/public/undecided.ts';
import { readPublicView, sourceOf } from '#pipeline/public/view.ts';
import { type RecordRef, readRecord } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { isPaperKind, shownAs } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { LeftOutReason, ReportedDocument } from '../options.ts';
import { shortId } from '../paths.ts';
import { publicNameOf } from './paper-titles.ts';

/** Undefined for a document that is filed under no named organization. */
export type Membership = (id: string) => boolean | undefined;

export interface Criteria {
  readonly filter: Filter;
  readonly unreviewed: boolean;
  /** Whether a document is of the filter's organization. Where it cannot tell, the name that the document prints decides. */
  readonly isOwn?: Membership | null | undefined;
}

/** All that the site may show of a document. */
export interface Content {
  readonly record: MinutesRecord;
  /** Of a paper: the public words of its file name. */
  readonly name: string | null;
  readonly withheldItems: readonly string[];
  readonly withheldAttachments: number;
  /** The paragraphs of a document in which no items were found. */
  readonly text: readonly string[];
  /** For search: the public text before the first item, and the rest of that outside the items. */
  readonly header: readonly string[];
  readonly appendices: readonly string[];
}

interface Judged extends ReportedDocument {
  readonly omission?: Omission | undefined;
  /** Of a document that may be published, even if the filter leaves it out. `record` is its public view. */
  readonly dating?: (DateEvidence & { readonly record: MinutesRecord }) | undefined;
}

export type Verdict = Judged &
  (
    | { readonly reason: LeftOutReason | 'unchecked' | 'needs-approval' | 'taken-down' | 'unanswered' | 'unordered' }
    | {
        readonly version: string;
        readonly cleared: boolean;
        readonly reviewed: boolean;
        readonly undecided: readonly string[];
        readonly garbled: readonly number[];
        readonly digest: string;
        readonly content: Content;
      }
  );

/** `repaired` replaces the printed date. `damage` describes what is wrong with its history, if that is known. */
export async function judge(
  store: ProtectedStore,
  ref: RecordRef,
  { filter, unreviewed, isOwn }: Criteria,
  repaired: string | undefined,
  damage = 'Its history is damaged, or so is a document that may be another version of it.',
): Promise<Verdict> {
  const { id } = ref;
  const loaded = await orCorruption(readRecord(store, ref));
  if (loaded === null || loaded instanceof Error)
    return { id, name: `${shortId(id)}.pdf`, reason: 'damaged', message: loaded?.message ?? 'It was just deleted.' };
  const { record } = loaded;
  const verdict = await judgeRecord(store, record, ref.version, unreviewed, damage);
  const { organization: _, ...others } = filter;
  const isFiled = isOwn?.(id);
  if (isFiled !== false && matches(isFiled ? others : filter, withDate(record, repaired))) return verdict;
  return { id, name: verdict.name, reason: 'filtered', dating: verdict.dating };
}

async function judgeRecord(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  unreviewed: boolean,
  damage: string,
): Promise<Verdict> {
  const {
    id,
    file: { name },
  } = record;
  const view = await readPublicView(store, record, version, { clearance: unreviewed ? 'assumed' : 'required' });
  if (view.isSuperseded) return { id, name, reason: store.checked[id]?.isUnordered ? 'unordered' : 'superseded' };
  const unchecked = uncheckedPages(sourceOf(view, record));
  const omission = view.omission && {
    ...view.omission,
    ...(record.review?.clearance === 'lapsed' && { hasLapsed: true as const }),
    ...(unchecked.length > 0 && { uncheckedPages: unchecked }),
  };
  const named = { id, name, omission };
  if (view.omission?.awaitsApproval && store.checked[id]?.isTakenDown) return { ...named, reason: 'taken-down' };
  if (view.omission?.awaitsApproval)
    return { ...named, reason: view.omission.answer ? 'needs-approval' : 'unanswered' };
  if (view.withheld[0]?.damaged) return { ...named, reason: 'damaged', message: damage };
  if (view.outdated) return { ...named, reason: 'outdated' };
  if (view.uncleared && !unreviewed) return { ...named, reason: 'not-cleared' };
  const document = publicDocumentOf(record, view, view.fullText());
  if (document === null && view.withheld[0]?.uncheckedPages) return { ...named, reason: 'unchecked' };
  if (document === null)
    return { ...named, reason: view.withheld[0]?.reason === 'mask-unanchored' ? 'mask-unanchored' : 'closed-document' };
  const shown = shownAs(document.record, store.checked[id]?.filing?.kind);
  const reviewed = record.review?.status === 'reviewed';
  const evidence = dateEvidenceOf(shown, {
    passages: document.text === null ? [] : passageRows(record, document.text, document.outside),
    isReviewed: reviewed,
    storedName: name,
    isDateMasked: masksDate(record, shown, view.fullText()),
  });
  // The address of a volume also leads to its other meetings, which may be withheld.
  const own = record.file.part && view.answer !== 'already-public' ? withoutAddress(shown) : shown;
  const content = {
    // A file name is not on the page, where a reviewer could mask it.
    record: { ...own, file: { ...shown.file, name: `${shortId(id)}.pdf` } },
    withheldItems: view.withheld.flatMap(({ type, id }) => (type === 'item' ? [id] : [])),
    withheldAttachments: view.withheld.filter(({ type }) => type === 'attachment').length,
    ...textOutsideItems(record, document),
  };
  return {
    ...named,
    version,
    cleared: !view.uncleared,
    reviewed,
    dating: evidence ? { ...evidence, record: shown } : undefined,
    undecided: publicMatches(view.withoutWording?.() ?? record),
    garbled: garbledPages(record).filter((page) => !unchecked.includes(page)),
    digest: document.digest,
    content: {
      ...content,
      name: isPaperKind(content.record.documentKind) ? publicNameOf(document.record.file.name, content) : null,
    },
  };
}

function textOutsideItems(
  record: MinutesRecord,
  { text: masked, outside: lines }: PublicDocument,
): Pick<Content, 'text' | 'header' | 'appendices'> {
  const none = { text: [], header: [], appendices: [] };
  if (masked === null) return none;
  if (record.items.length === 0) return { ...none, text: lines.map(({ start, end }) => masked.slice(start, end)) };
  const firstItem = Math.min(...record.items.map(({ evidence }) => evidence[0]?.start ?? 0));
  const passages = (isHeader: boolean): string[] =>
    passageRows(
      record,
      masked,
      lines.filter(({ start }) => start < firstItem === isHeader),
    ).map((row) => row.text);
  return { text: [], header: passages(true), appendices: passages(false) };
}
