// Writes the structure of a BagIt 1.0 bag (RFC 8493): payload files, tag files and their manifests.
import { createHash, hash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { manifestName } from '../output/earlier-export.ts';
import { manifestText, type OutFolder } from '../output/out-folder.ts';
import { type BagField, bagInfoText } from './bag-info.ts';

/** SHA-256 is the id of an original; the RFC recommends SHA-512. */
const algorithms = ['sha256', 'sha512'] as const;

type Content = string | Uint8Array | AsyncIterable<Uint8Array | string>;

export interface Bag {
  /** Writes a payload file. `name` starts with `data/`, and needs no escaping in a manifest. */
  add(name: string, content: Content): Promise<void>;
  /** Writes the tag files. The folder writes `export.json` itself, from the same `summary`. */
  close(info: readonly BagField[], readme: string, summary: object): Promise<void>;
}

export async function openBag(folder: OutFolder, signal: AbortSignal): Promise<Bag> {
  const manifests = await Array.fromAsync(algorithms, async (algorithm) => {
    const name = `manifest-${algorithm}.txt`;
    return { name, file: await folder.file(name), hashes: algorithms.map((one) => createHash(one)) };
  });
  const payload = { bytes: 0, files: 0 };
  return {
    async add(name, content) {
      const hashes = algorithms.map((algorithm) => createHash(algorithm));
      async function* hashed(): AsyncIterable<Uint8Array | string> {
        for await (const piece of typeof content === 'string' || content instanceof Uint8Array ? [content] : content) {
          signal.throwIfAborted();
          for (const one of hashes) one.update(piece);
          payload.bytes += Buffer.byteLength(piece);
          yield piece;
        }
      }
      await writeFile(await folder.filePath(name), hashed(), { flag: 'wx', flush: true });
      payload.files += 1;
      for (const [index, manifest] of manifests.entries()) {
        const line = `${hashes[index]?.digest('hex')}  ${name}\n`;
        for (const one of manifest.hashes) one.update(line);
        await manifest.file.write(line);
      }
    },
    async close(info, readme, summary) {
      for (const { file } of manifests) await file.close();
      const tags = Object.entries({
        'bagit.txt': 'BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n',
        'bag-info.txt': bagInfoText(info, payload),
        'README.txt': readme,
      });
      for (const [name, text] of tags) await folder.put(name, text);
      tags.push([manifestName, manifestText(summary)]);
      for (const [index, algorithm] of algorithms.entries()) {
        const lines = [
          ...tags.map(([name, text]) => `${hash(algorithm, text)}  ${name}\n`),
          ...manifests.map(({ name, hashes }) => `${hashes[index]?.digest('hex')}  ${name}\n`),
        ];
        await folder.put(`tagmanifest-${algorithm}.txt`, lines.join(''));
      }
    },
  };
}
