// What the sequences expect of a council's meetings, and the ways in which its site takes a file down.
import type { Chance } from '#fixtures/chance.ts';
import { sitePage } from '../../servers/council-site.ts';
import type { Wording } from '../revisions.ts';

export interface Version {
  readonly id: string;
  readonly bytes: Buffer;
  /** A word that only this version has. */
  readonly mark: string;
  readonly hasName: boolean;
  /** The day that it prints, in milliseconds. */
  readonly time: number;
  /** For each address that no longer has it: whether the body's next meeting has got it. */
  readonly left: Map<string, boolean>;
  isWaiting: boolean;
  isGone?: boolean;
  /** A person has approved it since it was gone. */
  isKept?: boolean;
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
  gone: { status: 410 },
  redirect: { status: 301, headers: { location: '/minutes' } },
  refusal: { status: 403 },
  'an error page': { body: sitePage('Sorry, we cannot find that page', '') },
};

export const agenda = (meeting: string): string[] => [
  'Wrenbury Heath Parish Council',
  `Agenda for the ${meeting}`,
  'Members are summoned to attend, to transact the following business.',
  '1. Public questions',
  '2. To consider the quotations',
  '3. Allotments',
];

export const councilMeetings = (chance: Chance): Meeting[] =>
  (
    [
      ['shelter', 'March', 'rafters', 'Quill', ''],
      ['pond', 'April', 'newts', 'Zorblatt', ''],
      ['clock', 'May', 'pinion', 'Wrenfield', 'Staffing Committee'],
    ] as const
  ).map(([subject, month, word, surname, committee], index): Meeting => {
    const [day, resident] = [`10 ${month} 2024`, `Hester ${surname}`];
    // With the council's members, a committee that meets only after it is taken for the council under a new name.
    const members = committee && 'Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes';
    const wording = { subject, day, resident, committee, members, sum: 1000 + index, kind: 'Draft minutes' };
    return {
      month,
      word,
      surname,
      wording,
      name: chance.pick(['latest', month]),
      versions: [],
      addresses: new Set(),
    };
  });

/** What the council shows is the last version. */
export function follow({ versions }: Meeting, served: ReadonlyMap<string, Version>): void {
  const shown = versions.filter((version) => served.values().some((each) => each === version));
  for (const version of versions) {
    version.isGone = !shown.includes(version) && (version.isGone || version.left.values().some((isNext) => !isNext));
    version.isKept &&= version.isGone;
  }
  const counting = versions.at(-1) as Version;
  const next = shown.findLast(({ isDisplaced }) => (counting.isGone && !counting.isKept) || isDisplaced);
  if (!next) return;
  [counting.isDisplaced, next.isDisplaced] = [counting.isGone === true, false];
  versions.push(...versions.splice(versions.indexOf(next), 1));
}
