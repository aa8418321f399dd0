// Makes the OCR processes that this process starts replay Tesseract, if MINUTEBOOK_TEST_OCR names a folder of recordings.
import childProcess, { type SpawnOptions } from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';

const ocrProgram = path.join(packageRoot, 'dist', 'ocr.js');
const replay = import.meta.resolve('./programs/replay-tesseract.ts');

const { spawn } = childProcess;
Object.assign(childProcess, {
  spawn(file: string, args: string[], options: SpawnOptions) {
    const { MINUTEBOOK_TEST_OCR: folder } = process.env;
    if (!folder || !Array.isArray(args) || args.at(-1) !== ocrProgram) return spawn(file, args, options);
    const flags = [`--allow-fs-write=${path.join(folder, '*')}`, `--import=${replay}`];
    const env = { ...options.env, MINUTEBOOK_TEST_OCR: folder };
    return spawn(file, args.toSpliced(-1, 0, ...flags), { ...options, env });
  },
});
syncBuiltinESMExports();
