// Finds the latest meeting and the bodies of each source, and the sources that have fallen silent.
import * as z from 'zod';
import { sourceFilters } from '#operations/runs/options.ts';
import { sourcesInOrder } from '#operations/updates/hosts.ts';
import { readPlaces } from '#operations/updates/places.ts';
import { isSilent } from '#operations/updates/silence.ts';
import { filesOfSources, isFrom } from '#operations/updates/sources.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Place, SourceMeeting } from '#schemas/updates.ts';
import { earlierDownloads, keyOf } from '#sources/earlier-downloads.ts';
import { isWanted } from '#sources/filters.ts';
import { defineTask } from '../task.ts';

const daysOfFiles = `SELECT d.file_id AS file, h.date FROM held_meetings h JOIN meetings m ON m.meeting_key = h.id
  JOIN documents d ON d.id = m.id WHERE h.date <= date('now', '+1 day')`;

export const sourceMeetings = defineTask({
  input: z.strictObject({}),
  async run({ store, catalogue }): Promise<{ meetings: SourceMeeting[] }> {
    const sources = sourcesInOrder((await readPlaces(store)).places);
    if (sources.length === 0) return { meetings: [] };
    const filesOf = await filesBySource(store, sources);
    const rows = Map.groupBy(await catalogue.read(false, (db) => db.prepare(daysOfFiles).all()), ({ file }) => file);
    const meetings = sources.map((source) => {
      const files = filesOf(source);
      const own = files.flatMap(({ id }) => rows.get(id) ?? []);
      const days = [...new Set(own.map(({ date }) => String(date)))].sort();
      const filters = sourceFilters.strip().safeParse(source.options).data ?? {};
      const bodies = [...new Set(files.flatMap(({ body }) => body || []))]
        .filter((body) => isWanted({ address: '', name: '', body }, filters))
        .sort(new Intl.Collator('en').compare);
      return {
        id: source.id,
        latestMeeting: days.at(-1) ?? null,
        isSilent: isSilent(source, days, Date.now()),
        bodies,
      };
    });
    return { meetings };
  },
});

/** The folder of an agenda system's file is its body. */
type SourceFile = { readonly id: string; readonly body?: string | undefined };

async function filesBySource(store: Store, sources: readonly Place[]): Promise<(source: Place) => SourceFile[]> {
  const { sites, others } = Object.groupBy(sources, ({ kind }) => (kind === 'address' ? 'sites' : 'others'));
  const downloads = sites ? [...(await earlierDownloads(store)).values()] : [];
  const taken = others ? await filesOfSources(store, others) : [];
  return (source) => {
    const start = keyOf(source.place);
    if (source.kind !== 'address') return taken.filter(({ path }) => isFrom(source, path));
    return downloads
      .filter(({ starts }) => starts.has(start))
      .flatMap(({ files, listed }) =>
        files.map(({ id, relative }) => ({ id, body: listed && /^([^/]{1,120})\//.exec(relative)?.[1] })),
      );
  };
}
