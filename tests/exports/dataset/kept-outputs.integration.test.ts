// The outputs that a running server keeps current by itself hide what the commands hide, and show the rest.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { makePdf } from '#tests/apps/command.ts';
import { openOutlets } from '#tests/privacy/outlets.ts';
import { pdfTextBelow } from '#tests/privacy/written-files.ts';
import { everyText } from '../site/publishing.ts';
import { textIn } from './reader.ts';

const minutes = (word: string): string[] => [
  'Eldermoor Parish Council',
  'Minutes of the meeting held on 6 February 2024',
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
  '1. Footpaths',
  'RESOLVED: that the stile be fixed, and that £60 be paid to Tabitha Wrenfield.',
  '2. Notice board',
  `The clerk had obtained two estimates from local joiners for the ${word} frame.`,
  'RESOLVED: that the notice board be varnished for £400.',
  '3. Staffing',
  'RESOLVED: that the lengthsman be given a written reprimand for his lateness.',
  'Attachments:',
  'Appendix B - Statement of overpaid wages',
];
const paper = ['Appendix B - Statement of overpaid wages', 'Mr Ulverton has offered to repay the sum in instalments.'];
const other = (day: string, words: string): string[] => [
  'Eldermoor Parish Council',
  `Minutes of the meeting held on ${day} 2024`,
  '1. Village green',
  `RESOLVED: that ${words}.`,
];

it('follows a mask, a closure, a new version, a rename, an answer and a removal', async () => {
  const { library, folder, cli, http, push, indexed } = await openOutlets([], undefined, { keepsOutputs: true });
  async function add(name: string, lines: string[], answer: object = { alreadyPublic: true }): Promise<string> {
    const [bytes, file] = [await makePdf([{ lines }]), path.join(folder, `${name}.pdf`)];
    fs.writeFileSync(file, bytes);
    await library.import(file, { jobs: 1, ocr: 'never', remember: false, ...answer });
    return hash('sha256', bytes);
  }
  const [data, site] = [path.join(folder, 'data'), path.join(folder, 'site')];
  const outputs = {
    dataset: () => textIn(data),
    index: indexed,
    site: async () => everyText(site) + pdfTextBelow(site),
  };
  const gone = new Set<string>();
  /** The words in `hidden` must go within a minute. Those of earlier steps must never show again, even for a moment. */
  async function settled(shown: readonly string[], hidden: readonly string[] = []): Promise<void> {
    const returned: string[] = [];
    async function check(): Promise<void> {
      const texts = await Array.fromAsync(Object.values(outputs), async (read) => (await read()).toLowerCase());
      returned.push(...gone.values().filter((word) => texts.join().includes(word)));
      for (const [at, name] of Object.keys(outputs).entries())
        expect(
          [...shown, ...hidden].filter((word) => texts[at]?.includes(word)),
          name,
        ).toEqual(shown);
    }
    await vi.waitFor(check, { timeout: 60_000, interval: 1_000 });
    expect(returned).toEqual([]);
    for (const word of hidden) gone.add(word);
  }

  const first = await add('first', minutes('walnut'));
  const march = await add('march', other('5 March', 'the maypole be painted'));
  const april = await add('april', other('2 April', 'the bandstand be swept'));
  await cli('export', '--to', 'json', '--out', data);
  await cli('publish', '--out', site, '--people');
  await push();
  await settled(['wrenfield', 'reprimand', 'walnut', 'maypole', 'bandstand']);

  const { revision } = JSON.parse(await http('review', `documents/${first}/corrections`));
  await http('review', `documents/${first}/corrections`, { revision, edits: [{ op: 'close', fact: 'i3' }] });
  await library.correct(first, [{ op: 'mask', selection: { quote: 'Tabitha Wrenfield' } }]);
  await settled(['varnished'], ['wrenfield', 'reprimand']);

  gone.add('ulverton');
  const attachment = await add('attachment', paper, { byWording: true });
  // The server may withhold it at that very moment, which refuses the approval.
  await vi.waitFor(() => library.correct(attachment, [{ op: 'clear' }]), { timeout: 30_000, interval: 1_000 });
  await http('review', 'links/person', { action: 'rename', targets: ['Sunita Oakes'], name: 'Tabitha Wrenfield' });
  await add('second', minutes('chestnut'));
  await settled(['varnished', 'chestnut'], ['walnut']);

  await cli('publication', '--id', march, '--needs-approval');
  await settled(['bandstand'], ['maypole']);
  await cli('remove', april, '--yes');
  await settled(['chestnut'], ['bandstand']);
});
