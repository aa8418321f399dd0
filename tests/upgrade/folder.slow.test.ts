// The upgrade checks that need no servers. servers.integration.test.ts adds the commands and routes of a cluster.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { keys } from '#pipeline/store/objects/keys.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import { hashesBelow } from '../apps/command.ts';
import { openSite } from '../apps/server/site.ts';
import {
  expectCursor,
  expectOtherCommands,
  expectReadCommands,
  expectReadRoutes,
  newVersion,
  reextractAll,
} from './expectations.ts';
import { cliFor, copyFrozen, edit, frozen, ids, oldVersions } from './frozen-store.ts';

describe('a folder store written by 0.1.0', () => {
  it('works before and after re-extraction, keeps its objects and repeats its OCR once', async () => {
    const cli = cliFor(copyFrozen());
    for (const phase of ['before', 'after'] as const) {
      if (phase === 'after') await cli.compared('0.1.0', () => reextractAll(cli, '--apply'));
      // This server has other options than any record, so it must replace none.
      const site = await openSite({ redis: null, store: cli.store });
      try {
        await expectReadCommands(cli, phase);
        await expectOtherCommands(cli);
        if (phase === 'before') expect((await cli.run('doctor')).stdout).toMatch(/good +store/);
        await expectCursor(cli, phase);
        await expectReadRoutes(site, phase);
      } finally {
        await site.close();
      }
    }
    expect(hashesBelow(cli.store)).toMatchObject(hashesBelow(frozen, (file) => file !== 'catalogue.sqlite'));
    const cached = (store: string) =>
      Object.keys(hashesBelow(path.join(store, 'ocr'), (file) => !file.includes('readings')));
    const { ocrVersion } = describeBuild(stageLabels, defaultConfiguration);
    // The other document with OCR has a text layer, which is read now that OCR is not forced.
    const repeated = [path.join(ids.scan, `${ocrVersion}-eng`, '1.json.gz')];
    expect(cached(cli.store).sort()).toEqual([...cached(frozen), ...repeated].sort());
    expect(fs.readdirSync(path.join(cli.store, 'format'))).toEqual(['10.json']);
  });

  it('detects edited records, old and new, and following the advice repairs them', async () => {
    const { store, json, exiting, run } = cliFor(copyFrozen());
    const unverified = [keys.record(ids.forced, oldVersions.force), keys.record(ids.late, oldVersions.auto)];
    for (const version of [oldVersions.auto, newVersion]) {
      const key = keys.record(ids.scan, version);
      edit(store, key, (record) => record.replace('bench', 'fence'));
      expect(await exiting(10, 'verify')).toMatchObject({
        faults: [{ key, advice: expect.stringMatching(/verify --repair.{1,40}retry/) }],
        unverified,
      });
      if (version === newVersion) {
        expect(await run('show', ids.scan)).toMatchObject({ code: 10, stderr: expect.stringContaining('checksum') });
        expect(await json('query', 'SELECT code FROM failures')).toContainEqual({ code: 'store_corrupt' });
      }
      await exiting(10, 'verify', '--repair');
      await exiting(2, 'retry');
    }
    expect(await json('verify')).toMatchObject({ faults: [] });
    expect(await json('query', `SELECT name, status FROM documents WHERE id = '${ids.scan}'`)).toEqual([
      { name: 'scan.pdf', status: 'read' },
    ]);
    expect(fs.readdirSync(path.join(store, 'quarantine', 'records', ids.scan))).toHaveLength(2);
  });
});
