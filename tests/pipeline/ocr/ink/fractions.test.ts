import { expect, it } from 'vitest';
import { mayBeFraction } from '#pipeline/readers/ocr/ink/fractions.ts';
import { blobsOf, boundsAround } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import { inkOf } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { typewritten } from '../typescripts.ts';

it.each(['4%', '9%', '25%', '4½', '9½', '7¼', '18¾'])(
  'doubts a per cent sign only if %s has a fraction',
  async (typed) => {
    const page = await typewritten([typed]);
    const word = { text: `${typed.slice(0, -1)}%`, bounds: boundsAround(blobsOf(inkOf(page))), confidence: 0.95 };
    expect(mayBeFraction(word, page)).toBe(!typed.endsWith('%'));
  },
);
