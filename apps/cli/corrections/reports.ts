// The parts of `minutebook corrections` that only read: lists, and the export of gold records.
import type { Command } from 'commander';
import pc from 'picocolors';
import { uncheckedPages } from '../../../extractors/privacy/closures/unchecked.ts';
import { recordFacts } from '../../../pipeline/edits/record-facts.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { readablePdf } from '../../../pipeline/formats/office/conversion.ts';
import { isCleared } from '../../../pipeline/public/clearance.ts';
import { garbledPages } from '../../../pipeline/public/garbled.ts';
import { publicMatches } from '../../../pipeline/public/undecided.ts';
import { goldOf } from '../../../pipeline/review/corrections/gold.ts';
import { findMaskSuggestions, readMaskSuggestions } from '../../../pipeline/review/corrections/mask-suggestions.ts';
import { type CorrectedMeeting, findCorrections, readCorrections } from '../../../pipeline/review/corrections/state.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { currentRecords } from '../../../pipeline/store/records/repository.ts';
import { inputsOfVersion } from '../../../pipeline/store/records/versions.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import { undecidedDisputes } from '../../../schemas/dispute.ts';
import type { CorrectionState } from '../../../schemas/edits/correction.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { reportSkipped } from '../labelled-pages.ts';
import { writeBelow } from '../out-folder.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { tableText } from '../views/table-view.ts';
import { correctionText, disputeText, valuesText } from './fact-view.ts';
import { printPeople } from './people.ts';

export function storeOf(command: Command): Promise<Store> {
  return openStore(command.optsWithGlobals().store, { create: false });
}

export async function listCorrections(id: string | undefined, command: Command): Promise<void> {
  const store = await storeOf(command);
  const { json } = settingsOf(command);
  if (id !== undefined) {
    const { record, ...state } = await findCorrections(store, id);
    if (json) return printJson(state);
    return print(
      [
        `${oneLine(record.file.name)}: ${statusText(record)}, revision ${state.revision}`,
        ...state.corrections.map(correctionText),
      ].join('\n'),
    );
  }
  const rows = await Array.fromAsync(
    correctedMeetings(store, command),
    ({ state: { record, status, corrections } }) => ({
      id: record.id,
      name: record.file.name,
      status,
      corrections: corrections.length,
      unanchored: record.review?.unanchored.length ?? 0,
      cleared: isCleared(record),
    }),
  );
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
  const facts = recordFacts((await findCorrections(await storeOf(command), document)).record);
  if (settingsOf(command).json)
    return printJson(facts.map(({ id, pointer, role, values }) => ({ id, pointer, role, values })));
  for (const { id, values, isClosed } of facts)
    print(`${id.padEnd(13)}${valuesText(values) || '–'}${isClosed ? ' (closed)' : ''}`);
}

export async function listDisputes(document: string, command: Command): Promise<void> {
  const disputes = undecidedDisputes((await findCorrections(await storeOf(command), document)).record);
  if (settingsOf(command).json) return printJson(disputes);
  print(disputes.map(disputeText).join('\n') || 'There is no undecided dispute.');
}

export async function listMaskSuggestions(document: string, command: Command): Promise<void> {
  const store = await storeOf(command);
  const { suggestions, people } = await findMaskSuggestions(store, document);
  if (settingsOf(command).json) return printJson(suggestions);
  const rows = suggestions.map(({ kind, text, evidence }) => [kind, evidence[0]?.page ?? null, text]);
  print(
    rows.length > 0
      ? tableText(['kind', 'page', 'text'], rows)
      : 'No e-mail address or telephone number was found in the public text.',
  );
  printPeople(document, people);
}

export async function listSensitiveNames(document: string, command: Command): Promise<void> {
  const { sensitiveNames, people } = await findMaskSuggestions(await storeOf(command), document);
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
  const { privatePersons = [], people } = await findMaskSuggestions(await storeOf(command), document);
  if (settingsOf(command).json) return printJson(privatePersons);
  const rows = privatePersons.map(({ text, evidence }) => [evidence[0]?.page ?? null, text]);
  print(rows.length > 0 ? tableText(['page', 'name'], rows) : 'No further name was pointed out in the public text.');
  printPeople(document, people);
}

