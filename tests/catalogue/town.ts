// Typesets the minutes of an invented town, written as text in fixtures/town, and imports them with the CLI.
import { hash } from 'node:crypto';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import { minutebook } from '../apps/command.ts';

const sources = path.join(import.meta.dirname, '..', '..', 'fixtures', 'town');

/** The one document that is marked as reviewed, and approved. */
const reviewed = '2023-09-25-byraadet.pdf';
/** The one sum that is counted by hand. Its item has no decision. */
const counted = { name: '2024-02-05-teknisk-udvalg.pdf', quote: '12.000 kr.' };

/** Returns the store, which is made in `folder` and has a catalogue. */
export async function importTown(folder: string): Promise<string> {
  const [pdfs, store] = [path.join(folder, 'pdfs'), path.join(folder, 'store')];
  await mkdir(pdfs);
  for (const name of await readdir(sources))
    await writeFile(
      path.join(pdfs, name.replace('.txt', '.pdf')),
      await typeset(await readFile(path.join(sources, name), 'utf8')),
    );
  const run = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await minutebook([...args, '--store', store, '--quiet']);
    if (code !== 0) throw new Error(stderr);
    return stdout;
  };
  await run('import', pdfs, '--jobs', '1');
  const idOf = async (name: string) => hash('sha256', await readFile(path.join(pdfs, name)));
  await run('corrections', 'review', await idOf(reviewed));
  await run('corrections', 'clear', await idOf(reviewed));
  await run('corrections', 'count', await idOf(counted.name), counted.quote);
  await run('catalogue');
  return store;
}

/** One paragraph for each line. `# ` starts a heading, and `## ` a subheading. */
function typeset(text: string): Promise<Buffer> {
  const document = new PDFDocument({ size: 'A4', margin: 60, compress: false, info: { CreationDate: new Date(0) } });
  for (const line of text.trimEnd().split('\n')) {
    const [marks = ''] = /^#{1,2} /.exec(line) ?? [];
    document.font(marks === '' ? 'Helvetica' : 'Helvetica-Bold').fontSize(marks === '# ' ? 13 : 10);
    if (line === '') document.moveDown();
    else document.text(line.slice(marks.length), { paragraphGap: 6 });
  }
  document.end();
  return buffer(document);
}
