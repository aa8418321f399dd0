// The types of Parquet's columns, and how a value of SQLite becomes one of them.
import type { SchemaElement } from 'hyparquet-writer';
import type { Column, ColumnType } from '#catalogue/tables/column.ts';

/** SQLite holds a list as JSON. */
export type ValueType = ColumnType | { readonly list: ValueType } | { readonly fields: Record<string, ValueType> };

export interface TypedColumn extends Pick<Column, 'nullable' | 'note'> {
  readonly type: ValueType;
}

const text = { type: 'BYTE_ARRAY', converted_type: 'UTF8' } as const;

const plainTypes = {
  text,
  integer: { type: 'INT64' },
  real: { type: 'DOUBLE' },
  flag: { type: 'BOOLEAN' },
  date: { type: 'INT32', converted_type: 'DATE' },
  time: text,
  json: text,
} as const satisfies Record<ColumnType, Partial<SchemaElement>>;

/** https://parquet.apache.org/docs/file-format/types/logicaltypes/#lists */
export function elementsOf(name: string, type: ValueType, nullable = true): SchemaElement[] {
  const head = { name, repetition_type: nullable ? 'OPTIONAL' : 'REQUIRED' } as const;
  if (typeof type === 'string') return [{ ...head, ...plainTypes[type] }];
  if ('list' in type)
    return [
      { ...head, converted_type: 'LIST', num_children: 1 },
      { name: 'list', repetition_type: 'REPEATED', num_children: 1 },
      ...elementsOf('element', type.list),
    ];
  const fields = Object.entries(type.fields);
  return [{ ...head, num_children: fields.length }, ...fields.flatMap(([field, own]) => elementsOf(field, own))];
}

export function typedValue(type: ValueType, value: unknown = null): unknown {
  if (value === null) return null;
  if (type === 'flag') return value === 1;
  if (type === 'integer') return BigInt(Number(value));
  if (type === 'date') return calendarDay(String(value));
  if (typeof type === 'string') return value;
  const parsed = typeof value === 'string' ? JSON.parse(value) : value;
  if ('list' in type) return parsed?.map((each: unknown) => typedValue(type.list, each)) ?? null;
  return Object.fromEntries(Object.entries(type.fields).map(([field, own]) => [field, typedValue(own, parsed[field])]));
}

/** Null for a printed day that no calendar has, such as 30 February. */
function calendarDay(printed: string): Date | null {
  const day = new Date(printed);
  return day.toJSON()?.startsWith(printed) ? day : null;
}
