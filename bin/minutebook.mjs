#!/usr/bin/env node
// Starts the compiled CLI. In a checkout, `npm ci` or `npm run build` compiles it.
import { existsSync } from 'node:fs';

if (existsSync(new URL('../dist/launch.js', import.meta.url))) await import('../dist/launch.js');
else {
  process.stderr.write('minutebook has not been built. Run `npm run build` in its folder.\n');
  process.exitCode = 1;
}
