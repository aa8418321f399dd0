import { expect, it } from 'vitest';
import * as z from 'zod';
import { allowedFields, fieldPolicies } from '#pipeline/public/fields.ts';
import { evidence } from '#schemas/evidence.ts';
import { minutesRecord } from '#schemas/record.ts';

function fieldsOf(schema: unknown, owner: string): string[] {
  if (schema instanceof z.ZodArray || schema instanceof z.ZodOptional || schema instanceof z.ZodNullable)
    return fieldsOf(schema.unwrap(), owner);
  if (!(schema instanceof z.ZodObject) || schema === evidence) return [];
  return Object.entries(schema.shape).flatMap(([field, inner]) => {
    const key = `${owner}.${field}`;
    return [key, ...(fieldPolicies.get(key) === 'omitted' ? [] : fieldsOf(inner, field))];
  });
}

it('classifies every record field in pipeline/public/fields.ts', () => {
  expect([...fieldPolicies.keys()].sort()).toEqual([...new Set(fieldsOf(minutesRecord, 'record'))].sort());
});

it('may copy evidence, because it quotes no text', () => {
  expect(Object.keys(evidence.shape)).toEqual(['page', 'box', 'start', 'end', 'source', 'rule']);
});

it('drops unknown fields and references to withheld entries', () => {
  const redaction = { mask: (text: string) => text.toUpperCase(), withheldIds: new Set(['p2']) };
  const item = { title: 'a', summary: 'b', presentIds: ['p1', 'p2'] };
  expect(allowedFields(item, 'items', redaction)).toEqual({ title: 'A', presentIds: ['p1'] });
});
