// Reports on runs and stores into text for people.
import pc from 'picocolors';
import type { Report } from '#pipeline/jobs/intake/local/report.ts';
import { mailExtension } from '#pipeline/readers/formats/file-kind.ts';
import { installAdvice } from '#pipeline/readers/formats/office/installed.ts';
import { type Skipped, skipReasons } from '#pipeline/readers/formats/source.ts';
import type { ProfileUsage } from '#pipeline/stages/profiles/usage.ts';
import type { FailureGroup, NamedSummary, Quality } from '#pipeline/store/records/quality.ts';
import { spanOf } from '../progress.ts';
import { counted, oneLine, printable } from '../terminal.ts';

/** Skipped files that a report names for each reason. */
const maxSkipped = 20;

/** Names that a report shows for each failure code. */
const mostExamples = 3;

/** Hex digits of an id that people are shown; `show` takes them. */
export const shownDigits = 12;

const columnWidth = 14;

/** The counts of a run, as lines. */
export function countsText(report: Report, seconds: number, metadata = ''): string {
  const lines = [
    row('read', report.read, pc.green, `${counted(report.pages, 'page')} in ${spanOf(seconds)}`),
    row('partly read', report.partlyRead, pc.yellow, 'some pages have no text or failed'),
    handwrittenText(report),
    poorPagesText(report),
    row('split', report.volumes?.files ?? 0, pc.green, `into ${counted(report.volumes?.meetings ?? 0, 'meeting')}`),
    row('failed', report.failed, pc.red, ''),
    row('known', report.known, pc.dim, 'already in the store'),
    row('duplicates', report.duplicates.length, pc.dim, 'identical to another file'),
    row('left', report.left, pc.yellow, 'run the same command again to resume'),
    metadata,
    report.profiles ? usageText(report.profiles) : '',
    gradesText(report),
  ];
  return lines.filter((line) => line !== '').join('\n');
}

/** A count with its label; nothing for none. */
export function row(label: string, count: number, colour: (text: string) => string, remark: string): string {
  if (count === 0) return '';
  return `${label.padEnd(columnWidth)}${colour(count.toLocaleString('en').padStart(7))}  ${pc.dim(remark)}`.trimEnd();
}

export function usageText({ used, unmatched }: ProfileUsage): string {
  return [
    ...used.map(({ name, documents }) => row('with profile', documents, pc.green, oneLine(name))),
    row('no profile', unmatched, pc.yellow, 'matched no template; --force-profile applies a profile anyway'),
  ]
    .filter((line) => line !== '')
    .join('\n');
}

export function unmatchedNotice(documents: number): string {
  return pc.yellow(`${counted(documents, 'document')} matched no profile. Add --force-profile to apply one anyway.`);
}

export function handwrittenText({ handwrittenPages: pages = 0 }: Quality): string {
  const remark = `${pages === 1 ? 'page' : 'pages'} that OCR cannot read; use --model NAME --transcribe unreadable, or import a transcription (ALTO, PAGE XML or hOCR)`;
  return row('handwritten', pages, pc.yellow, remark);
}

/** A row for each next step. */
export function poorPagesText({
  poorPages = 0,
  stillPoorPages = 0,
}: Pick<Quality, 'poorPages' | 'stillPoorPages'>): string {
  const pages = (count: number): string => (count === 1 ? 'page' : 'pages');
  const fresh = poorPages - stillPoorPages;
  return [
    row('poorly read', fresh, pc.yellow, `${pages(fresh)} with poor text; \`minutebook reread\` tries the OCR models`),
    row(
      'still poor',
      stillPoorPages,
      pc.yellow,
      `${pages(stillPoorPages)} even with the OCR models; use \`minutebook assist --model NAME --transcribe unreadable\``,
    ),
  ]
    .filter((line) => line !== '')
    .join('\n');
}

export function gradesText({ grades, papers = 0, gradedPapers }: Quality): string {
  const named = (['excellent', 'good', 'fair', 'poor'] as const).filter((grade) => grades[grade] > 0);
  const counts = named.map((grade) => `${grades[grade]} ${grade}`);
  const allPapers = gradedPapers ? `${papers} of ${counted(papers + gradedPapers, 'paper')}` : counted(papers, 'paper');
  if (papers > 0 || gradedPapers) counts.push(`${allPapers} without a grade`);
  return counts.length === 0 ? '' : `${'grades'.padEnd(columnWidth)}  ${counts.join(', ')}`;
}