/** Names what has been cleared although nobody has decided on it. */
export async function warnOfUndecided(store: Store, state: CorrectionState): Promise<void> {
  const id = state.id.slice(0, shownDigits);
  const warn = (what: string, names: readonly string[], command: string): void => {
    const list = oneLine([...new Set(names)].join('; '), Infinity);
    if (list) notice(`${pc.yellow('warning')} Public, and ${what}: ${list}. See \`minutebook ${command} ${id}\`.`);
  };
  warn('perhaps a masked name', publicMatches(state.record), 'masks doubts');
  warn(
    'partly garbled',
    garbledPages(state.record).map((page) => `page ${page}`),
    'show',
  );
  const { people } = await readMaskSuggestions(store, state);
  const named = (hasSubject: boolean): string[] =>
    people.flatMap(({ text, subject }) => ((subject !== null) === hasSubject ? text : []));
  warn('named in a sensitive matter', named(true), 'corrections protect');
  warn('perhaps a private person', named(false), 'corrections protect');
  warn(
    'in dispute',
    undecidedDisputes(state.record).flatMap(({ fact }) => fact ?? []),
    'corrections disputes',
  );
}

/** The review status, and what stands in the way of publication. */
export function statusText(record: MinutesRecord): string {
  const { status = 'unreviewed', clearance, lostMasks, newText = [] } = record.review ?? {};
  if (lostMasks)
    return `${status}, and withheld from the public: mask the text of correction ${lostMasks.join(', ')} again, then undo that correction. If there is nothing to hide, just undo it: \`minutebook corrections undo ${record.id.slice(0, shownDigits)} ${lostMasks[0]}\``;
  const pages = uncheckedPages(record);
  const unchecked =
    pages.length > 0
      ? `. Withheld until \`corrections release\`, as not checked for blacked-out words: page ${pages.join(', ')}`
      : '';
  const where = newText.length > 0 ? ` on page ${[...new Set(newText.map(({ page }) => page))].join(', ')}` : '';
  if (clearance === 'lapsed')
    return `${status}, and no longer cleared for publication because more text has become public${where}${unchecked}`;
  return `${status}${clearance ? ', and cleared for publication' : ''}${unchecked}`;
}

/** Files are named by id, because the names at import need not be unique. The meetings of a volume share its PDF. */
export async function exportGold(folder: string, command: Command): Promise<void> {
  const store = await storeOf(command);
  const files: string[] = [];
  const pdfs = new Set<string>();
  for await (const { state, range, document } of correctedMeetings(store, command)) {
    if (state.status !== 'reviewed') continue;
    const file = `${document.fileId.slice(0, shownDigits)}.pdf`;
    const pdf = pdfs.has(file) ? null : await readablePdf(store, document.fileId);
    if (pdf !== null) await writeBelow(folder, file, pdf);
    pdfs.add(file);
    const name = `${state.id.slice(0, shownDigits)}.gold.json`;
    await writeBelow(folder, name, `${JSON.stringify({ ...goldOf(state.record, range), file }, null, 2)}\n`);
    files.push(name);
  }
  if (files.length === 0)
    throw new MinutebookError(
      'bad_args',
      `${store.place} has no reviewed document. Mark one with \`minutebook corrections review ID\`.`,
    );
  if (settingsOf(command).json) printJson({ folder, files });
  else print(`Wrote ${counted(files.length, 'gold record')} to ${folder}, with the PDFs. Closed items are included.`);
}

async function* correctedMeetings(store: Store, command: Command): AsyncIterable<CorrectedMeeting> {
  for await (const meeting of meetingsWithInputs(store, command))
    if (meeting.state.corrections.length > 0) yield meeting;
}

export async function* meetingsWithInputs(store: Store, command: Command): AsyncIterable<CorrectedMeeting> {
  for await (const { id, version } of currentRecords(store)) {
    if (inputsOfVersion(version) === null) continue;
    const meeting = await orCorruption(readCorrections(store, id));
    if (meeting instanceof Error) reportSkipped(id, meeting, settingsOf(command));
    else yield meeting;
  }
}
