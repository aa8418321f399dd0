// The library's compiled host process, with shared workers.
import path from 'node:path';
import { packageRoot } from '../../../pipeline/config/installation.ts';
import './preload.ts';

await import(path.join(packageRoot, 'dist', 'library-host.js'));
