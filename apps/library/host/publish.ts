// Runs the library's `archive.publish`.

import os from 'node:os';
import * as z from 'zod';
import { localBoundary } from '../../../catalogue/protection/local.ts';
import { type PublishReport, siteLocales } from '../../../exports/site/options.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import { inputs, parseInput } from './inputs.ts';
import { storeOf } from './read.ts';

const [text, flag] = [z.string().optional(), z.boolean().optional()];

const publishInput = inputs.open.extend({
  out: z.string(),
  options: z.strictObject({
    title: text,
    logo: text,
    locale: z.enum(siteLocales).optional(),
    baseUrl: text,
    contactUrl: text,
    privacyUrl: text,
    accessibilityUrl: text,
    unreviewed: flag,
    people: flag,
    pdf: flag,
    body: text,
    organization: text,
    from: text,
    until: text,
    language: text,
  }),
});

export async function publish(input: unknown, { signal }: CallContext): Promise<PublishReport> {
  const { archive, out, options } = parseInput(publishInput, input);
  const { publishSite } = await import('../../../exports/site/publish.ts');
  const store = await localBoundary(await storeOf(archive), archive)();
  const run = { store, address: archive.store, jobs: os.availableParallelism(), signal };
  return publishSite({ ...run, startStep: () => () => undefined }, out, options);
}
