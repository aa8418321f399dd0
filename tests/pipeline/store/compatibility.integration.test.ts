// Stores of older and newer schemas and formats, read-only stores, and file systems without hard links.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { buildProgram } from '#apps/cli/program.ts';
import { newKey } from '#apps/server/access-keys.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { end, hashesBelow, program, start, starter } from '#tests/apps/command.ts';
import { openSite } from '#tests/apps/server/site.ts';
import { freePort } from '#tests/servers/program.ts';
import { startRedis } from '#tests/servers/redis.ts';
import {
  expectCursor,
  expectOtherCommands,
  expectReadCommands,
  expectReadRoutes,
  reextractAll,
} from '#tests/upgrade/expectations.ts';
import {
  cliFor,
  copyFrozen,
  edit,
  frozen,
  ids,
  newFolder,
  oldVersions,
  pdfOf,
  savedCursor,
} from '#tests/upgrade/frozen-store.ts';

const preloading = (module: string) => ({ NODE_OPTIONS: `--import=${import.meta.resolve(module)}` });

function accessKey() {
  const { key, line } = newKey(['read'], 'a test');
  const file = path.join(newFolder(), 'keys');
  fs.writeFileSync(file, `${line}\n`);
  return { file, headers: { authorization: `Bearer ${key}` } };
}

describe('a store of an older schema', () => {
  it('works with the commands and routes once its migrations are registered', async () => {
    const store = copyFrozen();
    for (const key of Object.keys(hashesBelow(store, (file) => /^(records|failures)/.test(file))))
      edit(store, key, (json) =>
        json.replace('"1.0.0"', '"0.8.0"').replace('\n  "items"', '\n  "points"').replace('"attempts"', '"tries"'),
      );
    expect((await cliFor(store).run('show', ids.scan)).code).toBe(10);
    // The commands run in this process, and so know its migrations.
    const cli = cliFor(store);
    await import('./programs/old-schema.ts');
    await expectCursor(cli, 'before');
    const site = await openSite({ redis: null, store });
    await expectReadRoutes(site, 'before').finally(site.close);
    // The frozen journal has the hashes of the unedited records, which verify would report.
    for (const name of ['changes', 'catalogue.sqlite']) fs.rmSync(path.join(store, name), { recursive: true });
    await expectReadCommands(cli, 'before');
    await expectOtherCommands(cli);
    expect(await cli.json('show', path.join(store, keys.record(ids.scan, oldVersions.auto)))).toHaveProperty('items');
    // The sources, so that the preloaded module shares its imports with the workers.
    const fromSource = starter(process.execPath, path.join(packageRoot, 'apps', 'cli', 'main.ts'));
    const { NODE_COMPILE_CACHE = '' } = process.env;
    await reextractAll(
      cliFor(store, { ...preloading('./programs/old-schema.ts'), NODE_COMPILE_CACHE }, fromSource),
      '--apply',
    );
    await expectReadCommands(cli, 'after');
  });
});

