// Erases files and everything derived from them.
import * as z from 'zod';
import { catalogueCopies } from '#catalogue/purge.ts';
import { type OtherVersion, otherVersions } from '#catalogue/versions/other-versions.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { planRemoval, type RemovalPlan, wasRemoved } from '#operations/remove/plan.ts';
import { removeFiles } from '#operations/remove/remove.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Call, defineTask } from '../task.ts';

/** A shorter prefix is too easily a typing error that matches another document. */
const minDigits = 6;

interface Planned {
  /** The named files, and then their earlier versions. */
  readonly files: readonly RemovalPlan[];
  /** Those of the given ids whose documents were removed earlier. */
  readonly alreadyRemoved: readonly string[];
  /** Other versions of the same meetings, which stay. */
  readonly otherVersions: readonly OtherVersion[];
}

interface Removal extends Planned {
  readonly dryRun: boolean;
  /** Files in the store that may keep the text. */
  readonly catalogueCopies: readonly string[];
}

interface Hooks {
  /** Called before anything is erased. It may throw to cancel, or resolve to true to confirm `wholeFile`. */
  readonly onPlanned?: (planned: Planned) => Promise<boolean>;
}

const flag = z.boolean().default(false);

export const remove = defineTask({
  input: z.strictObject({
    ids: z.array(z.string()).readonly(),
    /** An unknown id is then no error. */
    ifExists: flag,
    dryRun: flag,
    wholeFile: flag,
    keepProfiles: flag,
    /** Leaves the earlier versions as they are, so that one of them counts again. */
    keepVersions: flag,
  }),
  async run(context, { ids, dryRun, keepProfiles, ...input }, { onPlanned }: Call<Hooks>): Promise<Removal> {
    const [store, catalogue] = [context.store, context.catalogue.customFile()];
    const named = await plansFor(store, ids, input.ifExists);
    const versions = (await versionsOf(context, named.files)).map(
      (each): OtherVersion => (input.keepVersions ? { ...each, onRemoval: 'stays' } : each),
    );
    const idsOf = (fate: OtherVersion['onRemoval']): string[] =>
      versions.flatMap(({ id, onRemoval }) => (onRemoval === fate ? id : []));
    const files = [...named.files, ...(await plansFor(store, idsOf('erased'), true)).files];
    const planned = { ...named, files, otherVersions: versions.filter(({ onRemoval }) => onRemoval !== 'erased') };
    const wholeFile = (await onPlanned?.(planned)) || input.wholeFile;
    const options = { wholeFile, keepProfiles, catalogue, withheld: idsOf('withheld') };
    if (!dryRun) await removeFiles(store, files, options, context.protectAll);
    return { ...planned, dryRun, catalogueCopies: await catalogueCopies(store, catalogue) };
  },
});

/** A catalogue that cannot be made must not prevent a removal. */
async function versionsOf({ catalogue }: TaskContext, plans: readonly RemovalPlan[]): Promise<OtherVersion[]> {
  const files = plans.map(({ file }) => file);
  try {
    return files.length === 0 ? [] : await catalogue.read(false, (db) => otherVersions(db, files));
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return [];
    throw error;
  }
}

async function plansFor(
  store: Store,
  ids: readonly string[],
  ifExists: boolean,
): Promise<Omit<Planned, 'otherVersions'>> {
  const plans = new Map<string, RemovalPlan>();
  const alreadyRemoved: string[] = [];
  for (const id of ids) {
    if (id.length < minDigits) throw new MinutebookError('bad_args', `Give at least ${minDigits} digits of each id.`);
    const plan = await planRemoval(store, id);
    if (plan !== null) plans.set(plan.file, plan);
    else if (await wasRemoved(store, id)) alreadyRemoved.push(id);
    else if (!ifExists)
      throw new MinutebookError('bad_args', `No document in ${store.place} has an id that starts with ${id}.`);
  }
  return { files: [...plans.values()], alreadyRemoved };
}
