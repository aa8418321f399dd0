import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readProfile } from '#pipeline/stages/profiles/file.ts';
import { offerOf, profileHash } from '#pipeline/stages/profiles/offer.ts';
import { clubProfile, general } from './samples.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-profile-file-'));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

function read(content: string | Uint8Array) {
  const file = path.join(scratch, 'profile.json');
  fs.writeFileSync(file, content);
  return readProfile(file);
}

const profile = { ...general, name: 'Byråd’s', months: { maj: 5, des: 12 } };
const json = JSON.stringify(profile, null, 2);
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

describe('a profile file', () => {
  it.each([
    ['a byte order mark and CRLF', `\ufeff${json.replaceAll('\n', '\r\n')}`],
    ['UTF-16LE', utf16(`\ufeff${json}`)],
    ['UTF-16BE', utf16(`\ufeff${json}`).swap16()],
    ['UTF-16 without a mark', utf16(json)],
    ['Windows-1252', Buffer.from(json.replace('’', '\x92'), 'latin1')],
    ['decomposed accents', json.normalize('NFD')],
    ['comments and trailing commas', json.replace('"Upshot"', '"Upshot", // since 2010')],
    ['a $schema key', json.replace('{', '{"$schema": "profile.schema.json",')],
    ['keys in another order', JSON.stringify({ ...profile, months: { des: 12, maj: 5 } })],
  ])('has the same hash with %s', async (_, content) => {
    expect(profileHash(await read(content))).toBe(profileHash(profile));
  });

  it.each([
    [/line 3, column 3: A comma/, json.replace(',', '')],
    [/line 6, column 7: .*straight double quotes/, json.replace('"Upshot"', '“Upshot”')],
    [/line 4, column 3: "name" appears twice/, json.replace('labels', 'name')],
    [/line 6, labels\.decision\[1\]: .*string/, json.replace('"Upshot"', '"Upshot", 4')],
    [/line 4, lables: Unknown key; use one of .*labels/, json.replace('labels', 'lables')],
    [/line 5, labels\.verdict: Unknown key; use one of decision/, json.replace('decision', 'verdict')],
    [/line 10, months.*one word/, json.replace('maj', 'm j')],
    [/name: Missing/, '{"formatVersion": "1.0.0"}'],
    [/formatVersion: Missing.*"1.1.0"/, '{"name": "a"}'],
    [/template\.examples\[0\]\.names: .*learn/, JSON.stringify(clubProfile).replace('"names":"', '"names":"0')],
    [/nested too deeply/, '['.repeat(10_000)],
    [/is empty/, '\n'],
    [/is not a profile/, '%PDF-1.7'],
    [/is not a profile/, '{"meeting": {}, "items": []}'],
    [/8 MB/, json.padEnd(9e6)],
  ])('is rejected with %s', async (message, content) => {
    await expect(read(content)).rejects.toMatchObject({ code: 'bad_args', message: expect.stringMatching(message) });
  });

  it('asks for an upgrade if its format is newer', async () => {
    await expect(read('{"formatVersion": "1.10.0", "new": 1}')).rejects.toMatchObject({ code: 'upgrade_required' });
  });

  it('must be a file', async () => {
    await expect(readProfile(scratch)).rejects.toThrow('is a folder');
    await expect(readProfile(path.join(scratch, 'none'))).rejects.toThrow('does not exist');
  });
});

it('refuses an ambiguous offer, but not the same profile twice', () => {
  expect(offerOf([general, { ...general }], true)?.profiles).toHaveLength(1);
  expect(() => offerOf([general, profile])).toThrow('no template');
  expect(() => offerOf([general, clubProfile], true)).toThrow('exactly one');
  expect(() => offerOf([], true)).toThrow('exactly one');
});
