// The line that is shown for a sum never names the payee of another.
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from 'vitest';
import { lineReader } from '#catalogue/links/amount-lines.ts';

function lineIn(text: string): string {
  const db = new DatabaseSync(':memory:');
  db.exec(`CREATE TABLE items AS SELECT 'i' AS id, 'm' AS meeting;
    CREATE TABLE decisions AS SELECT 'd' AS id, 'i' AS item;
    CREATE TABLE amounts AS SELECT 'a' AS id, 'd' AS decision, '£840.00' AS verbatim, ${text.indexOf('£840')} AS text_start;
    CREATE TABLE item_amounts (id, item, text_start, verbatim);
    CREATE TABLE sections (item, text, text_start)`);
  db.prepare("INSERT INTO sections VALUES ('i', ?, 0)").run(text);
  const line = lineReader(db)('a');
  db.close();
  return line;
}

it.each([
  ['a short payee', '200431\t£215.00\tFernleigh Audit\n200432\t£840.00\tBT', '200432\t£840.00\tBT'],
  [
    'a payee in the next line',
    '200431\t£215.00\nFernleigh Audit\tReview\n200432\t£840.00\nOakum\tGate',
    '200432\t£840.00',
  ],
  ['a wrapped cell above', '£215.00\tFernleigh\nAudit\n£840.00', '£840.00'],
  ['sums above their payees', 'These were approved.\n£215.00\nFernleigh Audit\n£840.00\nOakum Fencing', '£840.00'],
])('takes nothing from the entry above, with %s', (_, text, line) => {
  expect(lineIn(text)).toBe(line);
});

it.each([
  ['Payments:\nFernleigh Audit\nReview\n£215.00\nOakum Fencing\nGate\n£840.00', 'Oakum Fencing\tGate\t£840.00'],
  ['Fernleigh Audit\tReview\t£215.00\nOakum Fencing\tGate\n£840.00', 'Oakum Fencing\tGate\t£840.00'],
  ['Oakum Fencing\nLtd\t£840.00', 'Oakum Fencing\tLtd\t£840.00'],
  ['For the audit.\n£215.00\nFor the gate.\n£840.00', 'For the gate.\t£840.00'],
])('takes the cells above a sum that ends its entry: %j', (text, line) => {
  expect(lineIn(text)).toBe(line);
});
