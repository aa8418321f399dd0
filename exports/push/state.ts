// Decides where a push resumes. The state is saved in the search engine, so it is lost and restored with the index.
import * as z from 'zod';
import { catalogueVersion } from '#catalogue/version.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import packageFile from '../../package.json' with { type: 'json' };
import type { SearchIndex } from './search-index.ts';

/** A release without passages refuses their format. It would leave masked words in such an index. */
const formats = { items: 1, passages: 2 } as const;

/** Raised whenever search documents get other fields or values. */
const fieldsVersion = 4;

const pushState = z.object({
  format: z.literal([formats.items, formats.passages]),
  /** See `IndexInfo.identity`. */
  identity: z.string(),
  /** Of the rules that produced the search documents. */
  version: z.string(),
  public: z.boolean(),
  cleared: z.literal(true).optional(),
  /** All changes up to this one are in the index. */
  cursor: z.string(),
  /** Names the list of `sentPlacements`. It holds for the documents without a change after the cursor. */
  placements: z
    .string()
    .regex(/^[0-9a-f]{16}$/)
    .optional(),
  /** What the index held after the last complete push. */
  count: z.int().optional(),
  /** The ids of the documents that were sent with doubtful matches of a mask. */
  undecided: z.array(z.string()).optional(),
});
export type PushState = z.infer<typeof pushState>;

/** What an index may show. */
interface Audience {
  readonly onlyPublic: boolean;
  readonly onlyCleared: boolean;
}

const newerState = z.object({ format: z.number().gt(formats.passages) });

const partsOf = (cursor: string): { feed: string; number: number } => {
  const [feed = '', number = ''] = cursor.split('-');
  return { feed, number: Number(number) };
};

/** Prepares the index. `head` is the store's latest cursor. Throws `bad_args` if the index holds other data. */
export async function resumeState(index: SearchIndex, head: string, audience: Audience): Promise<PushState> {
  const { onlyPublic, onlyCleared } = audience;
  const { identity, state } = await index.open();
  if (newerState.safeParse(state).success)
    throw new MinutebookError('upgrade_required', `A newer minutebook wrote the index ${index.name}.`);
  const { data } = pushState.safeParse(state);
  const saved = data?.identity === identity ? data : null;
  const format = index.passages ? formats.passages : formats.items;
  const conflict = saved === null ? 'has documents that push did not write' : conflictOf(saved, head, audience, format);
  const advice = saved === null && index.missingStateAdvice ? ` ${index.missingStateAdvice}` : '';
  const count = await index.count();
  if (conflict !== null && (saved !== null || count > 0))
    throw new MinutebookError(
      'bad_args',
      `The index ${index.name} ${conflict}. Choose another with --index, or delete and refill it with --reset.${advice}`,
    );
  const version = `${packageFile.version}-${catalogueVersion(true)}-${fieldsVersion}`;
  // An index that was emptied keeps its state.
  const isWhole = count >= (saved?.count ?? 1);
  if (isWhole && saved?.version === version && saved.public === onlyPublic && !!saved.cleared === onlyCleared)
    return saved;
  // Replaying the whole feed rewrites every item and deletes those that are now withheld.
  const start: PushState = {
    format,
    identity,
    version,
    public: onlyPublic,
    ...(onlyCleared && { cleared: true }),
    cursor: `${partsOf(head).feed}-0`,
  };
  await index.configure(saved?.version);
  await index.saveState(start);
  return start;
}

function conflictOf(
  saved: PushState,
  head: string,
  { onlyPublic, onlyCleared }: Audience,
  format: number,
): string | null {
  if (saved.format !== format)
    return format === formats.items ? 'holds passages, but --passages is missing' : 'holds items, not passages';
  const [index, store] = [partsOf(saved.cursor), partsOf(head)];
  if (index.feed !== store.feed) return 'follows another store';
  if (index.number > store.number) return 'is ahead of this store, which may be an older copy';
  if (saved.cleared && !onlyCleared) return 'has cleared documents only, and a push without --cleared would add others';
  return saved.public && !onlyPublic ? 'is public, and --all would add closed items to it' : null;
}
