import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf, ruleRecordOf } from '../recorded.ts';

const members = 'Anna Holm, Peter Lund, Ida Berg';

/** The tagger may divide the text into other decisions than the rules do. */
async function taggedOutcomes(code: Code, text: string) {
  const { items } = await recordOf(code, members, text);
  return [...new Set(items[1]?.decisions.map(({ outcome }) => outcome))];
}

describe('a lost motion is rejected', () => {
  it.each<[Code, string]>([
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. On being put to the vote the motion was lost.',
    ],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. The motion did not carry.'],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Members spoke. Costs were high. The clerk gave figures. Upon a show of hands it was declared lost.',
    ],
    ['en', 'It was proposed by Cllr Holm and seconded by Cllr Lund that the grant be agreed.\nLOST'],
    ['en', 'Cllr Holm proposed that the application be approved. The proposal was defeated by 4 votes to 2.'],
    ['en', 'A motion that the budget be adopted was put and lost.'],
    ['en', 'On a motion by Holm, seconded by Lund, to approve the plan, the vote was 2-4. Motion failed.'],
    ['en', 'Motion: That the plan be approved.\nMoved by Holm, seconded by Lund.\nResult: Defeated'],
    ['en', 'Moved by Holm, seconded by Lund\nBE IT RESOLVED that the plan be adopted.\nDEFEATED'],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Two members voted in favour and four against. The motion was lost.',
    ],
    ['da', 'Anna Holm foreslog, at planen godkendes. Forslaget faldt.'],
    [
      'da',
      'Beslutning:\nAnna Holm stillede forslag om, at planen godkendes. For stemte 2, imod stemte 5. Forslaget var dermed faldet.',
    ],
    ['no', 'Anna Holm foreslo at planen godkjennes. Forslaget falt med 2 mot 5 stemmer.'],
    ['sv', 'Anna Holm yrkade att planen godkänns. Förslaget föll.'],
    ['de', 'Beschluss:\nDer Plan wird genehmigt.\nDer Antrag ist damit abgelehnt.'],
    ['de', 'Anna Holm beantragt, dass der Plan genehmigt wird. Der Antrag wurde abgelehnt.'],
    ['nl', 'Anna Holm stelt voor dat het plan wordt goedgekeurd. Het voorstel haalt het niet.'],
    [
      'fr',
      'Il est proposé par Anna Holm, appuyé par Peter Lund, que le plan soit approuvé. La proposition est rejetée.',
    ],
    ['es', 'Anna Holm propone que se apruebe el plan. La propuesta no prospera.'],
    ['pt', 'Anna Holm propôs que o plano seja aprovado. A proposta foi rejeitada.'],
    ['fi', 'Anna Holm ehdotti, että suunnitelma hyväksytään. Ehdotus kaatui.'],
  ])('%s: %s', async (code, text) => {
    const { items } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
    expect(await taggedOutcomes(code, text)).toEqual(['rejected']);
    expect(items[1]?.votes.filter(({ result }) => result !== 'fail')).toEqual([]);
  });
});

describe('a casting vote against rejects', () => {
  it.each<[Code, string]>([
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 4, against 4. The Mayor gave his casting vote against.',
    ],
    [
      'en',
      'Motion by Holm, seconded by Lund, to approve the plan. The vote was tied 3-3. Mayor Berg voted no to break the tie.',
    ],
    [
      'da',
      'Beslutning:\nForslag om at godkende planen. 3 stemte for og 3 imod. Formandens stemme var udslagsgivende, og forslaget faldt.',
    ],
    ['no', 'Vedtak:\nPlanen godkjennes. 3 stemte for og 3 mot. Forslaget falt med leders dobbeltstemme.'],
    ['sv', 'Beslut:\nPlanen godkänns. 3 ja och 3 nej. Ordföranden lade sin utslagsröst mot förslaget.'],
    [
      'de',
      'Beschluss:\nDer Plan wird genehmigt.\nAbstimmungsergebnis: Ja: 3, Nein: 3\nDer Präsident fällt den Stichentscheid dagegen.',
    ],
    [
      'nl',
      'Besluit:\nHet plan goed te keuren. 3 stemmen voor en 3 tegen. De doorslaggevende stem van de voorzitter is tegen.',
    ],
    [
      'fr',
      'Décision :\nApprouver le plan. 3 voix pour, 3 voix contre. La voix du maire étant prépondérante, la proposition est rejetée.',
    ],
    [
      'es',
      'Acuerdo:\nAprobar el plan. Hay 3 votos a favor y 3 en contra. El alcalde emite su voto de calidad en contra.',
    ],
    [
      'pt',
      'Deliberação:\nAprovar o plano. Houve 3 votos a favor e 3 votos contra. O presidente usou o voto de qualidade contra.',
    ],
    ['fi', 'Päätös:\nSuunnitelma hyväksytään. Äänet menivät tasan. Puheenjohtajan ääni ratkaisi ehdotusta vastaan.'],
  ])('%s: %s', async (code, text) => {
    const { items } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
    expect(await taggedOutcomes(code, text)).toEqual(['rejected']);
    expect(items[1]?.votes.filter(({ result }) => result !== 'fail')).toEqual([]);
  });
});

