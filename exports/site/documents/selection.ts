// Takes from a document's entry what the site shows of it.

import { type DateEvidence, dateEvidenceOf, masksDate } from '#catalogue/links/dates/evidence.ts';
import { passageRows } from '#catalogue/rows/passage-rows.ts';
import { withDate } from '#exports/selection/dates.ts';
import { type Filter, matches } from '#exports/selection/filter.ts';
import { garbledPages, uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import type { PublicDocument } from '#pipeline/public/document.ts';
import { readPublicEntry } from '#pipeline/public/entry.ts';
import type { EntryState } from '#pipeline/public/missing.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { withoutAddress } from '#pipeline/public/source-names.ts';
import { publicMatches } from '#pipeline/public/undecided.ts';
import { sourceOf } from '#pipeline/public/view.ts';
import { type RecordRef, readRecord } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { isPaperKind, shownAs } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { ReportedDocument } from '../options.ts';
import { shortId } from '../paths.ts';
import { keyOf } from '../version.ts';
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

export interface SiteState extends EntryState {
  /** It was approved, but its words have changed. */
  readonly hasLapsed?: boolean;
  /** The items on these pages are left out. */
  readonly uncheckedPages?: readonly number[];
}

export interface Verdict extends ReportedDocument {
  readonly state: SiteState;
  /** Of a document that may be published, even if the filter leaves it out. `record` is its public view. */
  readonly dating?: (DateEvidence & { readonly record: MinutesRecord }) | undefined;
  /** Omitted if it is absent. */
  readonly shown?: {
    readonly version: string;
    readonly reviewed: boolean;
    readonly undecided: readonly string[];
    readonly garbled: readonly number[];
    readonly digest: string;
    readonly content: Content;
  };
}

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
    return {
      id,
      name: `${shortId(id)}.pdf`,
      state: { absence: 'damaged' },
      message: loaded?.message ?? 'It was just deleted.',
    };
  const { record } = loaded;
  const verdict = await judgeRecord(store, record, ref.version, unreviewed, damage);
  const { organization: _, ...others } = filter;
  const isFiled = isOwn?.(id);
  if (isFiled !== false && matches(isFiled ? others : filter, withDate(record, repaired))) return verdict;
  return { id, name: verdict.name, state: { absence: 'filtered' }, dating: verdict.dating };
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
  const { state: own, document, view } = await readPublicEntry(store, record, version, !unreviewed);
  const unchecked = uncheckedPages(sourceOf(view, record));
  const state = {
    ...own,
    hasLapsed: record.review?.clearance === 'lapsed',
    ...(unchecked.length > 0 && { uncheckedPages: unchecked }),
  };
  if (document === null) return { id, name, state, ...(state.absence === 'damaged' && { message: damage }) };
  const shown = shownAs(document.record, store.checked[id]?.filing?.kind);
  const reviewed = record.review?.status === 'reviewed';
  const evidence = dateEvidenceOf(shown, {
    passages: document.text === null ? [] : passageRows(record, document.text, document.outside),
    isReviewed: reviewed,
    storedName: name,
    isDateMasked: masksDate(record, shown, view.fullText()),
  });
  // The address of a volume also leads to its other meetings, which may be withheld.
  const linked = record.file.part && view.answer !== 'already-public' ? withoutAddress(shown) : shown;
  const content = {
    // A file name is not on the page, where a reviewer could mask it.
    record: { ...linked, file: { ...shown.file, name: `${shortId(id)}.pdf` } },
    withheldItems: view.withheld.flatMap(({ type, id }) => (type === 'item' ? [id] : [])),
    withheldAttachments: view.withheld.filter(({ type }) => type === 'attachment').length,
    ...textOutsideItems(record, document),
  };
  return {
    id,
    name,
    state,
    dating: evidence ? { ...evidence, record: shown } : undefined,
    shown: {
      version,
      reviewed,
      undecided: publicMatches(view.withoutWording?.() ?? record),
      garbled: garbledPages(record).filter((page) => !unchecked.includes(page)),
      digest: keyOf(document.digest, view.answer),
      content: {
        ...content,
        name: isPaperKind(content.record.documentKind) ? publicNameOf(document.record.file.name, content) : null,
      },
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
