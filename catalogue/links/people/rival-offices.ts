// Decides whether the mayor or the president chairs a council, by who presides over its series of meetings.
import { rules } from '../rules.ts';
import { meetingCount } from './periods.ts';
import type { Sighting } from './sighting.ts';

/** The key of each sighting's printed title, if it is a known one. */
type Titles = ReadonlyMap<Sighting, string | undefined>;

export const presides = ({ sign }: Sighting): boolean => sign === 'presides' || sign === 'corrected';

/** The keys of the offices whose holder is not the chair. If the evidence is split between two, it has both. */
export function officesThatDoNotPreside(titles: Titles, isAssociation: boolean): Set<string> {
  const all = [...titles.keys()];
  const stated = new Set(all.filter(presides).map(({ meeting }) => meeting));
  const silent = ['mayor', 'president'].filter((key) => {
    const listed = all.filter((each) => titles.get(each) === key && each.item === null);
    if (listed.some(({ sign }) => sign === 'corrected')) return false;
    // A council that its mayor leads elects a president to stand in.
    if (listed.length === 0)
      return key === 'president' && all.some((each) => titles.get(each) === 'mayor' && presides(each));
    // The president of an association stays its head, whoever opens the meetings.
    if (isAssociation && key === 'president') return false;
    const led = listed.filter(presides).length;
    const watched = listed.filter(({ meeting }) => stated.has(meeting)).length - led;
    return watched >= Math.max(rules.series, listed.length / 2) && watched > 2 * led;
  });
  const rivals = [
    losers('mayor', 'president', titles),
    losers('mayor', 'chair', titles),
    losers('president', 'chair', titles),
  ];
  return new Set([...silent, ...rivals.flat()]);
}

function losers(one: string, other: string, titles: Titles): string[] {
  const holders = Map.groupBy(titles.keys(), (each) => titles.get(each));
  const listed = (key: string): Sighting[] => holders.get(key)?.filter(({ item }) => item === null) ?? [];
  const rivals = Map.groupBy(holders.get(other) ?? [], ({ meeting }) => meeting);
  // Someone who presides while the other is absent only stands in.
  const together = new Set(
    listed(one).flatMap(({ meeting, person }) =>
      rivals.get(meeting)?.some((rival) => rival.person !== person) ? meeting : [],
    ),
  );
  // "President" and "Chair" are two names of one office, unless they regularly stand side by side.
  if (together.size < (one === 'president' ? rules.series : 1)) return [];
  const meetingsOf = (key: string): number => meetingCount(listed(key));
  const count = (key: string, sign: string): number =>
    listed(key).filter((each) => each.sign === sign && together.has(each.meeting)).length;
  // The first of these that applies to either decides. Of the titles, only "chair" says that its holder presides.
  const measures: ((key: string) => number)[] = [
    (key) => count(key, 'corrected'),
    // Some minutes name the chair only when it is not the usual one.
    (key) => (count(key, 'presides') >= rules.outvotedPart * together.size ? count(key, 'presides') : 0),
    (key) => Number(meetingsOf(key) > 2 * meetingsOf(key === one ? other : one)),
    // A joint board has the mayors of several towns.
    (key) => Number(key === other && listed(one).length >= 2 * meetingsOf(one)),
    (key) => Number(key === 'chair' && listed(key).some(({ role }) => role === 'chair')),
    (key) => Number(key === 'mayor' && listed(key).filter(({ votes }) => votes).length >= rules.series),
  ];
  const [first = 0, second = 0] = measures.map((of) => [of(one), of(other)]).find((both) => both.some(Boolean)) ?? [];
  return first > 2 * second ? [other] : second > 2 * first ? [one] : [one, other];
}
