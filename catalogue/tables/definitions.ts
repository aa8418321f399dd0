// Generates SQL definitions from table descriptors.
import type { Column, ColumnType, Table } from './column.ts';

const sqlTypes: Readonly<Record<ColumnType, string>> = {
  text: 'TEXT',
  integer: 'INTEGER',
  real: 'REAL',
  flag: 'INTEGER',
  date: 'TEXT',
  time: 'TEXT',
  json: 'TEXT',
};

/** The CREATE TABLE statement. It contains no document text. */
export function definitionOf({ name, columns }: Table): string {
  const lines = Object.entries(columns).map(([columnName, column], index) =>
    columnDefinition(columnName, column, index),
  );
  return `CREATE TABLE ${name} (\n  ${lines.join(',\n  ')}\n) STRICT`;
}

/** CREATE INDEX statements for foreign keys and declared indices. */
export function indicesOf({ name, columns, indices }: Table): string[] {
  const referring = Object.entries(columns).flatMap(([column, { refers }], index) =>
    refers !== null && index > 0 ? [column] : [],
  );
  return [...new Set([...referring, ...indices])].map(
    (column) => `CREATE INDEX ${name}_${column} ON ${name}(${quoted(column)})`,
  );
}

/** Some column names are SQL keywords. */
export function quoted(column: string): string {
  return `"${column}"`;
}

function columnDefinition(name: string, { type, nullable, refers, tie }: Column, index: number): string {
  const parts = [quoted(name), sqlTypes[type]];
  if (index === 0) parts.push('PRIMARY KEY');
  if (!nullable) parts.push('NOT NULL');
  if (type === 'flag') parts.push(`CHECK (${quoted(name)} IN (0, 1))`);
  if (refers !== null) parts.push(`REFERENCES ${refers}(id) ${onDelete(tie)} DEFERRABLE INITIALLY DEFERRED`);
  return parts.join(' ');
}

/** A link target may be inserted later or deleted earlier, so constraints are checked at commit. */
function onDelete(tie: Column['tie']): string {
  return tie === 'owner' ? 'ON DELETE CASCADE' : 'ON DELETE SET NULL';
}
