// Finds the files that labels name by the start of their SHA-256.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** All files below the folders. */
export function filesByChecksum(folders: readonly string[]): Map<string, string> {
  const files = folders
    .flatMap((folder) => fs.readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((file) => file.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name));
  return new Map(files.map((file) => [hash('sha256', fs.readFileSync(file)).slice(0, 12), file]));
}
