// Decides where a push resumes. The state is saved in the search engine, so it is lost and restored with the index.
import * as z from 'zod';
import { catalogueVersion } from '#catalogue/version.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import packageFile from '../../package.json' with { type: 'json' };
import {
  type Digests,
  differences,
  digestOf,
  nameOf,
  readDigests,
  saveDigests,
  withFeedAfter,
} from '../entries/digests.ts';
import type { SearchIndex } from './search-index.ts';

/** A release without passages refuses their format. It would leave masked words in such an index. */
const formats = { items: 1, passages: 2 } as const;

/** Raised whenever search documents get other fields or values. */
const fieldsVersion = 5;

const listName = z.string().regex(/^[0-9a-f]{16}$/);

const pushState = z.object({
  format: z.literal([formats.items, formats.passages]),
  /** See `IndexInfo.identity`. */
  identity: z.string(),
  /** Of the rules that produced the search documents. */
  version: z.string(),
  public: z.boolean(),
  cleared: z.literal(true).optional(),
  /** Of the change feed. It tells another store, and an older copy of this one. */
  cursor: z.string(),
  /** Names the digests of what the index holds. */
  held: listName.optional(),
  /** During a push: the digests that it sends, and the last id up to which the index has them. */
  sending: z.object({ list: listName, reached: z.string() }).optional(),
  /** What the index held after the last complete push. */
  count: z.int().optional(),
});
type PushState = z.infer<typeof pushState>;

interface Aim {
  /** The store's latest. */
  readonly cursor: string;
  /** What the index is to hold. */
  readonly now: Digests;
  readonly onlyPublic: boolean;
  readonly onlyCleared: boolean;
}

interface IndexState {
  readonly held: Digests;
  /** Call it before the first change is sent. */
  begin(): Promise<void>;
  /** The engine has confirmed all changes up to this document. */
  reach(id: string): Promise<void>;
  finish(held: Digests): Promise<void>;
}

const newerState = z.object({ format: z.number().gt(formats.passages) });

const partsOf = (cursor: string): { feed: string; number: number } => {
  const [feed = '', number = ''] = cursor.split('-');
  return { feed, number: Number(number) };
};

/** Prepares the index. Throws `bad_args` if it holds other data. */
export async function resumeState(store: Store, index: SearchIndex, aim: Aim): Promise<IndexState> {
  const { cursor, now, onlyPublic, onlyCleared } = aim;
  const { identity, state } = await index.open();
  if (newerState.safeParse(state).success)
    throw new MinutebookError('upgrade_required', `A newer minutebook wrote the index ${index.name}.`);
  const { data } = pushState.safeParse(state);
  const saved = data?.identity === identity ? data : null;
  const format = index.passages ? formats.passages : formats.items;
  const conflict = saved === null ? 'has documents that push did not write' : conflictOf(saved, aim, format);
  const advice = saved === null && index.missingStateAdvice ? ` ${index.missingStateAdvice}` : '';
  const count = await index.count();
  if (conflict !== null && (saved !== null || count > 0))
    throw new MinutebookError(
      'bad_args',
      `The index ${index.name} ${conflict}. Choose another with --index, or delete and refill it with --reset.${advice}`,
    );
  const version = `${packageFile.version}-${catalogueVersion(true)}-${fieldsVersion}`;
  const own = { format, identity, version, public: onlyPublic, ...(onlyCleared && { cleared: true }), cursor };
  const isSame = saved?.version === version && saved.public === onlyPublic && !!saved.cleared === onlyCleared;
  // An index that was emptied keeps its state.
  const trusted = isSame && count >= (saved.count ?? 1) ? saved : undefined;
  if (!trusted) await index.configure(saved?.version);
  const prefix = `changes/indexes/${digestOf(identity)}/`;
  const read = async (name = ''): Promise<Digests | undefined> =>
    name === nameOf(now) ? now : name ? readDigests(store, prefix, name) : undefined;
  const held = (await heldBy(trusted, read)) ?? (saved === null ? new Map() : await withFeedAfter(store));
  let lists: { held: string; list: string } | undefined;
  const reach = (reached: string): Promise<void> =>
    index.saveState({ ...own, held: lists?.held, sending: { list: lists?.list, reached } });
  return {
    held,
    async begin() {
      const name = trusted?.held === nameOf(held) ? trusted.held : await saveDigests(store, prefix, held);
      lists = { held: name, list: await saveDigests(store, prefix, now) };
      await reach('');
    },
    reach,
    async finish(digests) {
      const [name, total] = [nameOf(digests), lists ? await index.count() : count];
      if (!lists && trusted?.held === name && trusted.count === total && !trusted.sending) return;
      if (name !== lists?.list) await saveDigests(store, prefix, digests);
      await index.saveState({ ...own, held: name, count: total });
      try {
        for (const { key } of await Array.fromAsync(store.list(prefix)))
          if (!key.includes(name)) await store.delete(key);
      } catch (error) {
        // An old list does no harm, and the user may not be allowed to delete.
        if (!(error instanceof MinutebookError)) throw error;
      }
    },
  };
}

/** Undefined if a list is lost. What an interrupted push had not confirmed may be in either state. */
async function heldBy(
  { held, sending }: Partial<PushState> = {},
  read: (name: string | undefined) => Promise<Digests | undefined>,
): Promise<Digests | undefined> {
  const before = await read(held);
  if (!before || !sending) return before;
  const sent = await read(sending.list);
  if (!sent) return undefined;
  const digests = new Map(sent);
  for (const id of differences(before, sent).filter((each) => each > sending.reached))
    digests.set(id, { digest: '', items: Math.max(before.get(id)?.items ?? 0, sent.get(id)?.items ?? 0) });
  return digests;
}

function conflictOf(saved: PushState, { cursor, onlyPublic, onlyCleared }: Aim, format: number): string | null {
  if (saved.format !== format)
    return format === formats.items ? 'holds passages, but --passages is missing' : 'holds items, not passages';
  const [index, store] = [partsOf(saved.cursor), partsOf(cursor)];
  if (index.feed !== store.feed) return 'follows another store';
  if (index.number > store.number) return 'is ahead of this store, which may be an older copy';
  if (saved.cleared && !onlyCleared) return 'has cleared documents only, and a push without --cleared would add others';
  return saved.public && !onlyPublic ? 'is public, and --all would add closed items to it' : null;
}
