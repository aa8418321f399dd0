// Counts the documents that cannot be public yet, above all for want of an answer.
// See docs/publishing.md#may-the-public-see-these-files.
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

/** The numbers of documents that every public output lacks until the user acts. */
export interface Lacking {
  /** They have neither an answer nor an approval. */
  readonly unanswered: number;
  /** An earlier release made their records, and they could not be read again. */
  readonly stale: number;
}

export function lackingIn(checked: Checked): Lacking {
  const documents = Object.values(checked);
  return {
    unanswered: documents.filter(({ awaits, hold }) => awaits === 'answer' && !hold).length,
    stale: documents.filter(({ isStale, hold }) => isStale && !hold).length,
  };
}

export const howToAnswer =
  'Run `minutebook publication FOLDER` with --already-public, --needs-approval or --by-wording.';

/** Says what to do. Empty if nothing is lacking. It names no file, so the public may see it. */
export function lackingText({ unanswered = 0, stale = 0 }: { [Kind in keyof Lacking]?: number | undefined }): string {
  const leftOut = (count: number): string => `Left out ${count.toLocaleString('en')} document${count === 1 ? '' : 's'}`;
  return [
    unanswered > 0 &&
      `${leftOut(unanswered)}, because nobody has said whether the public may see ${unanswered === 1 ? 'it' : 'them'}. ${howToAnswer}`,
    stale > 0 &&
      `${leftOut(stale)} of an earlier release that could not be read again. Run \`minutebook upgrade\` with write access to the store.`,
  ]
    .filter(Boolean)
    .join(' ');
}