/** Empty if the advice of its group or its message says the same. */
export function ownAdviceText(
  { message, advice }: Omit<FailureGroup['examples'][number], 'name'>,
  shared: string,
): string {
  return advice === undefined || advice === shared || message.includes(advice) ? '' : ` ${oneLine(advice, 300)}`;
}

/** Failures by code, each with what to do and the first few names. */
export function failuresText(groups: readonly FailureGroup[]): string {
  return groups
    .map(({ code, count, advice, examples }) => {
      const lines = examples
        .slice(0, mostExamples)
        .map((one) => `    ${oneLine(one.name)}: ${oneLine(one.message, 300)}${ownAdviceText(one, advice)}`);
      const more = count - lines.length;
      return [
        `\n${pc.red(code)} · ${counted(count, 'document')}. ${pc.dim(oneLine(advice, 300))}`,
        ...lines,
        ...(more > 0 ? [pc.dim(`    and ${more} more`)] : []),
      ].join('\n');
    })
    .join('\n');
}

export function duplicatesText(duplicates: Report['duplicates']): string {
  if (duplicates.length === 0) return '';
  const lines = duplicates.slice(0, mostExamples).map(({ name, of }) => `    ${oneLine(name)} = ${oneLine(of)}`);
  const more = duplicates.length - lines.length;
  return ['identical files', ...lines, ...(more > 0 ? [pc.dim(`    and ${more} more`)] : [])].join('\n');
}

const unsupportedFormats = [
  [/\.(?:wpd|wps|pages)$/, 'Save them as DOCX.'],
  [mailExtension, 'Open these e-mails in your mail program, save their attachments, and import those.'],
  [/\.(?:epub|djvu?|gif|webp|heic|avif|bmp)$/, 'Save them as PDF.'],
] as const;

export function skipWarnings(skipped: readonly Skipped[]): string[] {
  const lines = skipped.flatMap(({ path, warning, needsLibreOffice }) =>
    warning && !needsLibreOffice ? `${oneLine(path, 300)} was skipped. ${oneLine(warning, 400)}` : [],
  );
  const waiting = skipped.filter(({ warning, needsLibreOffice }) => warning && needsLibreOffice).length;
  if (waiting > 0) lines.push(`${waitingText(waiting)} Then run the same command again.`);
  return lines.map((line) => `${pc.yellow('warning')} ${line}`);
}

const waitingText = (files: number): string =>
  `${counted(files, 'Word or OpenDocument file')} ${files === 1 ? 'is' : 'are'} waiting for LibreOffice. ${printable(installAdvice())}`;

/** Files that could not be opened are all named, because they may be minutes. */
export function skippedText(skipped: readonly Skipped[]): string {
  return [...Map.groupBy(skipped, ({ reason, warning }) => (warning ? 'see the warnings' : skipReasons[reason]))]
    .flatMap(([reason, files]) => {
      const named = reason === skipReasons['cannot be opened'] ? files : files.slice(0, maxSkipped);
      const more = files.length - named.length;
      const texts = files.filter(({ isText }) => isText).length;
      const unsupported = unsupportedFormats.flatMap(([pattern, advice]) => {
        const extensions = new Set(files.flatMap(({ path }) => pattern.exec(path.toLowerCase()) ?? []));
        return extensions.size > 0 ? `    Formats that are not read: ${[...extensions].join(', ')}. ${advice}` : [];
      });
      return [
        row('ignored', files.length, String, reason),
        ...named.map(({ path }) => `    ${printable(path)}`),
        ...(more > 0 ? [pc.dim(`    and ${more} more; --report FILE.csv lists all`)] : []),
        ...(texts > 0 ? [`    Add --text-files to import ${counted(texts, 'text file')} among them.`] : []),
        ...unsupported,
      ];
    })
    .join('\n');
}

/** The documents that deserve a look, worst first. */
export function lookFirstText(documents: readonly NamedSummary[]): string {
  if (documents.length === 0) return '';
  const lines = documents.map(
    ({ id, name, summary }) =>
      `    ${pc.cyan(id.slice(0, shownDigits))}  ${summary.grade.padEnd(9)}  ${oneLine(name, 50)}  ${pc.dim(summary.codes.join(' '))}`,
  );
  if (documents.some(({ summary }) => summary.meetings !== undefined))
    lines.push(
      pc.dim('    A volume has the grade of its worst meeting. minutebook status names the meetings to review.'),
    );
  return ['\nreview these first (minutebook show ID)', ...lines].join('\n');
}
