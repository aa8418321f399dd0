// Every evidence span of every dev document reads back to the fact it stands for.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { misreadings } from '../extractors/rereading.ts';
import { shared, whereShared } from '../shared.ts';
import { useRealMinutes } from './real-minutes.ts';

const corpus = path.join(shared, 'corpus', 'dev');
const present = whereShared(corpus);
const documents = present
  ? fs
      .readdirSync(corpus, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.pdf'))
      .sort()
  : [];

describe.skipIf(!present)('evidence of the dev documents (skipped without the real minutes)', () => {
  const { minutesOf } = useRealMinutes();

  it.each(documents)('reads back in %s', async (name) => {
    const { record, text } = await minutesOf(path.join(corpus, name));
    expect(misreadings(record, text)).toEqual([]);
  });
});