describe('four to three misses a qualified majority', () => {
  it.each<[Code, string]>([
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 4, against 3. The required two-thirds majority was not reached.',
    ],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. A two-thirds majority was required. For 4, against 3.',
    ],
    ['en', 'Motion by Holm, seconded by Lund, to adopt the bylaw. The vote was 4-3, short of the two-thirds needed.'],
    [
      'da',
      'Bestyrelsen foreslog, at vedtægterne godkendes. 4 stemte for og 3 imod. Det krævede flertal på 2/3 blev ikke opnået.',
    ],
    ['da', 'Forslaget fik 4 stemmer for og 3 imod og opnåede dermed ikke det nødvendige kvalificerede flertal.'],
    ['no', 'Styret foreslo nye vedtekter. 4 stemte for og 3 mot. Forslaget fikk ikke det nødvendige 2/3 flertall.'],
    ['sv', 'Styrelsen föreslog nya stadgar. 4 röster för och 3 emot. Förslaget uppnådde inte kvalificerad majoritet.'],
    [
      'de',
      'Beschluss:\nDie Satzung wird beschlossen.\nJa: 4, Nein: 3\nDie erforderliche Zweidrittelmehrheit wurde nicht erreicht.',
    ],
    [
      'nl',
      'Het bestuur stelt voor de statuten vast te stellen. 4 stemmen voor en 3 tegen. De vereiste meerderheid is niet gehaald.',
    ],
    [
      'fr',
      "Le maire propose d'adopter les statuts. 4 voix pour, 3 voix contre. La majorité des deux tiers n'est pas atteinte.",
    ],
    [
      'es',
      'Se propone aprobar los estatutos. Hay 4 votos a favor y 3 en contra. No se alcanza la mayoría de dos tercios.',
    ],
    [
      'pt',
      'Foi proposto aprovar os estatutos. Houve 4 votos a favor e 3 votos contra. Não foi atingida a maioria de dois terços.',
    ],
    [
      'fi',
      'Hallitus ehdotti uusia sääntöjä. Annettiin 4 jaa-ääntä ja 3 ei-ääntä. Ehdotus ei saanut vaadittua määräenemmistöä.',
    ],
  ])('%s: %s', async (code, text) => {
    const { items } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
    expect(await taggedOutcomes(code, text)).toEqual(['rejected']);
    expect(items[1]?.votes).toMatchObject([{ result: 'fail', majority: 'qualified', counts: { yes: 4, no: 3 } }]);
  });
});

describe('a motion without a seconder is neither voted on nor adopted', () => {
  it.each<[Code, string]>([
    ['en', 'MOTION: Cllr Holm moved to approve the plan.\nNobody seconded.'],
    ['en', 'Cllr Holm moved that the plan be approved. The motion was not seconded.'],
    ['en', 'Cllr Holm proposed that the plan be approved but found no seconder.'],
    ['en', 'Holm moved to approve the plan. Motion died for lack of a second.'],
    ['en', 'Motion: Approve the plan.\nMoved by: Holm\nSeconded by: None'],
    ['da', 'Beslutning:\nAnna Holm foreslog, at planen godkendes. Ingen støttede forslaget.'],
    ['no', 'Vedtak:\nAnna Holm foreslo at planen godkjennes. Forslaget fikk ingen støtte.'],
    ['sv', 'Beslut:\nAnna Holm föreslog att planen godkänns. Förslaget vann inte understöd.'],
    ['de', 'Beschluss:\nAnna Holm beantragt, den Plan zu genehmigen. Der Antrag fand keine Unterstützung.'],
    ['nl', 'Besluit:\nAnna Holm stelt voor het plan goed te keuren. Het voorstel krijgt geen steun.'],
    ['fr', "Il est proposé par Anna Holm que le plan soit approuvé. La proposition n'est pas appuyée."],
    ['es', 'Acuerdo:\nAnna Holm propone aprobar el plan. Nadie la secunda.'],
    ['pt', 'Deliberação:\nAnna Holm propôs aprovar o plano. A proposta não foi secundada.'],
    ['fi', 'Anna Holm ehdotti, että suunnitelma hyväksytään. Ehdotusta ei kannatettu.'],
  ])('%s: %s', async (code, text) => {
    const { items } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.filter(({ outcome }) => outcome !== 'rejected')).toEqual([]);
    expect(items[1]?.votes).toEqual([]);
    expect(await taggedOutcomes(code, text)).not.toContain('adopted');
  });
});

