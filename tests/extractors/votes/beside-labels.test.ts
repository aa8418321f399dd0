import { describe, expect, it } from 'vitest';
import type { DecisionFacts } from '../../../extractors/sources/rules/decisions/decisions.ts';
import { decided, decidedIn, underLabel } from '../decided.ts';

const told = ({ decisions, votes }: DecisionFacts) => ({
  outcomes: decisions.map(({ outcome }) => outcome),
  votes: votes.map(({ counts: { yes, no }, result }) => [yes, no, result]),
});

describe('A vote printed beside a decision label', () => {
  it('counts on a line of its own below the decision', () => {
    const facts = underLabel('de', 'Beschluss:', 'Die Niederschrift wird genehmigt.', 'Abstimmungsergebnis: 6 : 0');
    expect(told(facts)).toEqual({ outcomes: ['adopted'], votes: [[6, 0, 'pass']] });
  });

  it('reports the result of the motion above under its own label, with answers in brackets after names and offices', () => {
    const facts = decidedIn('en', [
      { role: 'other', label: null, paragraphs: ['Moved (Ek) and seconded (Holm)', 'To buy a pump for the well'] },
      {
        role: 'decision',
        label: 'VOTE:',
        paragraphs: [
          '3 members in the room',
          'Ann Ek, Chair (Millford) (Yes)',
          'Bo Holm (Yes)',
          'Ida Lund (No)',
          'Final status of the vote: Motion Passed',
        ],
      },
    ]);
    expect(facts.decisions.map(({ text, outcome }) => [text, outcome])).toEqual([
      ['To buy a pump for the well', 'adopted'],
    ]);
    expect(
      facts.votes.map(({ mover, seconder, ballots }) => [mover, seconder, ...ballots.map(({ name }) => name)]),
    ).toEqual([['Ek', 'Holm', 'Ann Ek', 'Bo Holm', 'Ida Lund']]);
  });

  it('is given by the sentence that runs into the label', () => {
    const spanish = decidedIn('es', [
      {
        role: 'other',
        label: null,
        paragraphs: [
          'El Sr. Lago pregunta por el puente. Sometido a votación, con cuatro votos a favor y dos votos en contra (Sr. Lago y Sra. Mar), se adopta el siguiente',
        ],
      },
      { role: 'decision', label: 'ACUERDO', paragraphs: ['Aprobar el presupuesto del puente.'] },
    ]);
    expect(told(spanish).votes).toEqual([[4, 2, 'pass']]);
    const french = decidedIn('fr', [
      { role: 'other', label: null, paragraphs: ["À l'unanimité des membres présents,"] },
      { role: 'decision', label: 'DÉCIDE', paragraphs: ["d'acheter une pompe pour le puits."] },
    ]);
    expect(told(french).votes).toEqual([[null, null, 'pass']]);
  });

  it('fails where a majority turns the proposal down', () => {
    const facts = decided('de', 'Der Antrag auf ein neues Tor wurde mit großer Mehrheit abgelehnt.');
    expect(told(facts)).toEqual({ outcomes: ['rejected'], votes: [[null, null, 'fail']] });
  });

  it('may be counted in the text above the label', () => {
    const facts = decidedIn('sv', [
      {
        role: 'other',
        label: null,
        paragraphs: ['Bo Ek yrkade återremiss. Votering begärdes. Fem ledamöter röstade ja och två röstade nej.'],
      },
      { role: 'decision', label: 'Styrelsen beslöt', paragraphs: ['att godkänna planen för hamnen.'] },
    ]);
    expect(told(facts).votes).toEqual([[5, 2, 'pass']]);
  });

  it('carries a decision that refuses something', () => {
    const facts = underLabel('de', 'Beschluss:', 'Das Einvernehmen wird nicht erteilt.', 'Abstimmungsergebnis: 4 : 2');
    expect(told(facts).votes).toEqual([[4, 2, 'pass']]);
  });

  it('may be in the discussion or under a label of its own, amendments before the matter', () => {
    const facts = decidedIn('no', [
      { role: 'discussion', label: 'Behandling:', paragraphs: ['Ola Moe fremmet et forslag om 15 meter.'] },
      {
        role: 'discussion',
        label: 'Votering:',
        paragraphs: [
          'Forslaget fra Ola Moe falt med 3 mot 6 stemmer.',
          'Innstillingen ble vedtatt med 7 mot 2 stemmer.',
        ],
      },
      { role: 'decision', label: 'Vedtak:', paragraphs: ['Planen vedtas.'] },
    ]);
    expect(told(facts)).toEqual({
      outcomes: ['adopted'],
      votes: [
        [3, 6, 'fail'],
        [7, 2, 'pass'],
      ],
    });
  });

  it('may be reported by its majority alone under its own label', () => {
    const facts = decidedIn('nl', [
      { role: 'other', label: 'Stemming', paragraphs: ['Met eenparigheid van stemmen'] },
      { role: 'decision', label: 'Besluit', paragraphs: ['De notulen worden goedgekeurd.'] },
    ]);
    expect(told(facts)).toEqual({ outcomes: ['adopted'], votes: [[null, null, 'pass']] });
  });

  it.each([
    ['nl', 'Besluit', 'Met eenparigheid van stemmen.', 'Artikel 1: De gemeenteraad keurt de rekening goed.'],
    ['nl', 'Besluit', 'Met algemene stemmen', 'De gemeenteraad keurt de rekening goed.'],
    ['fr', 'Décision', 'À l’unanimité.', 'Le conseil approuve le compte de la halle.'],
    ['es', 'Acuerdo', 'Por unanimidad.', 'Aprobar la cuenta del mercado.'],
  ] as const)('%s: may be told by its majority on the first line under the label: %s %s', (code, label, line, text) => {
    const { decisions, votes } = underLabel(code, label, line, text);
    expect(decisions.map((decision) => decision.text)).toEqual([text]);
    expect(votes.map(({ result, majority }) => [result, majority])).toEqual([['pass', 'unanimous']]);
  });

  it('fails where more voted against than for', () => {
    const facts = underLabel(
      'nl',
      'Besluit',
      'Met 4 stemmen voor en 9 stemmen tegen.',
      'Het voorstel wordt verworpen.',
    );
    expect(told(facts)).toEqual({ outcomes: ['rejected'], votes: [[4, 9, 'fail']] });
  });

  it('is not that of another body, whose record is before', () => {
    const record = (body: string, day: string, vote: string, decided: string) => [
      { role: 'decision' as const, label: `Saksprotokoll i ${body} - ${day}`, paragraphs: [] },
      { role: 'discussion' as const, label: 'Behandling:', paragraphs: [vote] },
      { role: 'decision' as const, label: 'Vedtak:', paragraphs: [decided] },
    ];
    const facts = decidedIn(
      'no',
      [
        ...record('Planutvalget', '27.02.2019', 'Planen ble vedtatt med 3 mot 2 stemmer.', 'Planen vedtas.'),
        ...record('Formannskapet', '14.03.2019', 'Saken ble utsatt med 7 mot 2 stemmer.', 'Saken utsettes.'),
      ],
      { meetingDate: '2019-03-14' },
    );
    expect(told(facts)).toEqual({ outcomes: ['postponed'], votes: [[7, 2, 'pass']] });
  });
});

