import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { end, makePdf, program, starter } from '#tests/apps/command.ts';

const { boundedByKernel } = await describeSandbox();

it.runIf(boundedByKernel)('reads a file on an account whose hard limits are below those of the sandbox', async () => {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-limits-'));
  const lines = ['Little Marsh Parish Council', 'Minutes of the meeting held on 4 March 2031'];
  fs.writeFileSync(path.join(folder.path, 'marsh.pdf'), await makePdf([{ lines }]));
  const limited = starter('prlimit', '--cpu=300', `--data=${6 * 2 ** 30}`, process.execPath, program);
  const { code, stdout, stderr } = await end(
    limited(['extract', 'marsh.pdf', '--limit', 'memoryBytes=8GiB'], folder.path),
  );
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).meeting.date).toBe('2031-03-04');
});
