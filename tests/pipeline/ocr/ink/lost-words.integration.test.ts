// With either engine, a word that is easily lost is read, or its decision gets a warning.
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { minutesRecord } from '#schemas/record.ts';
import { minutebook } from '#tests/apps/command.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { testModels } from '../paddle/test-models.ts';
import { type Fault, faults, faultyMinutes } from './faulty-minutes.ts';

const [scans, all] = [newFolder(), Object.keys(faults) as Fault[]];
for (const fault of all) {
  const isTyped = !['blotted word', 'pale item beside show-through'].includes(fault);
  fs.writeFileSync(
    path.join(scans, `${fault}.pdf`),
    isTyped ? faultyMinutes(fault) : faultyMinutes(fault, 'FoxitSerif.pfb', 300),
  );
}

/** By the index of their item. */
const unreadable: Partial<Record<Fault, number>> = { stamp: 0, 'inserted word': 1, 'blotted word': 1 };

describe.each(['tesseract.js', 'paddle'])('%s', (engine) => {
  const out = newFolder();
  const recordOf = (fault: string) =>
    minutesRecord.parse(JSON.parse(fs.readFileSync(path.join(out, `${fault}.json`), 'utf8')));
  const lostIn = (fault: string) =>
    recordOf(fault).issues.flatMap(({ code, path }) => (code === 'TEXT_LOST' ? path : []));
  beforeAll(async () => {
    const args = ['extract', scans, '--out', out, '--ocr-engine', engine];
    expect((await minutebook(args, out, { MINUTEBOOK_OCR_MODELS: testModels() })).code).toBe(0);
  });

  it.each(all.filter((fault) => !(fault in unreadable)))('reads the facts of a page with the fault "%s"', (fault) => {
    const { meeting, items } = recordOf(fault);
    expect([meeting.organization, meeting.date]).toEqual(['Oakmere Parish Council', '1958-06-09']);
    expect(items).toMatchObject([
      { decisions: [{ outcome: 'adopted', amounts: [{ value: 275 }] }], votes: [{ counts: { yes: 6, no: 1 } }] },
      { decisions: [{ outcome: 'rejected' }], votes: [] },
    ]);
    expect(lostIn(fault)).toEqual([]);
  });

  it.each(Object.entries(unreadable))('warns about the one decision with the fault "%s"', (fault, item) => {
    expect(lostIn(fault).filter((path) => path.includes('decisions'))).toEqual([`/items/${item}/decisions/0`]);
  });
});
