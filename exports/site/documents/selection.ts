// Decides whether a document is published, and takes its public view.
import { linesOutsideItems, passageRows } from '../../../catalogue/rows/passage-rows.ts';
import { isCleared } from '../../../pipeline/public/clearance.ts';
import { publicTextOutsideItems } from '../../../pipeline/public/outside-items.ts';
import { publicMatches } from '../../../pipeline/public/undecided.ts';
import { type PublicView, readPublicView } from '../../../pipeline/public/view.ts';
import { type RecordRef, readRecord, readText } from '../../../pipeline/records/repository.ts';
import { orCorruption } from '../../../pipeline/store/faults.ts';
import type { Store } from '../../../pipeline/store/store.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { type Filter, matches } from '../../selection/filter.ts';
import type { LeftOutReason, ReportedDocument } from '../options.ts';
import { shortId } from '../paths.ts';

export interface Criteria {
  readonly filter: Filter;
  readonly unreviewed: boolean;
}

/** All that the site may show of a document. */
export interface Content {
  readonly record: MinutesRecord;
  readonly withheldItems: readonly string[];
  readonly withheldAttachments: number;
  /** The paragraphs of a document in which no items were found. */
  readonly text: readonly string[];
  /** For search: the public text before the first item, and the rest of that outside the items. */
  readonly header: readonly string[];
  readonly appendices: readonly string[];
}

export type Verdict = ReportedDocument &
  (
    | { readonly reason: LeftOutReason | 'unchecked' }
    | {
        readonly version: string;
        readonly cleared: boolean;
        readonly reviewed: boolean;
        readonly undecided: readonly string[];
        readonly content: Content;
      }
  );

export async function judge(store: Store, ref: RecordRef, { filter, unreviewed }: Criteria): Promise<Verdict> {
  const { id, version } = ref;
  const loaded = await orCorruption(readRecord(store, ref));
  if (loaded === null || loaded instanceof Error)
    return { id, name: `${shortId(id)}.pdf`, reason: 'damaged', message: loaded?.message ?? 'It was just deleted.' };
  const { record } = loaded;
  const named = { id, name: record.file.name };
  if (!matches(filter, record)) return { ...named, reason: 'filtered' };
  const view = await readPublicView(store, record, version);
  const { uncheckedPages, outdated } = view.withheld[0] ?? {};
  if (outdated) return { ...named, reason: 'outdated' };
  if (view.record === null && uncheckedPages) return { ...named, reason: 'unchecked' };
  if (view.record === null)
    return { ...named, reason: view.withheld[0]?.reason === 'mask-unanchored' ? 'mask-unanchored' : 'closed-document' };
  const cleared = isCleared(record);
  if (!cleared && !unreviewed) return { ...named, reason: 'not-cleared' };
  const content = {
    record: withoutUncheckedText(view.record, record),
    withheldItems: view.withheld.flatMap(({ type, id }) => (type === 'item' ? [id] : [])),
    withheldAttachments: view.withheld.filter(({ type }) => type === 'attachment').length,
    ...(await textOutsideItems(store, record, version, view)),
  };
  return {
    ...named,
    version,
    cleared,
    reviewed: record.review?.status === 'reviewed',
    undecided: publicMatches(record),
    content,
  };
}

/** File names and link targets are not on the page, where a reviewer could mask them. */
function withoutUncheckedText(view: MinutesRecord, { review }: MinutesRecord): MinutesRecord {
  const record = { ...view, file: { ...view.file, name: `${shortId(view.id)}.pdf` } };
  if (!review?.masks?.length) return record;
  for (const { attachments } of [record, ...record.items]) for (const attachment of attachments) attachment.url = null;
  delete record.supplied?.sourceUrl;
  return record;
}

async function textOutsideItems(
  store: Store,
  record: MinutesRecord,
  version: string,
  view: PublicView,
): Promise<Pick<Content, 'text' | 'header' | 'appendices'>> {
  const none = { text: [], header: [], appendices: [] };
  const bytes = await orCorruption(readText(store, record, version));
  if (bytes instanceof Error) return none;
  const text = Buffer.from(bytes).toString();
  const lines = linesOutsideItems(record, text);
  const masked = publicTextOutsideItems(record, view, text, lines);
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
