// Through any sequence of a clerk's steps, nothing hidden comes back, each meeting counts once, and addresses stay.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { chanceOf } from '../../fixtures/chance.ts';
import { openOffice, type Wording } from './revisions.ts';

interface Meeting {
  readonly month: string;
  /** A word that only this meeting has. */
  readonly word: string;
  readonly surname: string;
  wording: Wording;
  name: string;
  /** Of its versions, oldest first. */
  readonly versions: { id: string; wording: Wording }[];
  readonly addresses: Set<string>;
  isMasked?: true;
  isCorrected?: true;
  isWithdrawn?: true;
  /** The clerk has taken the resident's name out of the file. */
  isAnonymous?: true;
}

const firstSeed = Number(process.env.FUZZ_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.FUZZ_CASES ?? 2) }, (_, index) => firstSeed + index);

it.each(seeds)('keeps the promises of an archive over time, with seed %i', async (seed) => {
  const chance = chanceOf(seed);
  await using office = await openOffice();
  const { archive } = office;
  const all = (
    [
      ['shelter', 'March', 'rafters', 'Quill'],
      ['pond', 'April', 'newts', 'Zorblatt'],
      ['clock', 'May', 'pinion', 'Wrenfield'],
    ] as const
  ).map(([subject, month, word, surname], at): Meeting => {
    const wording = {
      subject,
      day: `10 ${month} 2024`,
      resident: `Hester ${surname}`,
      sum: 1000 + at,
      kind: 'Draft minutes',
    };
    return {
      month,
      word,
      surname,
      wording,
      name: chance.pick(['latest.pdf', `${month}.pdf`]),
      versions: [],
      addresses: new Set(),
    };
  });
  const stored = () => all.filter(({ versions }) => versions.length > 0);
  const current = ({ versions }: Meeting) => versions.at(-1)?.id ?? '';
  const done: string[] = [];

  async function deliver(meeting: Meeting, change: Wording = {}) {
    meeting.wording = { ...meeting.wording, ...change };
    meeting.versions.push({ id: await office.save(meeting.name, meeting.wording), wording: meeting.wording });
    await office.import();
  }
  async function publish() {
    const text = await office.published();
    for (const meeting of stored()) {
      const { word, surname, isMasked, isAnonymous, isWithdrawn, addresses } = meeting;
      expect(text.includes(word), word).toBe(!isWithdrawn);
      expect(text.includes(surname), surname).toBe(!isMasked && !isAnonymous && !isWithdrawn);
      if (isWithdrawn) continue;
      const page = current(meeting).slice(0, 16);
      for (const address of addresses.add(page)) {
        const html = fs.readFileSync(path.join(office.site, 'meetings', `${address}.html`), 'utf8');
        expect(html).toContain(address === page ? word : page);
      }
    }
  }
  const fresh = () => ({ remark: `The clerk has written ${done.length} letters.` });
  /** Each with the meetings to which it can be done now. */
  const steps: Record<string, [() => Meeting[], (meeting: Meeting) => Promise<unknown>]> = {
    import: [() => all.filter(({ versions }) => versions.length === 0), deliver],
    amend: [stored, (meeting) => deliver(meeting, fresh())],
    redate: [stored, (meeting) => deliver(meeting, { ...fresh(), day: `${chance.int(8, 12)} ${meeting.month} 2024` })],
    approve: [
      () => stored().filter(({ wording }) => wording.kind === 'Draft minutes'),
      (meeting) => {
        meeting.name = `${meeting.month} signed.pdf`;
        return deliver(meeting, { kind: 'Approved minutes', closed: '9.05 pm' });
      },
    ],
    // An unmasked name stays in a draft under another name, which search feeds have.
    anonymise: [
      () => stored().filter(({ isMasked, isAnonymous, name }) => !isMasked && !isAnonymous && !name.includes('signed')),
      (meeting) => deliver(Object.assign(meeting, { isAnonymous: true }), { resident: 'A resident' }),
    ],
    'old copy': [
      () => stored().filter(({ versions }) => versions.length > 1),
      async ({ name, versions }) => {
        await office.save(chance.pick([name, 'backup.pdf']), chance.pick(versions.slice(0, -1)).wording);
        await office.import();
      },
    ],
    correct: [
      () => stored().filter(({ isCorrected }) => !isCorrected),
      (meeting) => {
        meeting.isCorrected = true;
        return archive.correct(current(meeting), [{ op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby Ltd' } }]);
      },
    ],
    mask: [
      () => stored().filter(({ isMasked, isAnonymous }) => !isMasked && !isAnonymous),
      (meeting) => {
        meeting.isMasked = true;
        return archive.correct(current(meeting), [{ op: 'mask', selection: { quote: `Hester ${meeting.surname}` } }]);
      },
    ],
    withdraw: [
      () => (stored().length > 1 && !all.some(({ isWithdrawn }) => isWithdrawn) ? stored() : []),
      (meeting) => {
        meeting.isWithdrawn = true;
        return chance.maybe(0.5)
          ? archive.metadata({ id: current(meeting), set: { access: 'closed' } })
          : archive.answerPublication({ answer: 'needs-approval', documents: [current(meeting)] });
      },
    ],
    publish: [stored, publish],
  };
  const counted = `SELECT m.id, a.payee = 'Ashby Ltd' AS fixed FROM meetings m JOIN items i ON i.meeting = m.id
    JOIN decisions d ON d.item = i.id JOIN amounts a ON a.decision = d.id WHERE m.preferred ORDER BY m.date`;
  try {
    while (done.length < 16) {
      const [name, [possible, take]] = chance.pick(Object.entries(steps).filter(([, [those]]) => those().length > 0));
      const meeting = chance.pick(possible());
      done.push(`${name} ${meeting.month} in ${meeting.name}`);
      await take(meeting);
      expect(await office.values(counted)).toEqual(
        stored().flatMap((each) => [current(each), Number(!!each.isCorrected)]),
      );
    }
    await publish();
  } catch (error) {
    throw new Error(`After: ${done.join(', ')}`, { cause: error });
  }
});
