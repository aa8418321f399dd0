// Imports what is new at each remembered source, and publishes and pushes before and after that. See docs/updating.md.
import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { isSource, type Place, type PlaceResult } from '../../../schemas/updates.ts';
import type { TaskContext } from '../../archive/context.ts';
import type { RunHooks } from '../../runs/run.ts';
import { noteUpdate, readUpdates } from '../../updates/history.ts';
import { lockUpdates } from '../../updates/lock.ts';
import { type PlaceHooks, updateEachOutput } from '../../updates/outputs.ts';
import { isPaused, readPlaces } from '../../updates/places.ts';
import { failedWith, pausedResult, saveResult } from '../../updates/results.ts';
import { isFrom } from '../../updates/sources.ts';
import { news } from '../news/news.ts';
import { importFiles } from '../process/import.ts';
import { type Call, defineTask, parseInput } from '../task.ts';

const input = z.strictObject({
  /** A source must allow them too. */
  allowPrivateAddresses: z.boolean().default(false),
  /** False keeps files away from LibreOffice. */
  mayConvert: z.boolean().default(true),
  /** Also publishes and pushes if nothing has changed. */
  force: z.boolean().default(false),
});

type Hooks = PlaceHooks & Pick<RunHooks, 'onStart' | 'onOutcome' | 'onLeftOut' | 'onProcessed'>;

export const update = defineTask({
  input,
  async run(context, options, call: Call<Hooks>) {
    const { store } = context;
    const { signal } = call;
    await using _lock = await lockUpdates(store);
    const started = new Date().toISOString();
    const { places, damaged } = await readPlaces(store);
    requireAny(context, places);
    // What an interrupted update has read is reported by the next one, also if it was the first.
    const [last] = await readUpdates(store);
    if (!last) await noteUpdate(store, { started, ended: started, added: 0 });
    const since = last?.ended ?? started;
    // A source inside another goes first, so that its own finding aid and model decide about its files.
    const depthOf = ({ place }: Place): number =>
      places.filter((each) => isSource(each) && each.kind !== 'address' && each.place !== place && isFrom(each, place))
        .length;
    // A subfolder is listed with the source around it.
    const inOrder = places
      .filter((each) => isSource(each) && each.kind !== 'subfolder')
      .sort((one, other) => depthOf(other) - depthOf(one));
    // Hiding never waits for a source, which may take hours.
    let outputs: PlaceResult[] = [];
    let mayHide = true;
    const sources = await Array.fromAsync(inOrder, async (source) => {
      if (isPaused(store, source)) return pausedResult(source);
      if (mayHide) outputs = await updateEachOutput(context, false, call, outputs);
      call.onPlace?.(source);
      const result = await importAgain(context, source, options, call).catch((error: unknown) => {
        signal.throwIfAborted();
        return saveResult(store, source, failedWith(error));
      });
      signal.throwIfAborted();
      mayHide = !!result.replaced || result.problems.some(({ code, isNew }) => isNew && code === 'taken_down');
      return result;
    });
    outputs = await updateEachOutput(context, options.force, call, outputs);
    const found = await news.run(context, parseInput(news.input, { since }), { signal });
    const added = sources.reduce((sum, { count }) => sum + count, 0);
    await noteUpdate(store, { started, ended: new Date().toISOString(), added });
    const warnings = damaged.map((id) => ({
      code: 'damaged_source',
      message: `The source or output ${id} is damaged. Run \`minutebook sources remove ${id}\`, and import, publish or push it again.`,
    }));
    return { sources, outputs, news: found, warnings };
  },
});

function requireAny({ store }: TaskContext, places: readonly Place[]): void {
  const [first] = places;
  if (first === undefined)
    throw new MinutebookError('bad_args', 'This store remembers no source, website or index.', {
      advice: 'Import a folder or an address, publish or push once. From then on, `minutebook update` repeats it.',
    });
  if (places.every((place) => isPaused(store, place)))
    throw new MinutebookError(
      'bad_args',
      `The sources and outputs were remembered when this store was at ${first.home.store}${first.home.machine ? `, on ${first.home.machine}` : ''}. A copy would overwrite the website of its original, so they are paused.`,
      { advice: 'Check them with `minutebook sources`. If the store has moved, run `minutebook sources resume`.' },
    );
}

async function importAgain(
  context: TaskContext,
  source: Place,
  { allowPrivateAddresses, mayConvert }: z.output<typeof input>,
  call: Call<Hooks>,
): Promise<PlaceResult> {
  const { options, place } = source;
  const given = parseInput(importFiles.input, {
    ...options,
    paths: [place],
    allowPrivateAddresses: allowPrivateAddresses && options.allowPrivateAddresses === true,
  });
  const { remembered } = await importFiles.run(context, given, { ...call, repeats: { source, mayConvert } });
  return remembered[0] ?? pausedResult(source);
}
