// The native OCR engine: the installed `tesseract` program, started from inside the sandbox.
//
// Loading a language takes longer than reading a line, and a page can have dozens of lines to read separately. So the
// program stays running: with `stream_filelist` it takes image names on standard input and prints hOCR for each.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { type Engine, tesseractParameters } from './engine.ts';
import { linesOfHocr } from './hocr.ts';
import { languageData } from './language-data.ts';
import { encodeTiff } from './tiff.ts';

interface TesseractProcess {
  readonly command: readonly string[];
  /** Resolves to the hOCR of an image file. */
  read(file: string): Promise<string>;
  end(): Promise<void>;
}

/**
 * Files go to the working folder, which the sandbox provides and removes. With `hasSetpriv` the kernel kills Tesseract
 * when this process dies; otherwise Tesseract exits after the current image, because its input is closed.
 */
export function openNative(hasSetpriv: boolean): Engine {
  const program = [...(hasSetpriv ? ['setpriv', '--pdeathsig', 'KILL'] : []), 'tesseract'];
  // Parameters are fixed at start, so pages and single lines have a process each.
  const byLayout = new Map<string, TesseractProcess>();
  const processFor = async (layout: string, command: readonly string[]): Promise<TesseractProcess> => {
    const running = byLayout.get(layout);
    if (running?.command.join() === command.join()) return running;
    await running?.end();
    const started = startTesseract(command);
    byLayout.set(layout, started);
    return started;
  };
  return {
    async read(image, resolution, languages, options) {
      for (const language of languages) unpack(language);
      const command = [...program, ...argumentsFor(languages, tesseractParameters(resolution, options))];
      const tesseract = await processFor(options?.layout ?? 'page', command);
      const file = `${process.pid}.tif`;
      fs.writeFileSync(file, encodeTiff(image));
      return linesOfHocr(await tesseract.read(file).finally(() => fs.unlinkSync(file)));
    },
    async close() {
      await Promise.all([...byLayout.values()].map((tesseract) => tesseract.end()));
      byLayout.clear();
    },
  };
}

function argumentsFor(languages: readonly OcrLanguage[], parameters: Record<string, string>): string[] {
  const all = { ...parameters, stream_filelist: '1', tessedit_create_hocr: '1' };
  const settings = Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  return ['stdin', 'stdout', '--tessdata-dir', '.', '-l', languages.join('+'), '--oem', '1', ...settings];
}

/** The processes of a pool share the folder, so the file appears atomically. */
function unpack(language: OcrLanguage): void {
  const file = `${language}.traineddata`;
  if (fs.existsSync(file)) return;
  fs.writeFileSync(`${file}.${process.pid}`, languageData(language));
  fs.renameSync(`${file}.${process.pid}`, file);
}

/** Closes an `ocr_page` element; the elements inside it are indented further. */
const endOfPage = '  </div>';

function startTesseract(command: readonly string[]): TesseractProcess {
  const [program = '', ...args] = command;
  // One thread, because pages already run in parallel.
  const env = { PATH: process.env.PATH, OMP_THREAD_LIMIT: '1' };
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'ignore'], windowsHide: true });
  const exited = new Promise<unknown>((resolve) => child.once('exit', resolve).once('error', resolve));
  // A failed write shows as the end of the output.
  child.stdin.on('error', () => {});
  const output = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    command,
    async read(file) {
      child.stdin.write(`${file}\n`);
      const lines: string[] = [];
      for (let line = await output.next(); !line.done; line = await output.next()) {
        if (line.value === endOfPage) return lines.join('\n');
        lines.push(line.value);
      }
      throw new Error('Tesseract exited before it finished the image.');
    },
    async end() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}
