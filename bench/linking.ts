// Measures how the time to link an archive grows with its meetings.
//
//   npx node bench/linking.ts [MEETINGS]     (without MEETINGS: 20,000)
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { openForWriting } from '../catalogue/database.ts';
import { relink } from '../catalogue/links/relinking.ts';
import { updateCatalogue } from '../catalogue/update.ts';
import { chanceOf } from '../fixtures/chance.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import { inventedRecord, item, person, sha256 } from '../tests/catalogue/invented.ts';
import { inventedArchive, itemsPerMeeting } from './invented-archive.ts';

const bodies = 20;
const members = 9;
/** Meetings of a body after which one member is replaced. */
const turnover = 10;
const weekMilliseconds = 7 * 86_400_000;

const nameOf = (seed: string): string =>
  `K${sha256(seed)
    .replaceAll(/\d/g, (digit) => 'ioulmnrsty'.charAt(Number(digit)))
    .slice(0, 7)}`;

/** The bodies meet weekly. Half of the minutes name no organization, and the lists use full names, initials or surnames. */
function meetingOf(seed: number): MinutesRecord {
  const chance = chanceOf(seed);
  const [body, week] = [seed % bodies, Math.floor(seed / bodies)];
  const form = chance.int(0, 2);
  const names = Array.from({ length: members }, (_, at) => {
    const member = `${body} ${Math.floor(week / turnover) + at}`;
    const given = nameOf(`given ${member}`);
    return [`${given} `, `${given[0]}. `, ''][form] + nameOf(member);
  });
  return inventedRecord({
    name: `meeting ${seed}`,
    organization: chance.maybe(0.5) ? `${nameOf(`town ${body % 4}`)} Kommune` : null,
    body: `${nameOf(`body ${body}`)}udvalget`,
    date: new Date(week * weekMilliseconds).toISOString().slice(0, 10),
    attendance: [...names, `${nameOf(`guest ${seed}`)} ${nameOf(`visit ${seed}`)}`].map((name, at) =>
      person(at + 1, name),
    ),
    items: [item(1, nameOf(`item ${seed}`))],
  });
}

/** CPU seconds to link all meetings of a catalogue again. */
async function secondsToLink(meetings: number, file: string): Promise<number> {
  await updateCatalogue({ store: inventedArchive(meetings * itemsPerMeeting, meetingOf), file });
  using db = openForWriting(file);
  const stale = db.prepare('SELECT scope, body_id, date FROM meetings').all();
  const started = process.cpuUsage();
  db.exec('BEGIN');
  relink(db, [], stale);
  db.exec('ROLLBACK');
  const { user, system } = process.cpuUsage(started);
  const found = db.prepare('SELECT count(*) AS count FROM bodies').get()?.count;
  console.log(`${meetings} meetings in ${found} bodies: ${((user + system) / 1e6).toFixed(1)} s`);
  return (user + system) / 1e6;
}

const largest = Number(process.argv[2] ?? 20_000);
const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-bench-'));
try {
  const small = await secondsToLink(largest / 4, path.join(folder, 'small.sqlite'));
  const large = await secondsToLink(largest, path.join(folder, 'large.sqlite'));
  console.log(`Four times the meetings take ${(large / small).toFixed(1)} times as long.`);
} finally {
  await rm(folder, { recursive: true });
}
