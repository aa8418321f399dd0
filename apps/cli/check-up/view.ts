// The check-up as text, with a command for each doubt.

import pc from 'picocolors';
import { uncheckedOf } from '#catalogue/browse/checked-sums.ts';
import type { CheckUp, Doubt, PayeeDoubt } from '#catalogue/check-up/schema.ts';
import { doubtText, inAskingOrder, papersText, summaryText } from '#catalogue/check-up/wording.ts';
import { moneyText } from '#exports/money.ts';
import type { RecurringDoubt } from '#schemas/edits/look-alikes.ts';
import { storeOption } from '../options.ts';
import { counted, oneLine, quotedPath } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export interface Place {
  readonly store: string;
  readonly catalogue?: string | undefined;
  readonly organization?: string | undefined;
}

const maxLength = 400;

/** With `all`, it also lists the similar doubts that stand under one. */
export function checkUpText(checkUp: CheckUp, place: Place, all = false): string {
  const { moreDoubts, recurringDoubts, lookAlikes, payeeDoubts = [] } = checkUp;
  const doubts = inAskingOrder(checkUp);
  const summary = [
    `${place.organization ? `Of “${oneLine(place.organization)}”, the` : 'The'} archive has ${summaryText(checkUp)}.`,
    papersText(checkUp),
  ]
    .filter(Boolean)
    .join('\n');
  const lines = [summary, ...doubts.map((doubt) => doubtLines(doubt, place, all))];
  lines.push(...payeeDoubts.map((doubt) => payeeLines(doubt, place)));
  const [wording] = recurringDoubts;
  if (wording)
    lines.push(
      `\nDoubts about wording are optional. To dismiss them all: ${commandText(['dismiss', wording.id, '--all-wordings'], place)}`,
    );
  lines.push(...recurringDoubts.map((doubt) => recurringLines(doubt, place)));
  if (lookAlikes)
    lines.push(
      `\nYour earlier corrections also fit ${counted(lookAlikes, 'place')}: ${correctionsText(['look-alikes'], place)}`,
    );
  if (lines.length === 1) lines.push('The check-up found nothing in doubt.');
  if (doubts.length + payeeDoubts.length + recurringDoubts.length > 0)
    lines.push(`\nIf something is right as it is: ${commandText(['dismiss', 'ID'], place)}`);
  if (moreDoubts > 0)
    lines.push(
      `${counted(moreDoubts, 'more doubt')}: ${place.organization ? 'add --all' : commandText(['--all'], place)}`,
    );
  return lines.join('\n');
}

function doubtLines(doubt: Doubt, place: Place, all: boolean): string {
  const { id, action, documents, suggestions, guests = [], dismissed, similar = [] } = doubt;
  const command = (label: string, ...words: string[]): string => `${label}: ${commandText(words, place)}`;
  const suggested = suggestions.map((each) => `“${oneLine(each)}”${guests.includes(each) ? ' (not a member)' : ''}`);
  const isLikely = doubt.kind === 'inferred-organization' || doubt.kind === 'overruled-date';
  const [likely = ''] = isLikely ? suggestions : [];
  const answer = isPlainName(likely) ? `"${likely}"` : action === 'date' ? 'YYYY-MM-DD' : '"NAME"';
  const remedies: Partial<Record<Doubt['kind'], string>> = {
    'conflicting-office': 'Correct the election, or if it is right',
    'enclosed-minutes': 'Open it in the app and mark the start of the minutes, or if you do not need them',
    'unknown-chair': 'If they take turns',
  };
  const commands = {
    name: command('Confirm or give the name', 'settle', id, answer),
    date: command('Confirm or give the date', 'settle', id, answer),
    merge: command('Merge them', 'settle', id),
    confirm: command('Confirm the dates', 'settle', id),
    kind: command(doubt.kind === 'doubtful-paper' ? 'Count it as minutes' : 'Make it a paper', 'settle', id),
    none: command(remedies[doubt.kind] ?? 'Import the minutes, or if there are none', 'dismiss', id),
  };
  const redating = (one: Doubt['documents'][number]): string =>
    command(
      `Give the date of ${oneLine(one.path ?? one.name)}`,
      'settle',
      id,
      answer,
      '--document',
      one.id.slice(0, shownDigits),
    );
  return [
    `\n${pc.yellow(id)}  ${dismissed ? '(dismissed) ' : ''}${doubt.organization ? `${oneLine(doubt.organization)}: ` : ''}${oneLine(doubtText(doubt, doubt.dates), maxLength)}`,
    ...documents.map((one) =>
      pc.dim(`${one.id.slice(0, shownDigits)}  ${one.date ?? 'no date'}  ${oneLine(one.path ?? one.name)}`),
    ),
    ...(suggested.length > 0 && !isLikely ? [`It may be ${suggested.join(' or ')}.`] : []),
    ...(doubt.kind === 'same-day'
      ? [...documents.map(redating), command('If one is a copy', 'settle', id, 'yes')]
      : [commands[action ?? 'none']]),
    ...(similar.length > 0
      ? [command(`${similar.length} more like it. If all are right`, 'dismiss', id, '--similar')]
      : []),
    ...(all ? similar : []).map((other) => `${pc.yellow(other.id)}  ${oneLine(similarText(other), maxLength)}`),
  ].join('\n    ');
}

