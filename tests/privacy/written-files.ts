// Reads all that an export or a website has written to a folder.

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { textIn } from '../exports/dataset/reader.ts';
import type { Outlets } from './outlets.ts';

function filesBelow(folder: string): string[] {
  const entries = fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  return entries.flatMap((each) => (each.isFile() ? path.join(each.parentPath, each.name) : []));
}

/** With the names of the files, which may be made from those of bodies and people. */
export const textBelow = (folder: string): string =>
  filesBelow(folder)
    .map((file) => `${path.relative(folder, file)}\n${fs.readFileSync(file, 'utf8')}`)
    .join();

export const pdfTextBelow = (folder: string): string =>
  filesBelow(folder)
    .flatMap((file) => (file.endsWith('.pdf') ? execFileSync('pdftotext', [file, '-'], { encoding: 'utf8' }) : []))
    .join();

/** Publishes a website with a followed search. These files have the decisions, but not the other text of an item. */
export async function feedsOfSite({ cli, library, folder }: Outlets): Promise<string> {
  const site = path.join(folder, 'site');
  await cli('follow', 'Letters', 'letter', '--publish');
  await library.publish(site, { unreviewed: true, people: true });
  const files = fs.globSync('{feed.xml,decisions.html,{feeds,decisions,searches}/*}', { cwd: site });
  return files.map((file) => `${file}\n${fs.readFileSync(path.join(site, file), 'utf8')}`).join();
}

/** Updates the dataset of the step before. */
export async function textOfDataset({ cli, folder }: Outlets): Promise<string> {
  await cli('export', '--to', 'json', '--no-remember', '--out', path.join(folder, 'dataset'));
  return textIn(path.join(folder, 'dataset'));
}
