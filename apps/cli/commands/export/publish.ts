// `minutebook publish`: writes the public view of a store as a static website.

import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { archiveOf } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { laterInterruption } from '#apps/cli/interruption.ts';
import { failIfMissing, maxNames, namesOf } from '#apps/cli/lacking.ts';
import { noRememberOption, storeOption } from '#apps/cli/options.ts';
import { type Counting, startCounting } from '#apps/cli/progress/counting.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { editedText } from '#exports/output/edited-files.ts';
import { type PublishReport, type SiteOptions, siteLocales } from '#exports/site/options.ts';
import type { Run, UncountedStep } from '#exports/site/run.ts';
import { keepHeapSmall } from '#exports/small-heap.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { leftOutText } from './uncleared.ts';

/** Shorter steps are not announced. */
const minAnnounced = 50;

const steps: Readonly<Record<Parameters<Run['startStep']>[0], string>> = {
  read: 'Reading records',
  pdf: 'Rebuilding PDFs',
  pages: 'Updating pages',
  search: 'Building the search index',
};

const uncountedSteps: Readonly<Record<UncountedStep, string>> = {
  entries: 'Finding what is public',
  links: 'Linking bodies, people and cases',
  downloads: 'Writing the downloads',
  commit: 'Moving the files into place',
};

const unreviewedRisk =
  'With --unreviewed, documents that nobody has checked are published. Closed business that was not detected, and names, addresses or health data in public items, become public and may be copied by search engines.';

export function addPublish(program: Command): void {
  const command = program
    .command('publish')
    .summary('write a public website with search, PDFs and downloads')
    .description(
      'Writes a static website of the documents that are approved for publication, without closed business and masked text. It reports what it left out. ' +
        'In files that are already public, only a person can close an item. ' +
        'A later run writes only what has changed, and deletes what was removed or closed. It never deletes files that you added, and keeps a copy of one that you edited. `minutebook update` repeats the last run with its options.',
    )
    .addOption(storeOption())
    .requiredOption('--out <dir>', 'folder of the site, or s3://bucket/prefix')
    .option('--title <text>', 'title of the site (default: the name of the organisation)')
    .option('--logo <file>', 'PNG, JPEG or SVG image for the top of each page')
    .addOption(
      new Option(
        '--locale <code>',
        "language of the site's own text (default: da if most minutes are Danish, otherwise en)",
      ).choices(siteLocales),
    )
    .option('--base-url <url>', 'public address of the site; for sitemap.xml and the links in feeds')
    .option('--contact-url <url>', 'web or e-mail address for a contact link in the footer')
    .option('--privacy-url <url>', 'address of your privacy policy, for a link in the footer')
    .option('--accessibility-url <url>', 'address of your accessibility statement, for a link in the footer')
    .option(
      '--unreviewed',
      'also publish documents that are not approved, which may reveal closed business and personal data',
    )
    .option('--people', 'add a page for each member, with attendance and votes')
    .option('--no-pdf', 'leave out the public PDFs')
    .option('--body <name>', 'only bodies whose name contains these words or this text')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--from <date>', 'only meetings in or after this year, month or day: 2024, 2024-01 or 2024-01-31')
    .option('--until <date>', 'only meetings in or before this year, month or day')
    .option('--language <code>', 'only minutes in this language (da, en …)')
    .addOption(noRememberOption())
    .action(publish);
  addExamples(command, [
    ['publish --out site/', 'publishes the approved documents of ./minutes-store'],
    [
      'publish --out site/ --title "Klithede Kommune" --logo arms.svg --base-url https://example.org/minutes/',
      'adds a title, a logo and a sitemap',
    ],
    ['publish --out preview/ --unreviewed --no-pdf', 'writes a quick preview of all documents'],
  ]);
}