const similarText = ({
  body,
  names,
  dates,
  documents,
}: Pick<Doubt, 'body' | 'names' | 'dates' | 'documents'>): string =>
  [names.join(', '), body, dates.join(', '), documents.map(({ name, path }) => path ?? name).join(', ')]
    .filter(Boolean)
    .join(' · ');

function payeeLines(doubt: PayeeDoubt, place: Place): string {
  const { id, names, currency, confirmedTotal, unknownTotal, dismissed } = doubt;
  const quoted = names.map((name) => `“${oneLine(name)}”`).join(' and ');
  const [confirmed, unchecked, unknown] = [confirmedTotal, uncheckedOf(doubt), unknownTotal].map((sum) =>
    moneyText(sum, currency, 'en-GB'),
  );
  return [
    `\n${pc.yellow(id)}  ${dismissed ? '(dismissed) ' : ''}${quoted} may be one payee, with ${confirmed} confirmed, ${unchecked} unchecked and ${unknown} unknown.`,
    `Merge them: ${commandText(['settle', id], place)}`,
  ].join('\n    ');
}

function recurringLines(
  { id, role, text, before, places, meetings, document, fact }: RecurringDoubt,
  place: Place,
): string {
  const example = document.slice(0, shownDigits);
  const reading = [role, ...Object.entries(before).map((pair) => pair.join('='))].join(' ');
  return [
    `\n${pc.yellow(id)}  “${oneLine(text, 100)}” (${reading}) is in doubt in ${places} places in ${meetings} meetings.`,
    fact
      ? `Accept, change or delete the example ${fact}: ${correctionsText(['facts', example], place)}`
      : `Decide one example: ${correctionsText(['disputes', example], place)}`,
    `Then do the same to the others: ${correctionsText(['look-alikes', example], place)}`,
  ].join('\n    ');
}

const correctionsText = (words: readonly string[], { store }: Place): string =>
  commandText(words, { store }, 'corrections');

/** True if sh, cmd.exe and PowerShell all take it literally between double quotes. Other names are not put in a command. */
const isPlainName = (text: string): boolean => /^[\p{L}\p{N}][\p{L}\p{M}\p{N} .,'’#/–-]{0,199}$/u.test(text);

export function commandText(words: readonly string[], { store, catalogue }: Place, name = 'check-up'): string {
  return [
    `minutebook ${name}`,
    ...words,
    ...(store === storeOption().defaultValue ? [] : ['--store', quotedPath(store)]),
    ...(catalogue === undefined ? [] : ['--catalogue', quotedPath(catalogue)]),
  ].join(' ');
}
