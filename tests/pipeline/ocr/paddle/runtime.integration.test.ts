// The native ONNX Runtime: its telemetry, and the fallback to WebAssembly.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { noTelemetry } from '#pipeline/readers/ocr/engine/paddle/runtime.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { testModels } from './test-models.ts';

/** Without a network, so that the run with telemetry sends nothing either. */
function run(nodeOptions: string[], ...args: string[]) {
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', testModels());
  onTestFinished(() => void vi.unstubAllEnvs());
  const home = fs.mkdtempSync(path.join(scratchFolder(), 'home-'));
  const program = path.join(import.meta.dirname, '../programs/onnx-session.ts');
  const env = { PATH: process.env.PATH, HOME: home, TMPDIR: home, ORT_DISABLE_TELEMETRY: '0' };
  const command = ['-rn', process.execPath, ...nodeOptions, program, requirePaddleModels().detection, ...args];
  const output = execFileSync('unshare', command, { env, cwd: home, encoding: 'utf8' }).trim();
  return { output, files: fs.readdirSync(home, { recursive: true }) };
}

it('does not start the telemetry, which would store a device id and a queue of events', () => {
  expect(run([], 'bare').files.join()).toMatch(/deviceid/i);
  expect(run([])).toEqual({ output: 'native 1024', files: [] });
});

it('falls back to WebAssembly where the library does not load', () => {
  expect(run(['--no-addons']).output).toBe('WebAssembly 1024');
});

it('has the same switch on every platform, and sends no Windows events to Microsoft', () => {
  const libraries = fs.globSync(path.join(packageRoot, 'node_modules/onnxruntime-node/bin/*/*/*/{lib,}onnxruntime.*'));
  // The id of the ETW provider group whose events Windows uploads.
  const telemetryGroup = Buffer.from('1a73504fcf898247b3e0dce8c90476ba', 'hex');
  expect(libraries.filter((file) => file.endsWith('.dll'))).toHaveLength(2);
  for (const file of libraries) {
    const bytes = fs.readFileSync(file);
    expect([bytes.includes(Object.keys(noTelemetry).join()), bytes.includes(telemetryGroup)], file).toEqual([
      true,
      false,
    ]);
  }
});

it('was installed without CUDA', () => {
  expect(fs.globSync(path.join(packageRoot, 'node_modules/onnxruntime-node/bin/**/*cuda*'))).toEqual([]);
});
