// Invented meetings that lie in the folders of a delivery.
import { meeting } from './club.ts';
import type { Said } from './invented.ts';

export const readers = ['Kay Ness', 'Leo Prior', 'Mia Roth', 'Ned Sloan', 'Ola Tamm'];
export const rowers = ['Pia Ulm', 'Rex Voss', 'Sue Wren', 'Tom York', 'Una Zell'];

/** Monthly meetings on a day that depends on the body. `{year}` and `{date}` in the folder stand for theirs. */
export function filed(
  folder: string,
  body: string | null,
  from: number,
  count: number,
  listed: string[],
  more: Partial<Said> = {},
) {
  return Array.from({ length: count }, (_, at) => {
    const date = new Date(Date.UTC(2020, from + at, 1 + ((body?.length ?? 0) % 27))).toISOString().slice(0, 10);
    const record = meeting(0, listed, {
      name: `${folder} ${body} ${date} ${listed[0]}`,
      organization: null,
      body,
      date,
      ...more,
    });
    const name = `${date}.pdf`;
    const place = folder.replace('{year}', date.slice(0, 4)).replace('{date}', date);
    return { ...record, file: { ...record.file, name, ...(place && { path: `${place}/${name}` }) } };
  });
}
