// The messages between the converter process and its parent.
import * as z from 'zod';
import type { Companions } from '#schemas/pages.ts';
import { fileKinds } from './file-kind.ts';
import { wordFormats } from './office/word-format.ts';

export type Operation =
  | { readonly kind: 'list' | 'sheet' | 'one-page' | 'page-count' | 'xml-reply' }
  | { readonly kind: 'transcription'; readonly withPages: boolean }
  | { readonly kind: 'revise'; readonly output?: string; readonly companions?: Companions }
  | { readonly kind: 'join-pages'; readonly parts: readonly { readonly path: string; readonly address: string }[] }
  | { readonly kind: 'uncover'; readonly output: string }
  | ({ readonly kind: 'typeset-converted'; readonly isNote: boolean } & Conversion)
  | { readonly kind: 'style-sheets'; readonly pages: readonly WebPage[] }
  | { readonly kind: 'portal-page'; readonly address: string }
  | { readonly kind: 'links'; readonly address: string; readonly charset?: string | undefined }
  | { readonly kind: 'holds-meeting'; readonly name: string }
  | { readonly kind: 'unzip'; readonly entry: readonly number[]; readonly output: string; readonly maxBytes: number }
  | ({ readonly kind: 'typeset'; readonly name: string } & Conversion)
  | ({ readonly kind: 'wrap' } & Conversion);

interface Conversion {
  readonly output: string;
  readonly maxBytes: number;
  readonly images?: readonly Image[];
}

/** One of several images or texts that are converted together, instead of `file`. */
export interface Image {
  readonly path: string;
  /** For error messages. */
  readonly name: string;
}

interface WebPage {
  /** Where it can be read. */
  readonly copy: string;
  /** Its path in the folder that is `file`, or its indexes in that ZIP file. */
  readonly place: string | readonly number[];
}

/** `file` is a path in base64, because it need not be UTF-8. */
export type ConverterRequest = Operation & { readonly file: string };

export const problem = z.object({ code: z.enum(['not_pdf', 'encrypted', 'limit']), message: z.string().max(1_000) });
export type Problem = z.infer<typeof problem>;

export const zipEntry = z.object({
  path: z.string(),
  entry: z.array(z.int()),
  size: z.number(),
  kind: z.enum([...fileKinds, 'markup', 'text', 'formatted', 'hidden', 'not a file', 'not a PDF by its name']),
  wordFormat: z.enum(wordFormats).optional(),
  problem: problem.optional(),
});
export type ZipEntry = z.infer<typeof zipEntry>;

const labelKind = z.enum(['minutes', 'agenda', 'meeting']).nullable();

const linkAddress = z.string().refine((url) => /^https?:$/.test(URL.parse(url)?.protocol ?? ''));
/** The words of each name of a body. */
const bodyNames = z.array(z.array(z.string()));

const pageLink = z.object({
  url: linkAddress,
  via: z.enum(['link', 'frame', 'handler', 'option']),
  text: z.string(),
  /** The text with the date and the column's heading that stand beside it. */
  label: z.string(),
  /** By the label, or else by the address. */
  kind: labelKind,
  isKindInLabel: z.boolean(),
  date: z.string().nullable(),
  /** Also by a year alone. */
  isDated: z.boolean(),
  isNavigation: z.boolean(),
  /** It leads to another page of the same list. */
  isNext: z.boolean(),
  isArchive: z.boolean(),
  /** It looks like a download, or stands under a heading such as "Minutes". */
  isHinted: z.boolean(),
  bodies: bodyNames,
  /** Of a label with a number, without its months. */
  words: z.array(z.string()),
});
export type PageLink = z.infer<typeof pageLink>;

export const linkedPage = z.object({
  address: z.url(),
  title: z.string(),
  kind: labelKind,
  date: z.string().nullable(),
  /** The date is in its heading or first lines. */
  isDated: z.boolean(),
  /** Its heading, and the parts of its title. */
  names: z.array(z.object({ text: z.string(), bodies: bodyNames })),
  isArchive: z.boolean(),
  /** It is headed "Newsletters", "Budget" or the like. */
  isOfPapers: z.boolean(),
  links: z.array(pageLink),
  /** Where it sends a browser on to. */
  refresh: linkAddress.nullable(),
  holdsMeeting: z.boolean(),
  signs: z.object({ hasAttendance: z.boolean(), hasDecision: z.boolean(), hasBody: z.boolean() }),
  /** Of its words, without the site around them. */
  digest: z.string(),
  /** The words of the years, buttons and links that only a script or a posted form can follow. */
  controls: z.array(z.string()),
  /** "Showing 10 of 34", with the fewest rows that are then not shown. */
  count: z.object({ text: z.string(), hidden: z.int() }).nullable(),
  /** What may keep its content from being shown. */
  needs: z.enum(['sign-in', 'scripts']).nullable(),
});
export type LinkedPage = z.infer<typeof linkedPage>;

const webAddresses = z.array(z.url({ protocol: /^https?$/ }));

export const portalPage = z.object({
  title: z.string(),
  heading: z.string(),
  frames: webAddresses,
  links: z.array(z.object({ url: linkAddress, text: z.string() })),
  bodies: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      years: z.array(z.int()),
      rows: z.array(z.object({ title: z.string(), links: webAddresses })),
    }),
  ),
});
export type PortalPage = z.infer<typeof portalPage>;

export const worksheet = z.object({
  name: z.string(),
  rows: z.array(z.array(z.string())),
  /** Cells that are merged over several columns. Only the first of them has the value. */
  wide: z.array(z.object({ row: z.int(), from: z.int(), to: z.int() })).optional(),
});
export type Worksheet = z.infer<typeof worksheet>;
