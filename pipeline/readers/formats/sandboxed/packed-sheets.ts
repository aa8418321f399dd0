// Packs the style sheets of a web page into the text that is stored with it.
import { gunzipSync, gzipSync } from 'node:zlib';
import * as z from 'zod';
import { sourceLimits } from '../limits.ts';
import type { SavedSheets } from './formatted/model.ts';

/** Embedded fonts and pictures are most of a sheet's size, and their content is never looked at. */
const embeddedFile = /(?<=data:(?:font|image|application)\/[\w.+;=-]{1,60};base64,)[\w+/=]+/g;

export function packSheets(sheets: SavedSheets): string {
  const json = JSON.stringify(Array.from(sheets, ([address, css]) => [address, css.replace(embeddedFile, '')]));
  // Byte 9 names the operating system, which must not make the same sheets a new input.
  return gzipSync(json).fill(255, 9, 10).toString('base64');
}

export function unpackSheets(packed: string): SavedSheets {
  const json = gunzipSync(Buffer.from(packed, 'base64'), { maxOutputLength: 8 * sourceLimits.styleSheetBytes });
  return new Map(z.array(z.tuple([z.string(), z.string()])).parse(JSON.parse(json.toString())));
}