async function publish(
  { store, out, ...options }: SiteOptions & { store: string; out: string },
  command: Command,
): Promise<void> {
  const settings = settingsOf(command);
  await using archive = await archiveOf(command);
  if (options.unreviewed) notice(`${pc.yellow('warning')} ${unreviewedRisk}`);
  const { signal, exitCode, listen } = laterInterruption();
  const onChecked = (): void => {
    keepHeapSmall();
    listen('Stopping. The site stays as it was.');
  };
  let counting: Counting | undefined;
  const startStep: Run['startStep'] = (step, total) => {
    counting?.end();
    if (!settings.quiet && total >= (step === 'pdf' ? 2 : minAnnounced)) notice(`${steps[step]} …`);
    counting = startCounting(total, settings, signal);
    return counting.add;
  };
  const announce: Run['announce'] = (step, total) => {
    counting?.end();
    if (!settings.quiet && total >= minAnnounced) notice(`${uncountedSteps[step]} …`);
  };
  try {
    const hooks = { signal, onChecked, startStep, announce };
    const report = await archive.run('publish', { ...options, out }, hooks).finally(() => counting?.end());
    const hasErrors = [...report.withoutPdf, ...report.leftOut.flatMap(({ documents }) => documents)].some(
      ({ message }) => message,
    );
    const isPartial = hasErrors || report.missing.some(({ isFailure }) => isFailure);
    process.exitCode = report.written ? (isPartial ? errorTable.partial.exitCode : 0) : errorTable.bad_args.exitCode;
    if (settings.json) printJson(report);
    else if (!settings.quiet || process.exitCode !== 0) print(reportText(report, out, options));
    // The report has named the others.
    const untold = report.missing.filter(({ reason }) =>
      ['unordered', 'unfinished-import', 'rejected'].includes(reason),
    );
    failIfMissing({ ...report, missing: untold }, settings);
    if (!settings.json && report.undecided.length > 0) notice(undecidedText(report));
    if (!settings.json && report.garbled.length > 0) notice(garbledText(report));
    if (!settings.json && report.unchecked) notice(uncheckedText(report.unchecked));
    if (!settings.json && report.edited) notice(`${pc.yellow('warning')} ${editedText(report.edited)}`);
    if (!settings.json && report.withheldTexts) notice(typedText(report.withheldTexts));
    if (!settings.json && !settings.quiet && report.nameQuestions) notice(questionsText(report.nameQuestions));
  } catch (error) {
    if (exitCode() === null) throw error;
    process.exitCode = exitCode() ?? undefined;
  }
}

function reportText(report: PublishReport, out: string, { baseUrl }: SiteOptions): string {
  const { published, unreviewed, withheld, leftOut, withoutPdf, files } = report;
  const flags = report.droppedOptions.map((name) => (name === 'pdf' ? '--no-pdf' : `--${name.replace('Url', '-url')}`));
  return [
    report.written
      ? `${counted(published, 'document')} published to ${out}: ${counted(files.written, 'file')} written, ${files.unchanged.toLocaleString('en')} unchanged, ${files.deleted.toLocaleString('en')} deleted.`
      : `No site was written, because ${leftOut.length > 0 ? 'no document can be published' : 'the store has no documents'}.`,
    unreviewed > 0 && `Not cleared for publication: ${counted(unreviewed, 'published document')}.`,
    withheld > 0 && `${counted(withheld, 'closed item or attachment', 'closed items and attachments')} withheld.`,
    leftOutText(report),
    flags.length > 0 &&
      `The previous run had ${flags.join(', ')}. The site now lacks their effect. To get it back, publish again with them; \`minutebook update\` then keeps them.`,
    report.written && baseUrl === undefined && 'Add --base-url to get a sitemap, and full addresses in feeds.',
    ...leftOut.flatMap(({ reason, count, advice, documents }) => [
      `\n${counted(count, 'document')} left out (${reason}). ${advice}`,
      ...namesOf(documents),
    ]),
    withoutPdf.length > 0 &&
      `\n${counted(withoutPdf.length, 'document')} published without a PDF. The next run tries again.`,
    ...namesOf(withoutPdf),
  ]
    .filter(Boolean)
    .join('\n');
}

function typedText(withheld: readonly string[]): string {
  return [
    `${pc.yellow('warning')} The site leaves out this text, which was typed for bodies, people or followed searches, because it may have masked words:`,
    ...withheld.map((text) => `  ${oneLine(text)}`),
  ].join('\n');
}

function questionsText(questions: NonNullable<PublishReport['nameQuestions']>): string {
  return [
    `${pc.yellow('warning')} The site has names that are in doubt. Answer ${counted(questions.length, 'question')} of \`minutebook check-up\`, and publish again.`,
    ...questions.slice(0, maxNames).map(({ id, text }) => `  ${pc.dim(id)}  ${oneLine(text, Infinity)}`),
  ].join('\n');
}

function undecidedText({ undecided }: PublishReport): string {
  return [
    `${pc.yellow('warning')} ${counted(undecided.length, 'document')} published with words that may be a masked name. Decide them with \`minutebook masks doubts\`, and publish again.`,
    ...namesOf(undecided.map((document) => ({ ...document, message: document.matches.join('; ') }))),
  ].join('\n');
}

const withPages = (documents: PublishReport['garbled']): string[] =>
  namesOf(documents.map((document) => ({ ...document, message: `page ${document.pages.join(', ')}` })));

function uncheckedText(unchecked: PublishReport['garbled']): string {
  return [
    `${pc.yellow('warning')} ${counted(unchecked.length, 'document')} published without the items on unchecked pages. Compare their text with the pages, and release them in \`minutebook review\` or with \`minutebook corrections release\`.`,
    ...withPages(unchecked),
  ].join('\n');
}

function garbledText({ garbled }: PublishReport): string {
  return [
    `${pc.yellow('warning')} ${counted(garbled.length, 'document')} published with garbled text, in which a name or a closed item may be missed. Correct the text in \`minutebook review\`, and publish again.`,
    ...withPages(garbled),
  ].join('\n');
}
