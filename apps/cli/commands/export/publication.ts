// `minutebook publication`: says whether the public may see stored files.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addAnswerOptions, newFilesText } from '#apps/cli/intake/publication-answer.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson, quotedPath } from '#apps/cli/terminal.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import type { AnswerChange, AnswerReport } from '#schemas/edits/publication-answer.ts';

const changes = {
  alreadyPublic: 'already-public',
  needsApproval: 'needs-approval',
  byWording: 'by-wording',
  unanswered: 'none',
  undo: 'undo',
} as const satisfies Record<string, AnswerChange>;
type Flag = keyof typeof changes;
const flags = Object.keys(changes) as Flag[];

interface PublicationOptions extends Partial<Record<Flag, true>> {
  readonly body?: string;
  readonly id?: string[];
  readonly all?: true;
  readonly author?: string;
}

export function addPublication(program: Command): void {
  const command = program
    .command('publication')
    .summary('say whether the public may see files')
    .description(
      'Gives, changes or undoes the answer to "May the public see these files?" for files in the store. ' +
        'New files in a folder get a stricter answer too, or its first one. If --body makes files stricter than their source, all new files of that source wait for approval. Without an answer, the command counts the files that have each.',
    )
    .argument('[folder|file...]', 'as it was named at import, or a folder within a delivery')
    .addOption(storeOption())
    .option('--body <name>', 'only the files of this body, by its id or words of its name')
    .option('--id <id...>', 'only the files of these documents')
    .option('--all', 'every file in the store');
  const otherThan = (flag: Flag): Flag[] => flags.filter((each) => each !== flag);
  addAnswerOptions(command)
    .addOption(
      new Option('--unanswered', 'take the answer away, so that only approved documents are public').conflicts(
        otherThan('unanswered'),
      ),
    )
    .addOption(new Option('--undo', 'restore the answer that each file had before').conflicts(otherThan('undo')))
    .option('--author <name>', 'who answers (default: your user name)')
    .action(answerFor);
  addExamples(command, [
    ['publication minutes/ --already-public', 'makes all that was imported from minutes/ public'],
    [
      'publication --body "Staffing Committee" --needs-approval',
      'withholds its minutes and their papers until they are approved',
    ],
    ['publication minutes/ --undo', 'takes the last answer back'],
    ['publication', 'counts the files by their answer'],
  ]);
}

async function answerFor(paths: string[], options: PublicationOptions, command: Command): Promise<void> {
  const flag = flags.find((each) => options[each]);
  const { body, id: documents, all, author } = options;
  const input = { answer: flag && changes[flag], paths, documents, body, all, author };
  const report = await runTask(command, 'answerPublication', input);
  const { sharedWithOtherBodies: shared, papersWithOtherAnswer: papers = [] } = report;
  const warn = (ids: readonly string[], noun: string, rest: string): void => {
    const named = ids.map((id) => id.slice(0, shownDigits)).join(' ');
    if (ids.length > 0) notice(`${pc.yellow('warning')} Left ${counted(ids.length, noun)} ${rest} --id ${named}`);
  };
  const ifPublic =
    flag === 'undo' ? 'To undo their answer too, use' : 'If those are public too, repeat the answer with';
  warn(shared, 'file', `unchanged for also having meetings of other bodies. ${ifPublic}`);
  warn(papers, 'linked paper', 'of these minutes unchanged. If the answer holds for those too, repeat it with');
  for (const { place, files } of report.stillRestricted ?? []) {
    const narrower = 'as restricted before. If the answer holds for those too, repeat it';
    if (place)
      notice(
        `${pc.yellow('warning')} Left ${counted(files.length, 'file')} ${narrower} for ${oneLine(quotedPath(place), 300)}`,
      );
    else warn(files, 'file', `${narrower} with`);
  }
  if (settingsOf(command).json) printJson(report);
  else print(reportText(report, flag, undoCommand(paths, options, command), body !== undefined));
}

function undoCommand(paths: readonly string[], { body, id, all }: PublicationOptions, command: Command): string {
  const { store } = command.optsWithGlobals<{ store: string }>();
  return [
    'minutebook publication',
    ...paths.map(quotedPath),
    ...(body === undefined ? [] : ['--body', quotedPath(body)]),
    ...(id ? ['--id', ...id.map(quotedPath)] : []),
    ...(all ? ['--all'] : []),
    '--undo',
    ...(store === storeOption().defaultValue ? [] : ['--store', quotedPath(store)]),
  ].join(' ');
}

function remedyFor(flag: Flag | undefined, isForBody: boolean): string | false {
  const isRestriction = flag !== 'alreadyPublic' && flag !== 'undo';
  if (isForBody && isRestriction) return 'That holds for the files of every body there, until you undo this answer.';
  return (
    !isRestriction &&
    'To open a source, import it with the new answer. To open a subfolder or a body, answer --already-public for it.'
  );
}

function reportText(report: AnswerReport, flag: Flag | undefined, undo: string, isForBody: boolean): string {
  const {
    files,
    changed,
    noLongerNeedApproval,
    alreadyPublic,
    needsApproval,
    byWording,
    unanswered,
    sources = [],
    lifted = [],
  } = report;
  const number = (count: number): string => count.toLocaleString('en');
  // A second --undo would go back one more answer.
  const remedy =
    flag === 'undo' ? 'To withhold them again, answer --needs-approval.' : `To restore that, run \`${undo}\`.`;
  return [
    flag && `Changed the answer for ${number(changed)} of ${counted(files, 'file')}.`,
    noLongerNeedApproval > 0 && `${number(noLongerNeedApproval)} of them needed approval before. ${remedy}`,
    report.linkedPapers && `This includes ${counted(report.linkedPapers, 'paper')} linked to the body's meetings.`,
    `Already public: ${number(alreadyPublic)}. Need approval: ${number(needsApproval)}. By wording: ${number(byWording)}. No answer: ${number(unanswered)}.`,
    ...lifted.map((place) => `${oneLine(place, 300)}: No longer restricted. New files get the answer of the source.`),
    ...sources.map(({ place, answer }) => `${oneLine(place, 300)}: ${newFilesText[answer]}`),
    sources.some(({ answer }) => answer !== 'already-public') && remedyFor(flag, isForBody),
    changed > 0 && 'Websites, indexes and exports follow when you next run publish, push or export.',
  ]
    .filter(Boolean)
    .join('\n');
}
