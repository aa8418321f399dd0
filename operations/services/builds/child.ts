// Entry point of the process that runs one build or update for the server.

import fs from 'node:fs';
import path from 'node:path';
import { readSnapshot } from '#catalogue/live/snapshot.ts';
import { writeDataset } from '#exports/dataset/dataset.ts';
import { exportStore } from '#exports/export.ts';
import { exportFormats } from '#exports/formats.ts';
import { unknownAddress } from '#exports/oparl/addresses.ts';
import { datasetNotes, filesBelow } from '#exports/output/earlier-export.ts';
import { editedText } from '#exports/output/edited-files.ts';
import { everything } from '#exports/selection/filter.ts';
import { siteFiles } from '#exports/site/folder/site-folder.ts';
import { publishSite } from '#exports/site/publish.ts';
import { causeOf } from '#exports/site/report.ts';
import type { Run } from '#exports/site/run.ts';
import { absences, type LeftOutCounts } from '#pipeline/public/missing.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { type Named, namesIn } from '../../tasks/output/lacking.ts';
import { lockOutput } from '../../updates/lock.ts';
import { type NewPlace, rememberPlace } from '../../updates/places.ts';
import { type BuildRequest, type BuildStatus, gracePeriod } from './schemas.ts';
import type { SiteSettings } from './settings.ts';
import { update, updateOutputs } from './update.ts';

interface Order {
  readonly request: BuildRequest;
  readonly checked: Checked;
  readonly address: string;
  /** The server's full catalogue. */
  readonly catalogue: string;
  readonly jobs: number;
  /** The server chooses both folders. No request can. */
  readonly out: string;
  readonly temporary: string;
  /** Set if the site is built in the operator's folder. */
  readonly remembered?: NewPlace | undefined;
}

/** `paths` are those of the result's files, with `/` between folders. */
type Report = Pick<BuildStatus, 'documents' | 'leftOut' | 'undecided' | 'withheldTexts' | 'problems'> &
  Named & {
    readonly paths: readonly string[];
  };

function leftOutOf({ missing }: LeftOutCounts): Report['leftOut'] {
  const groups = Map.groupBy(missing, ({ reason }) =>
    reason === 'unchecked' || reason === 'unanswered' ? reason : causeOf(reason).reason,
  );
  return [...groups]
    .map(([reason, own]) => ({ reason, count: own.reduce((sum, { documents }) => sum + documents, 0) }))
    .filter(({ count }) => count > 0);
}

async function buildSite(run: Run, { logo, ...settings }: SiteSettings, { out, temporary }: Order): Promise<Report> {
  const logoFile = path.join(temporary, 'logo');
  if (logo) fs.writeFileSync(logoFile, logo, 'base64');
  const report = await publishSite(run, out, { ...settings, logo: logo && logoFile });
  const reported = [...report.withoutPdf, ...report.leftOut.flatMap(({ documents }) => documents)];
  return {
    documents: report.published,
    lacking: report.lacking,
    leftOut: leftOutOf(report),
    undecided: report.undecided.map(({ id, name, date, matches }) => ({ id, name, date, matches: [...matches] })),
    ...(report.withheldTexts && { withheldTexts: [...report.withheldTexts] }),
    problems: reported
      .flatMap(({ name, message }) => (message ? `${name}: ${message}` : []))
      .concat(report.edited ? editedText(report.edited) : []),
    paths: siteFiles(out),
  };
}

async function buildExport(
  { store, signal, startStep }: Run,
  { format: name, all, office, passages, siteUrl, sitePdf }: Extract<BuildRequest, { kind: 'export' }>,
  { out, catalogue }: Order,
): Promise<Report> {
  const format = exportFormats.find((each) => each.name === name);
  const selection = { filter: everything, onlyPublic: !all, onlyCleared: !all, since: null, passages };
  const problems: string[] = [];
  const onProblem = (message: string): void => void problems.push(message);
  const settings = { baseUrl: unknownAddress, siteUrl, sitePdf, office, onProblem };
  const startProgress = (total: number): (() => void) => startStep('read', total);
  // The download is the whole folder, and the export before it may have had another audience.
  fs.rmSync(out, { recursive: true, force: true, maxRetries: 5 });
  const order = { store, protect: async () => store, catalogue, selection, settings, out, signal, startProgress };
  const summary = await (format ? exportStore({ ...order, format }) : writeDataset(order));
  const { documents, lacking, unanswered } = summary;
  const paths = unanswered && documents === 0 ? [] : filesBelow(out).filter((file) => file !== datasetNotes);
  return { documents, leftOut: leftOutOf(summary), lacking, problems, paths };
}

async function build(order: Order, { signal, emit }: CallContext<BuildStatus['progress']>): Promise<Report> {
  const { request, address, catalogue, jobs, out, temporary, remembered } = order;
  const startStep: Run['startStep'] = (step, total) => {
    let done = 0;
    const report = (): void => emit({ step, done: done++, total });
    report();
    return report;
  };
  // The cache of a temporary site goes when the site does.
  const isTemporary = path.dirname(out) === temporary;
  const cacheBeside = isTemporary ? path.join(temporary, 'cache.sqlite') : undefined;
  const store = { ...(await openStore(address, { create: false })), checked: order.checked };
  // An update may be writing the operator's folder.
  await using _lock = isTemporary ? undefined : await lockOutput(store, { kind: 'site', place: out }, signal);
  const beforeWrite = remembered && (() => rememberPlace(store, remembered));
  const run = { store, jobs, catalogue, cacheBeside, signal, startStep, beforeWrite };
  const { lacking, ...report } =
    request.kind === 'site' ? await buildSite(run, request.settings, order) : await buildExport(run, request, order);
  if (!lacking?.some(({ reason }) => reason === 'unordered')) return report;
  const { unordered = [] } =
    (await readSnapshot(order.catalogue, false, (db) => namesIn(db, { lacking })))?.result ?? {};
  const problems = unordered.map((one) => `${one.path}: ${absences.unordered.advice}`);
  return { ...report, problems: [...report.problems, ...problems] };
}

export type PublisherMethods = { build: typeof build; update: typeof update; updateOutputs: typeof updateOutputs };

serve({ build, update, updateOutputs }, { gracePeriod });
