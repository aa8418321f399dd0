#!/usr/bin/env node
// Starts the compiled CLI. In a checkout, `npm ci` or `npm run build` compiles it.
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { oldNodeAdvice } from './node-version.mjs';

const cli = new URL('../dist/cli.js', import.meta.url);
const problem =
  oldNodeAdvice ?? (existsSync(cli) ? null : 'minutebook has not been built. Run `npm run build` in its folder.');

if (problem) {
  process.stderr.write(`${problem}\n`);
  process.exitCode = 1;
} else {
  // Workers inherit the cache. Where the folder is read-only, Node runs without it.
  process.env.NODE_COMPILE_CACHE ??= fileURLToPath(new URL('../node_modules/.cache/minutebook', import.meta.url));
  module.enableCompileCache();
  // On Windows, picocolors would also colour redirected output.
  if (process.platform === 'win32' && !(process.stdout.isTTY && process.stderr.isTTY) && !process.env.FORCE_COLOR)
    process.env.NO_COLOR = '1';
  await import(cli.href);
}
