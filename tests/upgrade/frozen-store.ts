// The frozen stores (see fixtures/stores/README.md), and a command line bound to a copy of one.
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { end, minutebook, start } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { publicChanges, readMeetings } from './public-text.ts';

export const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.1.0', 'store');
export const savedCursor = fs.readFileSync(path.join(frozen, '..', 'cursor.txt'), 'utf8').trim();
export const firstBatch = '20261225T025454Z-63b8f4';
export const oldVersions = { auto: '0.1.0-513f23ff-fcc76698', force: '0.1.0-513f23ff-61dcbb78' };
export const ids = {
  broken: '0d28a0d3b65144f83417ae4ddb8cd9e4e5dd3510c2fc8c4397edbda12793de6f',
  forced: '47fd6b5ff71713e9baa118a6e99a5ab198d1f6b0a362d200ce9210865a229205',
  council: 'b13d56512ec10f73c98732b0630918120dcb82e456be71e09fc92a873fff39a8',
  late: 'b6acbe62f7cc67172d11649a832e66845f11fff8eaa8f8e9bd1b1926ae46cf8d',
  scan: 'c97e0ef11f2b29bc092b4cf9cad7fd35975c1a17cb45900924b11d3cb8fb5e64',
};

export const newFolder = () => fs.mkdtempSync(path.join(scratchFolder(), 'f-'));
export const pdfOf = (id: string) => path.join(frozen, 'originals', `${id}.pdf`);

export function copyFrozen(name = '0.1.0') {
  const store = newFolder();
  fs.cpSync(path.join(frozen, '..', '..', name, 'store'), store, { recursive: true });
  return store;
}

export function edit(store: string, key: string, change: (content: string) => string) {
  const file = path.join(store, key);
  const before = fs.readFileSync(file, 'utf8');
  expect(change(before)).not.toBe(before);
  fs.writeFileSync(file, change(before));
}

/**
 * Runs a step that reads a copy of the frozen store `name` again, and checks that no hidden text has appeared and no
 * public text has disappeared.
 */
async function checkedUpgrade<Result>(folder: string, name: string, step: () => Promise<Result>): Promise<Result> {
  const originalsIn = (store: string) => fs.readdirSync(path.join(store, 'originals'));
  expect(originalsIn(folder)).toEqual(originalsIn(path.join(frozen, '..', '..', name, 'store')));
  const meetings = async () => readMeetings(await openFolderStore(folder, { create: false }));
  const before = await meetings();
  const result = await step();
  const after = await meetings();
  const builds = (some: typeof before) =>
    some.map(({ record: { extraction } }) => `${extraction.pipelineVersion} ${extraction.configHash}`);
  expect(builds(before), 'the step makes new records').not.toEqual(builds(after));
  expect(publicChanges(before, after)).toEqual([]);
  return result;
}

/** With `launch`, each command gets a new process. */
export function cliFor(store: string, environment: Record<string, string> = {}, launch?: typeof start) {
  const begin = (...args: string[]) => (launch ?? start)([...args, '--store', store], scratchFolder(), environment);
  const run = (...args: string[]) =>
    launch ? end(begin(...args)) : minutebook([...args, '--store', store], scratchFolder(), environment);
  const exiting = async (code: number, ...args: string[]) => {
    const ended = await run(...args, '--json', '--quiet');
    expect(ended.code, `${args.join(' ')}: ${ended.stderr}`).toBe(code);
    return JSON.parse(ended.stdout);
  };
  const catalogue = store.startsWith('s3:') ? ['--catalogue', path.join(newFolder(), 'catalogue.sqlite')] : [];
  const compared = <Result>(name: string, step: () => Promise<Result>) => checkedUpgrade(store, name, step);
  /** Runs `upgrade` alone, which must leave nothing outdated. public-text.test.ts requires this for every frozen store. */
  const upgrade = (name: string) =>
    compared(name, async () => {
      const { pipelineVersion } = buildWith(defaultConfiguration);
      const cwd = path.join(frozen, '..', '..', name, 'store');
      const isOfThisBuild = fs.globSync(`records/*/${pipelineVersion}-*`, { cwd }).length > 0;
      const report = await exiting(0, 'upgrade', '--jobs', '1');
      expect(report).toMatchObject({ isFinished: true, faults: [] });
      expect(await exiting(0, 'status')).toMatchObject({ outdated: 0, pending: 0, failedWithRecord: 0 });
      // A limit gives its records a new version, as the next release will.
      const code = fs.existsSync(path.join(cwd, 'failures')) ? errorTable.not_pdf.exitCode : 0;
      if (isOfThisBuild) await exiting(code, 'reextract', '--apply', '--limit', 'worker.documentSeconds=999');
      return report;
    });
  return { store, catalogue, begin, run, exiting, compared, upgrade, json: (...args: string[]) => exiting(0, ...args) };
}
export type Cli = ReturnType<typeof cliFor>;
