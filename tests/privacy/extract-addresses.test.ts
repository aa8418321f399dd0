// A file name or a web address may abbreviate a masked name, or give the subject of a closed extract.
import { hash } from 'node:crypto';
import { afterAll, expect, it } from 'vitest';
import { keys } from '#pipeline/store/objects/keys.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { attachment } from '../catalogue/invented.ts';
import { exported, removeFolders } from '../exports/exporting.ts';
import { decided, meeting, review, storeWith } from '../exports/site/publishing.ts';

afterAll(removeFolders);

it('leaves the address of masked minutes with an extract out of a cleared OParl export', async () => {
  const text = 'Thackeray'.padStart(5_000);
  const items = [decided(1, 'Kloakering'), decided(2, 'Skolebus')];
  const whole = meeting('minutes', { items });
  const minutes = {
    ...whole,
    supplied: { sourceUrl: 'https://example.org/DThack' },
    review: review({ masks: [{ start: text.indexOf('T'), end: text.length }] }),
    extraction: { ...whole.extraction, textSha256: hash('sha256', text) },
  };
  const store = await storeWith(minutes, meeting('extract', { attendance: [], items: items.slice(0, 1) }));
  await store.putIfAbsent(keys.text(minutes.id, buildWith(defaultConfiguration).version), Buffer.from(text));
  const { files } = await exported(store, 'oparl', { onlyPublic: true, onlyCleared: true });
  expect([...files.values()].join()).toMatch(/^(?!.*DThack)(?=.*resolutionFile).*resultsProtocol/s);
});

it.each(['csv', 'ndjson', 'opensearch', 'oparl', 'akoma-ntoso'])(
  'gives neither the name nor the links of a file with a mask in %s, although nobody has approved it',
  async (format) => {
    const text = 'Thackeray'.padStart(5_000);
    const letter = attachment('a1', 'Brev', { url: 'https://example.org/brev-DT.pdf' });
    const whole = meeting('minutes', { items: [decided(1, 'Kloakering', { attachments: [letter] })] });
    const minutes = {
      ...whole,
      file: { ...whole.file, name: 'klage-DT.pdf' },
      review: review({ clearance: undefined, masks: [{ start: text.indexOf('T'), end: text.length }] }),
      extraction: { ...whole.extraction, textSha256: hash('sha256', text) },
    };
    const store = await storeWith(minutes);
    await store.putIfAbsent(keys.text(minutes.id, buildWith(defaultConfiguration).version), Buffer.from(text));
    const { files } = await exported(store, format, { onlyPublic: true });
    expect([...files.values()].join()).toMatch(/^(?!.*-DT).*Kloakering/s);
  },
);

it.each(['csv', 'ndjson', 'oparl', 'akoma-ntoso'])(
  'names no file whose items are all withheld in %s',
  async (format) => {
    const extract = (number: number, name: string, isOpen: boolean) => {
      const record = meeting(name, { attendance: [], items: [{ ...decided(1, `Sag ${number}`), public: isOpen }] });
      return {
        ...record,
        file: { ...record.file, name: `${name}.pdf` },
        supplied: { sourceUrl: `https://example.org/${name}` },
      };
    };
    const store = await storeWith(extract(1, 'Skolebus', true), extract(2, 'Thackeray', false));
    const text = [...(await exported(store, format, { onlyPublic: true })).files.values()].join();
    expect(text).not.toContain('Thackeray');
    expect(text).toContain('Sag 1');
  },
);

it('gives the address of a file only if none of its items is withheld', async () => {
  const minutes = (name: string, isOpen: boolean) => ({
    ...meeting(name, { items: [decided(1, name), { ...decided(2, 'Salg af grund'), public: isOpen }] }),
    supplied: { sourceUrl: `https://example.org/${name}` },
  });
  const addresses = async (name: string, isOpen: boolean) => {
    const { files } = await exported(await storeWith(minutes(name, isOpen)), 'oparl', { onlyPublic: true });
    return [...files.values()].join().includes(`https://example.org/${name}`);
  };
  expect([await addresses('Skolebus', true), await addresses('Kloakering', false)]).toEqual([true, false]);
});
