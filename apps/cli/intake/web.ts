// The options, the question and the messages of an import from web addresses.
import type { Command } from 'commander';
import pc from 'picocolors';
import { errorTable } from '#pipeline/system/errors.ts';
import type { FailedDownload, FoundDocuments } from '#schemas/web.ts';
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
      '--with-permission',
      "for one web address: you run the site or have its owner's permission, so robots.txt forbids nothing",
    )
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
const maxGaps = 20;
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
    async confirmDownload(found: FoundDocuments): Promise<boolean> {
      const { pages, documents } = found;
      const fresh = documents.filter(({ isNew }) => isNew);
      if (isShown && pages > 0 && documents.length > 0)
        notice(
          `Found ${counted(documents.length, 'document')} on ${counted(pages, 'page')}, ${fresh.length.toLocaleString('en')} new.`,
        );
      if (isShown) notices(leftOutLines(found));
      if (!isShown || fresh.length < largeDownload) return true;
      for (let step = 0; step < maxShown; step++) {
        const sample = fresh[Math.round((step * (fresh.length - 1)) / (maxShown - 1))];
        if (sample) notice(`  ${oneLine(sample.name, 60)}  ${pc.dim(oneLine(sample.address, 200))}`);
      }
      return !canAsk(settings) || agrees(`Download ${counted(fresh.length, 'document')} like these?`);
    },
  };
}

export const leftOutLines = ({
  leftOut: { filtered, hidden },
  otherLists,
  documents,
  unread,
}: FoundDocuments): string[] => [
  ...(unread
    ? [
        `For ${counted(unread, 'document')}, only the download tells the body, the day and whether it is minutes or an agenda. The filters apply then.`,
      ]
    : []),
  ...(filtered > 0 ? [`Left out by kind, date or name: ${counted(filtered, 'document')}.`] : []),
  ...(hidden > 0 ? [`Left out because the agenda system hides or closes them: ${counted(hidden, 'document')}.`] : []),
  ...(otherLists.length > 0 && documents.length > 0
    ? [
        `Not taken, as they seem to list other bodies: ${otherLists
          .slice(0, maxShown)
          .map((each) => oneLine(each, 200))
          .join(' ')}${otherLists.length > maxShown ? ' …' : ''}`,
      ]
    : []),
];

/** Of many with one cause, only the first are named. */
export function failedDownloadsPart(failures: readonly FailedDownload[] = []): Part {
  const { gaps = [], others = [] } = Object.groupBy(failures, ({ isGap }) => (isGap ? 'gaps' : 'others'));
  const gapLines = [...Map.groupBy(gaps, ({ advice }) => advice)].flatMap(([advice, same]) => [
    ...same
      .slice(0, maxGaps)
      .map(({ address, message }) => `${pc.red('incomplete')} ${oneLine(address, 300)}: ${oneLine(message, 600)}`),
    ...(same.length > maxGaps ? [`  and ${same.length - maxGaps} more; --json lists all`] : []),
    pc.dim(advice),
  ]);
  const groups = [...Map.groupBy(others, ({ code }) => code)];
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
  const [gap] = gaps;
  const more = gaps.length > 1 ? ` and ${counted(gaps.length - 1, 'other page')}` : '';
  const briefs = [
    ...(gap ? [`${pc.red('Documents may be missing')} at ${oneLine(gap.address, 200)}${more} (${gap.code})`] : []),
    ...(others.length > 0 ? [`${pc.red(`${counted(others.length, 'download')} failed`)} (${counts})`] : []),
  ];
  return { text: [...gapLines, ...lines].join('\n'), brief: briefs.join('; ') + (gap ? `. ${gap.advice}` : '') };
}

/** A site that is down counts like a store that is, a gap like a lost page, and any other failure like a file that is no PDF. */
export const exitCodeOfDownloads = (failures: readonly FailedDownload[] = []): number =>
  failures.reduce(
    (max, { code, isGap }) =>
      Math.max(max, errorTable[code === 'unavailable' ? 'store_unavailable' : isGap ? 'partial' : 'not_pdf'].exitCode),
    0,
  );
