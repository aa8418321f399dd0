// Handles the paths that a user names, in the same way on Linux, macOS and Windows.
import fs from 'node:fs';
import path from 'node:path';
import { MinutebookError } from './errors.ts';

/** Creates a folder and its parents. Windows refuses `mkdir` for the root of a drive, even though it exists. */
export function ensureFolder(folder: string): void {
  if (fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return;
  const { root } = path.parse(path.resolve(folder));
  if (!fs.existsSync(root))
    throw new MinutebookError('store_unavailable', `The drive ${root} does not exist.`, {
      advice: 'Connect the drive, or choose another folder.',
    });
  fs.mkdirSync(folder, { recursive: true });
}

/** Resolves links and, where the file system ignores it, letter case. The end of the path need not exist. */
export function realPath(file: string): string {
  const absolute = path.resolve(file);
  const parent = path.dirname(absolute);
  if (!fs.existsSync(absolute))
    return parent === absolute ? absolute : path.join(realPath(parent), path.basename(absolute));
  try {
    return fs.realpathSync.native(absolute);
  } catch {
    // Windows cannot resolve paths on some RAM disks and virtual drives.
    return fs.realpathSync(absolute);
  }
}

/** Also true for the folder itself. */
export function isInside(file: string, folder: string): boolean {
  const relative = path.relative(realPath(folder), realPath(file));
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
}

const systemFolder =
  /^(?:\$recycle\.bin|recycler|system volume information|[#@]recycle|#snapshot|@recently-snapshot|@eadir|__macosx)$/i;

/** Dot files, recycle bins, snapshots, thumbnail folders, and the resource forks that macOS adds to ZIP files. */
export function isHidden(name: string): boolean {
  return name.startsWith('.') || systemFolder.test(name);
}

/** What Explorer and Finder leave in a folder that they have shown. */
export function isSystemFile(name: string): boolean {
  return /^(?:(?:eh)?thumbs\.db|desktop\.ini|\.ds_store|icon\r)$/i.test(name);
}

/** What a sync program leaves in the place of a file that it keeps only online. */
export function isPlaceholder(name: string): boolean {
  return /\.(?:icloud|nextcloud|owncloud|cloud|rsls)$/.test(name);
}

/** Replaces what Windows does not allow in the name of a file or folder. */
export function windowsName(name: string): string {
  return name
    .replaceAll(/[<>:"|?*\\\p{Cc}]/gu, '_')
    .replace(/[. ]$/, '_')
    .replace(/^(con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³])(?= {0,255}(?:\.|$))/i, '$1_');
}

export const isWebAddress = (text: string): boolean => /^https?:\/\//i.test(text);

/** Of any kind, also with one slash too few. A single letter is a drive of Windows. */
export const isAddress = (text: string): boolean => /^[a-z][a-z0-9+.-]{1,15}:[\\/]/i.test(text);
