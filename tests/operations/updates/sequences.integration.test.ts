// Through any sequence of a council's and an archivist's steps, each followed by `update`: no public output has a word that
// the council no longer shows and nobody approved, unless its address went to the body's next meeting. Also, nothing
// hidden comes back, nothing open is missing, each meeting counts once whatever date it prints, addresses
// stay, and an edit that is undone leaves nothing.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { everyText } from '#tests/exports/site/publishing.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { meilisearchKey, startMeilisearch } from '#tests/servers/meilisearch.ts';
import { indexContent, searchEnvironment } from '#tests/servers/search.ts';
import { openArchive } from '../../../index.ts';
import { end, makePdf, start } from '../../apps/command.ts';
import { startRelay } from '../../servers/relay.ts';
import { pdfOf, type Wording } from '../revisions.ts';
import { clerkIn } from './clerk.ts';
import { agenda, councilMeetings, follow, type Meeting, takeDowns, type Version } from './council.ts';
import { editAndUndo, shifted } from './undone-join.ts';

const firstSeed = Number(process.env.FUZZ_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.FUZZ_CASES ?? 1) }, (_, index) => firstSeed + index);
/** A sequence takes each kind of step that is possible, and amends minutes to make others so. */
const maxSteps = 36;

const counted = `SELECT m.id, a.payee = 'Ashby Ltd' AS fixed FROM meetings m JOIN items i ON i.meeting = m.id
  JOIN decisions d ON d.item = i.id JOIN amounts a ON a.decision = d.id WHERE m.preferred ORDER BY m.id`;

