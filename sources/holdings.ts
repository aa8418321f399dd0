// Finds out which of the files that web sources have brought their publishers still show.
import { type Download, entryOf, keyOf, meetingOf } from './earlier-downloads.ts';
import type { Chosen } from './list-address.ts';
import type { WebEntry } from './source.ts';
import { DownloadError } from './web/failures.ts';

/** `start` is the address that the user gave. */
export type WebDocument = WebEntry & {
  readonly start: string;
  /** Its source lists it, but a filter or a limit leaves it out. */
  readonly isLeftOut?: boolean;
  /** It is only compared with the file that it gave before. Another one is not imported. */
  readonly isUnwanted?: boolean;
};

/** What an address gives. `refusal` is any answer but a document, and `deleted` the mark of an agenda system. */
type Reply = 'file' | 'nothing' | 'refusal' | 'deleted';

/** Undefined if the publisher has not answered. */
export function replyOf(error: unknown): Reply | undefined {
  if (!(error instanceof DownloadError)) throw error;
  if (error.status === 404 || error.status === 410) return 'nothing';
  return ['not_found', 'sign_in', 'needs_javascript', 'not_a_document'].includes(error.code) ? 'refusal' : undefined;
}

/** A file at one of the addresses that have given it. */
interface Place {
  /** `other`: the address has since given other files, whose ids are `followers`. Undefined if nobody can tell. */
  readonly reply: Exclude<Reply, 'refusal'> | 'other' | undefined;
  readonly followers: readonly string[];
  /** The files that it gave just before. */
  readonly forerunners: readonly string[];
  /** It has made way for a file that the address had given before it, so it was a mistake. */
  readonly isRevoked: boolean;
  /** Undefined if the part of the list that would have it was not read. */
  readonly isLinked: boolean | undefined;
  /** It is of an agenda system, which may still serve what it has deleted, and gives no other meeting its address. */
  readonly needsLink: boolean;
}

export interface HeldFile {
  readonly id: string;
  readonly path: string;
  readonly places: readonly Place[];
  /** This run has found it again at an address that had gone on to another file. */
  readonly isPutBack: boolean;
}

export type Sighting = 'shown' | 'gone' | 'unknown';

export type Neighbours = Pick<Place, 'followers' | 'forerunners'>;

/** `isReused` tells whether an address has gone on to its body's next meeting. */
export function sightingOf({ places }: HeldFile, isReused: (place: Neighbours) => boolean): Sighting {
  if (places.some(({ reply }) => reply === 'file')) return 'shown';
  if (places.some(({ reply }) => reply === undefined)) return 'unknown';
  return places.every((place) => !place.isRevoked && !place.needsLink && isReused(place)) ? 'shown' : 'gone';
}

/** Its maps and sets go by the keys of addresses. */
export class Holdings {
  /** The addresses that the user gave. */
  readonly starts: string[] = [];
  readonly #replies = new Map<string, Reply | undefined>();
  readonly #links = new Map<string, boolean>();
  /** Those that no list wants, and that have to be asked. */
  readonly #unlisted = new Map<string, WebDocument>();
  /** Those that have left a list which was in order. A refusal from any other may be an outage. */
  readonly #dropped = new Set<string>();
  readonly #putBack = new Set<string>();
  readonly #earlier: ReadonlyMap<string, Download>;
  readonly #canWait: (download: Download) => boolean;

  /** `earlier` also gets the downloads of this run. `canWait` is true of one that has been compared this week. */
  constructor(earlier: ReadonlyMap<string, Download>, canWait: (download: Download) => boolean) {
    this.#earlier = earlier;
    this.#canWait = canWait;
  }

