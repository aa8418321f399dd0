import { expect, it } from 'vitest';
import { recordOf, ruleRecordOf } from '../recorded.ts';

it.each([
  ['en', 'Will May'],
  ['sv', 'Dag Ask'],
  ['nl', 'Dan Bos'],
] as const)('%s: reads %s, whose given name is a common word', async (code, name) => {
  const { attendance } = await recordOf(code, `Anna Holm, ${name}, Ida Berg`);
  expect(attendance.map((person) => person.name)).toEqual(['Anna Holm', name, 'Ida Berg']);
});

it('reports an entry that is not read as a name', async () => {
  const { issues } = await ruleRecordOf('en', 'Anna Holm, The Vu, Ida Berg');
  expect(issues.find(({ code }) => code === 'NAME_UNRESOLVED')?.message).toContain('The Vu');
});
