// Counts the documents that cannot be public yet, above all for want of an answer.
// See docs/publishing.md#may-the-public-see-these-files.
import type { Checked } from './protected-store.ts';

/** The numbers of documents that every public output lacks until the user acts. */
export interface Lacking {
  /** They have neither an answer nor an approval. */
  readonly unanswered: number;
  /** Their records are of an earlier release, or wait for a mask or restriction, and have not been made again. */
  readonly behind: number;
  /** Their history or another version is damaged, or their record is lost. */
  readonly damaged: number;
}

export function lackingIn(checked: Checked): Lacking {
  const documents = Object.values(checked);
  return {
    unanswered: documents.filter(({ awaits, hold }) => awaits === 'answer' && !hold).length,
    behind: documents.filter(({ isStale, hold }) => (hold ? hold === 'outdated' : isStale)).length,
    damaged: documents.filter(({ hold }) => hold === 'damaged').length,
  };
}

export const howToAnswer =
  'Run `minutebook publication FOLDER` with --already-public, --needs-approval or --by-wording.';

/** Says what to do. Empty if nothing is lacking. It names no file, so the public may see it. */
export function lackingText(lacking: { [Kind in keyof Lacking]?: number | undefined }): string {
  const { unanswered = 0, behind = 0, damaged = 0 } = lacking;
  const leftOut = (count: number): string => `Left out ${count.toLocaleString('en')} document${count === 1 ? '' : 's'}`;
  return [
    unanswered > 0 &&
      `${leftOut(unanswered)}, because nobody has said whether the public may see ${unanswered === 1 ? 'it' : 'them'}. ${howToAnswer}`,
    behind > 0 &&
      `${leftOut(behind)} with an outdated record. Run \`minutebook upgrade\` with write access to the store.`,
    damaged > 0 && `${leftOut(damaged)} with a damaged history or a damaged other version. Run \`minutebook verify\`.`,
  ]
    .filter(Boolean)
    .join(' ');
}
