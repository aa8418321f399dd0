// Checks that minutes keep their labels when they are set in other conventions.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { inOtherConventions } from '#training/data/conventions.ts';
import { parseSource } from '#training/data/markup.ts';

const folder = path.join(import.meta.dirname, '..', '..', 'training', 'minutes');

function labelsOf(markup: string, roles: readonly string[]) {
  return parseSource(markup).tags.flatMap(({ role, values }) =>
    roles.includes(role) ? [role, ...values].join(' ') : [],
  );
}

it('keeps the items and attendees of invented minutes, and the decisions and votes unless it ends an item early', () => {
  const files = chanceOf(1).take(fs.globSync('*/*.txt', { cwd: folder }).sort(), 300);
  let changed = 0;
  for (const file of files) {
    const markup = fs.readFileSync(path.join(folder, file), 'utf8');
    const varied = inOtherConventions(markup, path.dirname(file), chanceOf(1).fork(file));
    const roles = ['heading', 'attendee', 'closed'];
    expect(labelsOf(varied, roles), file).toEqual(labelsOf(markup, roles));
    const items = markup.split(/^(?=.*<h )/mu);
    for (const [i, item] of varied.split(/^(?=.*<h )/mu).entries()) {
      const [own, all] = [item, items[i] ?? ''].map((text) => text.match(/<[dv] [^>]*>/gu) ?? []);
      expect(own, file).toEqual(all?.slice(0, own?.length));
    }
    changed += Number(parseSource(varied).text !== parseSource(markup).text);
  }
  expect(changed).toBeGreaterThan(100);
});
