// Turns the edits of one amount's value, currency or payee into an edit of its decision's list of amounts.
import { valuesOf, withoutUnconfirmedKinds } from '#extractors/assemble/typed-values.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import { valuesByRole } from '#schemas/edits/fact-values.ts';
import type { MinutesRecord } from '#schemas/record.ts';

const invalid = (message: string): MinutebookError => new MinutebookError('bad_args', message);
const typedAmount = valuesByRole.decision.shape.amounts.element;

/** An edit of the kind alone is a verdict, and stays as it is. Throws `bad_args`. */
export function withAmountLists(edits: readonly Edit[], { items }: MinutesRecord): Edit[] {
  const lists = new Map<string, NonNullable<FactValues['amounts']>>();
  const others = edits.filter((edit) => {
    if (edit.op !== 'set' || Object.keys(edit.values).every((key) => key === 'kind')) return true;
    const [, id, position] = /^(i\d+\.d\d+)\.m(\d+)$/u.exec(edit.fact) ?? [];
    if (id === undefined) return true;
    const decision = items.flatMap(({ decisions }) => decisions).find((each) => each.id === id);
    const read = (decision && valuesOf.decision(decision).amounts) ?? [];
    const list = lists.get(id) ?? withoutUnconfirmedKinds(read, decision?.amounts ?? []);
    const at = Number(position) - 1;
    if (!list[at])
      throw invalid(`The record has no amount "${edit.fact}". The first amount of decision i2.d1 is i2.d1.m1.`);
    const { value, ...given } = edit.values;
    // Another value is not the sum that was read, so it would lose its kind.
    const retyped = value !== undefined && { kind: read[at]?.kind, value: Number(value) };
    if (retyped && !/^-?\d{1,15}(?:\.\d{1,2})?$/u.test(String(value)))
      throw invalid('Write the value as a plain number, such as 1250.50.');
    const { data, error } = typedAmount.safeParse({ ...list[at], ...retyped, ...given });
    const [issue] = error?.issues ?? [];
    if (!data)
      throw invalid(
        issue?.code === 'unrecognized_keys'
          ? 'Of an amount, you can set: value, currency, kind, payee.'
          : `${issue?.message}.`,
      );
    lists.set(id, list.with(at, data));
    return false;
  });
  return [...others, ...Array.from(lists, ([fact, amounts]): Edit => ({ op: 'set', fact, values: { amounts } }))];
}
