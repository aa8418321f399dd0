// Learning a template that the rules misread, and scoring it on minutes that were not among the examples.
import { beforeAll, describe, expect, it } from 'vitest';
import { assembleAligned } from '#evaluation/alignment/align.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { f1, overall } from '#evaluation/tally.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { alignedCounts, type Example, exampleOf, foundIn } from '#learning/profile/example.ts';
import { type Learned, learnProfile } from '#learning/profile/learn.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { type Profile, profile as profileSchema } from '#schemas/learning/profile.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';
import { guildMinutes } from './guild-minutes.ts';

const start: Profile = { formatVersion: '1.0.0', name: 'guild' };

async function example(meeting: number, change = (gold: GoldRecord) => gold) {
  const { pages, gold } = guildMinutes(meeting);
  return exampleOf(change(gold), await extractRuleFacts(documentOf(...pages)));
}

async function extracted(meeting: number, profile: Profile, edit = (line: string) => line) {
  const pages = guildMinutes(meeting).pages.map((lines) => lines.map(edit));
  const offer = { profiles: [profile], force: false };
  return (await extractPages(documentOf(...pages), undefined, undefined, offer)).record;
}

let examples: Example[];
let learned: Learned;
beforeAll(async () => {
  examples = [await example(0), await example(1)];
  learned = learnProfile(examples, start);
});

describe('aligned gold', () => {
  it('assembles into the labelled facts', () => {
    for (const { gold, alignment } of examples)
      expect(compareRecord(gold, assembleAligned(alignment)).misses).toEqual([]);
  });

  it('has no annotation for a label that is not on the page', async () => {
    const stranger = { name: 'Zeno Nobody', status: 'present', role: 'member' } as const;
    const { labelled, found } = alignedCounts(await example(0, (gold) => ({ ...gold, attendance: [stranger] })));
    expect(labelled - found).toBe(1);
  });
});

describe('a profile from two examples', () => {
  it.each([3, 4, 7])('reads every fact of meeting %i, which the rules misread', async (meeting) => {
    const { gold, rules } = await example(meeting);
    const record = minutesRecord.parse(await extracted(meeting, learned.profile));
    expect(overall(compareRecord(gold, assemble(rules)).tallies)).toBeLessThan(0.5);
    const { misses, tallies } = compareRecord(gold, record);
    expect(misses.filter(({ group }) => group !== 'votes.movers')).toEqual([]);
    // Names that no example has are the hardest.
    expect(f1(tallies['votes.movers'])).toBeGreaterThan(0.5);
    expect(record.issues.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(record.items.map(({ decisions }) => decisions[0]?.votes)).toEqual(
      record.items.map(({ id }) => [`${id}.v1`]),
    );
  });

  it('lists the names, labels and phrases that it learned', () => {
    expect(profileSchema.parse(learned.profile)).toMatchObject({
      organizations: ['Saltmere Quayfolk'],
      bodies: ['Wardmote'],
      roster: expect.arrayContaining(['Alma Quill', 'Greta Winslow']),
      labels: { decision: ['Upshot'], attachments: ['In the satchel'], present: ['On deck'], excused: ['Ashore'] },
      outcomes: { adopted: ['Green light'], rejected: ['Red light'] },
    });
  });

  it('reports its leave-one-out score', () => {
    const { rules, profile } = learned.leaveOneOut?.overall ?? {};
    expect(profile).toBeGreaterThan(Math.max(0.85, rules ?? 1));
    expect(learned.profile.useRules).toEqual([]);
  });

  it('raises the estimated quality, although it overrules the tagger', async () => {
    const [before, after] = [await extracted(4, start), await extracted(4, learned.profile)];
    expect(after.extraction.signals?.profileDisagreement).toBeGreaterThan(0);
    expect(after.extraction.quality).toBeGreaterThan(before.extraction.quality ?? 1);
  });

  it('is the same on every run', async () => {
    const again = learnProfile([await example(0), await example(1)], start);
    expect(JSON.stringify(again)).toBe(JSON.stringify(learned));
  });

  it('never reports a lost vote as adopted', async () => {
    const record = await extracted(3, learned.profile, (line) => line.replace('Red light', 'Green light'));
    expect(record.items[0]).toMatchObject({ votes: [{ result: 'fail' }], decisions: [{ outcome: 'rejected' }] });
  });

  it('does not give a known name to a document that does not print it', async () => {
    const record = await extracted(3, learned.profile, (line) => line.replace('Saltmere Quayfolk', ''));
    expect(record.meeting.organization).not.toBe('Saltmere Quayfolk');
  });

  it('obeys a label that a user adds', async () => {
    const edited = { ...learned.profile, labels: { ...learned.profile.labels, decision: ['Upshot', 'Afterthought'] } };
    const record = await extracted(3, edited, (line) => line.replace('The work is', 'Afterthought: The work is'));
    expect(record.items[0]?.decisions[0]?.text).toContain('The work is to be done');
  });
});

describe('learning', () => {
  it('works from one example, without a leave-one-out score', async () => {
    const { profile, leaveOneOut } = learnProfile(examples.slice(0, 1), start);
    expect(leaveOneOut).toBeNull();
    expect(overall(compareRecord(guildMinutes(4).gold, await extracted(4, profile)).tallies)).toBeGreaterThan(0.85);
  });

  it('turns a group off when the examples contradict each other', async () => {
    const dated = (date: string) => (gold: GoldRecord) => ({ ...gold, meeting: { date } });
    const { profile } = learnProfile(
      [await example(0, dated('2021-01-28')), await example(1, dated('2021-02-12'))],
      start,
    );
    expect(profile.useRules).toEqual(['meeting']);
    expect((await extracted(3, profile)).meeting.date).toBe((await extracted(3, start)).meeting.date);
  });

  it('does not learn from adopted motions that every motion is adopted', async () => {
    const minutes = (result: string) =>
      documentOf(
        [
          '!Minutes of the Board',
          'Present: Alma Quill, Bruno Marlow',
          ...['pier', 'crane', 'shed', 'gate'].flatMap((thing, i) => [
            `!${i + 1}. The ${thing}`,
            `The motion to paint the ${thing} was ${result}.`,
          ]),
        ].flatMap((line) => [line, '']),
      );
    const gold = goldOf((await extractPages(minutes('adopted'))).record);
    const { profile } = learnProfile([await exampleOf(gold, await extractRuleFacts(minutes('adopted')))], start);
    const { record } = await extractPages(minutes('rejected'), undefined, undefined, { profiles: [profile] });
    const outcomes = record.items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome));
    expect(new Set(outcomes)).toEqual(new Set(['rejected']));
  });

  it('scores an example as the pipeline does', async () => {
    const facts = assemble(annotateFound(foundIn(await example(4), learned.profile), learned.profile));
    expect(goldOf(await extracted(4, learned.profile)).items).toMatchObject(
      facts.items.map(({ title, decisions }) => ({ title, decisions: decisions.map(({ text }) => ({ text })) })),
    );
  });

  it('trains no model for a group that is not labelled, and keeps edited lists', async () => {
    const partial = await example(0, ({ items: _items, attachments: _attachments, ...gold }) => gold);
    const { profile } = learnProfile([partial], { ...start, roster: ['Zeno Nobody'] });
    expect(
      Object.keys(profile.learned?.models ?? {}).filter(
        (name) => !/^tagger\.(attendee|organization|body|date)/.test(name),
      ),
    ).toEqual(['confirmed']);
    expect(profile.roster).toEqual(expect.arrayContaining(['Zeno Nobody', 'Alma Quill']));
  });
});
