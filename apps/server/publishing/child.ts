// Entry point of the process that runs one build for the server. It stops when the server disconnects.
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { exportStore } from '../../../exports/export.ts';
import { exportFormats } from '../../../exports/formats.ts';
import { unknownAddress } from '../../../exports/oparl/addresses.ts';
import { countDocuments } from '../../../exports/selection/documents.ts';
import { everything } from '../../../exports/selection/filter.ts';
import type { Run } from '../../../exports/site/documents/sources.ts';
import { siteFiles } from '../../../exports/site/folder/site-folder.ts';
import { publishSite } from '../../../exports/site/publish.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { faultOf } from '../../../pipeline/run/result.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import type { Order, Update } from './builds.ts';
import type { SiteSettings } from './settings.ts';

const stop = new AbortController();
process.on('disconnect', () => stop.abort());
// A failed send means that the server has gone.
const send = (update: Update): Promise<unknown> => new Promise((resolve) => process.send?.(update, resolve));

const startStep: Run['startStep'] = (step, total) => {
  let done = 0;
  const report = (): void => void send({ progress: { step, done: done++, total } });
  report();
  return report;
};

async function buildSite(run: Run, { logo, ...settings }: SiteSettings, { out, temporary }: Order): Promise<Update> {
  const logoFile = path.join(temporary, 'logo');
  if (logo) fs.writeFileSync(logoFile, logo, 'base64');
  const report = await publishSite(run, out, { ...settings, logo: logo && logoFile });
  const reported = [...report.withoutPdf, ...report.leftOut.flatMap(({ documents }) => documents)];
  return {
    documents: report.published,
    leftOut: report.leftOut.map(({ reason, unchecked, count }) => ({
      reason: unchecked ? 'unchecked' : reason,
      count,
    })),
    problems: reported.flatMap(({ name, message }) => (message ? `${name}: ${message}` : [])),
    paths: siteFiles(out),
  };
}

async function buildExport({ store, signal }: Run, name: string, all: boolean, out: string): Promise<Update> {
  const format = exportFormats.find((each) => each.name === name);
  if (format === undefined) throw new MinutebookError('bad_args', `Unknown format: ${name}.`);
  const selection = { filter: everything, onlyPublic: !all, onlyCleared: !all, since: null };
  const problems: string[] = [];
  const settings = { baseUrl: unknownAddress, onProblem: (message: string) => void problems.push(message) };
  const onDocument = startStep('read', await countDocuments(store, selection));
  const { documents, uncleared } = await exportStore({ store, format, selection, settings, out, signal, onDocument });
  const paths = fs
    .readdirSync(out, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(out, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'));
  return { documents, leftOut: uncleared ? [{ reason: 'not-cleared', count: uncleared }] : [], problems, paths };
}

try {
  const [order] = (await once(process, 'message', { signal: stop.signal })) as [Order];
  const { request, address, jobs, out, temporary } = order;
  // The cache of a temporary site goes when the site does.
  const catalogue = path.dirname(out) === temporary ? path.join(temporary, 'cache.sqlite') : undefined;
  const store = await openStore(address, { create: false });
  const run = { store, address, jobs, catalogue, signal: stop.signal, startStep };
  const result = await (request.kind === 'site'
    ? buildSite(run, request.settings, order)
    : buildExport(run, request.format, request.all === true, out));
  await send({ ...result, state: 'done', files: result.paths?.length });
} catch (error) {
  await send({ state: 'failed', problems: [faultOf(error, 'publish').message] });
}
process.exit();
