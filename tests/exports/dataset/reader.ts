// Reads a dataset as another program would: with an S3 client, Ajv and DuckDB, and no code of minutebook.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { DuckDBInstance } from '@duckdb/node-api';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { Client } from 'minio';
import { expect } from 'vitest';

/** Null if there is no such file. */
export type Fetch = (name: string) => Promise<Buffer | null>;

export const inFolder =
  (folder: string): Fetch =>
  (name) =>
    fs.promises.readFile(path.join(folder, name)).catch(() => null);

export const inBucket =
  (client: Client, bucket: string, prefix = ''): Fetch =>
  (name) =>
    client.getObject(bucket, prefix + name).then(buffer, () => null);

/** DuckDB's own S3 client is an extension that it would have to download. */
export async function mirror(client: Client, bucket: string, folder: string): Promise<void> {
  fs.rmSync(folder, { recursive: true, force: true });
  for await (const { name } of client.listObjectsV2(bucket, '', true)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), await buffer(await client.getObject(bucket, name)));
  }
}

/** Paths in the query are below the folder. */
export async function ask(folder: string, sql: string): Promise<unknown[][]> {
  const instance = await DuckDBInstance.create(':memory:', { autoinstall_known_extensions: 'false' });
  const connection = await instance.connect();
  try {
    await connection.run(`SET file_search_path = '${folder}'`);
    return (await connection.runAndReadAll(sql)).getRowsJson();
  } finally {
    connection.closeSync();
    instance.closeSync();
  }
}

export const jsonIn = (folder: string, name: string) => JSON.parse(fs.readFileSync(path.join(folder, name), 'utf8'));

const namesIn = (folder: string, pattern: string) =>
  fs.globSync(pattern, { cwd: folder }).map((name) => name.replaceAll(path.sep, '/'));

/** By name, the digest of each meeting and paper. */
export const entriesIn = (folder: string) =>
  new Map(
    namesIn(folder, '{meetings,papers}/*').map((name) => [
      name,
      hash('sha256', fs.readFileSync(path.join(folder, name))),
    ]),
  );

export const meetingsIn = (folder: string) => namesIn(folder, 'meetings/*').map((name) => jsonIn(folder, name));

/** Checks each file against its schema and the package, and that the JSON, the tables and the package count alike. */
export async function countsIn(folder: string): Promise<{ meetings: number; decisions: number }> {
  const { minutebook, resources } = jsonIn(folder, 'datapackage.json');
  expect(minutebook.complete).toBe(true);
  const files = namesIn(folder, '{meetings,papers,schemas,tables}/**/*.*').sort();
  expect(resources.map((each: { path: string; hash: string }) => [each.path, each.hash])).toEqual(
    files.map((name) => [name, `sha256:${hash('sha256', fs.readFileSync(path.join(folder, name)))}`]),
  );
  for (const type of ['meeting', 'paper']) {
    const validate = new Ajv2020({ strict: true }).compile(jsonIn(folder, `schemas/${type}.schema.json`));
    for (const name of namesIn(folder, `${type}s/*`))
      expect(validate(jsonIn(folder, name)) || validate.errors).toBe(true);
  }
  const count = async (from: string) => Number((await ask(folder, `SELECT count(*) FROM ${from}`))[0]?.[0]);
  const { meetings, decisions } = minutebook.counts;
  expect(await count("'tables/decisions/*.parquet'")).toBe(decisions);
  expect(await count("'tables/meetings/*.parquet'")).toBe(meetings);
  if (meetings > 0) {
    expect(await count("'meetings/*.json'")).toBe(meetings);
    const inFiles = meetingsIn(folder).flatMap(({ id, items }) =>
      items.flatMap((item: { id: string; decisions: { id: string }[] }) =>
        item.decisions.map((decision) => [id, item.id, decision.id]),
      ),
    );
    expect((await ask(folder, "SELECT meeting, item, id FROM 'tables/decisions/*.parquet'")).sort()).toEqual(
      inFiles.sort(),
    );
    expect(
      await count("(SELECT unnest(item.decisions) FROM (SELECT unnest(items) AS item FROM 'meetings/*.json'))"),
    ).toBe(decisions);
  }
  return { meetings, decisions };
}

/** The tables are compressed, so DuckDB reads them. */
export async function textIn(folder: string): Promise<string> {
  const plain = namesIn(folder, '{,.minutebook/,*/}*json').map((name) =>
    fs.readFileSync(path.join(folder, name), 'utf8'),
  );
  const tables = namesIn(folder, 'tables/**/*.parquet').map((name) => `SELECT to_json(t) FROM '${name}' t`);
  return [...plain, ...(await ask(folder, tables.join(' UNION ALL ')))].join('\n');
}

/** Keeps a copy of the meetings and papers by reading only `changes/`. `catchUp` gives their digests by name. */
export function follower(fetch: Fetch, first = 1) {
  const files = new Map<string, string>();
  let next = first;
  return async function catchUp(): Promise<Map<string, string>> {
    for (let lines = await fetch(`changes/${next}.ndjson`); lines; lines = await fetch(`changes/${++next}.ndjson`))
      for (const line of lines.toString().trim().split('\n')) {
        const { op, type, id } = JSON.parse(line);
        const bytes = op === 'removed' ? null : await fetch(`${type}s/${id}.json`);
        if (bytes) files.set(`${type}s/${id}.json`, hash('sha256', bytes));
        else files.delete(`${type}s/${id}.json`);
      }
    return files;
  };
}
