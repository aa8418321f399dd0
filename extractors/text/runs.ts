// Splits a list into runs of consecutive entries.

type Run<T> = [T, ...T[]];

/** `continues` says whether `next` joins the open run, which ends with `last`. */
export function runsOf<T extends object>(
  entries: readonly T[],
  continues: (last: T, next: T, run: Run<T>) => boolean,
): T[][] {
  const runs: Run<T>[] = [];
  let run: Run<T> | undefined;
  let last: T | undefined;
  for (const next of entries) {
    if (run && last && continues(last, next, run)) run.push(next);
    else {
      run = [next];
      runs.push(run);
    }
    last = next;
  }
  return runs;
}
