// Remembers the id of each feed, and when each document became public, so that neither changes with a later build.
import { mostFrequent } from '#catalogue/links/frequency.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { Archive, Meeting } from '../documents/archive.ts';
import { paths, shortId } from '../paths.ts';
import { keyOf, urnOf } from '../version.ts';
import type { History } from './history.ts';

export interface FeedHistory {
  /** The id that the feed at this path has had, also under a body's former name, or else the `proposed` one. */
  idOf(path: string, proposed: string): string;
  /** When a site first had the document. Empty if the store does not know when it arrived. */
  publicSince(document: Meeting): string;
  /** Writes both into the `addresses` of this build, and returns the ids that belong to no address. */
  save(addresses: History['addresses']): History['feeds'];
}

/** `selection` tells the sites of one store apart. */
export function continueFeeds(earlier: History, archive: Archive, checked: Checked, selection: unknown): FeedHistory {
  const now = new Date().toISOString();
  const ofBodies = bodyFeedIds(earlier, archive);
  const others = { ...earlier.feeds };
  const publicSince = ({ id }: Meeting): string => {
    const [arrival = '', known] = [checked[id]?.arrival, earlier.addresses[paths.meeting(id, 'json')]];
    // Releases that kept no time dated an entry by its arrival.
    return known ? (known.since ?? arrival) : arrival && now;
  };
  return {
    publicSince,
    idOf(path, proposed) {
      const [body, key] = [ofBodies.get(path), keyOf(selection, path)];
      if (body) body.id ??= proposed;
      // Two sites of one store can have the same title.
      else others[key] ??= Object.values(others).includes(proposed) ? urnOf(proposed, key) : proposed;
      return body?.id ?? others[key] ?? proposed;
    },
    save(addresses) {
      for (const meeting of archive.meetings) {
        const [address, since] = [addresses[paths.meeting(meeting.id, 'json')], publicSince(meeting)];
        if (address && since) address.since = since;
      }
      for (const { page, id } of ofBodies.values()) if (addresses[page] && id) addresses[page].feed = id;
      return others;
    },
  };
}

/** By the path of the feed. A new body takes the id of the vanished one that had most of its meetings. */
function bodyFeedIds({ addresses }: History, archive: Archive): Map<string, { page: string; id: string | undefined }> {
  const held = Map.groupBy(
    archive.meetings.flatMap(({ id, bodies }) => bodies.map(({ key }) => ({ key, id: shortId(id) }))),
    ({ key }) => key,
  );
  const taken = new Set(Array.from(held.keys(), (key) => addresses[paths.body(key)]?.feed));
  const former = new Map(
    Object.values(addresses).flatMap(({ feed, anchors }) => (feed ? anchors.map((id) => [id, feed] as const) : [])),
  );
  return new Map(
    Array.from(held, ([key, meetings]) => {
      const page = paths.body(key);
      const free = meetings.flatMap(({ id }) => former.get(id) ?? []).filter((feed) => !taken.has(feed));
      const id = addresses[page]?.feed ?? (mostFrequent(free, '') || undefined);
      taken.add(id);
      return [paths.bodyFeed(key), { page, id }];
    }),
  );
}
