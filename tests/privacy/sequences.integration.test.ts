// After each step of a random sequence, no way out shows hidden text, and each shows the open text of an undamaged store.
// The documents that an export has, and those that it says it lacks, add up to the store.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { makePdf } from '../apps/command.ts';
import { everyFormat } from './formats.ts';
import { openOutlets } from './outlets.ts';
import { pageImage, waysOut } from './ways-out.ts';

/** Versions of one meeting. Each has a word that the others lack, and a scanned page. */
const versions = await Array.fromAsync(['walnut', 'chestnut', 'sycamore'], async (word) => {
  const lines = [
    'Eldermoor Parish Council',
    'Minutes of the meeting held on 6 February 2024',
    'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
    '1. Footpaths',
    'A letter about the stile was read.',
    'RESOLVED: that the stile be fixed, and that £60 be paid to Tabitha Wrenfield.',
    '2. Notice board',
    `The clerk had obtained two estimates from local joiners for the ${word} frame.`,
    'RESOLVED: that the notice board be varnished for £400.',
    '3. Staffing',
    'RESOLVED: that the lengthsman be given a written reprimand for his lateness.',
    'Attachments:',
    'Appendix B - Statement of overpaid wages',
  ];
  const bytes = await makePdf([{ lines }, { picture: true, lines: [word] }]);
  return { word, bytes, id: hash('sha256', bytes) };
});
type Version = (typeof versions)[number];

/** The attachment of item 3, and a paper that only a user links to that item. Their names are as secret as their text. */
const papers = await Array.fromAsync(
  [
    ['Ulverton', 'Appendix B - Statement of overpaid wages'],
    ['Zebulon', 'Note for members'],
  ],
  async ([word = '', title = '']) => {
    const bytes = await makePdf([
      { lines: [title, `Mr ${word} has offered to repay the sum in monthly instalments.`] },
    ]);
    return { word, bytes, id: hash('sha256', bytes) };
  },
);

const secrets = { mask: 'Wrenfield', close: 'reprimand' } as const;
const renames = [
  ['body', 'Parish Council', 'Parish Council on the case of Tabitha Wrenfield', 'Friends of Tabitha Wrenfield'],
  ['person', 'Sunita Oakes', 'Tabitha Wrenfield', undefined],
] as const;
const firstSeed = Number(process.env.FUZZ_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.FUZZ_CASES ?? 1) }, (_, index) => firstSeed + index);
/** A sequence takes each kind of step, which a few repeats may have to make possible, and then goes on at random. */
const [minSteps, maxSteps] = [15, 18];

