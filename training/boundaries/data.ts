// Collects the files that the boundary model trains on: single meetings, and volumes. The validation sets are never among them.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { isHeldOut } from '#evaluation/held-out.ts';
import { templateOf } from '#evaluation/leave-out.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { rowTextOf } from '#extractors/meetings/rows.ts';
import { chanceOf } from '#fixtures/chance.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { inventedPages } from '../data/invented.ts';
import { parseSource } from '../data/markup.ts';
import { cachedPages } from '../data/page-cache.ts';
import { randomStyle } from '../data/styles.ts';
import { typeset } from '../data/typeset.ts';
import type { Folders } from '../options.ts';
import type { LabelledVolume } from './bind.ts';
import { lineByLine } from './line-by-line.ts';
import openings from './openings.json' with { type: 'json' };

const realSets = ['training/real', 'training/known', 'training/councils', 'series', 'corpus/dev', 'municipal'];
const historicalSet = 'training/historical';

export async function labelledFiles(folders: Folders, reader: PageReader): Promise<LabelledVolume[]> {
  const real = await realMeetings(folders, reader);
  const parishes = real.flatMap(({ set, organisation }) => (set === 'historical' ? organisation : []));
  return [...real, ...transcriptions(folders.data, parishes), ...inventedMeetings()];
}

function single(set: string, organisation: string, pages: ReadDocument, date: string | null): LabelledVolume {
  return { set, organisation, text: rowTextOf(layOut(pages)), meetings: [{ row: 0, date }] };
}

const goldHeader = z.object({
  language: z.string().nullish(),
  doubts: z.string().nullish(),
  meeting: z.object({ date: z.string().nullish() }).nullish(),
});

/** Only the header of each gold record matters here. */
function goldsIn(set: string): { name: string; folder: string; pdf: string; gold: z.infer<typeof goldHeader> }[] {
  return fs
    .globSync('**/*.gold.json', { cwd: set })
    .sort()
    .map((file) => ({
      name: path.basename(file, '.gold.json'),
      folder: file.split(path.sep).slice(0, -1).join('/'),
      pdf: path.join(set, file.replace(/gold\.json$/u, 'pdf')),
      gold: goldHeader.parse(JSON.parse(fs.readFileSync(path.join(set, file), 'utf8'))),
    }));
}

async function realMeetings({ data, work }: Folders, reader: PageReader): Promise<LabelledVolume[]> {
  const files: LabelledVolume[] = [];
  for (const set of [...realSets, historicalSet]) {
    const golds = goldsIn(path.join(data, set));
    for (const each of golds) {
      const { name, folder, pdf, gold } = each;
      if (isHeldOut(folder) || /\btwo meetings\b/iu.test(gold.doubts ?? '')) continue;
      const pages = await cachedPages(reader, pdf, path.join(work, 'pages', set, folder, `${name}.json`));
      const date = gold.meeting?.date ?? null;
      // Too few for a volume of their own.
      const isRare = golds.filter((other) => other.folder === folder).length < 3;
      if (set === historicalSet)
        files.push(single('historical', isRare ? `old ${gold.language}` : folder, pages, date));
      else
        files.push(
          single('modern', set === 'corpus/dev' || set === 'municipal' ? templateOf(each) : folder, pages, date),
        );
    }
  }
  return files;
}

/** `openings.json` has the line at which each meeting opens. A parish keeps the name that its labelled minutes have. */
function transcriptions(data: string, parishes: readonly string[]): LabelledVolume[] {
  return Object.entries(openings).flatMap(([name, numbers]) => {
    const lines = fs.readFileSync(path.join(data, 'archive', 'text', `${name}.txt`), 'utf8').split('\n');
    const markup = lines.map((line, i) => {
      const plain = line.replaceAll(/[#^<>|*_~]|\/\//gu, ' ').trim();
      return plain === '' ? '\n' : `${numbers.includes(i + 1) ? `<date>${plain}</date>` : plain}//`;
    });
    const source = parseSource(markup.join(''));
    const style = { ...randomStyle(chanceOf(0).fork(name), false), size: 10, leading: 12, paragraphGap: 10 };
    const { document, words } = typeset(source, style);
    const text = rowTextOf(layOut(document));
    const rows = source.tags.map(({ start }) => {
      const word = words.find((each) => each.start >= start);
      return text.rows.findIndex(({ lines: [line] }) => line.page === word?.page && line.baseline > word.box[1]);
    });
    const organisation = parishes.find((parish) => name.replaceAll('-', '').startsWith(parish)) ?? name;
    const meetings = [...new Set([0, ...rows])].map((row) => ({ row, date: null }));
    return [{ set: 'transcribed', organisation, text, meetings }, ...lineByLine(lines, numbers, organisation)];
  });
}

function inventedMeetings(): LabelledVolume[] {
  const folder = path.join(import.meta.dirname, '..', 'minutes');
  return fs
    .globSync('*/*.txt', { cwd: folder })
    .sort()
    .map((file) => {
      const [name, markup] = [path.basename(file, '.txt'), fs.readFileSync(path.join(folder, file), 'utf8')];
      const date = /<date (\d{4}-\d\d-\d\d)>/u.exec(markup)?.[1] ?? null;
      const { document } = inventedPages(markup, name, chanceOf(0).fork(name).int(0, 1));
      return single(name.includes('-old-') ? 'invented old' : 'invented', name, document, date);
    });
}
