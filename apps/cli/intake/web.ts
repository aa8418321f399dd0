// The options, the question and the messages of an import from web addresses.
import type { Command } from 'commander';
import pc from 'picocolors';
import { errorTable } from '../../../pipeline/errors.ts';
import type { FailedDownload, FoundDocuments } from '../../../schemas/web.ts';
import { canAsk } from '../ocr-models.ts';
import { wholeNumber } from '../options.ts';
import type { Settings } from '../settings.ts';
import type { Part } from '../summary/parts.ts';
import { counted, notice, notices, oneLine } from '../terminal.ts';
import { agrees } from './question.ts';

export const addWebOptions = (command: Command): Command =>
  command
    .option('--list', 'for a web address: only show its bodies, years and counts')
    .option('--from <date>', 'for a web address: take meetings from this year, month or day on, as in 2020-06')
    .option(
      '--exclude <words>',
      'for a web address: leave out bodies, documents and addresses with these words; repeatable',
      (words: string, earlier: string[] = []) => [...earlier, words],
    )
    .option('--only-minutes', 'for a web page: leave out the agendas')
    .option('--papers', 'for an agenda system: also take agendas and attachments')
    .option(
      '--depth <n>',
      'for a web address: follow this many links from page to page (default: 3)',
      wholeNumber(0, 10),
    )
    .option(
      '--max-documents <n>',
      'for a web address: take at most this many (default: 5000)',
      wholeNumber(1, 100_000),
    );

/** New documents from which a download counts as large. */
const largeDownload = 50;
const maxShown = 5;
const millisecondsPerLine = 10_000;

export function webHooks(settings: Settings) {
  const isShown = !settings.quiet && !settings.json;
  let lastLine = performance.now();
  return {
    onPage(pages: number, documents: number): void {
      if (!isShown || performance.now() - lastLine < millisecondsPerLine) return;
      lastLine = performance.now();
      notice(`${counted(documents, 'document')} on ${counted(pages, 'page')} so far …`);
    },
    async confirmDownload({ pages, documents, leftOut }: FoundDocuments): Promise<boolean> {
      const fresh = documents.filter(({ isNew }) => isNew);
      if (isShown && pages > 0 && documents.length > 0)
        notice(
          `Found ${counted(documents.length, 'document')} on ${counted(pages, 'page')}, ${fresh.length.toLocaleString('en')} new.`,
        );
      if (isShown) notices(leftOutLines(leftOut));
      if (!isShown || fresh.length < largeDownload) return true;
      for (let step = 0; step < maxShown; step++) {
        const sample = fresh[Math.round((step * (fresh.length - 1)) / (maxShown - 1))];
        if (sample) notice(`  ${oneLine(sample.name, 60)}  ${pc.dim(oneLine(sample.address, 200))}`);
      }
      return !canAsk(settings) || agrees(`Download ${counted(fresh.length, 'document')} like these?`);
    },
  };
}

export const leftOutLines = ({ filtered, hidden }: FoundDocuments['leftOut']): string[] => [
  ...(filtered > 0 ? [`Left out by kind, date or name: ${counted(filtered, 'document')}.`] : []),
  ...(hidden > 0 ? [`Left out because the agenda system hides or closes them: ${counted(hidden, 'document')}.`] : []),
];

/** Of many with one cause, only the first are named. */
export function failedDownloadsPart(failures: readonly FailedDownload[] = []): Part {
  const groups = [...Map.groupBy(failures, ({ code }) => code)];
  const lines = groups.flatMap(([code, group]) => [
    ...[...Map.groupBy(group, ({ message }) => message).values()].flatMap((same) => [
      ...same
        .slice(0, maxShown)
        .map(
          ({ address, message }) => `${pc.red('not downloaded')} ${oneLine(address, 300)}: ${oneLine(message, 400)}`,
        ),
      ...(same.length > maxShown ? [`  and ${same.length - maxShown} more with this cause; --json lists all`] : []),
    ]),
    pc.dim(`${code}: ${group[0]?.advice}`),
  ]);
  const counts = groups.map(([code, { length }]) => `${length} ${code}`).join(', ');
  return { text: lines.join('\n'), brief: `${pc.red(`${counted(failures.length, 'download')} failed`)} (${counts})` };
}

/** A site that is down counts like a store that is, and any other failure like a file that is no PDF. */
export const exitCodeOfDownloads = (failures: readonly FailedDownload[] = []): number =>
  failures.reduce(
    (max, { code }) => Math.max(max, errorTable[code === 'unavailable' ? 'store_unavailable' : 'not_pdf'].exitCode),
    0,
  );
