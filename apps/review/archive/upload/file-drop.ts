// Accepts files and folders that are dropped anywhere in the window.
import { useEffect, useState } from 'react';
import type { Delivery } from './requests.ts';

const systemFile = /^(?:\.|thumbs\.db$|desktop\.ini$)/i;

const renamed = (file: File, name: string): File => new File([file], name, { lastModified: file.lastModified });

/** Names the files of a folder picker by their paths, like those of a dropped folder. */
export const pickedFiles = (files: Iterable<File>): File[] =>
  [...files]
    .filter((file) => !file.webkitRelativePath.split('/').some((name) => systemFile.test(name)))
    .map((file) => renamed(file, file.webkitRelativePath || file.name));

/** True while files are dragged over the window. */
export function useFileDrop(onFiles: (files: readonly File[], delivery: Delivery) => void): boolean {
  const [depth, setDepth] = useState(0);
  useEffect(() => {
    const onDrag = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      // Every element that the pointer crosses fires its own pair of events.
      if (event.type === 'dragenter') setDepth((current) => current + 1);
      if (event.type === 'dragleave') setDepth((current) => Math.max(0, current - 1));
      if (event.type !== 'drop') return;
      setDepth(0);
      const loose: File[] = [];
      const delivery: Delivery = {};
      for (const item of event.dataTransfer.items) {
        const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
        if (entry?.isDirectory) void filesIn(entry).then((files) => onFiles(files, delivery));
        else if (file) loose.push(file);
      }
      onFiles(loose, delivery);
    };
    const unmounted = new AbortController();
    for (const type of ['dragenter', 'dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, onDrag, { signal: unmounted.signal });
    return () => unmounted.abort();
  }, [onFiles]);
  return depth > 0;
}

async function filesIn(entry: FileSystemEntry): Promise<File[]> {
  if (systemFile.test(entry.name)) return [];
  try {
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      // The server stores the relative path with the document.
      return [renamed(file, entry.fullPath.slice(1))];
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const files: File[][] = [];
    // Each call gives at most 100 entries.
    for (;;) {
      const entries = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      if (entries.length === 0) return files.flat();
      files.push(...(await Promise.all(entries.map(filesIn))));
    }
  } catch {
    // An empty file is rejected, so the unreadable entry is listed as failed and the others go on.
    return [new File([], entry.name)];
  }
}
