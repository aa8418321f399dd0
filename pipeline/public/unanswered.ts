// Files of which nobody has said whether the public may see them. See docs/publishing.md#may-the-public-see-these-files.
import { MinutebookError } from '../errors.ts';
import type { Checked } from './protected-store.ts';

/** The answer that `MINUTEBOOK_PUBLICATION` gives for every file that has none. It is never stored. */
export function standInAnswer(): 'by-wording' | undefined {
  const value = process.env.MINUTEBOOK_PUBLICATION?.trim().toLowerCase() || undefined;
  if (value === undefined || value === 'by-wording') return value;
  throw new MinutebookError(
    'bad_args',
    'MINUTEBOOK_PUBLICATION must be by-wording, or not set. Give any other answer with `minutebook publication`.',
  );
}

/** The documents that are not public because they have neither an answer nor an approval. */
export function countUnanswered(checked: Checked): number {
  return Object.values(checked).filter(({ awaits }) => awaits === 'answer').length;
}

export const howToAnswer =
  'Run `minutebook publication FOLDER` with --already-public, --needs-approval or --by-wording.';

export function unansweredMessage(documents: number): string {
  const [noun, files] = documents === 1 ? ['document', 'its file'] : ['documents', 'their files'];
  return `Left out ${documents.toLocaleString('en')} ${noun}, because nobody has said whether the public may see ${files}. ${howToAnswer}`;
}
