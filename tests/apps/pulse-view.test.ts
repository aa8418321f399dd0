import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { pulseText } from '#apps/cli/views/pulse-view.ts';
import type { ClusterProgress } from '#pipeline/jobs/queue/progress.ts';

const none = { waiting: 0, active: 0, delayed: 0 };
const pulse: ClusterProgress = {
  depth: { read: { waiting: 90, active: 2, delayed: 1 }, ocr: none, extract: none, emit: none },
  workers: 2,
  left: 93,
  done: 7,
  failures: { encrypted: 3 },
  documentsPerSecond: 1.5,
  pagesPerSecond: 12.25,
  secondsLeft: 62,
};

/** Without colours, which CI asks for. */
const plainText = (shown: ClusterProgress): string => stripVTControlCharacters(pulseText(shown));

describe('the pulse of a cluster', () => {
  it('tells what waits, how fast it goes, how long it takes and what failed', () => {
    expect(plainText(pulse).replaceAll(/ +/g, ' ').split('\n')).toEqual([
      '93 documents remaining · 7 done while watching · 1.5 documents/s, 12.3 pages/s · about 1 min 2 s left',
      '2 workers',
      'read 90 waiting · 2 active · 1 awaiting retry',
      'ocr 0 waiting · 0 active · 0 awaiting retry',
      'extract 0 waiting · 0 active · 0 awaiting retry',
      'emit 0 waiting · 0 active · 0 awaiting retry',
      'failed 3 encrypted',
    ]);
  });

  it('says what to do when nobody works', () => {
    expect(plainText({ ...pulse, workers: 0, secondsLeft: null })).toMatch(
      /no estimate yet\n0 workers: start `minutebook work`/,
    );
  });
});
