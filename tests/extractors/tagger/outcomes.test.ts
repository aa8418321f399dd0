// Outcomes through the installed tagger, in wordings that are in neither the word lists nor the training minutes.
import { expect, it } from 'vitest';
import type { Code } from '../lexicons.ts';
import { recordOf } from '../recorded.ts';

const outcomesOf = async (code: Code, text: string) =>
  (await recordOf(code, 'Anna Holm, Peter Lund', text, '')).items[1]?.decisions.map(({ outcome }) => outcome) ?? [];

it('seldom takes a dropped motion for a carried one', async () => {
  const dropped: [Code, string][] = [
    ['da', 'Anna Holm foreslog en ny bro.\nBeslutning: Ideen vandt ikke gehør i udvalget.'],
    ['da', 'Anna Holm foreslog en ny bro.\nBeslutning: Forslagsstilleren frafaldt sit ønske om broen.'],
    ['da', 'Beslutning: Broen må vente, til budgettet for næste år kendes.'],
    ['no', 'Anna Holm foreslo en ny bro.\nVedtak: Det var ikke stemning for å bygge broen.'],
    ['sv', 'Anna Holm föreslog en ny bro.\nBeslut: Frågan om bron får vila till hösten.'],
    ['sv', 'Anna Holm föreslog en ny bro.\nBeslut: Förslaget om bron vann inget gehör.'],
    ['en', 'Cllr Holm proposed a footbridge. Members agreed not to take the idea any further.'],
    ['en', 'Cllr Holm moved that a footbridge be built, but having heard the debate she did not press her motion.'],
    ['en', 'It was agreed to hold the footbridge over until the survey is in.'],
    ['de', 'Anna Holm beantragt eine Brücke.\nBeschluss: Die Antragstellerin hält an ihrem Antrag nicht mehr fest.'],
    ['nl', 'Anna Holm stelt een brug voor.\nBesluit: Voor de brug is onvoldoende steun.'],
    ['fr', 'Anna Holm propose un pont.\nDécision : Le conseil ne donne pas suite au projet de pont.'],
  ];
  const outcomes = await Promise.all(dropped.map(([code, text]) => outcomesOf(code, text)));
  expect(
    outcomes.filter((each) => each.some((outcome) => /adopted|elected/u.test(outcome))).length,
  ).toBeLessThanOrEqual(2);
  expect(
    outcomes.filter((each) => each.some((outcome) => /rejected|withdrawn|postponed|no-decision/u.test(outcome))).length,
  ).toBeGreaterThanOrEqual(6);
});

it.each<[Code, string, string]>([
  ['da', 'Beslutning: Godkendt. Forslaget fra Ø opnåede ikke flertal.', 'adopted'],
  [
    'en',
    'Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. The matter was deferred to the next meeting.',
    'postponed',
  ],
])('%s: %s', async (code, text, outcome) => {
  expect(await outcomesOf(code, text)).toEqual([outcome]);
});
