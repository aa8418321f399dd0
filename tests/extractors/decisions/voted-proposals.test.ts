import { describe, expect, it } from 'vitest';
import { decidedIn, told } from '../decided.ts';

describe('the vote on "the proposal" under a heading of its own', () => {
  it('decides where nothing was decided above it', () => {
    const facts = decidedIn('nl', [
      { role: 'other', label: null, paragraphs: ['De wethouder licht het voorstel toe.'] },
      { role: 'other', label: 'Stemming:', paragraphs: ['Het voorstel is unaniem aangenomen.'] },
    ]);
    expect(told(facts)).toEqual(['adopted: Het voorstel is unaniem aangenomen.']);
  });
});
