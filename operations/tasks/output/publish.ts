// Writes or updates the public website.

import path from 'node:path';
import * as z from 'zod';
import { questionsAboutPublished } from '#catalogue/check-up/site-names.ts';
import { doubtText } from '#catalogue/check-up/wording.ts';
import { type PublishReport, siteLocales } from '#exports/site/options.ts';
import { publishSite } from '#exports/site/publish.ts';
import type { Run } from '#exports/site/run.ts';
import { rememberPlace } from '#operations/updates/places.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import { lockOutput } from '../../updates/lock.ts';
import { type Call, defineTask } from '../task.ts';
import { withNames } from './lacking.ts';
import { meetingFilter, rememberOption } from './options.ts';
import { outputPlace, untilUnchanged } from './places.ts';

const [text, flag] = [z.string().optional(), z.boolean().optional()];

interface Hooks extends Partial<Pick<Run, 'startStep' | 'announce' | 'followsLogs'>> {
  /** An update repeats it, and asks no questions about names. */
  readonly isRepeated?: boolean;
  /** Called after the privacy check, before anything is written. */
  readonly onChecked?: () => void;
}

export const publish = defineTask({
  input: meetingFilter.extend({
    out: z.string(),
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
    remember: rememberOption,
  }),
  async run(context, { out, remember, ...options }, call: Call<Hooks>): Promise<PublishReport> {
    const { protectAll, jobs, catalogue } = context;
    const { onChecked, isRepeated, startStep = () => () => undefined, ...controls } = call;
    const place = await outputPlace(context.store, out);
    const output = {
      kind: 'site',
      place,
      options: { ...options, logo: options.logo && path.resolve(options.logo) },
    } as const;
    await using _lock = remember ? await lockOutput(context.store, output, call.signal) : undefined;
    const beforeWrite = remember ? () => rememberPlace(context.store, output) : undefined;
    const published = await untilUnchanged(async (attempt) => {
      const store = await protectAll();
      if (attempt === 1) onChecked?.();
      const run = { ...controls, store, jobs, catalogue: catalogue.customFile(), startStep, beforeWrite };
      return publishSite(run, place, options);
    });
    const report = await withNames(context.store, catalogue, published);
    if (isRepeated) return report;
    const leftOut = report.leftOut.flatMap(({ documents }) => documents.map(({ id }) => id));
    const dismissed = await readDismissals(context.store);
    const doubts = await catalogue.read(false, (db) => questionsAboutPublished(db, dismissed, leftOut, options.people));
    const nameQuestions = doubts.map((doubt) => ({ id: doubt.id, text: doubtText(doubt, doubt.dates) }));
    return { ...report, ...(nameQuestions.length > 0 && { nameQuestions }) };
  },
});
