// Holds docs/record.md to the schema: the names of all fields and the codes of all issues.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { issueCode } from '#schemas/codes.ts';
import { publishedSchemas } from '#schemas/publish.ts';

const page = fs.readFileSync(path.join(import.meta.dirname, '..', '..', 'docs', 'record.md'), 'utf8');

/** Every property name of the record's schema, however deep. */
function fieldsOf(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const own =
    'properties' in schema && typeof schema.properties === 'object' ? Object.keys(schema.properties ?? {}) : [];
  return [...own, ...Object.values(schema).flatMap(fieldsOf)];
}

describe('the page on the record', () => {
  it('speaks of every field', () => {
    const fields = new Set(fieldsOf(JSON.parse(publishedSchemas().get('minutes-record.schema.json') ?? '')));
    expect([...fields].filter((field) => !page.includes(`\`${field}\``))).toEqual([]);
    expect(fields).toContain('outcomeVerbatim');
  });

  it('speaks of every issue', () => {
    expect(issueCode.options.filter((code) => !page.includes(`\`${code}\``))).toEqual([]);
  });
});
