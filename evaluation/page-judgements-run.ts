// Reports which pages of a folder need OCR, and the agreement with the model-labelled list.
//
//     npm run judge-pages -- [FOLDER]      default: `corpus` of the real minutes
import path from 'node:path';
import process from 'node:process';
import { dataFolder, requireData } from './data-folder.ts';
import {
  type Agreement,
  agreementOf,
  halfOf,
  type JudgedFolder,
  judgeFolder,
  readLabelledPages,
} from './page-judgements.ts';
import { exitOnBadInput } from './script-errors.ts';

exitOnBadInput();
const folder = requireData(process.argv[2] ?? path.join(dataFolder(), 'corpus'));
const judged = await judgeFolder(folder);
const labelled = await readLabelledPages();
const print = (line: string): void => void process.stdout.write(`${line}\n`);

print(`Pages of ${judged.size} documents by state of the text layer`);
for (const [kind, count] of counts(judged)) print(`${String(count).padStart(6)}  ${kind}`);
print('\nAgreement with the model-labelled pages');
print(line('all', agreementOf(labelled, judged)));
for (const half of ['tuning', 'held out'] as const) {
  const pages = labelled.filter((page) => halfOf(page) === half);
  print(line(half, agreementOf(pages, judged)));
}
print('\nBy kind');
for (const kind of [...new Set(labelled.map((page) => page.kind))].sort()) {
  const { pages, disagreements } = agreementOf(
    labelled.filter((page) => page.kind === kind),
    judged,
  );
  print(
    `${String(pages).padStart(6)}  ${kind}${disagreements.length === 0 ? '' : `, ${disagreements.length} disagree`}`,
  );
}
print('\nDisagreements');
for (const { document, page, verdict, kind, judgement } of agreementOf(labelled, judged).disagreements) {
  print(
    `  ${document} page ${page} (${kind}): labelled ${verdict}, text layer ${judgement?.layer ?? 'not found'} ${judgement?.reason ?? ''}`,
  );
}

function counts(folder: JudgedFolder): readonly (readonly [string, number])[] {
  const found = new Map<string, number>();
  for (const { layer, reason } of [...folder.values()].flat()) {
    const kind = reason === null ? layer : `${layer}, ${reason}`;
    found.set(kind, (found.get(kind) ?? 0) + 1);
  }
  return [...found].sort(([one], [other]) => (one < other ? -1 : 1));
}

function line(name: string, { pages, positives, precision, recall }: Agreement): string {
  const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
  return `  ${name}: ${pages} pages, ${positives} need OCR; precision ${percent(precision)}, recall ${percent(recall)}`;
}
