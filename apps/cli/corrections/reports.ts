// The parts of `minutebook corrections` that only read: lists, and the export of gold records.

import type { Command } from 'commander';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { recordFacts } from '#pipeline/stages/edits/record-facts.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { archiveOf, runTask } from '../archive.ts';
import { reportDamaged } from '../damaged-documents.ts';
import { writeBelow } from '../out-folder.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { tableText } from '../views/table-view.ts';
import { correctionText, disputeText, valuesText } from './fact-view.ts';
import { printPeople } from './people.ts';

export async function listCorrections(id: string | undefined, command: Command): Promise<void> {
  const { json } = settingsOf(command);
  if (id !== undefined) {
    const { record, ...state } = await runTask(command, 'corrections', { id });
    if (json) return printJson(state);
    return print(
      [
        `${oneLine(record.file.name)}: ${statusText(record)}, revision ${state.revision}`,
        ...state.corrections.map(correctionText),
      ].join('\n'),
    );
  }
  const { documents: rows, damaged } = await runTask(command, 'correctedDocuments', {});
  reportDamaged(damaged, command);
  if (json) return printJson(rows);
  if (!rows[0]) return print('No corrections yet. `minutebook review` opens the documents for correcting.');
  print(
    tableText(
      Object.keys(rows[0]),
      rows.map((row) =>
        Object.values({ ...row, id: row.id.slice(0, shownDigits), cleared: row.cleared ? 'yes' : 'no' }),
      ),
    ),
  );
}

export async function listFacts(document: string, command: Command): Promise<void> {
  const facts = recordFacts((await runTask(command, 'corrections', { id: document })).record);
  if (settingsOf(command).json)
    return printJson(facts.map(({ id, pointer, role, values }) => ({ id, pointer, role, values })));
  for (const { id, values, isClosed } of facts)
    print(`${id.padEnd(13)}${valuesText(values) || '–'}${isClosed ? ' (closed)' : ''}`);
}

export async function listDisputes(document: string, command: Command): Promise<void> {
  const disputes = undecidedDisputes((await runTask(command, 'corrections', { id: document })).record);
  if (settingsOf(command).json) return printJson(disputes);
  print(disputes.map(disputeText).join('\n') || 'There is no undecided dispute.');
}

export async function listMaskSuggestions(document: string, command: Command): Promise<void> {
  const { suggestions, people } = await runTask(command, 'suggestMasks', { id: document });
  if (settingsOf(command).json) return printJson(suggestions);
  const rows = suggestions.map(({ kind, text, evidence }) => [kind, evidence[0]?.page ?? null, text]);
  print(
    rows.length > 0
      ? tableText(['kind', 'page', 'text'], rows)
      : 'No e-mail address, telephone number or home address was found in the public text.',
  );
  printPeople(document, people);
}

export async function listSensitiveNames(document: string, command: Command): Promise<void> {
  const { sensitiveNames, people } = await runTask(command, 'suggestMasks', { id: document });
  if (settingsOf(command).json) return printJson(sensitiveNames);
  const rows = sensitiveNames.map(({ subject, item, evidence, text, cue }) => [
    subject,
    item,
    evidence[0]?.page ?? null,
    text,
    cue,
  ]);
  if (rows.length > 0) print(tableText(['subject', 'item', 'page', 'name', 'words'], rows));
  if (people.length === 0) print('No private person is named with a sensitive subject in the public text.');
  printPeople(document, people);
}

export async function listPrivatePersons(document: string, command: Command): Promise<void> {
  const { privatePersons = [], people } = await runTask(command, 'suggestMasks', { id: document });
  if (settingsOf(command).json) return printJson(privatePersons);
  const rows = privatePersons.map(({ text, evidence }) => [evidence[0]?.page ?? null, text]);
  print(rows.length > 0 ? tableText(['page', 'name'], rows) : 'No further name was pointed out in the public text.');
  printPeople(document, people);
}

/** The review status, and what stands in the way of publication. */
export function statusText(record: MinutesRecord): string {
  const { status = 'unreviewed', clearance, lostMasks, newText = [] } = record.review ?? {};
  if (lostMasks)
    return `${status}, and withheld from the public: mask the text of correction ${lostMasks.join(', ')} again, then undo that correction. If there is nothing to hide, just undo it: \`minutebook corrections undo ${record.id.slice(0, shownDigits)} ${lostMasks[0]}\``;
  const pages = uncheckedPages(record);
  const unchecked =
    pages.length > 0
      ? `. Withheld until \`corrections release\`, as not checked for hidden words: page ${pages.join(', ')}`
      : '';
  const where = newText.length > 0 ? ` on page ${[...new Set(newText.map(({ page }) => page))].join(', ')}` : '';
  if (clearance === 'lapsed')
    return `${status}, and no longer cleared for publication because its public words have changed${where}${unchecked}`;
  return `${status}${clearance ? ', and cleared for publication' : ''}${unchecked}`;
}

export async function exportGold(folder: string, command: Command): Promise<void> {
  await using archive = await archiveOf(command);
  const { files, damaged } = await archive.run(
    'goldFiles',
    {},
    { write: (name, content) => writeBelow(folder, name, content) },
  );
  reportDamaged(damaged, command);
  if (files.length === 0)
    throw new MinutebookError(
      'bad_args',
      `${archive.place} has no reviewed document. Mark one with \`minutebook corrections review ID\`.`,
    );
  if (settingsOf(command).json) printJson({ folder, files });
  else print(`Wrote ${counted(files.length, 'gold record')} to ${folder}, with the PDFs. Closed items are included.`);
}