it.each(seeds)(
  'keeps the promises of an archive over time, with seed %i',
  async (seed) => {
    const chance = chanceOf(seed);
    const [council, engine] = await Promise.all([startCouncilSite(), startMeilisearch()]);
    onTestFinished(engine.close);
    const [relay, environment] = [await startRelay(engine.url), { ...searchEnvironment, MINUTEBOOK_PUBLICATION: '' }];
    const { at, root, must, run, update } = clerkIn(environment);
    const archive = await openArchive(at('minutes-store'));
    onTestFinished(() => archive.close());
    const all = councilMeetings(chance);
    /** What the council has at each of its addresses. */
    const served = new Map<string, Version>();
    /** All that each address has had, in the order in which it first came. */
    const given = new Map<string, Set<Version>>();
    /** The addresses that have gone back from a later meeting of its body to their file. */
    const mistaken = new Set<string>();
    const done: string[] = [];
    let [isRestricted, serial] = [false, 0];
    const delivered = () => all.filter(({ versions }) => versions.length > 0);
    const stored = () => delivered().filter(({ isRemoved }) => !isRemoved);
    const last = ({ versions }: Meeting) => versions.at(-1) as Version;
    const namesOf = (meeting: Meeting) => [...served].flatMap(([name, own]) => (own === last(meeting) ? name : []));
    const online = () => delivered().filter((meeting) => namesOf(meeting).length > 0);

    function serve(name: string, version: Version, bytes = version.bytes): void {
      const before = served.get(name);
      const [from, to] = [before, version].map((each) => all.find(({ versions }) => each && versions.includes(each)));
      const isOfBody = (one?: Meeting, next?: Meeting) =>
        !!one && !!next && one !== next && one.wording.committee === next.wording.committee;
      const [isLater, isEarlier] = [version.time > (before?.time ?? 0), version.time < (before?.time ?? 0)];
      // New minutes at an address without a date are the next meeting, whatever date they print.
      const isNew = version.mark > (before?.mark ?? '') && !all.some(({ month }) => name.startsWith(month));
      const isNext = isOfBody(from, to) && (isLater || isNew) && !mistaken.has(name);
      if (before !== version) mistaken[isOfBody(from, to) && isEarlier ? 'add' : 'delete'](name);
      const order = [...given.getOrInsert(name, new Set()).add(version)];
      before?.left.set(name, isNext && order.indexOf(version) > order.indexOf(before));
      version.left.delete(name);
      served.set(name, version);
      council.fail(`2024/${name}.pdf`, null);
      council.put(`2024/${name}.pdf`, bytes);
    }
    function unserve(meeting: Meeting, reply = chance.pick(Object.values(takeDowns))): void {
      for (const name of namesOf(meeting)) {
        last(meeting).left.set(name, false);
        served.delete(name);
        council.unlink(`2024/${name}.pdf`);
        council.route(`/files/2024/${name}.pdf`, reply);
      }
    }
    async function deliver(meeting: Meeting, change: Wording = {}) {
      const mark = `lot${String.fromCharCode(97 + serial++).repeat(3)}`;
      meeting.wording = { ...meeting.wording, remark: `The clerk has written about ${mark}.`, ...change };
      for (const version of meeting.versions) version.isDisplaced = false;
      const state = { hasName: !meeting.isAnonymous, left: new Map(), isWaiting: isRestricted };
      const time = Date.parse(`${meeting.wording.day} UTC`);
      meeting.versions.push({ ...(await pdfOf(meeting.wording)), mark, time, ...state });
      serve(meeting.name, last(meeting));
    }
    const hasOthers = (meeting: Meeting) => !meeting.isRemoved && served.size > namesOf(meeting).length;
    const isPublic = (meeting: Meeting) =>
      !(meeting.isWithdrawn || meeting.isRemoved || last(meeting).isWaiting) &&
      (!last(meeting).isGone || !!last(meeting).isKept);
    /** Each with the meetings to which it can be done now. */
    const steps: Record<string, [() => Meeting[], (meeting: Meeting) => unknown]> = {
      deliver: [() => all.filter(({ versions }) => versions.length === 0), deliver],
      amend: [delivered, (meeting) => deliver(meeting)],
      redate: [
        stored,
        (meeting) => deliver(meeting, { day: shifted(`10 ${meeting.month} 2024`, chance.int(-365, 365)) }),
      ],
      sign: [
        () => delivered().filter(({ wording }) => wording.kind === 'Draft minutes'),
        (meeting) => {
          meeting.name = `${meeting.month}-signed`;
          return deliver(meeting, { kind: 'Approved minutes', closed: '9.05 pm' });
        },
      ],
      anonymise: [
        () => stored().filter(({ isMasked, isAnonymous }) => !isMasked && !isAnonymous),
        (meeting) => deliver(Object.assign(meeting, { isAnonymous: true }), { resident: 'A resident' }),
      ],
      'old copy': [
        () => delivered().filter(({ versions }) => versions.length > 1),
        ({ name, versions }) => serve(chance.pick([name, 'backup']), chance.pick(versions.slice(0, -1))),
      ],
      'save again': [
        online,
        (meeting) => {
          const bytes = Buffer.concat([last(meeting).bytes, Buffer.from(`\n% ${done.length}\n`)]);
          serve(chance.pick(namesOf(meeting)), last(meeting), bytes);
        },
      ],
      move: [
        online,
        (meeting) => {
          unserve(meeting);
          meeting.name = `moved-${'x'.repeat(done.length)}`;
          serve(meeting.name, last(meeting));
        },
      ],
      'put back': [
        () => online().filter(({ versions, isRemoved }) => versions.length > 1 && !isRemoved),
        (meeting) => {
          const earlier = chance.pick(meeting.versions.slice(0, -1));
          for (const name of namesOf(meeting)) serve(name, earlier);
        },
      ],
      overwrite: [
        () => (stored().length > 1 ? online().filter(({ isRemoved }) => !isRemoved) : []),
        (meeting) => {
          const other = last(chance.pick(stored().filter((each) => each !== meeting)));
          for (const name of namesOf(meeting)) serve(name, other);
        },
      ],
      ...Object.fromEntries(
        Object.entries(takeDowns).map(([way, reply]) => [
          `take down with ${way}`,
          [() => online().filter(hasOthers), (meeting: Meeting) => unserve(meeting, reply)],
        ]),
      ),
      'back to an agenda': [
        () => online().filter(hasOthers),
        async (meeting) => {
          const [names, { day, committee }] = [namesOf(meeting), meeting.wording];
          const bytes = Buffer.from(await makePdf([{ lines: agenda(`${committee} meeting to be held on ${day}`) }]));
          unserve(meeting);
          for (const name of names) {
            council.fail(`2024/${name}.pdf`, null);
            council.put(`2024/${name}.pdf`, bytes);
          }
        },
      ],
      'approve what is gone': [
        () => stored().filter((meeting) => last(meeting).isGone && !last(meeting).isKept && !meeting.isWithdrawn),
        (meeting) => must('corrections', 'clear', Object.assign(last(meeting), { isKept: true, isWaiting: false }).id),
      ],
      return: [
        () => stored().filter((meeting) => last(meeting).isGone),
        (meeting) => serve(meeting.name, last(meeting)),
      ],
      'kill an output': [
        () => stored().filter(isPublic),
        async (meeting) => {
          await deliver(meeting);
          const running = start(['update', '--jobs', '1'], root, environment);
          relay.onWrite = () => running.kill('SIGKILL');
          expect((await end(running)).signal).toBe('SIGKILL');
          relay.onWrite = () => null;
        },
      ],
      'empty an output': [
        () => stored().filter(isPublic),
        async () => {
          const [index, headers] = [
            `${engine.url}/indexes/minutebook-items`,
            { authorization: `Bearer ${meilisearchKey}` },
          ];
          await fetch(`${index}/documents`, { method: 'DELETE', headers });
          while (Object.keys(await indexContent('meilisearch', engine.url, 'minutebook-items')).length > 0)
            await sleep(20);
        },
      ],
      correct: [
        () => stored().filter(({ isCorrected }) => !isCorrected),
        (meeting) => {
          meeting.isCorrected = true;
          return archive.correct(last(meeting).id, [{ op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby Ltd' } }]);
        },
      ],
      mask: [
        () => stored().filter(({ isMasked, isAnonymous }) => !isMasked && !isAnonymous),
        (meeting) => {
          meeting.isMasked = true;
          return must('corrections', 'mask', last(meeting).id, `Hester ${meeting.surname}`);
        },
      ],
      withdraw: [
        () => (done.length > 12 ? stored().filter((meeting) => !meeting.isWithdrawn && !last(meeting).isWaiting) : []),
        (meeting) => {
          meeting.isWithdrawn = true;
          return chance.maybe(0.5) || isRestricted
            ? archive.metadata({ id: last(meeting).id, set: { access: 'closed' } })
            : archive.answerPublication({ answer: 'needs-approval', documents: [last(meeting).id] });
        },
      ],
      remove: [
        () => (stored().length > 2 ? stored() : []),
        (meeting) => must('remove', last(Object.assign(meeting, { isRemoved: true })).id, '--yes'),
      ],
      'restrict a body': [
        () => stored().filter(({ wording }) => wording.committee && !isRestricted && done.length > 8),
        (meeting) => {
          isRestricted = true;
          for (const version of meeting.versions) version.isWaiting = true;
          return run('publication', '--body', 'Staffing Committee', '--needs-approval');
        },
      ],
      approve: [
        () => stored().filter((meeting) => last(meeting).isWaiting && !meeting.isWithdrawn && !last(meeting).isGone),
        (meeting) => must('corrections', 'clear', Object.assign(last(meeting), { isWaiting: false }).id),
      ],
    };

    async function check(): Promise<void> {
      for (const meeting of delivered()) follow(meeting, served);
      expect((await update()).states).toMatch(/^\w+ (?:updated|unchanged) (?:updated|unchanged)$/);
      expect((await archive.query(counted)).flatMap(Object.values)).toEqual(
        stored()
          .sort((one, other) => (last(one).id < last(other).id ? -1 : 1))
          .flatMap((each) => [last(each).id, Number(!!each.isCorrected)]),
      );
      const index = JSON.stringify(await indexContent('meilisearch', engine.url, 'minutebook-items'));
      const outputs = Object.entries({ website: everyText(at('site')), index });
      for (const meeting of delivered()) {
        const { word, surname, versions, addresses } = meeting;
        const isOpen = isPublic(meeting);
        const open = isOpen
          ? [word, ...(meeting.isMasked || !last(meeting).hasName ? [] : [surname]), last(meeting).mark]
          : [];
        const words = [word, surname, ...versions.map(({ mark }) => mark)];
        for (const [name, text] of outputs)
          expect(
            words.filter((each) => text.includes(each)),
            name,
          ).toEqual(open);
        // An address ends when its content is withdrawn.
        if (!isOpen) addresses.clear();
        const page = last(meeting).id.slice(0, 16);
        for (const address of isOpen ? addresses.add(page) : [])
          expect(fs.readFileSync(at('site', 'meetings', `${address}.html`), 'utf8')).toContain(
            address === page ? word : page,
          );
      }
    }

    const [first, second] = all as [Meeting, Meeting];
    second.name = second.month;
    for (const meeting of [first, second]) await deliver(meeting);
    await must('import', council.url, '--already-public', '--ocr', 'never');
    await must('publish', '--out', 'site', '--no-pdf');
    await must('push', '--to', 'meilisearch', '--url', relay.url);
    const untried = new Set(Object.keys(steps));
    try {
      while (untried.size > 0 && done.length < maxSteps) {
        const possible = Object.entries(steps).filter(([, [those]]) => those().length > 0);
        const fresh = possible.filter(([name]) => untried.has(name));
        const [name, [those, take]] = chance.pick(
          fresh.length > 0 ? fresh : possible.filter(([each]) => each === 'amend'),
        );
        const meeting = chance.pick(
          those().filter((each) => fresh.length > 0 || !(each.isWithdrawn || each.isRemoved)),
        );
        untried.delete(name);
        done.push(`${name} ${meeting.month} in ${meeting.name}`);
        const open = stored().filter((each) => isPublic(each) && !last(each).isKept && !each.wording.committee);
        const [one, other] = (done.length % 2 ? open : open.reverse()).map((each) => last(each).id);
        if (done.length % 7 === 1 && one && other) await editAndUndo(archive, must, one, other);
        await take(meeting);
        await check();
      }
    } catch (error) {
      const rows = await archive.query(`SELECT d.name, m.date, m.body_id, m.preferred, d.publication_answer
        FROM documents d JOIN meetings m USING (id)`);
      throw new Error(`After: ${done.join(', ')}\n${rows.map((row) => Object.values(row).join(' | ')).join('\n')}`, {
        cause: error,
      });
    }
    if (!process.env.FUZZ_SEED && seed === 1) expect([...untried]).toEqual([]);
  },
  900_000,
);
