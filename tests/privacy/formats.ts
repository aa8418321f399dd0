// Reads each public format of `export`, from a folder and as a server's download.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { unzipSync } from 'fflate';
import { expect } from 'vitest';
import type { BuildList } from '#apps/server/publishing/build-routes.ts';
import { allFormats } from '#exports/formats.ts';
import { ask } from '../exports/dataset/reader.ts';
import type { Outlets } from './outlets.ts';
import type { WayOut } from './ways-out.ts';
import { pdfTextBelow, textBelow } from './written-files.ts';

const formats = allFormats.filter(({ refuses }) => !refuses?.public).map(({ name }) => name);

/** They have the decisions, but not the other text of an item. */
const partialFormats = ['oparl'];

function unzip(bytes: Uint8Array, folder: string): void {
  fs.rmSync(folder, { recursive: true, force: true });
  for (const [name, content] of Object.entries(unzipSync(bytes))) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), content);
  }
}

/** Also what is compressed: Parquet, a workbook and PDFs. */
async function contentsOf(folder: string): Promise<string> {
  const tables = fs.globSync('**/*.parquet', { cwd: folder }).map((name) => `SELECT to_json(t) FROM '${name}' t`);
  const rows = tables.length > 0 ? await ask(folder, tables.join(' UNION ALL ')) : [];
  const sheets = fs
    .globSync(path.join(folder, '*.xlsx'))
    .flatMap((file) => Object.values(unzipSync(fs.readFileSync(file))).map((bytes) => Buffer.from(bytes).toString()));
  return [textBelow(folder), pdfTextBelow(folder), ...rows, ...sheets].join();
}

/** The documents that an output's own files say it has, and those that they say it lacks. `skipped` counts those whose pages could not be drawn. */
function documentsIn(folder: string): number {
  const read = (name: string) => JSON.parse(fs.readFileSync(path.join(folder, name), 'utf8'));
  const {
    counts,
    documents,
    missing,
    skipped = 0,
  } = fs.existsSync(path.join(folder, 'export.json')) ? read('export.json') : read('datapackage.json').minutebook;
  return missing.reduce(
    (sum: number, each: { documents: number }) => sum + each.documents,
    (counts?.documents ?? documents) + skipped,
  );
}

/** Each format without options, and the downloads of all in turn. `stored` counts the store's documents. */
export function everyFormat(stored: () => number): WayOut[] {
  const checked = (folder: string): Promise<string> => {
    expect.soft(documentsIn(folder), `shown and absent documents in ${path.basename(folder)}`).toBe(stored());
    return contentsOf(folder);
  };
  let [turn, built] = [0, ''];
  async function download({ bytes, folder }: Outlets, format: string): Promise<string> {
    const [zip, out] = [await bytes('review', `builds/${built}/download`), path.join(folder, `download of ${format}`)];
    unzip(zip, out);
    return format === 'xlsx' ? contentsOf(out) : checked(out);
  }
  return [
    ...formats.map(
      (to): WayOut => ({
        name: `export to ${to}`,
        files: [],
        ...(partialFormats.includes(to) && { isPartial: true }),
        async ask({ library, folder }) {
          await library.export(path.join(folder, `export to ${to}`), { to, remember: false });
          return checked(path.join(folder, `export to ${to}`));
        },
      }),
    ),
    {
      name: 'download of the server',
      files: [],
      // It has cleared documents only.
      isPartial: true,
      async ask(outlets) {
        const { bytes, http, folder } = outlets;
        const earlier = path.join(folder, 'earlier download');
        // The server may refuse the build of the step before.
        const old = built && (await bytes('review', `builds/${built}/download`).catch(() => ''));
        if (typeof old !== 'string') unzip(old, earlier);
        const format = formats[turn++ % formats.length] ?? '';
        built = JSON.parse(await http('review', 'builds', { kind: 'export', format })).id;
        const state = async () =>
          (JSON.parse(await http('review', 'builds')) as BuildList).builds.find(({ id }) => id === built)?.state;
        while ((await state()) === 'running') await setTimeout(50);
        const fresh = await download(outlets, format).catch((error: Error) => `Refused: ${error.message}`);
        return [old && (await contentsOf(earlier)), fresh].join();
      },
    },
  ];
}
