// Packs files that include transcriptions into one ZIP file, so that the server can match and join them.
import { Zip, ZipPassThrough } from 'fflate';
import { isTranscriptionFile, markupExtension, markupHeadBytes } from '../../../../pipeline/transcriptions/detect.ts';

const bytesOf = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

/** Other files, and files that cannot be read, are returned as they are. */
export async function packedIfTranscribed(files: readonly File[]): Promise<readonly File[]> {
  try {
    for (const file of files.length > 1 ? files.filter(({ name }) => markupExtension.test(name)) : [])
      if (isTranscriptionFile(file.name, await bytesOf(file.slice(0, markupHeadBytes)))) return [await zipOf(files)];
  } catch {
    // The upload of that file reports it.
  }
  return files;
}

/** Uncompressed. The browser keeps large blobs on disk. */
async function zipOf(files: readonly File[]): Promise<File> {
  const parts: Blob[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    parts.push(new Blob([chunk]));
  });
  for (const file of files) {
    const entry = new ZipPassThrough(file.name);
    zip.add(entry);
    entry.push(await bytesOf(file), true);
  }
  zip.end();
  return new File(parts, `${files[0]?.name.split('/')[0]?.replace(/\.\w{1,5}$/, '')}.zip`);
}
