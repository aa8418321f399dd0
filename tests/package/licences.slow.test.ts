import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';

const read = (file: string) => fs.readFileSync(path.join(packageRoot, file), 'utf8');

it.each(['zod/LICENSE', 'assemblyscript/LICENSE', 'assemblyscript/NOTICE'])(
  'the build hands out %s with the code that it compiles in',
  (file) => {
    expect(read('dist/THIRD-PARTY-LICENSES.txt')).toContain(read(`node_modules/${file}`));
  },
);