  noteListing(start: string, listing: Chosen): void {
    const { entries, leftOut, withdrawn = [], covers, gaps, isComplete } = listing;
    this.starts.push(start);
    for (const { address } of [...entries, ...leftOut]) this.#links.set(keyOf(address), true);
    const isEmpty = gaps.some(({ code }) => code === 'no_documents' || code === 'no_minutes');
    // A list that is down says nothing of its files.
    if (!isComplete && entries.length === 0 && !isEmpty) return;
    const isSystem = [...entries, ...leftOut].some(({ supplied }) => supplied);
    const isInOrder = gaps.every(({ code }) => code !== 'unavailable');
    const [others, hidden] = [
      new Map(leftOut.map((each) => [keyOf(each.address), each])),
      new Set(withdrawn.map(keyOf)),
    ];
    const [meetings, spare] = [new Set(listing.meetings), new Set(listing.spare?.map(keyOf))];
    for (const download of this.#earlierAt(start)) {
      const { key, listed, validators } = download;
      const other = others.get(key);
      if (!other && this.#links.get(key)) continue;
      // A list that is short on purpose has not missed it.
      const isCovered = (isComplete || gaps.length > 0) && (!listed || !!covers?.(listed));
      const isAlike = other ? !listed || (other.kind === listed.kind && other.stamp === listed.stamp) : !isCovered;
      const isMissed = !other && isCovered && isComplete;
      const isRetracted = !other && listed?.kind === 'minutes' && meetings.has(meetingOf(download)) && !spare.has(key);
      // A document that was made from an agenda system's replies, or found by its sitemap, has no address of its own to ask.
      const entry = other ?? (listed && (validators.words || listed.heading !== undefined) ? null : entryOf(download));
      const isUnwanted = !!other && ![listed?.kind, 'minutes', undefined].includes(other.kind);
      if (isMissed || isRetracted) this.#links.set(key, false);
      if (isMissed || (!other && isCovered && isInOrder && !listed)) this.#dropped.add(key);
      if (hidden.has(key)) this.#replies.set(key, 'deleted');
      else if (isRetracted) this.#replies.set(key, 'nothing');
      else if (isAlike && this.#canWait(download)) this.#replies.set(key, 'file');
      else if (entry) this.#unlisted.set(key, { ...entry, start, isLeftOut: !!other, isUnwanted });
      else if (isMissed && isSystem) this.#replies.set(key, 'nothing');
    }
  }

  isOwn({ key }: Download): boolean {
    return this.#links.has(key) || this.#unlisted.has(key);
  }

  noteReply(key: string, reply: Reply | undefined): void {
    this.#replies.set(key, reply);
  }

  /** Call it before `earlier` gets a download. */
  noteFiles(key: string, ids: readonly string[]): void {
    const { files = [], history = [] } = this.#earlier.get(key) ?? {};
    for (const { id } of history.flat())
      if (ids.includes(id) && !files.some((each) => each.id === id)) this.#putBack.add(id);
  }

  /** Call it when the wanted entries have had their turn. Gives the other addresses that may still have a missing file. */
  *toAsk(): Iterable<WebDocument> {
    const missing = (): Map<string, HeldFile> =>
      new Map(this.#files().flatMap((file) => (sightingOf(file, () => false) === 'shown' ? [] : [[file.id, file]])));
    const unseen = missing();
    for (const [key, document] of this.#unlisted)
      if (!this.#replies.has(key) && this.#earlier.get(key)?.files.some(({ id }) => unseen.has(id))) yield document;
    const own = new Set(this.starts.flatMap((start) => this.#earlierAt(start)));
    const [ids, lost] = [new Set([...own].flatMap(({ history }) => history.flat().map(({ id }) => id))), missing()];
    const isLost = ({ id }: { readonly id: string }): boolean =>
      ids.has(id) && !!lost.get(id)?.places.some(({ reply }) => reply);
    for (const download of this.#earlier.values()) {
      const entry = !own.has(download) && download.files.some(isLost) && entryOf(download);
      if (!entry) continue;
      this.#dropped.add(download.key);
      yield { ...entry, start: '', isUnwanted: true };
    }
  }

  /** All that a given address has ever brought. Call it after the downloads. */
  filesAt(start: string): HeldFile[] {
    const own = new Set(this.#earlierAt(start).flatMap(({ history }) => history.flat().map(({ id }) => id)));
    return this.#files().filter(({ id }) => own.has(id));
  }

  #files(): HeldFile[] {
    // A site that gives no file at all may have shut programs out.
    const isServing = this.#replies.values().some((reply) => reply === 'file');
    const all = [...this.#earlier.values()].flatMap(({ key, history, files, listed }) => {
      const said = this.#replies.get(key);
      const own = said !== 'refusal' ? said : isServing && this.#dropped.has(key) ? 'nothing' : undefined;
      const turns = new Map(history.flatMap((turn, at) => turn.map((file) => [file.id, { file, at }] as const)));
      return Array.from(turns, ([id, { file, at }]) => {
        const next = history[at + 1];
        const later = next ? [...next, ...files].map((each) => each.id) : [];
        const beside = new Set(history[at]?.map((each) => each.id));
        const followers = [...new Set(later).difference(beside)];
        // What has followed it may have been removed from the archive, and then nobody knows what that was.
        const reply = next ? (later.length > 0 ? 'other' : undefined) : own;
        const first = history.findIndex((turn) => turn.some((each) => each.id === id));
        const before = new Set(history.slice(0, first).flatMap((turn) => turn.map((each) => each.id)));
        const isRevoked = !!next?.some((each) => before.has(each.id) && followers.includes(each.id));
        const forerunners = (history[at - 1] ?? []).map((each) => each.id).filter((each) => !beside.has(each));
        const links = { isLinked: this.#links.get(key), needsLink: !!listed };
        const place: Place = { reply, followers, forerunners, isRevoked, ...links };
        return { id, path: file.relative, place };
      });
    });
    return Array.from(
      Map.groupBy(all, ({ id }) => id),
      ([id, own]) => ({
        id,
        path: own.at(-1)?.path ?? '',
        places: own.map(({ place }) => place),
        isPutBack: this.#putBack.has(id),
      }),
    );
  }

  #earlierAt(start: string): Download[] {
    const key = keyOf(start);
    return [...this.#earlier.values()].filter(({ starts }) => starts.has(key));
  }
}
