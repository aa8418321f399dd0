// Clauses of a decision that begin with their verb in capitals, with the numbers of the vote above them.
import { expect, it } from 'vitest';
import { decided } from '../decided.ts';

const numbers = ['POUR 21', 'CONTRE 1', 'ABSTENTION 0'];

it('clauses that begin with a verb in capitals are one decision', () => {
  const facts = decided(
    'fr',
    'Le maire présente le projet de la halle.',
    'Après en avoir délibéré,',
    ...numbers,
    'APPROUVE le plan de financement ;',
    'NOMME Maître Morel notaire de la commune.',
    'AUTORISE le maire à signer les actes suivants :',
    '- la convention avec la région',
    '- le bail de la halle',
    'Le maire remercie tous les conseillers de leur travail.',
  );
  const [text = '', ...others] = facts.decisions.map((decision) => decision.text);
  expect(others).toEqual([]);
  expect(text).toMatch(/^APPROUVE le plan.*NOMME Maître.*AUTORISE le maire.*le bail de la halle$/u);
  expect(facts.votes.map(({ counts: { yes, no, abstain } }) => [yes, no, abstain])).toEqual([[21, 1, 0]]);
});

it('one whose verb is not known decides where it ends the sentence left open above it', () => {
  const read = (...above: readonly string[]) => decided('fr', ...above, 'CLOTURE le programme des écoles.').decisions;
  expect(read('Après en avoir délibéré,', ...numbers).map(({ text }) => text)).toEqual([
    'CLOTURE le programme des écoles.',
  ]);
  expect(read('Le maire présente le projet de la halle.')).toEqual([]);
});
