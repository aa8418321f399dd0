import { expect, it } from 'vitest';
import { spellingsIn } from '#catalogue/protection/spellings.ts';
import { catalogueOf, reading } from './archive.ts';
import { person } from './invented.ts';
import { agendaAt, april, march, minutesAt } from './papers.ts';

it('extends the mask of a name to its short forms in the lists of papers', async () => {
  const attendance = ['Finch', 'A. Finch', 'B. Finch', 'Reed'].map((name, at) => person(at + 1, name));
  const owner = { organization: 'Elm Park Trust', body: 'Board' };
  const other = { organization: 'Oak Rowing Club', body: 'Committee' };
  const [own, foreign] = [owner, other].map((each) => agendaAt(`${each.body}/a.pdf`, april, { ...each, attendance }));
  const rowers = [person(1, 'Tom Finch'), person(2, 'Una Dale')];
  const minutes = [
    minutesAt('Board/m.pdf', march),
    minutesAt('Committee/m.pdf', march, [], { ...other, attendance: rowers }),
  ];
  const file = await catalogueOf(...minutes, ...[own ?? [], foreign ?? []].flat());
  const found = reading(file, (db) => spellingsIn(db, [{ quote: 'Ada Finch', archive: 'a' }]));
  const namesIn = (id?: string) => found.flatMap((each) => (each.id === id ? each.name : []));
  expect([namesIn(own?.id), namesIn(foreign?.id)]).toEqual([['A. Finch', 'Finch'], []]);
});
