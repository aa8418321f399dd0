import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { DocumentInput, MeetingRange, NewInput } from '#schemas/edits/input.ts';
import { inputsIn } from './plan.ts';

/** A job may run twice. An input that someone has undone since does not count. */
export async function appendOnce(
  store: Store,
  fileId: string,
  input: NewInput & { data: object },
  range: MeetingRange | null = null,
): Promise<void> {
  const untimed = (data: unknown): string => JSON.stringify(data, (key, value) => (key === 'time' ? undefined : value));
  const inputsOf = (all: readonly DocumentInput[]): readonly DocumentInput[] => (range ? inputsIn(range, all) : all);
  await appendInput(store, fileId, (inputs) =>
    untimed(inputsOf(inputs).findLast(({ kind }) => kind === input.kind)?.data) === untimed(input.data) ? null : input,
  );
}
