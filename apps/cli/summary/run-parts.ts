// What the end of a run says. The brief forms together take at most 14 lines, so a new subject joins an existing part.
import pc from 'picocolors';
import type { CheckUp } from '#catalogue/check-up/schema.ts';
import { inAskingOrder, summaryText } from '#catalogue/check-up/wording.ts';
import type { Inheritance } from '#catalogue/protection/inherit.ts';
import type { CompletedRun, RunReport } from '#operations/runs/run.ts';
import { isUnreadWordFile } from '#pipeline/readers/formats/source.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import { summaryText as assistText, problemLines, usageText } from '../assist/report.ts';
import { commandText } from '../check-up/view.ts';
import { notJoinedText } from '../intake/join-pages.ts';
import { metadataText, metadataWarnings } from '../intake/metadata-options.ts';
import { stricterAnswerLines } from '../intake/publication-answer.ts';
import { returnedLines, sourceChangeLines } from '../intake/replacements.ts';
import { failedDownloadsPart } from '../intake/web.ts';
import { lostApprovalLines } from '../lost-approvals.ts';
import { inheritanceLines, isHeldBack } from '../masks/inheritance.ts';
import { spanOf } from '../progress.ts';
import type { Settings } from '../settings.ts';
import { counted, oneLine } from '../terminal.ts';
import { countsText, duplicatesText, failuresText, skippedText, skipWarnings } from '../views/report-view.ts';
import { unseenWarnings } from '../warnings.ts';
import type { Part } from './parts.ts';

export interface Ended extends CompletedRun {
  readonly checkUp?: CheckUp | null;
  /** The sources that `update` will repeat. */
  readonly remembered?: readonly unknown[];
  /** What the privacy check has hidden or carried over meanwhile. */
  readonly inherited?: readonly Inheritance[];
  /** Further lines for standard error. */
  readonly notices?: readonly string[];
}

const warning = pc.yellow('warning');

/** "2 files failed; 1 page is handwritten", without the counts of 0. */
const listed = (...counts: readonly (readonly [count: number | undefined, noun: string, rest: string])[]): string =>
  counts.flatMap(([count, noun, rest]) => (count ? `${counted(count, noun)} ${rest}` : [])).join(', ');

/** What was found. `store` is undefined for a run that keeps nothing. */
export function resultParts({ report, seconds }: Ended, store: string | undefined): Part[] {
  const { skipped, metadata, volumes, profiles } = report;
  const unread = skipped.filter((file) => file.warning || isUnreadWordFile(file) || file.reason === 'cannot be opened');
  const texts = skipped.filter(({ isText }) => isText).length;
  const counts = listed(
    [report.read, 'file', `read (${counted(report.pages, 'page')} in ${spanOf(seconds)})`],
    [report.partlyRead, 'file', 'partly read'],
    [volumes?.meetings, 'meeting', 'in volumes'],
    [report.known, 'file', 'known'],
    [report.duplicates.length, 'duplicate', 'left out'],
    [report.left, 'file', 'left to do'],
    [report.handwrittenPages, 'page', 'handwritten'],
    [report.poorPages, 'page', 'poorly read'],
    [profiles?.unmatched, 'file', 'without a profile'],
    [metadata?.restricted, 'file', 'restricted'],
  );
  const unmatched = metadata?.matched === 0 ? ' The metadata matched no file.' : '';
  const table = countsText(report, seconds, metadata && metadataText(metadata));
  return [
    {
      text: table || (skipped.length > 0 || report.failedDownloads ? '' : 'No PDFs found.'),
      brief: `${counts || 'No file was read'}.${unmatched}`,
      isMain: true,
    },
    {
      text: [skippedText(skipped), duplicatesText(report.duplicates)].filter(Boolean).join('\n'),
      brief: `Ignored: ${listed(
        [skipped.length - unread.length - texts, 'file', 'of other kinds'],
        [texts, 'text file', '(--text-files imports them)'],
        [unread.length, 'file', 'that could not be read'],
        [report.duplicates.length, 'file', 'identical to another'],
      )}.`,
    },
    failuresPart(report, store),
  ].map((part) => ({ ...part, isResult: true }));
}

export function failuresPart({ failed, failures, failedDownloads }: RunReport, store = ''): Part {
  const codes = failures.map(({ code, count }) => `${count} ${code}`).join(', ');
  const files = {
    text: failuresText(failures).replaceAll(/^\n/gm, ''),
    brief: `${pc.red(`${counted(failed, 'file')} failed`)} (${codes}): ${commandText([], { store }, 'failures')}`,
  };
  const parts = [files, failedDownloadsPart(failedDownloads)].filter(({ text }) => text !== '');
  return { text: parts.map(({ text }) => text).join('\n'), brief: parts.map(({ brief }) => brief).join('; ') };
}

