// What the sequences expect of a council's meetings, and the ways in which its site takes a file down.
import { sitePage } from '../../servers/council-site.ts';
import type { Wording } from '../revisions.ts';

export interface Version {
  readonly id: string;
  readonly bytes: Buffer;
  /** A word that only this version has. */
  readonly mark: string;
  readonly hasName: boolean;
  /** For each address that no longer has it: whether the body's next meeting has got it. */
  readonly left: Map<string, boolean>;
  isWaiting: boolean;
  isGone?: boolean;
  /** It counted until it was gone, and no newer one has come. */
  isDisplaced?: boolean;
}

export interface Meeting {
  readonly month: string;
  /** A word that only this meeting has. */
  readonly word: string;
  readonly surname: string;
  wording: Wording;
  name: string;
  /** The last one counts. */
  readonly versions: Version[];
  readonly addresses: Set<string>;
  isMasked?: true;
  isCorrected?: true;
  isWithdrawn?: true;
  isRemoved?: true;
  /** The clerk has taken the resident's name out of the file. */
  isAnonymous?: true;
}

export const takeDowns = {
  'not found': { status: 404 },
  redirect: { status: 301, headers: { location: '/minutes' } },
  refusal: { status: 403 },
  'an error page': { body: sitePage('Sorry, we cannot find that page', '') },
};
