// The options and the question by which a user says whether the public may see a delivery.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { answerIn } from '#pipeline/jobs/intake/publication-answer.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import { canAsk } from '../ocr-models.ts';
import type { Settings } from '../settings.ts';
import { counted, notice, oneLine } from '../terminal.ts';
import { chooses } from './question.ts';

export const addAnswerOptions = (command: Command): Command =>
  command
    .addOption(
      new Option(
        '--already-public',
        'the files are already public: their wording withholds nothing, and they count as approved',
      ).conflicts(['needsApproval', 'byWording']),
    )
    .option('--needs-approval', 'nothing of a document is public until a person approves it')
    .addOption(
      new Option(
        '--by-wording',
        'for minutes that mark their closed items: the public gets all but what sounds closed, which can be wrong',
      ).conflicts('needsApproval'),
    );

const question = `May the public see these files?
  y  Yes, they are already public. The public gets all of them, even what they call closed.
  n  Not yet, or I am not sure. The public gets nothing of a document until I approve it.
  w  By their wording. The public gets all but what sounds closed. That can miss closed business.
  l  Later, or I have answered before.`;

const withoutAnswer =
  'Nothing of these files is public until you say whether the public may see them: with --already-public, --needs-approval or --by-wording, now or in `minutebook publication`. Earlier answers still hold.';

/** Only the user of a terminal is asked. Others are told. */
export async function askPublication(settings: Settings): Promise<PublicationAnswer | undefined> {
  if (!canAsk(settings)) {
    if (!settings.quiet && !settings.json) notice(withoutAnswer);
    return undefined;
  }
  notice(`${question} Without an answer, nothing is public.`);
  const choice = await chooses('Your answer', {
    y: /^(?:y|yes|j|ja)$/i,
    n: /^(?:n|no|nej)$/i,
    w: /^(?:w|(?:by[ -])?wording)$/i,
    l: /^(?:l|later)$/i,
  });
  return answerIn({ alreadyPublic: choice === 'y', needsApproval: choice === 'n', byWording: choice === 'w' });
}

/** By the answer of a source. */
export const newFilesText = {
  'already-public': 'New files are already public.',
  'needs-approval': 'New files need approval.',
  'by-wording': 'New files are public by their wording.',
  none: 'Nobody has said whether the public may see new files.',
};

const maxNamedFiles = 5;

/** Also with --quiet, because these files are missing from public output. */
export function stricterAnswerLines(files: readonly StricterFile[] = []): string[] {
  if (files.length === 0) return [];
  const names = files.slice(0, maxNamedFiles).map(({ name }) => oneLine(name, 100));
  return [
    `${pc.yellow('warning')} An earlier, stricter answer still holds for ${counted(files.length, 'file')}: ` +
      `${names.join(', ')}${files.length > names.length ? ' and others' : ''}. \`minutebook publication\` changes that.`,
  ];
}