describe('carried motions and operative resolutions are adopted', () => {
  it.each<[Code, string]>([
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3. The Chair used her casting vote in favour.',
    ],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3. The motion was carried on the casting vote of the Chair.',
    ],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. A two-thirds majority was required. For 4, against 2.',
    ],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Cllr Berg said that the proposal failed to address parking. The motion was carried.',
    ],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Cllr Berg moved to amend the sum. The amendment was not seconded. The motion was carried.',
    ],
    ['en', 'Decision: That two benches be bought.'],
    ['en', 'RESOLVED: Two benches for the green.'],
    ['da', 'Beslutning:\nGodkendt. Ida Berg stillede ændringsforslag om en bro. Forslaget faldt.'],
    ['da', 'Beslutning:\nÆndringsforslaget faldt. Indstillingen blev godkendt.'],
    ['da', 'Beslutning:\nDer opsættes to bænke.'],
    ['no', 'Vedtak:\nDet settes opp to benker.'],
    ['sv', 'Beslut:\nTvå bänkar ska målas.'],
    ['de', 'Beschluss:\nZwei Bänke werden aufgestellt.'],
    ['nl', 'Besluit:\nTwee banken te verven.'],
    ['fr', 'Décision :\nDeux bancs seront peints.'],
    ['es', 'Acuerdo:\nPintar dos bancos.'],
    ['pt', 'Deliberação:\nPintar dois bancos.'],
    ['fi', 'Päätös:\nPenkit maalataan.'],
  ])('%s: %s', async (code, text) => {
    const { items } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['adopted']);
    expect(await taggedOutcomes(code, text)).toContain('adopted');
  });
});

describe('wording that is not understood gives an unknown outcome and an issue', () => {
  it.each<[Code, string]>([
    ['en', 'Decision: Opinions differed and the idea went nowhere.'],
    ['en', 'Decision: Members could not agree.'],
    ['en', 'Decision: There was little support.'],
    ['en', 'Decision: After a long debate the idea ran into the sand.'],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved.'],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3.'],
    ['da', 'Beslutning:\nDer var delte meninger, og ideen løb ud i sandet.'],
    ['da', 'Beslutning:\nDer er delte meninger.'],
    ['no', 'Vedtak:\nMeningene var delte, og ideen rant ut i sanden.'],
    ['sv', 'Beslut:\nMeningarna gick isär och idén rann ut i sanden.'],
    ['de', 'Beschluss:\nDie Meinungen gingen auseinander.'],
    ['nl', 'Besluit:\nDe meningen liepen uiteen.'],
    ['fr', 'Décision :\nLes avis étaient partagés.'],
    ['es', 'Acuerdo:\nHubo división de opiniones.'],
    ['pt', 'Deliberação:\nAs opiniões dividiram-se.'],
    ['fi', 'Päätös:\nMielipiteet jakautuivat.'],
  ])('%s: %s', async (code, text) => {
    const { items, issues } = await ruleRecordOf(code, members, text);
    expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['unknown']);
    expect(await taggedOutcomes(code, text)).not.toContain('adopted');
    expect(issues.map((issue) => issue.code)).toContain('OUTCOME_UNKNOWN');
  });
});

describe('an outcome that contradicts its vote is a warning', () => {
  it.each<[Code, string, string]>([
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion carried 2-5.', 'warning'],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion failed 5-2.', 'warning'],
    ['en', 'Decision: Approved.\nFor 2, against 5.', 'warning'],
    ['da', 'Forslaget blev vedtaget med 2 stemmer for og 5 imod.', 'warning'],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion failed 2-5.', ''],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 2, against 5.', ''],
    ['en', 'Holm moved to deny the permit. Motion carried 5-2.', ''],
  ])('%s: %s', async (code, text, severity) => {
    const { issues } = await ruleRecordOf(code, members, text);
    expect(issues.find((issue) => issue.code === 'OUTCOME_CONTRADICTS_VOTE')?.severity ?? '').toBe(severity);
  });
});
