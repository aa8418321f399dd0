// Invented minutes that a clerk revises, and a folder from which she imports them.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { MeetingVersions } from '#schemas/versions.ts';
import { openArchive } from '../../index.ts';
import { makePdf, minutebook } from '../apps/command.ts';
import { everyText } from '../exports/site/publishing.ts';
import { scratchFolder } from '../scratch.ts';

export interface Wording {
  readonly kind?: string;
  readonly committee?: string;
  readonly members?: string;
  readonly day?: string;
  readonly resident?: string;
  /** What the meeting is about. Each has other business. */
  readonly subject?: keyof typeof business;
  readonly sum?: number;
  readonly remark?: string;
  readonly closed?: string;
  readonly next?: string;
}

export const business = {
  shelter: [
    'The roof of the shelter has leaked since the autumn, and two of its rafters are soft.',
    'Three firms were asked to quote, of which two replied before the deadline.',
    'Members preferred the firm that could start first, although its price was a little higher.',
  ],
  pond: [
    'Silt has filled the northern half of the pond, so that the ducks now walk across it.',
    'The wildlife trust advises digging in winter, when no newts are breeding there.',
    'A farmer has offered to spread whatever comes out on his lower meadow.',
  ],
  clock: [
    'Both hands of the clock stopped at noon on the day of the harvest supper.',
    'An engineer climbed the tower and found a cracked pinion behind the dial.',
    'Nobody makes such parts any longer, and one must therefore be cut by hand.',
  ],
} as const;

export function minutes(wording: Wording = {}): string[] {
  const { kind = 'Minutes', day = '10 December 2024', resident = 'Hester Quill', subject = 'shelter' } = wording;
  const { sum = 1400, remark = '', closed = '8.40 pm', next } = wording;
  return [
    'Wrenbury Heath Parish Council',
    `${kind} of the ${wording.committee ? `${wording.committee} ` : ''}meeting held on ${day} in the Reading Room`,
    `Present: ${wording.members || 'Cllr Maud Ferris (Chair), Cllr Owen Tarrant, Cllr Priya Nandy'}`,
    '1. Public questions',
    `${resident} asked when the drains would be cleared.`,
    'The Chair replied that the county had promised a visit before the winter.',
    `2. The ${subject}`,
    ...business[subject],
    `RESOLVED that £${sum.toLocaleString('en')} be paid to Ashby Roofing for the work.`,
    '3. Allotments',
    'The tenants say that the hedge on the north side shades six plots.',
    remark,
    'RESOLVED that the hedge be cut back.',
    ...(next ? ['4. Date of next meeting', `The next meeting will be held on ${next}.`] : []),
    `The meeting closed at ${closed}.`,
  ];
}

export async function pdfOf(wording?: Wording): Promise<{ bytes: Buffer<ArrayBuffer>; id: string }> {
  const bytes = Buffer.from(await makePdf([{ lines: minutes(wording) }]));
  return { bytes, id: hash('sha256', bytes) };
}

export async function openOffice() {
  const root = fs.mkdtempSync(path.join(scratchFolder(), 'revisions-'));
  const [folder, store, site] = ['in', 'store', 'site'].map((name) => path.join(root, name)) as [
    string,
    string,
    string,
  ];
  fs.mkdirSync(folder);
  const archive = await openArchive(store);
  const values = async (sql: string) => (await archive.query(sql)).flatMap((row) => Object.values(row));
  return {
    archive,
    folder,
    store,
    site,
    values,
    async save(name: string, wording?: Wording) {
      const { bytes, id } = await pdfOf(wording);
      fs.writeFileSync(path.join(folder, name), bytes);
      return id;
    },
    import: (answer: object = { alreadyPublic: true }) => archive.import(folder, { jobs: 1, ocr: 'never', ...answer }),
    dates: () => values('SELECT date FROM held_meetings ORDER BY 1'),
    /** All text of the website and of a public search feed. */
    async published() {
      await archive.publish(site, { pdf: false });
      const feed = fs.mkdtempSync(path.join(root, 'feed-'));
      await archive.export(feed, { to: 'meilisearch' });
      return everyText(site) + everyText(feed);
    },
    [Symbol.asyncDispose]: () => archive.close(),
  };
}

export type Office = Awaited<ReturnType<typeof openOffice>>;

export const run = ({ store }: Office, ...args: string[]) => minutebook([...args, '--jobs', '1', '--store', store]);
export const versions = async (office: Office, ...args: string[]): Promise<MeetingVersions> =>
  JSON.parse((await run(office, 'versions', ...args, '--json')).stdout);
export const order = async (office: Office, ...args: string[]) =>
  (await versions(office, ...args)).versions.map(({ id }) => id);

export function put({ folder }: Office, name: string, bytes: Uint8Array): string {
  fs.writeFileSync(path.join(folder, name), bytes);
  return hash('sha256', bytes);
}
