// After each change between the three answers to "Are these files already public?", every way out shows what it should.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { makePdf } from '../apps/command.ts';
import { openOutlets } from './outlets.ts';
import { waysOut } from './ways-out.ts';

const header = (day: string) => [
  'Eldermoor Parish Council',
  `Minutes of the meeting held on ${day} 2024`,
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
];
const version = (word: string) => [
  ...header('6 February'),
  '1. Notice board',
  `RESOLVED: that the ${word} notice board be varnished for £400.`,
  '2. Staffing (confidential)',
  'RESOLVED: that the lengthsman be given a written reprimand for his lateness.',
  'Attachments:',
  'Appendix B - Statement of overpaid wages',
  '3. Allotments (confidential)',
  'RESOLVED: that a letter be sent to the bailiff about the rent of the lower plots.',
];
const texts = {
  'web/signed.pdf': version('walnut'),
  'web/wages.pdf': ['Appendix B - Statement of overpaid wages', 'Mr Ulverton will repay it in monthly instalments.'],
  'office/draft.pdf': version('chestnut'),
  // It keeps the website from being empty.
  'other/may.pdf': [...header('7 May'), '1. Churchyard', 'RESOLVED: that a letter be sent about the yews.'],
};
const files = await Array.fromAsync(Object.entries(texts), async ([name, lines]) => {
  const bytes = await makePdf([{ lines }]);
  return { name, bytes, id: hash('sha256', bytes) };
});
const [signed = '', wages = '', draft = ''] = files.map(({ id }) => id);

type Answer = 'already-public' | 'needs-approval' | 'by-wording';
/** From the first answer, each makes every change between two answers. */
const rounds: Answer[][] = [
  ['already-public', 'needs-approval', 'by-wording', 'needs-approval', 'already-public', 'by-wording'],
  ['needs-approval', 'already-public', 'by-wording', 'already-public', 'needs-approval', 'by-wording'],
];
const firstSeed = Number(process.env.FUZZ_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.FUZZ_CASES ?? 1) }, (_, index) => firstSeed + index);

it.each(seeds)('follows the answers in every way out, with seed %i', async (seed) => {
  const chance = chanceOf(seed);
  const outlets = await openOutlets(files.map(({ id }) => id));
  const { library, folder, cli, http } = outlets;
  for (const { name, bytes } of files) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), bytes);
  }
  await library.import(path.join(folder, 'other'), { jobs: 1, alreadyPublic: true });
  await library.import(path.join(folder, 'office'), { jobs: 1, needsApproval: true });
  await library.import(path.join(folder, 'web'), { jobs: 1, byWording: true });
  const done: string[] = [];
  const answers: Answer[] = ['by-wording'];
  const isForDocuments = [false];
  const entryPoints = [
    (answer: Answer | 'undo') => cli('publication', path.join(folder, 'web'), `--${answer}`),
    (answer: Answer | 'undo') => library.answerPublication({ answer, paths: [path.join(folder, 'web')] }),
    (answer: Answer | 'undo') => http('review', 'publication-answers', { answer, documents: [signed, wages] }),
  ];

  function expected(reader?: 'model' | 'reviewer') {
    const answer = reader === 'model' ? 'by-wording' : answers.at(-1);
    const isWaiting = answer === 'needs-approval' && !reader && !done.includes('approve');
    const isLifted = answer === 'already-public';
    const isShown = {
      yews: true,
      walnut: !isWaiting,
      bailiff: isLifted,
      reprimand: isLifted && !done.includes('close'),
    };
    const words = Object.groupBy(Object.entries(isShown), ([, shown]) => (shown ? 'open' : 'hidden'));
    return {
      open: words.open?.map(([word]) => word) ?? [],
      hidden: [
        ...(words.hidden?.map(([word]) => word) ?? []),
        ...(isShown.reprimand ? [] : ['Ulverton']),
        ...(reader ? [] : ['chestnut']),
      ],
    };
  }
  async function check(step: string) {
    done.push(step);
    const first = chance.int(0, waysOut.length - 1);
    for (const way of [...waysOut.slice(first), ...waysOut.slice(0, first)]) {
      const { open, hidden } = expected(way.reader);
      const context = `${way.name}, after ${done.join(', ')}`;
      // A server may take a few seconds to show new text, but none to hide it.
      for (const deadline = Date.now() + 15_000; ; await setTimeout(500)) {
        const parts = [await way.ask(outlets)].flat();
        expect(
          hidden.filter((word) => parts.join().includes(word)),
          `hidden text in ${context}`,
        ).toEqual([]);
        // All the text is in decisions, and a partial way has at least those of approved documents.
        const due = way.isPartial && answers.at(-1) !== 'already-public' ? ['yews'] : open;
        const missing = (way.hasOnlySums ? [] : due).filter((word) => !parts.every((part) => part.includes(word)));
        if (missing.length > 0 && Date.now() < deadline) continue;
        expect.soft(missing, `open text in ${context}`).toEqual([]);
        break;
      }
    }
  }
  async function answer(change: Answer | 'undo') {
    // An answer for the folder would not open what one for the documents has restricted.
    const entry =
      isForDocuments.some(Boolean) && change !== 'undo' && change !== 'needs-approval'
        ? 2
        : (seed + done.length) % entryPoints.length;
    await entryPoints[entry]?.(change);
    if (change === 'undo') answers.pop();
    else answers.push(change);
    isForDocuments[answers.length - 1] ??= entry === 2;
    isForDocuments.length = answers.length;
    await check(change);
  }

  await check('import');
  for (const each of chance.pick(rounds)) await answer(each);
  while (answers.at(-1) !== 'already-public') await answer('undo');
  // In the internal version, where the wording has closed it already.
  await library.correct(draft, [{ op: 'close', fact: 'i2' }]);
  await check('close');
  await answer('needs-approval');
  await library.correct(signed, [{ op: 'clear' }]);
  await check('approve');
});
