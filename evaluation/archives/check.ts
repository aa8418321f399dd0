// Checks what a catalogue says about the files of an archive against their keys.
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { decisionsById, matchingDecisions } from '#catalogue/decisions/list.ts';
import { checkBusiness, type ReadAmount, type ReadName } from './business.ts';
import type { FileKey } from './key.ts';
import type { ReadDecision } from './matching.ts';
import { checkRegister } from './register.ts';
import type { Finding } from './scores.ts';

/** By file. A file that the catalogue lacks has missed all its facts. */
export function checkArchive(db: DatabaseSync, keys: readonly FileKey[]): Map<string, Finding[]> {
  const select = <Row>(columns: string, table: string): ((file: string) => Row[]) =>
    byFile(
      db
        .prepare(`SELECT d.name AS file, ${columns} FROM ${table} x JOIN documents d ON d.id = x.meeting`)
        .all() as (Row & InFile)[],
    );
  const decisions = select<ReadDecision>('x.title, x.text, x.operative, x.outcome, x.page', 'decisions_with_meeting');
  const items = select<ReadName>('x.title AS text, x.page', 'items');
  const attachments = select<ReadName>('x.name AS text, x.page', 'attachments');
  const amounts = select<ReadAmount>('x.value, x.counted, x.unknown', 'decision_amounts');
  const listed = byFile(decisionsById(db, matchingDecisions(db, { sort: 'newest' })));
  const check = (key: FileKey): Finding[] => [
    ...checkBusiness(key, {
      decisions: decisions(key.file),
      items: items(key.file),
      attachments: attachments(key.file),
      amounts: amounts(key.file),
    }),
    ...checkRegister(key, listed(key.file)),
  ];
  return new Map(keys.map((key) => [key.file, check(key)]));
}

interface InFile {
  readonly file: string;
}

function byFile<Row extends InFile>(rows: readonly Row[]): (file: string) => Row[] {
  const groups = Map.groupBy(rows, ({ file }) => path.basename(file).normalize());
  return (file) => groups.get(file.normalize()) ?? [];
}
