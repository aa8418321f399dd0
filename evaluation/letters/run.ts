// `npm run letters`: rebuilds the letter models that detect bad text layers.
import fs from 'node:fs/promises';
import { letterTables } from './tables.ts';

for await (const { file, text } of letterTables()) await fs.writeFile(file, text);
