// The options and the question by which a user says whether a delivery is already public.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { answerIn } from '../../../pipeline/intake/publication-answer.ts';
import type { PublicationAnswer, StricterFile } from '../../../schemas/edits/publication-answer.ts';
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
      ).conflicts('needsApproval'),
    )
    .option('--needs-approval', 'nothing of a document is public until a person approves it');

const question = `Are these files already public, for example on a website?
  y  Yes. The public may get all of them, even what they call closed.
  n  No, or I am not sure. The public gets nothing of a document until I approve it.
  l  Later, or I have answered before. Without an answer, what sounds confidential is withheld.`;

/** Only the user of a terminal is asked. */
export async function askPublication(settings: Settings): Promise<PublicationAnswer | undefined> {
  if (!canAsk(settings)) return undefined;
  notice(question);
  const choice = await chooses('Your answer', { y: /^(?:y|yes|j|ja)$/i, n: /^(?:n|no|nej)$/i, l: /^(?:l|later)$/i });
  return answerIn({ alreadyPublic: choice === 'y', needsApproval: choice === 'n' });
}

const maxNamedFiles = 5;

/** Also with --quiet, because these files are missing from public output. */
export function warnOfStricterAnswers(files: readonly StricterFile[] = []): void {
  if (files.length === 0) return;
  const names = files.slice(0, maxNamedFiles).map(({ name }) => oneLine(name, 100));
  notice(
    `${pc.yellow('warning')} Approval is still needed for ${counted(files.length, 'file')}, because of an earlier answer: ` +
      `${names.join(', ')}${files.length > names.length ? ' and others' : ''}. \`minutebook publication\` changes that.`,
  );
}
