// Writes or updates the public website.
import path from 'node:path';
import * as z from 'zod';
import { questionsAboutPublished } from '#catalogue/check-up/site-names.ts';
import { doubtText } from '#catalogue/check-up/wording.ts';
import { HiddenMeanwhile } from '#exports/site/documents/later-edits.ts';
import type { Run } from '#exports/site/documents/sources.ts';
import { type PublishReport, siteLocales } from '#exports/site/options.ts';
import { publishSite } from '#exports/site/publish.ts';
import { overlaps, readPlaces, rememberPlace } from '#operations/updates/places.ts';
import { readDismissals } from '#pipeline/store/edits/dismissals.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isSource } from '#schemas/updates.ts';
import { type Call, defineTask } from '../task.ts';
import { meetingFilter, rememberOption } from './options.ts';

const [text, flag] = [z.string().optional(), z.boolean().optional()];

/** A further build keeps the PDFs that are still right. */
const maxAttempts = 3;

interface Hooks extends Partial<Pick<Run, 'startStep' | 'announce'>> {
  /** Called after the privacy check, before anything is written. */
  readonly onChecked?: () => void;
}

/** The public can read the prefix of a website, and a source that has it would import the website's own files. */
async function requireApart(store: Store, out: string): Promise<void> {
  const sources = (await readPlaces(store)).places.filter(isSource).map(({ place }) => place);
  const other = [store.place, ...sources].find((place) => overlaps(place, out));
  if (other === undefined) return;
  const what = other === store.place ? 'the store' : 'the source';
  throw new MinutebookError('bad_args', `${out} overlaps ${what} ${other}. Choose another --out.`);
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
  async run(
    { protectAll, jobs, catalogue },
    { out: given, remember, ...options },
    call: Call<Hooks>,
  ): Promise<PublishReport> {
    const { onChecked, startStep = () => () => undefined, ...controls } = call;
    const out = isS3Address(given) ? given.replace(/\/$/, '') : given;
    for (let attempt = 1; ; attempt++) {
      const store = await protectAll();
      if (isS3Address(out)) await requireApart(store, out);
      if (attempt === 1) onChecked?.();
      try {
        const report = await publishSite({ ...controls, store, jobs, startStep }, out, options);
        const kept = { ...options, logo: options.logo && path.resolve(options.logo) };
        if (remember)
          await rememberPlace(store, {
            kind: 'site',
            place: isS3Address(out) ? out : path.resolve(out),
            options: kept,
          });
        const leftOut = report.leftOut.flatMap(({ documents }) => documents.map(({ id }) => id));
        const dismissed = await readDismissals(store);
        const doubts = await catalogue.read(false, (db) =>
          questionsAboutPublished(db, dismissed, leftOut, options.people),
        );
        const nameQuestions = doubts.map((doubt) => ({ id: doubt.id, text: doubtText(doubt, doubt.dates) }));
        return { ...report, ...(nameQuestions.length > 0 && { nameQuestions }) };
      } catch (error) {
        if (!(error instanceof HiddenMeanwhile) || attempt === maxAttempts) throw error;
      }
    }
  },
});
