// Compiles kernels.as to WebAssembly. The build replaces this module with its value, and a run from source uses a cache.
import { execFileSync } from 'node:child_process';
import { hash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import packageFile from '../../../../package.json' with { type: 'json' };

const source = fs.readFileSync(path.join(import.meta.dirname, 'kernels.as'), 'utf8');
const options = ['-O3', '--enable', 'simd', '--runtime', 'stub', '--noAssert'];
const key = hash('sha256', JSON.stringify([source, options, packageFile.devDependencies.assemblyscript]));
const cacheFile = path.join(packageRoot, '.cache', 'kernels', `${key.slice(0, 16)}.wasm`);

/** In another process, because the compiler changes global objects. It reads only files that end in `.ts`. */
function compile(): Buffer {
  const compiler = createRequire(import.meta.url).resolve('assemblyscript/bin/asc.js');
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-kernels-'));
  fs.writeFileSync(path.join(folder.path, 'kernels.ts'), source);
  const args = [compiler, 'kernels.ts', '--outFile', 'kernels.wasm', ...options];
  execFileSync(process.execPath, args, { cwd: folder.path, stdio: 'pipe' });
  return fs.readFileSync(path.join(folder.path, 'kernels.wasm'));
}

function cached(code: Buffer): Buffer {
  const temporary = `${cacheFile}.${randomUUID()}`;
  try {
    fs.mkdirSync(path.dirname(cacheFile), { recursive: true });
    fs.writeFileSync(temporary, code);
    fs.renameSync(temporary, cacheFile);
  } catch {
    // A read-only checkout works without the cache.
  }
  return code;
}

const code = fs.existsSync(cacheFile) ? fs.readFileSync(cacheFile) : cached(compile());

export const kernelsInBase64: string = code.toString('base64');
