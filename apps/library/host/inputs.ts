// Validates the arguments of library calls, which may come from untyped JavaScript.

import * as z from 'zod';
import { ocrLanguage } from '../../../pipeline/config/ocr-languages.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { checkProfile, readProfile } from '../../../pipeline/profiles/file.ts';
import { offerOf, type ProfileOffer } from '../../../pipeline/profiles/offer.ts';
import { modelChoice } from '../../../schemas/assist/model-choice.ts';

const text = z.string().optional();
const archive = z.strictObject({ store: z.string(), create: z.boolean().default(true), catalogue: text });
export type ArchiveInput = z.infer<typeof archive>;

const jobs = z.int().min(1).max(1024).optional();
const model = z.strictObject({
  ...modelChoice.shape,
  model: text,
  modelUrl: text,
  modelKey: text,
  modelTimeout: z.int().min(1).max(86_400).optional(),
  modelParameters: z.record(z.string(), z.unknown()).optional(),
  chunkSize: z.int().min(500).max(200_000).optional(),
  sendConfidential: z.boolean().optional(),
  dryRun: z.boolean().optional(),
});

const processing = model.extend({
  ocr: z.enum(['auto', 'never', 'force']).optional(),
  ocrLanguages: z.array(ocrLanguage).min(1).max(4).optional(),
  ocrEngine: z.enum(['auto', 'tesseract.js', 'native', 'paddle']).optional(),
  limits: z.record(z.string(), z.unknown()).optional(),
  profiles: z.array(z.unknown()).default([]),
  forceProfile: z.boolean().optional(),
});

/** Reads and validates the profiles of a call. */
export async function resolveOffer(options: z.infer<typeof processing>): Promise<ProfileOffer | undefined> {
  const profiles = await Array.fromAsync(options.profiles, (given, index) =>
    typeof given === 'string' ? readProfile(given) : checkProfile(given, `options.profiles[${index}]`),
  );
  return offerOf(profiles, options.forceProfile);
}

export const inputs = {
  extract: z.object({ file: z.string(), options: processing.extend({ name: text }) }),
  open: z.object({ archive }),
  assist: z.object({ archive, options: model.extend({ jobs }) }),
  import: z.object({
    archive,
    paths: z.array(z.string()),
    options: processing.extend({
      split: z.boolean().optional(),
      transcriptions: z.boolean().optional(),
      joinPages: z.boolean().optional(),
      textFiles: z.boolean().optional(),
      jobs,
      organization: text,
      body: text,
      currency: text,
      metadata: text,
      pathPattern: text,
      dateOrder: z.enum(['dmy', 'mdy']).optional(),
    }),
  }),
  get: z.object({ archive, id: z.string() }),
  changes: z.object({
    archive,
    options: z.strictObject({ since: z.string().nullable().default(null), limit: z.int().positive().optional() }),
  }),
};

/** Throws `bad_args` with the name of the first invalid argument. */
export function parseInput<Input>(schema: z.ZodType<Input>, input: unknown): Input {
  const parsed = schema.safeParse(input);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new MinutebookError('bad_args', `${issue?.path.join('.')}: ${issue?.message}.`);
}
