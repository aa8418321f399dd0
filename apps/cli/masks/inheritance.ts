// Passes masks and closures on to other versions and spellings, and tells the user what that has hidden.

import pc from 'picocolors';
import type { Inheritance } from '#catalogue/protection/inherit.ts';
import { isCarried } from '#extractors/annotators/corrections/log.ts';
import type { Archive } from '#operations/archive/archive.ts';
import { isAttachmentHold, isRedactionMask } from '#pipeline/stages/edits/added-corrections.ts';
import { counted, notices, oneLine } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

/** Returns a warning if that fails. */
export async function inheritEarly(archive: Archive): Promise<string[]> {
  const { problem } = await archive.run('inheritEarly', {});
  const failure = 'Masks and closures have not reached other versions yet.';
  return problem ? [`${pc.yellow('warning')} ${failure} ${oneLine(problem, 600)}`] : [];
}

export const reportInheritance = async (archive: Archive): Promise<void> => notices(await inheritEarly(archive));

/** True if the public does not get the document until the user acts. */
export const isHeldBack = ({ ofFile, hasLapsed, added }: Inheritance): boolean =>
  ofFile === 'restriction' ||
  ofFile === 'withdrawal' ||
  ofFile === 'removal' ||
  hasLapsed === true ||
  added.some((each) => isAttachmentHold(each) || each.isUnplaced);

/** It quotes nothing, because the log of a public job may be kept where hidden text must not be. */
export function inheritanceLines({ id, name, added: all, ofFile, hasLapsed, isParted }: Inheritance): string[] {
  const lines: string[] = [];
  const short = id.slice(0, shownDigits);
  const document = `${oneLine(name)} (${short})`;
  if (ofFile === 'restriction')
    lines.push(
      `${pc.yellow('warning')} ${document} is restricted, like an earlier version of the meeting. To lift that, run \`minutebook metadata --id ${short} --set access=open\`.`,
    );
  if (ofFile === 'withdrawal')
    lines.push(
      `${pc.yellow('warning')} ${document} needs approval, because an earlier version of the meeting was withdrawn. Approve it in the app, or run \`minutebook corrections clear ${short}\`.`,
    );
  if (ofFile === 'removal')
    lines.push(
      `${pc.yellow('warning')} ${document} is withheld from the public, because it is like a document that was removed. See \`minutebook corrections list ${short}\`.`,
    );
  if (ofFile === 'metadata') lines.push(`${document} now has the metadata of the file that it replaces.`);
  if (isParted)
    lines.push(`${document} no longer has the corrections and metadata of another meeting. Its masks stay.`);
  const { approvals = [], corrections = [] } = Object.groupBy(all.filter(isCarried), ({ carried }) =>
    carried?.changes[0]?.op === 'clear' ? 'approvals' : 'corrections',
  );
  if (corrections.length > 0)
    lines.push(
      `${document} now has ${counted(corrections.length, 'correction')} from an earlier version of the meeting.`,
    );
  if (approvals.length > 0)
    lines.push(
      hasLapsed
        ? `${pc.yellow('warning')} The approval of an earlier version has lapsed for ${document}, because its words have changed. See them with \`minutebook corrections preview ${short}\`, and approve them with \`minutebook corrections clear ${short}\`.`
        : `${document} has the approval of an earlier version, whose public words are the same.`,
    );
  if (all.some(isAttachmentHold))
    lines.push(
      `${pc.yellow('warning')} ${document} is withheld from the public: it may be the file of a closed attachment or item. To see why or to release it, run \`minutebook corrections list ${short}\`, or open it in the app.`,
    );
  if (all.some(isRedactionMask))
    lines.push(`${document} has words that a copy of it blacks out or leaves out, which are now masked.`);
  const added = all.filter((each) => !isAttachmentHold(each) && !isRedactionMask(each) && !isCarried(each));
  const placed = added.filter(({ isUnplaced }) => !isUnplaced);
  const { versions = [], spellings = [] } = Object.groupBy(placed, ({ inherited }) =>
    inherited.document ? 'versions' : 'spellings',
  );
  if (versions.length > 0)
    lines.push(
      `${document} now has ${counted(versions.length, 'mask or closure', 'masks and closures')} from another version of the meeting.`,
    );
  if (spellings.length > 0) lines.push(`${document} has another spelling of a masked name, which is now masked too.`);
  if (placed.length < added.length)
    lines.push(
      `${pc.yellow('warning')} ${document} is withheld from the public: another version of the meeting has masked or closed text that was not found in it. See \`minutebook corrections list ${short}\`, or open it in the app.`,
    );
  return lines;
}
