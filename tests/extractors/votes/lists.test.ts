// Lists of voters and rounds of votes: where a list begins, and which round decides.
import { describe, expect, it } from 'vitest';
import { decided, decidedIn } from '../decided.ts';

describe('the head of a list of voters', () => {
  it('may be after the colon of the word for the vote', () => {
    const { votes } = decided('en', 'The budget was approved.', 'Roll call vote: Ayes: Holm, Ek, Dam. Nays: Lund.');
    expect(votes.map(({ ballots }) => ballots.map(({ name, option }) => `${name} ${option}`))).toEqual([
      ['Holm yes', 'Ek yes', 'Dam yes', 'Lund no'],
    ]);
  });

  it('leads voters after offices that end in lowercase', () => {
    const { votes } = decided(
      'en',
      'The budget was approved.',
      'AYES: Mayor Pro tem Holm, Council member Ek',
      'NOES: Vice chair Lund',
    );
    expect(votes.map(({ ballots }) => ballots.map(({ name, option }) => `${name} ${option}`))).toEqual([
      ['Holm yes', 'Ek yes', 'Lund no'],
    ]);
  });

  it('is a word with its number, line by line, where nothing else stands', () => {
    const read = (code: 'fr' | 'de' | 'en', ...lines: readonly string[]) =>
      decided(code, ...lines).votes.map(({ counts: { yes, no, abstain }, ballots }) => [
        yes,
        no,
        abstain,
        ballots.length,
      ]);
    expect(read('fr', 'Le budget est adopté.', 'POUR 12', 'CONTRE 3', 'ABSTENTION 0')).toEqual([[12, 3, 0, 0]]);
    expect(read('en', 'The budget was approved.', 'For 12', 'Against 3', 'Abstained 1')).toEqual([[12, 3, 1, 0]]);
    expect(read('de', 'Der Haushalt wurde beschlossen.', 'Ja: 12 Stimmen', 'Nein: 0 Stimmen')).toEqual([
      [12, 0, null, 0],
    ]);
  });
});

describe('several rounds under the label of the vote', () => {
  it('the one that was carried decides, whatever fell after it', () => {
    const { decisions, votes } = decidedIn('no', [
      {
        role: 'discussion',
        label: 'Votering:',
        paragraphs: [
          'Innstillingen ble vedtatt med 7 mot 2 stemmer.',
          'Forslaget fra Ola Moe falt med 2 mot 7 stemmer.',
        ],
      },
      { role: 'decision', label: 'Vedtak:', paragraphs: ['Planen vedtas.'] },
    ]);
    const deciding = votes.filter(({ id }) => decisions.some((decision) => decision.votes.includes(id)));
    expect(deciding.map(({ counts: { yes, no }, result }) => [yes, no, result])).toEqual([[7, 2, 'pass']]);
  });
});
