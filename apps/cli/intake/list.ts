// `minutebook import --list`: what web addresses hold, by body and year.
import type { Command } from 'commander';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { FoundBody, SourceFilters } from '#schemas/web.ts';
import { isWebAddress } from '#sources/web/address.ts';
import { archiveOf } from '../archive.ts';
import { settingsOf } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { exitCodeOfDownloads, failedDownloadsPart, leftOutLines, webHooks } from './web.ts';

export interface ListOptions extends SourceFilters {
  readonly depth?: number;
  readonly maxDocuments?: number;
}

const linesOf = ({ name, count, years }: FoundBody): string[] => [
  `${oneLine(name, 200) || '(no body)'}: ${count.toLocaleString('en')}`,
  `  ${years.map((each) => `${each.year ?? 'no date'} (${each.count})`).join(', ')}`,
];

export async function listAddresses(addresses: string[], options: ListOptions, command: Command): Promise<void> {
  if (!addresses.every(isWebAddress)) throw new MinutebookError('bad_args', '--list is for web addresses.');
  const settings = settingsOf(command);
  const { from, exclude, onlyMinutes, papers, withPermission, depth, maxDocuments } = options;
  await using archive = await archiveOf(command, { create: 'later' });
  const found = await archive.run(
    'findDocuments',
    { addresses, from, exclude, onlyMinutes, papers, withPermission, depth, maxDocuments, allowPrivateAddresses: true },
    { onPage: webHooks(settings).onPage },
  );
  const { documents, bodies, failedDownloads } = found;
  process.exitCode = exitCodeOfDownloads(failedDownloads);
  if (settings.json) return printJson(found);
  const total = `${counted(documents.length, 'document')} would be taken. Nothing was downloaded.`;
  for (const line of [...bodies.flatMap(linesOf), total, ...leftOutLines(found)]) print(line);
  if (failedDownloads.length > 0) notice(failedDownloadsPart(failedDownloads).text);
}