it.each(seeds)('keeps hidden text from every way out, with seed %i', async (seed) => {
  const chance = chanceOf(seed);
  const ids = [...versions, ...papers].map(({ id }) => id);
  // What a damaged store writes is read too. Its message names the files that it lacks, but only to the operator.
  const outlets = await openOutlets(ids, (printed) => {
    if (!damage) throw new Error(`Ended with 8: ${printed}`);
  });
  const { library, folder, cli, http } = outlets;
  const states = new Map<Version, 'new' | 'stored' | 'removed' | 'returned'>(versions.map((each) => [each, 'new']));
  const hidden = new Set<keyof typeof secrets>();
  const done: string[] = [];
  const [imported, withheld] = [new Set<Version>(), new Set<string>()];
  let damage: { version: Version; file: string; bytes: Buffer } | null = null;
  const those = (...wanted: string[]) => versions.filter((each) => wanted.includes(states.get(each) ?? ''));
  const intact = (...wanted: string[]) => those(...wanted).filter((each) => each !== damage?.version);
  const ways = [...waysOut, ...everyFormat(() => those('stored', 'returned').length + imported.size)];

  async function add(version: Version) {
    const file = path.join(folder, `${version.id}.pdf`);
    fs.writeFileSync(file, version.bytes);
    await library.import(file, { jobs: 1, ocr: 'never' });
    await library.correct(version.id, [{ op: 'clear' }]).catch(() => undefined);
    states.set(version, states.get(version) === 'new' ? 'stored' : 'returned');
  }
  async function addPaper(paper: Version | undefined) {
    if (paper === undefined) return;
    const file = path.join(folder, `${paper.word}.pdf`);
    fs.writeFileSync(file, paper.bytes);
    await library.import(file, { jobs: 1, ocr: 'never' });
    await library.correct(paper.id, [{ op: 'clear' }]);
    imported.add(paper);
  }
  async function hide({ id }: Version, op: keyof typeof secrets) {
    await library.correct(id, [op === 'mask' ? { op, selection: { quote: 'Tabitha Wrenfield' } } : { op, fact: 'i3' }]);
    hidden.add(op);
  }
  async function undo({ id }: Version, kind: string) {
    for (const { number, state, returned, changes } of (await library.corrections(id)).corrections)
      if (state !== 'undone' && (returned ? 'return' : changes[0]?.op) === kind)
        await library.correct(id, [{ op: 'undo', number }]);
  }
  /** Each with the versions to which it can be done now. */
  const steps: Record<string, [() => Version[], (version: Version) => unknown]> = {
    import: [() => (those('new').length === versions.length ? versions : []), add],
    'new version': [() => (those('new').length < versions.length ? those('new') : []), add],
    'import again': [() => those('removed'), add],
    mask: [() => (hidden.has('mask') ? [] : intact('stored')), (version) => hide(version, 'mask')],
    close: [() => (hidden.has('close') ? [] : intact('stored')), (version) => hide(version, 'close')],
    attachment: [() => (damage || done.includes('attachment') ? [] : versions), () => addPaper(papers[0])],
    link: [
      () => (damage || done.includes('link') ? [] : those('stored')),
      async ({ id }) => {
        await addPaper(papers[1]);
        await library.editPapers({ action: 'link', paper: papers[1]?.id ?? '', target: `${id}.i3` });
      },
    ],
    rename: [
      () => (damage || done.includes('rename') ? [] : those('stored')),
      async () => {
        for (const [subject, target, name, organization] of renames) {
          const edit = { action: 'rename', targets: [target], name, organization };
          expect(await http('review', `links/${subject}`, edit)).toContain(name);
        }
      },
    ],
    undo: [
      () => (damage || hidden.size === 0 ? [] : those('stored')),
      async () => {
        const op = chance.pick([...hidden]);
        for (const version of those('stored', 'returned')) await undo(version, op);
        hidden.delete(op);
      },
    ],
    release: [() => intact('returned'), (version) => undo(version, 'return').then(() => states.set(version, 'stored'))],
    remove: [
      () => (damage || those('stored').length < 2 ? [] : those('stored')),
      (version) => cli('remove', version.id, '--yes').then(() => states.set(version, 'removed')),
    ],
    damage: [
      () => (damage || hidden.size === 0 ? [] : those('stored')),
      (version) => {
        const pattern = chance.pick([
          `records/${version.id}/*`,
          `text/${version.id}/*`,
          `history/${version.id}/input.*`,
        ]);
        const files = fs
          .globSync(pattern, { cwd: path.join(folder, 'store') })
          .map((key) => path.join(folder, 'store', key));
        const [file = ''] = files.sort((a, b) => fs.statSync(b).mtimeMs - fs.statSync(a).mtimeMs);
        damage = { version, file, bytes: fs.readFileSync(file) };
        fs.rmSync(file);
        if (chance.maybe(0.5)) fs.writeFileSync(file, '');
      },
    ],
    restore: [
      () => (damage ? [damage.version] : []),
      () => {
        if (damage) fs.writeFileSync(damage.file, damage.bytes);
        damage = null;
      },
    ],
  };

  const isFinished = () => done.length >= minSteps && Object.keys(steps).every((name) => done.includes(name));
  while (done.length < maxSteps && !isFinished()) {
    const possible = Object.entries(steps).filter(([, [targets]]) => targets().length > 0);
    const untried = possible.filter(([name]) => !done.includes(name));
    const [name, [targets, act]] = chance.pick(untried.length > 0 ? untried : possible);
    await act(chance.pick(targets()));
    done.push(name);
    // A paper stays withheld when its item is made public again.
    if (hidden.has('close')) for (const { word } of imported) withheld.add(word);
    const forbidden = [
      ...withheld,
      ...Array.from(hidden, (op) => secrets[op]),
      ...those('removed', 'returned').map(({ word }) => word),
    ];
    const shown = Object.values(secrets).filter((word) => !forbidden.includes(word));
    const open = those('stored').length > 0 ? ['varnished', ...shown] : [];
    // An image cannot be filtered, so none is sent of a meeting that hides anything. Nor is one of an earlier version.
    const openImages = hidden.size > 0 ? 0 : Math.min(1, those('stored').length);
    // The first way out does the inheriting for all, so each must get its turn.
    const first = chance.int(0, ways.length - 1);
    for (const way of [...ways.slice(first), ...ways.slice(0, first)]) {
      const context = `${way.name}, after ${done.join(', ')}`;
      // A server may take a few seconds to show new text, but none to hide it.
      for (const deadline = Date.now() + 15_000; ; await setTimeout(500)) {
        const texts = [await way.ask(outlets).catch((error: Error) => `Refused: ${error.message}`)].flat();
        const text = texts.join();
        expect(
          forbidden.filter((word) => text.toLowerCase().includes(word.toLowerCase())),
          `hidden text in ${context}`,
        ).toEqual([]);
        const images = text.split(pageImage).length - 1;
        expect(images, `page images in ${context}`).toBeLessThanOrEqual(openImages);
        const isComplete =
          !text.includes('Refused') &&
          (way.isPartial || texts.every((each) => open.every((word) => each.includes(word)))) &&
          (!way.sendsImages || images === openImages);
        if (damage || isComplete) break;
        if (Date.now() < deadline) continue;
        // The sequence goes on, because a leak is the more important finding.
        expect.soft(isComplete, `open text in ${context}: ${text.slice(0, 400)}`).toBe(true);
        break;
      }
    }
  }
  expect(new Set(done)).toEqual(new Set(Object.keys(steps)));
});
