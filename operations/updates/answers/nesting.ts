// Compares publication answers, and tells which sources lie around a file.
import path from 'node:path';
import type { GivenAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Place } from '#schemas/updates.ts';
import { isLocalPath } from '../sources.ts';

const openFirst: readonly GivenAnswer[] = ['already-public', 'by-wording', 'none', 'needs-approval'];

export const isStricter = (one: GivenAnswer = 'none', other: GivenAnswer = 'none'): boolean =>
  openFirst.indexOf(one) > openFirst.indexOf(other);

export const strictestOf = (...answers: readonly (GivenAnswer | undefined)[]): GivenAnswer =>
  openFirst.findLast((answer) => answers.includes(answer)) ?? 'none';

/** Like `path.resolve`, but also for the address of a bucket or a site. */
export const resolved = (place: string, ...below: readonly string[]): string =>
  isLocalPath(place)
    ? path.resolve(place, ...below)
    : path.posix.join(place, ...below.map((each) => each.replaceAll('\\', '/')), '.').replace(':/', '://');

/** True also for the folder itself. */
export function contains(folder: string, place: string): boolean {
  const separator = isLocalPath(folder) ? path.sep : '/';
  const start = resolved(folder);
  return `${resolved(place)}${separator}`.startsWith(start.endsWith(separator) ? start : start + separator);
}

type Located = Pick<Place, 'kind' | 'place'>;

/** The nearest first. The documents of a site do not lie below the page that lists them, so an address is around nothing. */
export const around = <Source extends Located>(sources: readonly Source[], place: string): Source[] =>
  sources
    .filter((each) => each.kind !== 'address' && contains(each.place, place))
    .sort((one, other) => other.place.length - one.place.length);

/** The addresses that a download may have come from. A site may keep its documents on another host. */
export function sitesOf<Source extends Located>(sources: readonly Source[], file: string): Source[] {
  const sites = /^https?:/i.test(file) ? sources.filter(({ kind }) => kind === 'address') : [];
  const own = sites.filter(({ place }) => URL.parse(place)?.host === URL.parse(file)?.host);
  return own.length > 0 ? own : sites;
}

export const isSubfolder = ({ kind }: Located): boolean => kind === 'subfolder';
