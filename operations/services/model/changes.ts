// Tells what a run of the model has changed, by comparing the records of each file before and after it.
import { crc32 } from 'node:zlib';
import { recordFacts } from '#extractors/assemble/record-facts.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { isWithheld } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, meetingsOf, readRecord } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { factGroup, type RunChanges } from './schemas.ts';

const maxListed = 20;

/** It is kept for every meeting of a run, so it holds checksums instead of the facts. */
interface Snapshot {
  readonly name: string;
  readonly date: string | null;
  readonly facts: ReadonlyMap<string, readonly number[]>;
  /** Each with the offsets of its heading and of the next one. A null title stands for the whole document. */
  readonly withheld: readonly { readonly title: string | null; readonly start: number; readonly end: number }[];
}

export interface ChangeWatcher {
  /** Notes the records of a file before its first rebuild. */
  readonly rebuilder: Rebuilder;
  changes(): Promise<RunChanges>;
}

export function watchChanges(store: Store, rebuilder: Rebuilder): ChangeWatcher {
  const files = new Map<string, Promise<Map<string, Snapshot>>>();
  const rebuild: Rebuilder['rebuild'] = async (id, override) => {
    const { fileId } = await documentState(store, id);
    if (!files.has(fileId)) files.set(fileId, snapshotsOf(store, fileId));
    await files.get(fileId);
    return rebuilder.rebuild(id, override);
  };
  const changes = async (): Promise<RunChanges> => {
    const total: RunChanges = { meetings: 0, facts: {}, withheld: [], withheldCount: 0 };
    for (const [fileId, earlier] of files) {
      const before = await earlier;
      for (const [id, after] of await snapshotsOf(store, fileId)) addChanges(total, id, before.get(id), after);
    }
    return total;
  };
  return { rebuilder: { ...rebuilder, rebuild }, changes };
}

function addChanges(total: RunChanges, id: string, before: Snapshot | undefined, after: Snapshot): void {
  let hasChanged = false;
  for (const group of factGroup.options) {
    const [old, current] = [before?.facts.get(group) ?? [], after.facts.get(group) ?? []];
    const [added, removed] = [countMissing(current, old), countMissing(old, current)];
    if (added + removed === 0) continue;
    const sum = total.facts[group] ?? { added: 0, removed: 0 };
    total.facts[group] = { added: sum.added + added, removed: sum.removed + removed };
    hasChanged = true;
  }
  if (hasChanged) total.meetings += 1;
  for (const { title, start } of after.withheld) {
    if (before?.withheld.some((old) => old.title === title || (old.start <= start && start < old.end))) continue;
    if (total.withheldCount++ < maxListed) total.withheld.push({ id, name: after.name, date: after.date, item: title });
  }
}

/** How many of the values have no partner among the others. Many decisions have the same words. */
function countMissing(values: readonly number[], others: readonly number[]): number {
  const unmatched = Map.groupBy(others, (value) => value);
  return values.filter((value) => unmatched.get(value)?.pop() === undefined).length;
}

async function snapshotsOf(store: Store, fileId: string): Promise<Map<string, Snapshot>> {
  const file = await documentState(store, fileId);
  const snapshots = new Map<string, Snapshot>();
  for (const { id, record } of file.record ? await meetingsOf(store, file, baseVersion(file.record.version)) : []) {
    const loaded = await orCorruption(readRecord(store, record));
    if (loaded && !(loaded instanceof Error)) snapshots.set(id, snapshotOf(loaded.record));
  }
  return snapshots;
}

function snapshotOf(record: MinutesRecord): Snapshot {
  const { items, file, meeting, closures = [] } = record;
  const stated = recordFacts(record).filter(({ values }) => Object.keys(values).length > 0);
  const groups = Map.groupBy(stated, ({ role }) => factGroup.catch('meeting').parse(role));
  const closed = withheldItems(record, closures);
  const startOf = (index: number): number => items[index]?.evidence[0]?.start ?? Infinity;
  return {
    name: file.name,
    date: meeting.date,
    facts: new Map(
      Array.from(groups, ([group, facts]) => [
        group,
        facts.map(({ role, values }) => crc32(role + JSON.stringify(values))),
      ]),
    ),
    withheld: isWithheld(record)
      ? [{ title: null, start: -1, end: Infinity }]
      : items.flatMap(({ id, title }, at) =>
          closed.has(id) ? { title, start: startOf(at), end: startOf(at + 1) } : [],
        ),
  };
}
