// Lists that say how parties or whole houses voted: heads with shares, numbers before names, lists in brackets.
import { describe, expect, it } from 'vitest';
import { decided, underLabel } from '../decided.ts';

type Read = ReturnType<typeof decided>;
const told = ({ votes }: Read): string[] =>
  votes.map(({ counts: { yes, no, abstain }, ballots }) =>
    [`${yes}/${no}/${abstain}`, ...ballots.map(({ name, option }) => `${name} ${option}`)].join(', '),
  );

describe('parties with how many of their members voted so', () => {
  it('after shares in percent', () =>
    expect(
      told(
        underLabel(
          'nl',
          'Besluit',
          'De motie wordt aangenomen.',
          'voor 78% VVD (4), Lokaal Belang (3) tegen 22% D66 (2)',
        ),
      ),
    ).toEqual(['7/2/null, VVD yes, Lokaal Belang yes, D66 no']));

  it('with the number before the name', () =>
    expect(
      told(
        underLabel(
          'de',
          'Beschluss',
          'Die Straße wird gesperrt.',
          'dafür: 5 (4 SPD, 1 BÜNDNIS 90/DIE GRÜNEN)',
          'dagegen: 3 (3 CDU)',
          'Enth.: 1 (1 FDP)',
        ),
      ),
    ).toEqual(['5/3/1, SPD yes, BÜNDNIS 90/DIE GRÜNEN yes, CDU no, FDP abstain']));
});

describe('parties named in full', () => {
  it('are after a count with a colon, or before their own number', () => {
    const lines = ['For stemte 10: Socialdemokratiet og Det Radikale Venstre.', 'Imod stemte 6: Venstre.'];
    const read = underLabel(
      'da',
      'Beslutning',
      ...lines,
      'Dansk Folkeparti (1) undlod at stemme.',
      'Planen er vedtaget.',
    );
    expect(told(read)).toEqual([
      ['10/6/1', 'Socialdemokratiet yes', 'Det Radikale Venstre yes', 'Venstre no', 'Dansk Folkeparti abstain'].join(
        ', ',
      ),
    ]);
  });
});

describe('lists of names', () => {
  it('are in brackets after a number and the word for the vote', () =>
    expect(
      told(
        underLabel(
          'nl',
          'Besluit',
          'met 2 ja-stemmen (An Maes, Jan Peeters)',
          '1 onthouding (Els Claes)',
          'Artikel 1: Het bestek wordt goedgekeurd.',
        ),
      ),
    ).toEqual(['2/null/1, An Maes yes, Jan Peeters yes, Els Claes abstain']));

  it('end where another begins in capitals with a dash', () =>
    expect(
      told(decided('en', 'Ms. Holm moved to approve the plan.', 'AYE – Holm, Ek, Dam NAY – Lund', 'Motion carried.')),
    ).toEqual(['3/1/null, Holm yes, Ek yes, Dam yes, Lund no']));

  it('go on after an initial at the end of a line', () =>
    expect(
      told(
        decided(
          'en',
          'Ms. Holm moved to approve the plan.',
          'For (2): Councillor A. Dam, Mayor N.',
          'Ek',
          'Opposed (1): B. Lund',
          'Motion Carried (2 to 1)',
        ),
      ),
    ).toEqual(['2/1/null, A. Dam yes, N. Ek yes, B. Lund no']));
});
