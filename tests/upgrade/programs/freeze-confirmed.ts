// Writes the frozen store 0.11.0-confirmed, replacing any earlier one. Needs MinIO. See fixtures/stores/README.md.
//
//   npm run build && npx node tests/upgrade/programs/freeze-confirmed.ts
import { rmSync } from 'node:fs';
import { openSite } from '../../apps/server/site.ts';
import { startProxy } from '../../servers/proxy.ts';
import { startS3 } from '../../servers/s3.ts';
import { openFreezer } from './freezer.ts';

using freezer = openFreezer();
const { store, minutebook, correct, addMinutes } = freezer;

const minutes = (month: string) => [
  'Saltmere Parish Council',
  `Minutes of the meeting held on 4 ${month} 2021`,
  'Present: Mayor Alma Quill, President Bo Marlow, Cllr Cora Tennant,',
  'Cllr Dexter Oakes, Cllr Edith Pryor, Cllr Ida Lund (WDC)',
  '1. The pier',
  `It was resolved to paint the pier in ${month}.`,
];
const reviewed = await addMinutes('march.pdf', minutes('March'));
await addMinutes('april.pdf', minutes('April'));
minutebook('import', 'minutes');
correct('review', reviewed);
minutebook('learn', '--apply');
minutebook('check-up', 'dismiss', minutebook('check-up').chairDoubts[0].id);

// The download never ends, so the server has to answer first, and stops with the notification still pending.
const s3 = await startS3('minio');
const proxy = await startProxy(s3.port);
try {
  Object.assign(process.env, s3.environment, { MINUTEBOOK_S3_ENDPOINT: proxy.url });
  proxy.disturb('stall', /late\.pdf/);
  const site = await openSite({ redis: null, store, takeFrom: 's3://inbox' });
  const body = { 'detail-type': 'Object Created', detail: { bucket: { name: 'inbox' }, object: { key: 'late.pdf' } } };
  const answer = await site.ask('/v1/events/s3', { key: site.key('events'), method: 'POST', body }).finally(site.close);
  if (answer.status !== 202) throw new Error(`The server did not keep the notification: ${answer.bytes}`);
  freezer.freeze('0.11.0-confirmed');
} finally {
  proxy.close();
  await s3.kill();
  rmSync(s3.folder, { recursive: true, force: true });
}