/** Also with --quiet. */
export function warningParts(end: Ended, settings: Settings): Part[] {
  const { report, outcomes, inherited = [], notices = [] } = end;
  const { metadata, replacements = [], renamed = [], gone = [], returned = [], lostApprovals = [] } = report;
  const part = (lines: readonly string[], brief: string): Part => ({ text: lines.join('\n'), brief });
  const transcriptions = outcomes.flatMap(({ source, summary }) =>
    (summary?.ignoredTranscriptions ?? []).map(
      (message) => `${warning} ${oneLine(source.path, 300)}: ${oneLine(message, 400)}`,
    ),
  );
  const lostPages = outcomes.flatMap(({ source, hasLostPage }) =>
    hasLostPage ? `${warning} ${oneLine(source.path, 300)} still lacks a page that could not be read.` : [],
  );
  const others = [...lostPages, ...unseenWarnings(end.warnings, settings), ...notices];
  const skips = skipWarnings(report.skipped);
  const documents = (changes: readonly Inheritance[]): number => new Set(changes.map(({ id }) => id)).size;
  return [
    part(
      [...skips, ...(report.notJoined ?? []).map(notJoinedText), ...transcriptions, ...others],
      `${warning} ${listed(
        [
          report.skipped.filter((file) => file.warning && file.needsLibreOffice).length,
          'file',
          'waiting for LibreOffice',
        ],
        [report.skipped.filter((file) => file.warning && !file.needsLibreOffice).length, 'file', 'skipped'],
        [report.notJoined?.length, 'folder', 'of images not joined'],
        [transcriptions.length, 'transcription', 'not used'],
        [others.length, 'other notice', 'to read'],
      )}.`,
    ),
    part(
      metadataWarnings(metadata),
      `${warning} ${counted(metadata?.warnings.length ?? 0, 'problem')} in the metadata. A row that was not applied restricts nothing.`,
    ),
    part(
      sourceChangeLines(report),
      `Since the last import: ${listed(
        [replacements.filter(({ earlierNames }) => earlierNames).length, 'file', 'replaced'],
        [replacements.filter(({ earlierNames }) => !earlierNames).length, 'file', 'now stored twice'],
        [replacements.flatMap(({ notCarried = [] }) => notCarried).length, 'correction', pc.yellow('not carried over')],
        [report.restored?.filter(({ counts }) => !counts).length, 'earlier version', pc.yellow('back but not counted')],
        [report.unordered?.length, 'meeting', pc.yellow('not public until a version is chosen')],
        [renamed.length, 'file', 'renamed'],
        [gone.length, 'file', 'gone but kept'],
      )}.`,
    ),
    part(
      [
        ...returnedLines(returned),
        ...stricterAnswerLines(report.stillNeedApproval),
        ...lostApprovalLines(lostApprovals),
        ...inherited.flatMap(inheritanceLines),
      ],
      `${warning} For the public: ${listed(
        [returned.length, 'file', 'withheld because of an earlier removal'],
        [report.stillNeedApproval?.length, 'file', 'under an earlier, stricter answer'],
        [lostApprovals.length, 'document', 'no longer approved'],
        [documents(inherited.filter(isHeldBack)), 'document', 'withheld or to approve again'],
        [documents(inherited.filter((each) => !isHeldBack(each))), 'document', 'with masks or edits of other versions'],
      )}.`,
    ),
  ];
}

export function modelParts({ assist }: RunReport, settings: Settings, choice: ModelChoice, isResult: boolean): Part[] {
  if (!assist || (settings.json && isResult)) return [];
  const { documents, problems, stop } = assist;
  const counts = Object.entries(documents).map(([status, count]) => `${count} ${status}`);
  const brief = [
    `Language model: ${counts.join(', ') || 'no document was sent'}.`,
    usageText(assist),
    ...(stop ? ['It stopped early.'] : []),
  ];
  const lines = problemLines(assist);
  return [
    {
      text: settings.quiet || settings.json ? '' : assistText(assist, choice),
      brief: brief.join(' '),
      isResult,
      isMain: true,
    },
    {
      text: lines.join('\n'),
      brief: [
        `${warning} The model had ${counted(problems.length, 'problem')}.`,
        ...(stop ? lines.slice(-1) : []),
      ].join(' '),
    },
  ];
}

/** What the archive has, what to look at, and the next command. Their own commands have the details. */
export function nextParts({ report, checkUp, stop, remembered }: Ended, store: string): Part[] {
  const command = (name: string): string => commandText([], { store }, name);
  const doubts = checkUp ? inAskingOrder(checkUp).length + (checkUp.payeeDoubts?.length ?? 0) + checkUp.moreDoubts : 0;
  const papers = checkUp?.papers ? `, ${counted(checkUp.papers, 'paper')}` : '';
  const attention = [
    report.lookFirst.length > 0 && `the documents that were hard to read (${command('status')})`,
    doubts > 0 && `${counted(doubts, 'doubt')} (${command('check-up')})`,
    checkUp === null && `the whole archive (${command('check-up')})`,
  ].filter(Boolean);
  const hasDocuments = report.read + report.partlyRead + report.known > 0;
  const review = `Next: ${pc.bold(command('review'))}`;
  const next = remembered?.length
    ? {
        text: `${review} opens it in the browser. Later, ${command('update')} adds new files.`,
        brief: `${review}, later minutebook update.`,
        isMinor: true,
      }
    : { text: `${review} opens it in the browser.` };
  const findings = [
    checkUp && checkUp.meetings + checkUp.papers > 0 ? `The archive has ${summaryText(checkUp)}${papers}.` : '',
    attention.length > 0 ? `Check ${attention.join(' and ')}.` : '',
  ].map((text) => ({ text }));
  const hasNext = checkUp !== undefined && hasDocuments && stop === null;
  return [...findings, ...(hasNext ? [next] : [])].map((part) => ({ ...part, isResult: true }));
}
