// Gives a paper or an extract in a search feed the date, body and items of the meetings that it is linked to.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../../catalogue/check-up/rows.ts';
import { readMeetingParts } from '../../catalogue/links/extract-files.ts';
import { readSnapshot } from '../../catalogue/live/snapshot.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { MeetingPart, PaperLink, ProtectedStore } from '../../pipeline/public/protected-store.ts';
import { readCurrentView } from '../../pipeline/public/view.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { documentState, readRecord } from '../../pipeline/store/records/repository.ts';
import { orCorruption } from '../../pipeline/system-errors.ts';
import { isPaperKind } from '../../schemas/papers.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { type PaperMeeting, searchId } from './item-document.ts';

interface Audience {
  readonly store: Store;
  readonly publicStore: ProtectedStore | undefined;
  readonly onlyCleared: boolean;
  /** Updates the full catalogue, and gives its file. A public feed has the links from the privacy check instead. */
  catalogue(): Promise<string>;
}

export interface PaperMeetings {
  /** Takes a record under its settled kind. Undefined for whole minutes, and if the audience may see none of its meetings. */
  of(record: MinutesRecord): Promise<PaperMeeting | undefined>;
  /** The further papers and extracts that must be sent again when these documents have changed, with their records' versions. */
  linkedTo(documents: ReadonlySet<string>): Promise<{ readonly document: string; readonly version: string }[]>;
}

type Link = Pick<PaperLink, 'meeting' | 'item'>;

interface Links {
  readonly papers: ReadonlyMap<string, readonly Link[]>;
  /** For each extract, the item that it repeats, and the files of its meeting in their order. */
  readonly extracts: ReadonlyMap<string, { readonly repeats: string | null; readonly files: readonly string[] }>;
}

interface Minutes extends Pick<PaperMeeting, 'date' | 'body' | 'organization'> {
  readonly id: string;
  readonly items: ReadonlySet<string>;
}

export function paperMeetings(audience: Audience): PaperMeetings {
  let loading: Promise<Links> | undefined;
  const allLinks = (): Promise<Links> => {
    loading ??= readLinks(audience);
    return loading;
  };
  const known = new Map<string, Promise<Minutes | null>>();
  const minutesOf = (id: string): Promise<Minutes | null> => {
    const minutes = known.get(id) ?? readMinutes(audience, id);
    known.set(id, minutes);
    return minutes;
  };
  /** Without the item that an extract repeats, its meeting is known by the first file that the audience may see. */
  const linksOfExtract = async (id: string): Promise<Link[]> => {
    const { repeats = null, files = [] } = (await allLinks()).extracts.get(id) ?? {};
    for (const meeting of files) {
      const minutes = await minutesOf(meeting);
      if (minutes === null) continue;
      const isShown = repeats?.startsWith(meeting) && minutes.items.has(repeats.slice(meeting.length + 1));
      return [{ meeting, item: isShown ? repeats : null }];
    }
    return [];
  };
  return {
    async of({ id, documentKind, items, meeting: printed }) {
      const isPaper = isPaperKind(documentKind);
      if (!isPaper && items.filter(({ level }) => level === 1).length !== 1) return undefined;
      const visible: { minutes: Minutes; item: string | null }[] = [];
      for (const link of isPaper ? ((await allLinks()).papers.get(id) ?? []) : await linksOfExtract(id)) {
        const minutes = await minutesOf(link.meeting);
        const item = link.item?.slice(link.meeting.length + 1) ?? null;
        if (minutes && (item === null || minutes.items.has(item))) visible.push({ minutes, item });
      }
      const all = [...new Set(visible.map(({ minutes }) => minutes))].sort(byDate);
      const main = all.find(({ date }) => date !== null && date === printed.date) ?? all[0];
      if (main === undefined) return undefined;
      return {
        date: main.date ?? printed.date,
        body: main.body ?? printed.body,
        organization: main.organization ?? printed.organization,
        meetings: all.map((minutes) => minutes.id),
        meetingItems: [
          ...new Set(visible.flatMap(({ minutes, item }) => (item ? searchId(minutes.id, item) : []))),
        ].sort(),
      };
    },
    async linkedTo(documents) {
      if (documents.size === 0) return [];
      const links = await allLinks();
      const linked = [
        ...links.papers.entries().filter(([, own]) => own.some(({ meeting }) => documents.has(meeting))),
        ...links.extracts.entries().filter(([, { files }]) => files.some((file) => documents.has(file))),
      ];
      const papers = [];
      for (const document of new Set(linked.map(([id]) => id)).difference(documents)) {
        const { record } = await documentState(audience.store, document);
        if (record) papers.push({ document, version: record.version });
      }
      return papers;
    },
  };
}

/** Undated minutes come last. */
const byDate = (one: Minutes, other: Minutes): number =>
  `${one.date ?? '~'}${one.id}` < `${other.date ?? '~'}${other.id}` ? -1 : 1;

async function readLinks({ publicStore, catalogue }: Audience): Promise<Links> {
  if (publicStore) {
    const checked = Object.entries(publicStore.checked);
    return {
      papers: new Map(checked.map(([id, { links = [] }]) => [id, links])),
      extracts: extractsAmong(new Map(checked.flatMap(([id, { part }]) => (part ? [[id, part]] : [])))),
    };
  }
  const sql = 'SELECT paper, meeting, item FROM paper_links ORDER BY id';
  const read = (db: DatabaseSync): Links => ({
    papers: Map.groupBy(rowsOf<PaperLink & { paper: string }>(db, sql), ({ paper }) => paper),
    extracts: extractsAmong(readMeetingParts(db)),
  });
  const found = await readSnapshot(await catalogue(), false, read);
  if (found === null) throw new MinutebookError('conflict', 'Another program replaced the catalogue. Try again.');
  return found.result;
}

function extractsAmong(parts: ReadonlyMap<string, MeetingPart>): Links['extracts'] {
  const rankOf = (id: string): number => parts.get(id)?.part ?? Number.MAX_SAFE_INTEGER;
  const ordered = [...parts.keys()].sort().sort((one, other) => rankOf(one) - rankOf(other));
  const meetings = Map.groupBy(ordered, (id) => parts.get(id)?.key);
  return new Map(
    [...parts].flatMap(([id, { key, isExtract, repeats }]) =>
      isExtract ? [[id, { repeats, files: meetings.get(key) ?? [] }]] : [],
    ),
  );
}

/** As the same feed shows them. Null if it does not. */
async function readMinutes({ store, publicStore, onlyCleared }: Audience, id: string): Promise<Minutes | null> {
  const read = async (): Promise<{ readonly record: MinutesRecord | null } | null> =>
    publicStore
      ? readCurrentView(publicStore, id, { clearance: onlyCleared ? 'required' : undefined })
      : readRecord(store, (await documentState(store, id)).record);
  const found = await orCorruption(read());
  if (found instanceof Error || !found?.record) return null;
  const { date, body, organization } = found.record.meeting;
  return { id, date, body, organization, items: new Set(found.record.items.map((item) => item.id)) };
}
