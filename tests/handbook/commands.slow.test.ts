// Runs each command of the manual on its example, and compares what it prints with the box below it.
// `npx vitest run tests/handbook/commands --update` writes changed output into the pages. Read its diff.
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { providers } from '#assist/endpoint/providers.ts';
import { end, start, warmEnvironment } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { startScriptedModel } from '../servers/model.ts';
import { runInOwnProcess } from '../warm/own-process.ts';
import { readExample } from './model.ts';
import { manualFolder, pages, readPage } from './pages.ts';

/** A command, the text up to the box with its output, and that output. */
const example = /^(```sh\n(minutebook .+)\n```\n[^`]*```text\n)([\s\S]*?)(?=^```)/gm;

/** The other pages start from the archive that this one leaves. */
const firstPage = 'importing.md';
const folderOf = (page: string) => path.join(scratchFolder(), page);

/** Without what differs from run to run. */
const comparable = (output: string) =>
  output
    .replaceAll(/\b[\d.]+ (?:s|ms)\b/g, 'SECONDS')
    .replaceAll(/[\d-]{10} (?:at )?\d\d:\d\d UTC|"time":\d+/g, 'TIME');

/** As the manual prints it. The manual says once that it leaves out the line about the catalogue. */
const asDocumented = (output: string, cwd: string) =>
  output
    .replaceAll(/^Catalogue .*\n/gm, '')
    .replaceAll(path.join(fs.realpathSync(cwd), 'minutes-store'), '…/minutes-store')
    .replaceAll(fs.realpathSync(folderOf(firstPage)), '…')
    .replaceAll(/(?<=^mb_)\S+|(?<="version":")[^"]+/gm, '…');

/** The scripted model stands in for every provider, and a server takes a free port. */
function argumentsOf(command: string, modelUrl: string) {
  expect([undefined, ...Object.keys(providers)]).toContain(/--provider (\w+)/.exec(command)?.[1]);
  const line = command
    .replace(/--provider \w+/, `--model-url ${modelUrl}`)
    .replace(/^minutebook serve --keys/, 'minutebook serve --port 0 --keys');
  return Array.from(line.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word).slice(1);
}

/** The line with which a server says that it is ready. */
async function served(args: string[], cwd: string) {
  const server = start(args, cwd);
  const ended = end(server);
  let log = '';
  server.stderr.on('data', (piece) => (log += piece));
  await vi.waitUntil(() => log.includes('"serving"') || server.exitCode !== null, { timeout: 300_000 });
  server.kill();
  expect((await ended).code, log).toBe(0);
  return /^.*"serving".*\n/m.exec(log)?.[0] ?? log;
}

/** Standard output and standard error, in the order that a terminal shows. */
async function run(line: string, cwd: string) {
  using model = await startScriptedModel(readExample);
  const [command = '', appendTo] = line.split(' >> ');
  const args = [...argumentsOf(command, model.url), '--jobs', '1'];
  if (command.includes('serve --keys')) return asDocumented(await served(args, cwd), cwd);
  let screen = '';
  const code = await runInOwnProcess(args, cwd, warmEnvironment({ USER: 'anna' }), (stream, bytes) => {
    if (appendTo && stream === 'stdout') fs.appendFileSync(path.join(cwd, appendTo), bytes);
    else screen += bytes;
  });
  expect(code, `${line}\n${screen}`).toBe(0);
  return asDocumented(screen, cwd);
}

/** The page, with the true output wherever that differs from the documented one. */
async function withTrueOutput(page: string) {
  const outputs: string[] = [];
  for (const [, , command = '', documented = ''] of readPage(page).matchAll(example)) {
    const output = await run(command, folderOf(page));
    outputs.push(comparable(output) === comparable(documented) ? documented : output);
  }
  expect(outputs, 'every command has its output').toHaveLength(readPage(page).split('```sh').length - 1);
  return readPage(page).replaceAll(example, (_, head) => head + outputs.shift());
}

let imported: string;
beforeAll(async () => {
  for (const name of ['delivery', 'book', 'finding-aid.csv'])
    fs.cpSync(path.join(manualFolder, 'example', name), path.join(folderOf(firstPage), name), { recursive: true });
  imported = await withTrueOutput(firstPage);
});

it.each(pages.filter((page) => readPage(page).includes('```sh')))('%s shows what its commands print', async (page) => {
  if (page !== firstPage) fs.cpSync(folderOf(firstPage), folderOf(page), { recursive: true });
  const actual = page === firstPage ? imported : await withTrueOutput(page);
  await expect(actual).toMatchFileSnapshot(path.join(manualFolder, page));
});
