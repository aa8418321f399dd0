// The options that the tasks share which read files or let a language model read them.
import * as z from 'zod';
import { type ProviderId, providers } from '#assist/endpoint/providers.ts';
import { offerOf, type ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import { ocrEngines } from '#pipeline/system/config/configuration.ts';
import { ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { modelChoice } from '#schemas/assist/model-choice.ts';
import type { SourceFilters } from '#schemas/web.ts';

const [text, flag] = [z.string().optional(), z.boolean().optional()];

/** Default: that of the Archive. */
export const jobsOption = z.int().min(1).max(1024).optional();

/** `resolveConfiguration` takes them. */
export const readingOptions = z.strictObject({
  ocr: z.enum(['auto', 'never', 'force']).optional(),
  /** An empty list detects them. */
  ocrLanguages: z.array(ocrLanguage).max(4).readonly().optional(),
  ocrEngine: z.enum(['auto', ...ocrEngines]).optional(),
  limits: z.record(z.string(), z.unknown()).optional(),
  split: flag,
});

export const modelOptions = z.strictObject({
  ...modelChoice.shape,
  model: text,
  provider: z.enum(Object.keys(providers) as ProviderId[]).optional(),
  modelUrl: z
    .string()
    .optional()
    .default(() => process.env.MINUTEBOOK_MODEL_URL ?? ''),
  modelKey: text,
  modelTimeout: z.int().min(1).max(86_400).optional(),
  modelParameters: z.record(z.string(), z.unknown()).optional(),
  chunkSize: z.int().min(500).max(200_000).optional(),
  sendConfidential: flag,
  dryRun: flag,
});

export const profileOptions = z.strictObject({
  /** Paths or parsed profiles. */
  profiles: z.array(z.unknown()).readonly().default([]),
  forceProfile: flag,
});

/** For a task that is given files and folders. */
export const fileOptions = z.strictObject({
  ...readingOptions.shape,
  ...modelOptions.shape,
  ...profileOptions.shape,
  paths: z.array(z.string()).readonly(),
  transcriptions: flag,
  joinPages: flag,
  textFiles: flag,
  metadata: text,
  pathPattern: text,
  dateOrder: z.enum(['dmy', 'mdy']).optional(),
  /** A CSV file to write, with a row for each input file. */
  report: text,
  jobs: jobsOption,
});

/** For a task that stores them. `answerIn` takes these options. */
export const deliveryOptions = fileOptions.extend({ alreadyPublic: flag, needsApproval: flag, byWording: flag });

/** For a task that is given web addresses. */
export const sourceFilters = z.strictObject({
  from: z
    .string()
    .regex(/^\d{4}(?:-\d\d){0,2}$/, 'Give a year, a month or a day, such as 2020, 2020-06 or 2020-06-15')
    .transform((start) => start + '-01-01'.slice(start.length - 4))
    .pipe(z.iso.date('There is no such day'))
    .optional(),
  exclude: z.array(z.string().trim().min(1).max(300)).max(1_000).optional(),
  excludeBodies: z.array(z.string().max(300)).max(5_000).optional(),
  onlyMinutes: z.boolean().optional(),
  papers: z.boolean().optional(),
  withPermission: z.boolean().optional(),
});

/** A filter that did nothing would let a user import what they meant to leave out. */
export function checkFilters(filters: SourceFilters, hasAddress: boolean, sources = 1): void {
  const { from, exclude, excludeBodies, onlyMinutes, papers } = filters;
  if (filters.withPermission && !(hasAddress && sources === 1))
    throw new MinutebookError('bad_args', '--with-permission is for one web address.', {
      advice: 'Import each address that you have permission for by itself.',
    });
  if (onlyMinutes && papers) throw new MinutebookError('bad_args', 'Give either --only-minutes or --papers.');
  if (!hasAddress && (from || exclude?.length || excludeBodies?.length || onlyMinutes || papers))
    throw new MinutebookError('bad_args', '--from, --exclude, --only-minutes and --papers are for web addresses.', {
      advice: 'Name the folders or the files that you want instead.',
    });
}

export const webOptions = sourceFilters.extend({
  allowPrivateAddresses: z.boolean().default(false),
  /** Links from page to page that are followed. */
  depth: z.int().min(0).max(10).default(3),
  /** For each address. */
  maxDocuments: z.int().min(1).max(100_000).default(5_000),
});

/** Undefined without profiles. Their parser is loaded only if there is one to read. */
export async function resolveOffer(options: z.output<typeof profileOptions>): Promise<ProfileOffer | undefined> {
  const profiles = await Array.fromAsync(options.profiles, async (given, index) => {
    const { checkProfile, readProfile } = await import('#pipeline/stages/profiles/file.ts');
    return typeof given === 'string' ? readProfile(given) : checkProfile(given, `options.profiles[${index}]`);
  });
  return offerOf(profiles, options.forceProfile);
}
