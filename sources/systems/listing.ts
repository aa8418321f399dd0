// Lists the meetings of an agenda system as entries and gaps.
import { isWanted } from '../filters.ts';
import type { SourceListing, WebContext, WebEntry } from '../source.ts';
import { withoutSecrets } from '../web/address.ts';
import { DownloadError } from '../web/failures.ts';
import { addressOf, entriesOf, namesOf } from './entries.ts';
import { Session } from './session.ts';
import type { AgendaSystem, Location } from './system.ts';

/** Several times those of the largest cities. */
const maxMeetings = 200_000;

/** Null if the address only looked like that of the system. */
export async function listSystem(
  system: AgendaSystem,
  location: Location,
  given: URL,
  context: WebContext,
): Promise<SourceListing | null> {
  const session = new Session(system.name, context, given);
  const [entries, withdrawn] = [new Map<string, WebEntry>(), new Set<string>()];
  const [wanted, whole, spare] = [new Set<string>(), new Set<string>(), new Set<string>()];
  let meetings = 0;
  try {
    for await (const meeting of system.meetings(location, session)) {
      if (++meetings > maxMeetings) throw new DownloadError('unexpected_reply', 'The list of meetings has no end.');
      const { hidden = [], open = [] } = Object.groupBy(meeting.files, ({ isHidden }) =>
        meeting.isHidden || isHidden ? 'hidden' : 'open',
      );
      for (const file of hidden) withdrawn.add(addressOf(file));
      for (const name of meeting.isPartial ? [] : namesOf(meeting)) whole.add(name);
      for (const url of meeting.spare ?? []) spare.add(withoutSecrets(url));
      // A joint meeting is listed under each of its bodies, and a report under each meeting that treats it.
      for (const entry of entriesOf({ ...meeting, files: open })) {
        // An attachment may be anybody's.
        if (entry.kind !== 'attachment') session.own(entry.url);
        if (!entries.has(entry.address) || entry.kind === 'minutes') entries.set(entry.address, entry);
        if (entry.kind === 'minutes' && isWanted(entry, context)) wanted.add(entry.address);
      }
      session.isFull = wanted.size > context.maxDocuments;
      context.onPage?.(session.pages, entries.size);
    }
  } catch (error) {
    const isRefuted =
      error instanceof DownloadError && (!location.isLikely || ['not_found', 'unexpected_reply'].includes(error.code));
    if (location.isGuess && !session.isRecognised && isRefuted) return null;
    session.gap(given, error);
  }
  for (const address of withdrawn) entries.delete(address);
  const { gaps, pages, skipped } = session;
  const hasAny = entries.values().some(({ kind, isUnread }) => context.papers || isUnread || kind === 'minutes');
  if (!hasAny && gaps.length === 0 && withdrawn.size === 0 && skipped.meetings === undefined)
    session.gap(given, new DownloadError('no_minutes', `${system.name} lists no minutes here.`));
  return {
    entries: [...entries.values()],
    gaps,
    pages,
    isComplete: gaps.length === 0,
    withdrawn: [...withdrawn],
    meetings: [...whole],
    spare: [...spare],
    covers: ({ day = '', kind }) =>
      day >= (skipped.meetings ?? '') && (kind !== 'attachment' || day >= (skipped.attachments ?? '')),
  };
}
