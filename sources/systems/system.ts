// What an agenda system is to minutebook: it recognises its addresses, and maps its replies to meetings.
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import type { WebEntry } from '../source.ts';
import type { Session } from './session.ts';

export interface Location {
  /** Where its API starts. */
  readonly root: URL;
  /** How the system identifies the one body that the address is about. */
  readonly bodyId?: string | null | undefined;
  /** The same for one meeting. */
  readonly meetingId?: string | undefined;
  /** The page is not about meetings, so a link to it does not lead to the system's minutes. */
  readonly isAside?: boolean;
  /** True if only a reply can tell that the system is there. */
  readonly isGuess?: boolean;
  /** Of a guess: its address is like the system's, so a refusal or an outage is taken for the system's. */
  readonly isLikely?: boolean;
}

export interface SystemFile extends Pick<WebEntry, 'url' | 'content' | 'stamp' | 'isFramed' | 'mayBePage'> {
  /** Default: `url`. */
  readonly address?: URL;
  readonly name: string;
  /** As the system files it. Its name may overrule that. */
  readonly kind: WebEntry['kind'];
  /** It belongs to one item, so minutes in it are usually those of an earlier meeting. */
  readonly isOfItem?: boolean;
  readonly isDraft?: boolean;
  /** The system marks it as hidden, closed or deleted. */
  readonly isHidden?: boolean | undefined;
}

export interface SystemMeeting extends Pick<WebEntry, 'published' | 'isUnread' | 'heading'> {
  /** Minutes that were listed under this id, and no longer are, have been retracted. */
  readonly id?: string | number | null | undefined;
  /** YYYY-MM-DD, in the council's own time. Empty if the list does not say. */
  readonly day: string;
  readonly title: string;
  readonly body?: string | undefined;
  readonly organization?: string | undefined;
  readonly isCancelled?: boolean | undefined;
  readonly isHidden?: boolean | undefined;
  /** In one format each. */
  readonly files: readonly SystemFile[];
  /** Other addresses at which it may still have minutes. */
  readonly spare?: readonly URL[];
  /** Some of its files could not be listed. */
  readonly isPartial?: boolean;
  /** Of a meeting whose one file tells what the list does not. `text` is that file's first page. */
  readonly headedBy?: (text: string) => SystemMeeting;
}

export interface AgendaSystem {
  readonly name: string;
  /** Makes no request. `reply` is given once the address has been read. */
  locate(url: URL, reply?: LinkedPage | 'json'): Location | null;
  /** Throws a DownloadError where it cannot go on. */
  meetings(location: Location, session: Session): AsyncIterable<SystemMeeting>;
}
