// Has LibreOffice convert a line of RTF, for `minutebook doctor`.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { convertToDocx } from './libreoffice.ts';

/** Gives its name and version. Rejects with a MinutebookError if it is missing or does not work. */
export async function testLibreOffice(): Promise<string> {
  const folder = await mkdtemp(temporaryPrefix('minutebook-doctor-'));
  try {
    const [input, output] = [path.join(folder, 'test.rtf'), path.join(folder, 'test.docx')];
    await writeFile(input, '{\\rtf1 Minutes\\par}');
    await convertToDocx({ input, filter: 'rtf', output });
    const properties = Buffer.from(unzipSync(await readFile(output))['docProps/app.xml'] ?? []).toString();
    const version = /LibreOffice\/(\d[\d.]{0,20})/.exec(properties)?.[1];
    return version ? `LibreOffice ${version}` : 'LibreOffice';
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