describe('the method of a vote', () => {
  it.each([
    ['Het voorstel wordt bij hoofdelijke stemming aangenomen met 12 stemmen voor en 3 stemmen tegen.', ['roll-call']],
    ['Het voorstel wordt zonder hoofdelijke stemming aangenomen.', []],
  ])('nl: %s', (sentence, methods) => {
    expect(decided('nl', sentence).votes.map((vote) => vote.method)).toEqual(methods);
  });
});

describe('a vote reported in a sentence under a decision label', () => {
  it('is read whatever the sentence decides', () => {
    const { votes } = underLabel('en', 'Decision', 'The shop, unanimously, gets new doors.');
    expect(votes.map(({ result, majority }) => [result, majority])).toEqual([['pass', 'unanimous']]);
  });
});

describe('votes in words under a decision label', () => {
  it.each([
    ['CUATRO VOTOS A FAVOR.', [4, null]],
    ['CUATRO VOTOS A FAVOR, UNO EN CONTRA del Reg. Juan Gil.', [4, 1]],
  ])('%s', (line, counts) => {
    const { votes } = underLabel('es', 'ACUERDO', `Comprar la bomba para el pozo. ${line}`);
    expect(votes.map(({ counts: { yes, no } }) => [yes, no])).toEqual([counts]);
  });
});

describe('the vote after its decision', () => {
  it.each([
    ['en', 'The council approves the new pump.', 'Approved unanimously.'],
    ['es', 'El concejo aprueba la bomba nueva.', 'Aprobado por unanimidad.'],
    ['fr', 'Le conseil approuve la nouvelle pompe.', "Cette résolution, mise aux voix, est adoptée à l'unanimité."],
  ] as const)('%s: %s %s', (code, decision, vote) => {
    const facts = decided(code, `${decision} ${vote}`);
    expect(facts.decisions.map(({ text }) => text)).toEqual([decision]);
    expect(facts.votes.map(({ majority }) => majority)).toEqual(['unanimous']);
  });
});
