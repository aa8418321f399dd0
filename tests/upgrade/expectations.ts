// What the commands and routes must answer for the frozen store, before and after re-extraction.
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import type { Site } from '../apps/server/site.ts';
import { sha256 } from '../pipeline/samples.ts';
import { type Cli, firstBatch, ids, newFolder, oldVersions, savedCursor } from './frozen-store.ts';

export type Phase = 'before' | 'after';

export const newVersion = buildWith(defaultConfiguration).version;
export const versionOf = ({ extraction }: MinutesRecord) =>
  `${extraction.pipelineVersion}-${extraction.configHash.slice(0, 8)}`;

const withRecords = [ids.forced, ids.council, ids.late, ids.scan];
const expectedVersion = (id: string, phase: Phase) =>
  phase === 'after' ? newVersion : oldVersions[id === ids.forced ? 'force' : 'auto'];

/** 0.1.0 journalled the default record of forced.pdf, and never saw late.pdf. Re-extraction only adds to these. */
const sinceCursor = [
  { op: 'upsert', document: ids.forced, version: oldVersions.force },
  { op: 'upsert', document: ids.late, version: oldVersions.auto },
];
const batchStatus = { documents: 4, done: 3, failed: 1, left: 0 };

export async function expectReadCommands({ json, exiting, catalogue }: Cli, phase: Phase) {
  const outdated = phase === 'before' ? 4 : 0;
  expect(await json('status')).toMatchObject({ documents: 5, read: 4, failed: 1, unfinished: 0, outdated });
  expect(await json('failures')).toMatchObject([{ code: 'not_pdf', file: { name: 'broken.pdf' } }]);
  expect(versionOf(minutesRecord.parse(await json('show', ids.forced.slice(0, 8))))).toBe(
    expectedVersion(ids.forced, phase),
  );
  expect(await json('verify')).toMatchObject({ checked: phase === 'before' ? 10 : 14, faults: [] });
  expect(
    await json('query', "SELECT id, version FROM documents WHERE status = 'read' ORDER BY id", ...catalogue),
  ).toEqual(withRecords.map((id) => ({ id, version: expectedVersion(id, phase) })));
  const out = path.join(newFolder(), 'export');
  expect(await exiting(8, 'export', '--to', 'csv', '--all', '--out', out)).toMatchObject({
    documents: 4,
    missing: [{ reason: 'failed', documents: 1 }],
  });
  expect(fs.readFileSync(path.join(out, 'documents.csv'), 'utf8')).toContain(expectedVersion(ids.forced, phase));
}

export async function expectCursor({ json, exiting }: Cli, phase: Phase) {
  const { changes } = await json('changes', '--since', savedCursor);
  expect(changes.slice(0, 2)).toMatchObject(sinceCursor);
  if (phase === 'before') expect(changes).toHaveLength(2);
  else expect(changes).toContainEqual(expect.objectContaining({ document: ids.forced, version: newVersion }));
  // A cursor of the change feed names no digests, so it gives every document.
  const out = path.join(newFolder(), 'export');
  expect(await exiting(8, 'export', '--to', 'ndjson', '--all', '--since', savedCursor, '--out', out)).toMatchObject({
    documents: 4,
  });
}

export async function expectOtherCommands({ json, catalogue }: Cli) {
  const text = async (...args: string[]) => JSON.stringify(await json(...args, ...catalogue));
  expect(await json('status', '--batch', firstBatch)).toMatchObject(batchStatus);
  expect(await json('show', ids.broken)).toMatchObject({ type: 'failure' });
  expect(await text('catalogue')).toContain('"meetings":4');
  expect(await text('search', 'bench')).toContain(ids.scan);
  expect(await text('case', '00.30.63-Ø73-4-23')).toContain('lokalplan');
  expect(await text('person', 'Thorngate')).toContain('Hollowbrook');
  expect(await text('people')).toContain('Thorngate');
  expect(await text('bodies')).toContain('Hollowbrook');
  expect(await text('similar', ids.scan)).toContain(`${ids.scan}.i1`);
  expect(await text('stats')).toContain('not_pdf');
}

export async function expectReadRoutes(site: Site, phase: Phase) {
  const get = async (url: string, status = 200) => {
    const answer = await site.ask(url, { key: site.key('read') });
    expect(answer.status, url).toBe(status);
    return answer;
  };
  for (const id of withRecords) {
    const url = `/v1/documents/${id}`;
    expect((await get(url)).json()).toMatchObject({ status: 'read', outdated: phase === 'before' });
    const record = minutesRecord.parse((await get(`${url}/record`)).json());
    expect(versionOf(record)).toBe(expectedVersion(id, phase));
    expect(sha256((await get(`${url}/text`)).bytes)).toBe(record.extraction.textSha256);
    const original = await get(`${url}/original`);
    expect(sha256(original.bytes)).toBe(id);
    expect(original.headers.get('content-disposition')).toContain(record.file.name);
  }
  expect((await get(`/v1/documents/${ids.broken}/record`, 415)).json()).toMatchObject({ code: 'not_pdf' });
  expect((await get(`/v1/changes?since=${savedCursor}&limit=2`)).json()).toMatchObject({ changes: sinceCursor });
  expect((await get(`/v1/batches/${firstBatch}`)).json()).toMatchObject(batchStatus);
  expect((await get(`/v1/batches/${firstBatch}/events`)).bytes.toString()).toContain('event: end');
  for (const url of ['/healthz', '/readyz', '/openapi.json']) await get(url);
  expect((await site.ask('/metrics', { key: site.key('metrics') })).status).toBe(200);
}

/** Exits with 2, because broken.pdf fails again. */
export async function reextractAll({ exiting, catalogue }: Cli, ...flags: string[]) {
  expect(await exiting(2, 'reextract', '--ocr', 'auto', ...flags, ...catalogue)).toMatchObject({
    documents: 5,
    failed: 1,
  });
}
