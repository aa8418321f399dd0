// What a store remembers of its sources and outputs, and the results of updating them. See docs/updating.md.
import * as z from 'zod';
import { publicationAnswer } from './edits/publication-answer.ts';

export const outputKind = z.enum(['dataset', 'index', 'site', 'export']);
export type OutputKind = z.infer<typeof outputKind>;

const placeKind = z.enum(['folder', 'bucket', 'address', 'subfolder', ...outputKind.options]);
export type PlaceKind = z.infer<typeof placeKind>;
export const isSource = ({ kind }: { readonly kind: PlaceKind }): boolean => !outputKind.safeParse(kind).success;

const problem = z.object({
  code: z.string().describe('that of an error or a failed download; `gone` and `copying` are about files of a source'),
  message: z.string(),
  advice: z.string().optional(),
  path: z.string().optional().describe('of the file; omitted if the whole source or output has failed'),
  document: z.string().optional(),
  isAlarm: z.boolean().optional().describe('it fails every update until it ends or is dismissed'),
});
export type Problem = z.infer<typeof problem>;

const storedProblem = problem.extend({
  since: z.iso.datetime(),
  dismissed: z.boolean().optional(),
  /** The problem lasts while its file has this stamp. */
  stamp: z.string().optional(),
});
export type StoredProblem = z.infer<typeof storedProblem>;

const lastResult = z.object({
  time: z.iso.datetime(),
  count: z.int().describe('the files that were read, or the documents that were published or pushed'),
  replaced: z.int().optional().describe('those of the files that are new versions of earlier ones'),
  problems: z.array(storedProblem),
});

/** A source or an output, as it is stored. */
export const storedPlace = z.object({
  id: z.string(),
  kind: placeKind,
  place: z.string().describe('an absolute path or an address'),
  options: z.record(z.string(), z.unknown()).describe('those of `import`, `export`, `publish` or `push`'),
  answer: publicationAnswer.optional().describe('whether the public may see the files of a source'),
  waitsFor: z
    .array(z.string())
    .optional()
    .describe('ids of files that got a stricter answer with their body; meanwhile, new files need approval'),
  /** 0.18.0 stored none, and kept the answers of its `subfolders` here. See operations/earlier/sources.ts. */
  formatVersion: z.literal(2).optional(),
  subfolders: z
    .array(z.object({ folder: z.string(), answer: z.enum([...publicationAnswer.options, 'none']) }))
    .optional(),
  keepsPublic: z.boolean().optional().describe('files stay public when their publisher takes them down'),
  added: z.iso.datetime(),
  /** The store that remembered it, and the machine if others may share that store but not this path. */
  home: z.object({ store: z.string(), machine: z.string().optional() }),
  /** The drive of an output's folder, which tells one that is not connected from a folder that was deleted. */
  device: z.number().optional(),
  /** The logo of a website that the app has built, in base64. */
  logo: z.string().optional(),
  /** Digests of what has been done: one for each file of a source, or of an output's inputs and of what it held. */
  stamps: z.array(z.string()).default([]),
  /** The files that wait for the language model, because it could not be reached or its budget was spent. */
  pending: z.array(z.string()).optional(),
  /** By the id of each file of which nobody can tell whether its publisher still shows it: since when. */
  unseen: z.record(z.string(), z.iso.datetime()).optional(),
  last: lastResult.optional(),
});
export type Place = z.infer<typeof storedPlace>;

export const listedPlace = storedPlace
  .omit({
    formatVersion: true,
    subfolders: true,
    home: true,
    device: true,
    logo: true,
    stamps: true,
    pending: true,
    unseen: true,
    last: true,
  })
  .extend({
    paused: z.boolean().describe('another copy of the store or another machine remembered it, so updates leave it out'),
    last: lastResult.extend({ problems: z.array(storedProblem.omit({ stamp: true })) }).optional(),
  });
export type ListedPlace = z.infer<typeof listedPlace>;

export const sourceMeeting = z.object({
  id: z.string().describe('of the source'),
  latestMeeting: z.string().nullable().describe('the day of the latest meeting whose minutes it has brought'),
  isSilent: z.boolean().describe('that is much longer ago than is usual between its meetings'),
  bodies: z.array(z.string()).describe('those of an agenda system that are chosen, and have brought documents'),
});
export type SourceMeeting = z.infer<typeof sourceMeeting>;

export type ShownPlace = ListedPlace & Partial<SourceMeeting>;

/** Those that fail come first, and then the silent ones. */
export function withMeetings(places: readonly ListedPlace[], meetings: readonly SourceMeeting[]): ShownPlace[] {
  const rankOf = ({ last, isSilent }: ShownPlace): number =>
    last?.problems.some(({ isAlarm, dismissed }) => isAlarm && !dismissed) ? 0 : isSilent ? 1 : 2;
  return places
    .map((place): ShownPlace => ({ ...place, ...meetings.find(({ id }) => id === place.id) }))
    .sort((one, other) => rankOf(one) - rankOf(other));
}

/** What one update did with a source or an output. */
export interface PlaceResult extends Pick<Place, 'id' | 'kind' | 'place'> {
  readonly state: 'updated' | 'unchanged' | 'failed' | 'paused' | 'forgotten';
  readonly count: number;
  readonly replaced?: number | undefined;
  readonly problems: readonly (Problem & { readonly isNew: boolean })[];
}

export const sourcePreview = z.object({
  place: z.string(),
  count: z.int().describe('the documents that were found'),
  names: z.array(z.string()).describe('of the first ones'),
  bodies: z
    .array(
      z.object({
        name: z.string(),
        count: z.int(),
        years: z.array(z.object({ year: z.int().nullable(), count: z.int() })).readonly(),
      }),
    )
    .readonly()
    .optional()
    .describe('only for a web address'),
  otherLists: z.array(z.string()).optional().describe('pages that seem to list other bodies, and are not taken'),
  isAgendaSystem: z.boolean().optional(),
  unread: z.int().optional().describe('documents whose body, day and kind show only in a download'),
  leftOut: z
    .object({ filtered: z.int(), hidden: z.int().describe('marked as hidden or closed by an agenda system') })
    .optional(),
  problems: z.array(problem),
});
export type SourcePreview = z.infer<typeof sourcePreview>;

export const updateStatus = z.object({
  running: z.boolean(),
  progress: z.object({ place: z.string(), done: z.int(), total: z.int() }).nullable(),
  next: z.iso.datetime().nullable().describe('null if the server does not repeat updates, or has nothing to update'),
  updated: z.iso.datetime().nullable().describe('when the last update ended'),
  error: z.string().nullable().describe('why the last update of this server failed as a whole'),
  places: z.array(listedPlace),
});
export type UpdateStatus = z.infer<typeof updateStatus>;
