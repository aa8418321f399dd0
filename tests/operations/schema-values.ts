// Lists sample values of a schema, so that a test covers a new field or a new value of an enumeration by itself.
import * as z from 'zod';
import type { Chance } from '#fixtures/chance.ts';

export type Shape = z.core.JSONSchema.JSONSchema;

export const shapeOf = (schema: z.ZodType) => z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as Shape;
export const alternativesOf = (shape: Shape) => (shape.anyOf ?? shape.oneOf ?? [shape]) as Shape[];
export const fieldsOf = (shape: Shape) => Object.entries(shape.properties ?? {}) as [string, Shape][];

/** As reviewers type them. */
const texts = ['Åse O’Neill-Ørsted', 'Smith & Sons <Roofing>', '"The Mill", 50% (part)', '§ 4/2024', '=1+1', '?', 'Æ'];
const formatted = ['2024-05-06', '19:30', 'EUR'];

/** Every value of an enumeration, null, an empty list, and a list with each value of each field of an entry. */
export function valuesOf(shape: Shape, chance: Chance): unknown[] {
  if (shape.anyOf ?? shape.oneOf) return alternativesOf(shape).flatMap((each) => valuesOf(each, chance));
  if (shape.enum) return shape.enum;
  if ('const' in shape) return [shape.const];
  if (Array.isArray(shape.type)) return shape.type.flatMap((type) => valuesOf({ ...shape, type }, chance));
  const { pattern, minimum = -250, maximum = 250 } = shape;
  switch (shape.type) {
    case 'null':
      return [null];
    case 'boolean':
      return [true, false];
    case 'integer':
    case 'number':
      return [Math.max(minimum, -250), Math.min(maximum, 250)];
    case 'string':
      return pattern ? formatted.filter((text) => new RegExp(pattern).test(text)) : [chance.pick(texts)];
    case 'array':
      return [[], ...valuesOf(shape.items as Shape, chance).map((entry) => [entry])];
    default: {
      const fields = fieldsOf(shape).map(([name, field]) => [name, valuesOf(field, chance)] as const);
      const first = Object.fromEntries(fields.map(([name, [value]]) => [name, value]));
      return [
        first,
        ...fields.flatMap(([name, [, ...others]]) => others.map((value) => ({ ...first, [name]: value }))),
      ];
    }
  }
}

/** Those of `valuesOf` that choose from a fixed set, as flags and enumerations do. */
export function choicesOf(shape: Shape): unknown[] {
  return alternativesOf(shape).flatMap((each) => (each.type === 'boolean' ? [!each.default] : (each.enum ?? [])));
}
