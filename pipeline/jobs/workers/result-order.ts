// Returns the results of concurrent tasks in the order of their start, except that none waits for a slow task.

/** `task` calls `markSlow` to let later results pass, and must not reject. */
export type InOrder = <Result>(task: (markSlow: () => void) => Promise<Result>) => Promise<Result>;

export function openResultOrder(): InOrder {
  /** Resolves when every task so far has its result or is slow. */
  let earlier: Promise<unknown> = Promise.resolve();
  return (task) => {
    const slow = Promise.withResolvers<void>();
    const result = Promise.all([task(slow.resolve), earlier]).then(([own]) => own);
    earlier = earlier.then(() => Promise.race([result, slow.promise]));
    return result;
  };
}
