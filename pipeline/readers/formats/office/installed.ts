// Finds the installed LibreOffice on Linux, macOS and Windows.
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';

interface Machine {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
}

/** Where its program `soffice` may be, in the order of preference. */
export function libreOfficePlaces({ platform, env }: Machine): string[] {
  if (env.MINUTEBOOK_LIBREOFFICE) return env.MINUTEBOOK_LIBREOFFICE === 'none' ? [] : [env.MINUTEBOOK_LIBREOFFICE];
  const { join, delimiter, isAbsolute } = platform === 'win32' ? path.win32 : path.posix;
  // A relative folder could lie within the delivery that is being imported.
  const folders = (env.PATH ?? '').split(delimiter).filter(isAbsolute);
  if (platform === 'win32') {
    const roots = [env.ProgramW6432, env.ProgramFiles, env['ProgramFiles(x86)']].flatMap((root) => root ?? []);
    const installed = roots.map((root) => join(root, 'LibreOffice', 'program'));
    return [...installed, ...folders].map((folder) => join(folder, 'soffice.exe'));
  }
  const onPath = folders.flatMap((folder) => [join(folder, 'soffice'), join(folder, 'libreoffice')]);
  if (platform !== 'darwin') return [...onPath, ...inOptFolder()];
  const applications = ['/Applications', join(env.HOME ?? os.homedir(), 'Applications')];
  return [...applications.map((folder) => join(folder, 'LibreOffice.app/Contents/MacOS/soffice')), ...onPath];
}

/** The packages from libreoffice.org install into a folder such as /opt/libreoffice25.2. The newest comes first. */
function inOptFolder(): string[] {
  try {
    return readdirSync('/opt')
      .filter((name) => name.startsWith('libreoffice'))
      .sort((one, other) => other.localeCompare(one, 'en', { numeric: true }))
      .map((name) => `/opt/${name}/program/soffice`);
  } catch {
    return [];
  }
}

/** The program to start. That is `soffice.bin` if it exists, because limits on a launcher would not bind its child. */
export function findLibreOffice(): string | null {
  const launcher = libreOfficePlaces(process).find((place) => existsSync(place) && statSync(place).isFile());
  if (launcher === undefined) return null;
  const program = path.join(path.dirname(realpathSync(launcher)), 'soffice.bin');
  return existsSync(program) ? program : path.resolve(launcher);
}

const installCommands: Partial<Record<NodeJS.Platform, string>> = {
  linux: 'apt install libreoffice-writer',
  darwin: 'brew install --cask libreoffice',
  win32: 'winget install TheDocumentFoundation.LibreOffice',
};

export function installAdvice(): string {
  const named = process.env.MINUTEBOOK_LIBREOFFICE;
  if (named) return `MINUTEBOOK_LIBREOFFICE is "${named}". Unset it, or set it to the path of the program soffice.`;
  const command = installCommands[process.platform];
  return `Install it from https://www.libreoffice.org${command ? ` or with \`${command}\`` : ''}.`;
}

/** The file can be imported once LibreOffice is installed. */
export class NeedsLibreOffice extends MinutebookError {
  constructor() {
    const advice = `${installAdvice()} You can also save the file as DOCX.`;
    super('not_pdf', `The file needs LibreOffice, which was not found. ${advice}`, {
      advice: 'Then import the file again.',
      reason: 'libreoffice',
    });
  }
}
