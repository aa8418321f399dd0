// npm's `prepare` script: builds the package. Plain JavaScript, because it may start on any Node.js, with no dependencies.
//
// To install from a git URL, npm clones the repository, runs `npm install` in the clone, runs this script and packs the
// result. In a global install the inner command inherits --global: it installs no dependencies, and replaces the target
// folder with a link to the temporary clone. Both are repaired here. `bundleDependencies` in package.json makes npm
// unpack this package before its dependencies, so that nothing is written to the target in the meantime.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { oldNodeAdvice } from '../bin/node-version.mjs';

if (oldNodeAdvice) {
  console.error(oldNodeAdvice);
  process.exit(1);
}

const root = fs.realpathSync('.');

function npm(command) {
  const outerSettings = /^npm_config_(global|location|prefix|allow_scripts|dry_run)$/i;
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !outerSettings.test(name)));
  // Standard output belongs to the caller: `npm pack` prints the name of the tarball there.
  const { status } = spawnSync(`npm ${command}`, { shell: true, env, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

function restoreGlobalFolder() {
  const prefix = process.env.npm_config_global_prefix;
  // A link to any other folder is the user's own `npm link`.
  if (prefix === undefined || !path.basename(root).startsWith('git-clone')) return;
  const target = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'minutebook');
  if (!fs.existsSync(target) || fs.realpathSync(target) !== root) return;
  fs.unlinkSync(target);
  fs.mkdirSync(target);
}

// The variable is set during the inner install. npm runs this script again afterwards, so one build is enough.
if (process.env._PACOTE_NO_PREPARE_ === undefined || process.env.npm_config_local_prefix !== root) {
  restoreGlobalFolder();
  if (!fs.existsSync('node_modules/esbuild'))
    npm('ci --include=dev --include=optional --ignore-scripts --no-audit --no-fund');
  npm('run --silent build -- --if-changed');
}
