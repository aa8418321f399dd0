// Writes the frozen store 0.11.0-reread from 0.11.0-worn. It needs a build and the OCR models. See fixtures/stores/README.md.
//
//   npx node tests/upgrade/programs/freeze-reread.ts
import { cpSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { packageRoot } from '../../../pipeline/config/installation.ts';
import { openFreezer } from './freezer.ts';

using freezer = openFreezer();
cpSync(path.join(packageRoot, 'fixtures/stores/0.11.0-worn/store'), freezer.store, { recursive: true });
const [id = ''] = readdirSync(path.join(freezer.store, 'records'));
freezer.minutebook('retry');
freezer.minutebook('reread', id, '--pages', '1,2', '--author', 'test');
freezer.freeze('0.11.0-reread');
