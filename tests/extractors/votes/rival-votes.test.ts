// Votes told in sentences around a decision: between candidates, on rival proposals, with numbers told before the result.
import { describe, expect, it } from 'vitest';
import { decided, decidedIn, underLabel } from '../decided.ts';

type Read = ReturnType<typeof decided>;
const told = ({ votes }: Read): string[] =>
  votes.map(({ counts: { yes, no, abstain }, result }) => `${yes}/${no}/${abstain} ${result}`);
const moved = ({ votes }: Read): string[] =>
  votes.map(({ mover, seconder, result }) => `${mover}/${seconder} ${result}`);

describe('what each candidate got', () => {
  it('is a vote held, without votes for and against', () => {
    const read = underLabel(
      'da',
      'Beslutning',
      'Ved afstemning fik Ida Lund 9 stemmer og Bo Ek 7 stemmer. Ida Lund er valgt.',
    );
    expect(told(read)).toEqual(['null/null/null pass']);
    expect(read.decisions.map(({ text }) => text)).toEqual([
      'Ved afstemning fik Ida Lund 9 stemmer og Bo Ek 7 stemmer. Ida Lund er valgt.',
    ]);
  });
});

describe('numbers reported in a sentence before the result', () => {
  it('are those of the decision after it', () =>
    expect(told(decided('da', 'Ved håndsoprækning stemte 8 for og 14 imod. Forslaget blev dermed forkastet.'))).toEqual(
      ['8/14/null fail'],
    ));

  it('may have a space between the thousands', () =>
    expect(
      told(
        decided('fi', 'Hankkeen puolesta annettiin 3 402 ääntä ja vastaan 1 518 ääntä. Päätettiin toteuttaa hanke.'),
      ),
    ).toEqual(['3402/1518/null pass']));

  it('may be on the line below it', () =>
    expect(
      told(
        underLabel(
          'nl',
          'Besluit',
          'Het voorstel is verworpen, de meerderheid is niet gehaald.',
          'Stemmen voor: 7, tegen: 5',
        ),
      ),
    ).toEqual(['7/5/null fail']));
});

describe('a proposal that fell', () => {
  it('is a round of its own', () =>
    expect(
      told(
        decidedIn('no', [
          {
            role: 'other',
            label: 'Votering:',
            paragraphs: [
              'Forslaget fra Ola Moe fikk 3 stemmer og falt. Innstillingen ble vedtatt med 6 mot 3 stemmer.',
            ],
          },
          { role: 'decision', label: 'Vedtak:', paragraphs: ['Planen vedtas.'] },
        ]),
      ),
    ).toEqual(['3/null/null fail', '6/3/null pass']));
});

describe('a short label with the word for unanimity', () => {
  it('gives the vote', () =>
    expect(told(underLabel('no', 'Enstemmig vedtak:', 'Planen vedtas.'))).toEqual(['null/null/null pass']));
});

describe('who moved', () => {
  it('may be after the matter with the seconder, before the result', () => {
    expect(moved(decided('en', 'The apologies were accepted. Ann Ek/Bo Holm. Carried'))).toEqual([
      'Ann Ek/Bo Holm pass',
    ]);
    const read = decided('en', 'That Ida Lund be appointed to review the accounts. Ann Ek/Bo Holm. Carried');
    expect(moved(read)).toEqual(['Ann Ek/Bo Holm pass']);
    expect(read.decisions.map(({ text }) => text)).toEqual(['That Ida Lund be appointed to review the accounts.']);
  });

  it('may be some sentences before the vote on the proposal', () =>
    expect(
      moved(
        decided(
          'da',
          'Bo Ek foreslog, at skuret males grønt. Ida Lund var enig. Forslaget blev vedtaget med 5 stemmer mod 2.',
        ),
      ),
    ).toEqual(['Bo Ek/null pass']));

  it('is no office that proposes', () =>
    expect(
      moved(decided('sv', 'Förvaltningen föreslår att hyra två rum. Förslaget bifölls med 3 röster för och 2 emot.')),
    ).toEqual(['null/null pass']));

  it('may follow the bare verb', () =>
    expect(
      moved(
        underLabel(
          'en',
          'MOTION',
          '“That the fee be raised to $20.” Moved Ann Ek, seconded Bo Holm. Carried unanimously.',
        ),
      ),
    ).toEqual(['Ann Ek/Bo Holm pass']));
});

describe('voters named in the discussion', () => {
  it('are those of the decision that counts the same votes', () => {
    const { votes } = decidedIn('fi', [
      {
        role: 'discussion',
        label: 'Käsittely',
        paragraphs: ['Äänestyksessä annettiin 2 JAA-ääntä (Ek, Holm) ja 1 EI-ääntä (Lund).'],
      },
      { role: 'decision', label: 'Päätös', paragraphs: ['Lautakunta hyväksyi ehdotuksen äänin 2 - 1.'] },
    ]);
    expect(votes.map(({ ballots }) => ballots.map(({ name, option }) => `${name} ${option}`))).toEqual([
      ['Ek yes', 'Holm yes', 'Lund no'],
    ]);
  });
});
