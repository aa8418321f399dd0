// LibreOffice loads nothing that a document links to, and is stopped at its limits.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { convertToDocx } from '#pipeline/readers/formats/office/libreoffice.ts';
import { preparedRtf } from '#pipeline/readers/formats/sandboxed/office/rich-text.ts';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { isRunning } from '#pipeline/system/temporary-folders.ts';
import { folderWith, image } from '../folder.ts';
import { odt } from './samples.ts';

const picture = image('exif-rotated.jpg');

async function linkedDocuments() {
  const requests: string[] = [];
  const listener = http.createServer((request, response) => {
    requests.push(request.url ?? '');
    response.end(picture);
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void listener.close());
  const places = [
    `http://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    pathToFileURL(folderWith({ 'private.txt': 'Secretfile', 'private.jpg': picture })).href,
  ];
  const inOdt = places.map(
    (place, index) =>
      `<text:section text:name="s${index}"><text:section-source xlink:href="${place}/private.txt" text:filter-name="Text"/><text:p>Minutes</text:p></text:section>` +
      `<text:p><draw:frame text:anchor-type="as-char" svg:width="2cm" svg:height="2cm"><draw:image xlink:href="${place}/private.jpg" xlink:type="simple" xlink:show="embed" xlink:actuate="onLoad"/></draw:frame></text:p>`,
  );
  const inRtf = places.flatMap((place) =>
    [`INCLUDETEXT "${place}/private.txt"`, `INCLUDEPICTURE "${place}/private.jpg" \\\\d`].map(
      (code) => `{\\field{\\*\\fldinst ${code}}{\\fldrslt Minutes}}\\par`,
    ),
  );
  // The ODT file keeps the links that an import would take out first, so that the profile alone must block them.
  return {
    requests,
    folder: folderWith({
      'a.odt': odt(inOdt.join('')),
      'a.rtf': preparedRtf(Buffer.from(`{\\rtf1 Minutes ${inRtf.join('')}}`)),
    }),
  };
}

it('loads neither a linked file nor a linked address, even where the network is not blocked', async () => {
  const { requests, folder } = await linkedDocuments();
  // With its usual settings, LibreOffice does load them. This also makes the .doc file.
  const profile = `-env:UserInstallation=${pathToFileURL(path.join(folder, 'profile'))}`;
  await promisify(execFile)('soffice', [profile, '--headless', '--convert-to', 'doc', 'a.odt'], { cwd: folder });
  expect(requests.splice(0)).toContain('/private.jpg');

  const sandbox = { ...(await describeSandbox()), withoutNetwork: false };
  for (const filter of ['odt', 'rtf', 'doc'] as const) {
    const output = path.join(folder, `${filter}.docx`);
    await convertToDocx({ input: path.join(folder, `a.${filter}`), filter, output, sandbox });
    const content = Buffer.concat(Object.values(unzipSync(fs.readFileSync(output))));
    expect(content.includes('Minutes'), filter).toBe(true);
    expect(content.includes('Secretfile'), filter).toBe(false);
    expect(content.includes(picture.subarray(-100)), filter).toBe(false);
    expect(requests, filter).toEqual([]);
  }
});

/** Runs a shell script in place of LibreOffice. It may write to the file `$notes`. */
function convertWith(script: string, limits = { totalSeconds: 20, memoryBytes: 2 ** 27 }) {
  const folder = folderWith({ 'a.rtf': '' });
  const [program, notes] = [path.join(folder, 'soffice'), path.join(folder, 'notes')];
  fs.writeFileSync(program, `#!/bin/sh\nnotes='${notes}'\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('MINUTEBOOK_LIBREOFFICE', program);
  const job = {
    input: path.join(folder, 'a.rtf'),
    filter: 'rtf',
    output: path.join(folder, 'a.docx'),
    limits,
  } as const;
  return { converted: convertToDocx(job), notes: () => fs.readFileSync(notes, 'utf8') };
}

it('stops LibreOffice and its children when the time is up', async () => {
  const { converted, notes } = convertWith('sleep 60 & echo $! >"$notes"; wait', {
    totalSeconds: 1,
    memoryBytes: 2 ** 27,
  });
  await expect(converted).rejects.toMatchObject({ code: 'limit', message: expect.stringContaining('1 seconds') });
  const pid = Number(notes());
  // Without an init process, a killed orphan stays listed as a zombie.
  const isAlive = () => isRunning(pid) && !fs.readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z');
  await expect.poll(isAlive).toBe(false);
});

it('stops it when it takes too much memory', async () => {
  const { converted } = convertWith(`'${process.execPath}' -e 'b = Buffer.alloc(2e8, 1); setTimeout(() => b, 6e4)'`);
  await expect(converted).rejects.toMatchObject({ code: 'limit', message: expect.stringContaining('128 MiB') });
});

it('gives it no secrets, and removes its folder after a crash', async () => {
  vi.stubEnv('MINUTEBOOK_API_KEY', 'Secretkey');
  const { converted, notes } = convertWith('env >"$notes"; exit 1');
  await expect(converted).rejects.toMatchObject({ code: 'not_pdf', message: expect.stringContaining('doctor') });
  expect(notes()).not.toContain('Secretkey');
  const home = /^HOME=(.*)$/m.exec(notes())?.[1] ?? '';
  expect(home).toContain('minutebook-office-');
  expect(fs.existsSync(home)).toBe(false);
});
