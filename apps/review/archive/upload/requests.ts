// Groups files into upload requests. Those that the server has to match or join are packed into a ZIP file.

import { Zip, ZipPassThrough } from 'fflate';
import { imageExtension, isJpeg2000, isWordName, mayBeText } from '#pipeline/readers/formats/file-kind.ts';
import {
  isTranscriptionFile,
  markupExtension,
  markupHeadBytes,
} from '#pipeline/readers/formats/transcriptions/detect.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';

/** Shared by the files that were chosen or dropped together. */
export interface Delivery {
  /** Of the first upload that the server took. */
  batch?: Promise<string | undefined>;
}

/** As the options of `import`. */
export interface UploadOptions {
  readonly delivery?: Delivery;
  readonly textFiles: boolean;
  readonly joinPages: boolean;
  readonly answer?: PublicationAnswer | undefined;
}

export interface UploadRequest extends UploadOptions {
  readonly file: File;
}

export const isSheet = (name: string): boolean => /\.(?:csv|tsv|xlsx?|ods)$/i.test(name);

const folderOf = ({ name }: File): string => name.slice(0, name.lastIndexOf('/') + 1);
const bytesOf = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

/** `files` are either chosen one by one, or those of one folder, named by their paths. A chosen text needs no option. */
export async function requestsFor(files: readonly File[], options: UploadOptions): Promise<UploadRequest[]> {
  const requestOf = (file: File, content: readonly File[] = [file]): UploadRequest => ({
    ...options,
    file,
    textFiles: options.textFiles || content.some((each) => !folderOf(each) && mayBeText(each.name)),
  });
  try {
    for (const file of files.length > 1 ? files.filter(({ name }) => markupExtension.test(name)) : [])
      if (isTranscriptionFile(file.name, await bytesOf(file.slice(0, markupHeadBytes))))
        return [requestOf(await zipOf(files), files)];
  } catch {
    // The upload of an unreadable file reports it.
  }
  const groups = Map.groupBy(files, (file) => groupOf(file, options));
  const requests = await Array.fromAsync(groups, async ([key, group]) => {
    const isFolder = typeof key === 'string' && key.endsWith('/');
    const isPacked = isFolder || (group.length > 1 && (key === '' || group.some(({ name }) => isJpeg2000(name))));
    const zip = isPacked && (await zipOf(group).catch(() => null));
    return zip ? requestOf(zip, group) : group.map((file) => requestOf(file));
  });
  return requests.flat();
}

/** Its folder if it may be a page or a mere note there. An image goes with its copies in other formats. */
function groupOf(file: File, { textFiles, joinPages }: UploadOptions): string | File {
  const folder = folderOf(file);
  if (imageExtension.test(file.name)) return joinPages ? folder : file.name.replace(imageExtension, '.');
  return mayBeText(file.name) && (folder ? textFiles || isWordName(file.name) : joinPages) ? folder : file;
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
