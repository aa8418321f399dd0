// Stores the last result of a source or an output, and tells its new problems from those that were reported before.

import type { Store } from '#pipeline/store/objects/store.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import type { Place, PlaceResult, Problem, StoredProblem } from '#schemas/updates.ts';
import { changePlace, digestOf } from './places.ts';

export interface Attempt extends Pick<PlaceResult, 'state' | 'count' | 'replaced'> {
  readonly problems: readonly (Problem & Pick<StoredProblem, 'stamp'>)[];
  /** Default: the earlier ones. */
  readonly stamps?: readonly string[];
  readonly pending?: string[];
}

export function failedWith(error: unknown): Attempt {
  const { code, message, advice = errorTable[code].advice } = faultOf(error, 'update');
  const problem = { code, message, ...(code !== 'bad_args' && { advice }), isAlarm: true };
  return { state: 'failed', count: 0, problems: [problem] };
}

/** A message may have a count, a time or a port, so it does not make a problem new. */
const identityOf = ({ code, path, document }: Problem): string => digestOf(code, path, document);

const ownOf = ({ id, kind, place }: Place): Pick<Place, 'id' | 'kind' | 'place'> => ({ id, kind, place });

export const pausedResult = (place: Place): PlaceResult => ({
  ...ownOf(place),
  state: 'paused',
  count: 0,
  problems: [],
});

export async function saveResult(store: Store, place: Place, attempt: Attempt): Promise<PlaceResult> {
  const { state, count, replaced } = attempt;
  const time = new Date().toISOString();
  let problems: StoredProblem[] = [];
  await changePlace(store, place.id, (current) => {
    const earlier = current.last?.problems ?? [];
    const known = new Map(earlier.map((problem) => [identityOf(problem), problem]));
    const stamps = new Set(attempt.stamps ?? current.stamps);
    // What was not tried again still has its problem.
    const lasting = earlier.filter(({ stamp, path }) =>
      state === 'updated' ? stamp && stamps.has(stamp) : (path ?? stamp),
    );
    const found = attempt.problems.map((problem) => {
      const { since = time, dismissed } = known.get(identityOf(problem)) ?? {};
      return { ...problem, since, dismissed };
    });
    problems = [...new Map([...lasting, ...found].map((problem) => [identityOf(problem), problem])).values()];
    return {
      ...current,
      stamps: [...stamps],
      pending: attempt.pending ?? current.pending,
      last: { time, count, replaced, problems },
    };
  });
  const reported = problems
    .filter(({ dismissed }) => !dismissed)
    .map(({ since, dismissed: _, stamp: __, ...problem }) => ({ ...problem, isNew: since === time }));
  return { ...ownOf(place), state, count, replaced, problems: reported };
}

/** One result for an output that the same update has looked at twice. */
export function joinResults(first: PlaceResult | undefined, second: PlaceResult): PlaceResult {
  const fresh = new Set(first?.problems.filter(({ isNew }) => isNew).map(identityOf));
  const problems = second.problems.map((each) => ({ ...each, isNew: each.isNew || fresh.has(identityOf(each)) }));
  if (first?.state !== 'updated') return { ...second, problems };
  if (second.state === 'unchanged') return { ...first, problems };
  return { ...second, problems, count: second.count + (second.kind === 'index' ? first.count : 0) };
}