describe('data from a newer release', () => {
  const refused = { code: 10, stderr: expect.stringMatching(/upgrade_required.{1,80}Upgrade minutebook/) };

  it('asks for an upgrade when a record has a newer schema, and does not quarantine it', async () => {
    const { store, run } = cliFor(copyFrozen());
    const key = keys.record(ids.late, oldVersions.auto);
    edit(store, key, (json) => json.replace('"1.0.0"', '"99.0.0"'));
    for (const args of [
      ['show', ids.late],
      ['show', path.join(store, key)],
      ['changes'],
      ['stats'],
      ['verify', '--repair'],
    ])
      expect(await run(...args), args[0]).toMatchObject(refused);
    expect(fs.existsSync(path.join(store, key))).toBe(true);
  });

  it('is refused, unchanged, by every command when the store has a newer format', async () => {
    const redis = await startRedis();
    onTestFinished(redis.kill);
    const { store, run } = cliFor(copyFrozen(), redis.environment);
    fs.mkdirSync(path.join(store, 'format'));
    fs.writeFileSync(path.join(store, 'format', '99.json'), '{"format":99}\n');
    const before = hashesBelow(store);
    const required: Record<string, string[]> = {
      import: [pdfOf(ids.late)],
      metadata: ['--path-pattern', '{body}/*'],
      enqueue: [pdfOf(ids.late)],
      assist: ['--model', 'any', '--dry-run'],
      show: [ids.late],
      remove: [ids.late],
      search: ['bench'],
      compare: ['bench'],
      ask: ['Who?', '--model', 'any'],
      similar: [ids.late],
      query: ['SELECT 1'],
      case: ['1'],
      person: ['A'],
      profiles: ['list'],
      corrections: ['list'],
      masks: ['list'],
      push: ['--to', 'opensearch', '--url', `http://127.0.0.1:${await freePort()}`],
      export: ['--to', 'csv', '--all', '--out', path.join(newFolder(), 'export')],
      publish: ['--out', path.join(newFolder(), 'site')],
      serve: ['--keys', accessKey().file, '--port', String(await freePort())],
    };
    const commands = (await buildProgram()).commands.filter(({ options }) =>
      options.some(({ long }) => long === '--store'),
    );
    expect(commands.length).toBeGreaterThan(15);
    for (const name of [...commands.map((command) => command.name()), 'bodies', 'people']) {
      const ended = await run(name, ...(required[name] ?? []));
      if (name === 'doctor') expect(ended.stdout).toContain('format 99');
      else expect(ended, name).toMatchObject(refused);
    }
    expect(hashesBelow(store)).toEqual(before);
  });
});

describe('a read-only store written by 0.1.0', () => {
  it('can be read, searched, exported, previewed and served', async () => {
    const store = copyFrozen();
    const chmod = (mode: number) => {
      for (const name of ['.', ...fs.readdirSync(store, { recursive: true, encoding: 'utf8' })])
        fs.chmodSync(path.join(store, name), mode);
    };
    chmod(0o555);
    onTestFinished(() => chmod(0o755));
    // Root ignores file modes until it gives up this capability.
    const restricted =
      process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override', '--inh-caps=-dac_override'] : [];
    const cli = cliFor(store, { XDG_CACHE_HOME: newFolder() }, starter(...restricted, process.execPath, program));
    expect(await cli.run('import', pdfOf(ids.late))).toMatchObject({
      code: 10,
      stderr: expect.stringContaining('EACCES'),
    });
    expect(await cli.json('query', 'SELECT count(*) AS n FROM documents', '--no-update')).toEqual([{ n: 4 }]);
    await expectReadCommands(cli, 'before');
    await reextractAll(cli);
    expect(await cli.run('changes', '--since', savedCursor)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('read-only'),
    });
    const [{ file, headers }, port] = [accessKey(), await freePort()];
    const server = cli.begin('serve', '--keys', file, '--port', String(port));
    onTestFinished(() => void server.kill('SIGKILL'));
    const ended = end(server);
    const url = `http://127.0.0.1:${port}/v1/documents/${ids.scan}/record`;
    await expect.poll(async () => (await fetch(url, { headers })).status, { timeout: 60_000, interval: 250 }).toBe(200);
    server.kill('SIGTERM');
    expect(await ended).toMatchObject({ code: 0 });
    expect(hashesBelow(store)).toEqual(hashesBelow(frozen));
  });
});

describe('a file system without hard links', () => {
  it('gives concurrent commands one journal and one whole catalogue', async () => {
    const cli = cliFor(copyFrozen(), preloading('./programs/no-hard-links.ts'), start);
    for (const name of ['changes', 'catalogue.sqlite']) fs.rmSync(path.join(cli.store, name), { recursive: true });
    const [first, ...others] = await Promise.all([1, 2, 3].map(() => cli.json('changes')));
    expect(first.changes).toHaveLength(4);
    expect(others).toEqual([first, first]);
    await Promise.all([1, 2, 3].map(() => cli.json('catalogue')));
    expect(fs.readdirSync(cli.store).filter((name) => name.startsWith('catalogue'))).toEqual(['catalogue.sqlite']);
    await reextractAll(cli, '--apply');
    await expectReadCommands(cli, 'after');
  });
});
