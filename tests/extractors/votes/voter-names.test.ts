import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

const members = 'Anna Holm, Peter Lund, Eva Lund, Ida Berg, Karl Dahl, Otto Falk, Jr., Otto Falk, Sr.';

describe('tallies and voters', () => {
  it.each<[Code, string, string, string]>([
    [
      'en',
      'Holm moved to adopt the plan.\nAyes: Falk, Jr., Holm and Lund, E.\nNays: Lund, P., Falk, Sr.',
      '3,2,,',
      'p6:yes p1:yes p3:yes p2:no p7:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan.\nAyes: P. Lund, Falk Jr., Holm\nNays: Lund E.',
      '3,1,,',
      'p2:yes p6:yes p1:yes p3:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan.\nAyes: Lund, Peter; Holm, Anna\nNays: Lund (Eva)',
      '2,1,,',
      'p2:yes p1:yes p3:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan. Roll call: Lund, P. - yes; Lund, E. - no; Falk, Jr. - yes.',
      '2,1,,',
      'p2:yes p3:no p6:yes',
    ],
    [
      'en',
      'Holm moved to adopt the plan.\nAyes: Holm, B3rg, Dahl\nNays: E. Lund\nMotion carried 3-1.',
      '3,1,,',
      'p1:yes null:yes p5:yes p3:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan. Motion carried 4-2-1, with Berg and E. Lund opposed and Dahl abstaining.',
      '4,2,1,',
      'p5:abstain p4:no p3:no',
    ],
    ['en', 'Holm moved to adopt the plan. Motion carried 5-1-1 (Berg opposed, Dahl absent).', '5,1,,1', 'p4:no'],
    [
      'en',
      'Holm moved to adopt the plan. Motion carried 5-1-1 (No: Berg; Abstain: Dahl).',
      '5,1,1,',
      'p4:no p5:abstain',
    ],
    ['en', 'Holm moved to adopt the plan. Motion carried (6-0-1). Dahl was absent.', '6,0,,1', ''],
    ['en', 'Holm moved to adopt the plan. Motion carried 4/2/1.', '4,2,1,', ''],
    ['en', 'Holm moved to adopt the plan. Motion carried 3-1-1-2.', '3,1,1,2', ''],
    ['da', 'Forslaget blev vedtaget med stemmerne 4-2-1.', '4,2,1,', ''],
    ['de', 'Der Antrag wird mit 4:2:1 Stimmen angenommen.', '4,2,1,', ''],
    [
      'de',
      'Der Antrag wird angenommen.\nJa: Falk jun., Holm, Lund, P.\nNein: Falk sen., Berg',
      '3,2,,',
      'p6:yes p1:yes p2:yes p7:no p4:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan. A recorded vote was taken.\nFor (3)\nCouncillors Holm, P Lund and Dahl.\nAgainst (1)\nCouncillor Berg.\nAbstentions (0)\nThe motion was carried.',
      '3,1,0,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan.\n!For the motion (3)\nAnna Holm, Peter Lund, Karl Dahl\n!Against the motion (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'en',
      'Holm moved to adopt the plan.\n!For (3)\nAnna Holm, Peter Lund, Karl Dahl\n!Against (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'da',
      'Forslaget blev vedtaget.\nFor (3)\nAnna Holm, Peter Lund, Karl Dahl\nImod (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'no',
      'Forslaget ble vedtatt.\nFor (3)\nAnna Holm, Peter Lund, Karl Dahl\nMot (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'sv',
      'Förslaget antogs.\nJa (3)\nAnna Holm, Peter Lund, Karl Dahl\nNej (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'de',
      'Der Antrag wird angenommen.\nDafür (3)\nAnna Holm, Peter Lund, Karl Dahl\nDagegen (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'nl',
      'Het voorstel wordt aangenomen.\nVoor (3)\nAnna Holm, Peter Lund, Karl Dahl\nTegen (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'fr',
      'La proposition est adoptée.\nPour (3)\nAnna Holm, Peter Lund, Karl Dahl\nContre (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'es',
      'Se aprueba la propuesta.\nA favor (3)\nAnna Holm, Peter Lund, Karl Dahl\nEn contra (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'pt',
      'A proposta foi aprovada.\nA favor (3)\nAnna Holm, Peter Lund, Karl Dahl\nContra (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
    [
      'fi',
      'Ehdotus hyväksyttiin.\nJaa (3)\nAnna Holm, Peter Lund, Karl Dahl\nEi (1)\nIda Berg',
      '3,1,,',
      'p1:yes p2:yes p5:yes p4:no',
    ],
  ])('%s: %s', async (code, text, counts, ballots) => {
    const { items } = await recordOf(code, members, text);
    const votes = items[1]?.votes.map((vote) => [
      Object.values(vote.counts).join(),
      vote.ballots.map(({ person, option }) => `${person}:${option}`).join(' '),
    ]);
    expect(votes).toEqual([[counts, ballots]]);
  });
});
