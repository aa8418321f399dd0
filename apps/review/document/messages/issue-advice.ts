// What each issue means, in Danish. The English interface shows the message of the record.
import type { IssueCode } from '#schemas/codes.ts';

export const issueAdvice: Readonly<Partial<Record<IssueCode, string>>> = {
  PAGE_FAILED: 'Mindst én side kunne ikke læses, så dens oplysninger mangler.',
  PAGE_WITHOUT_TEXT:
    'Der blev ikke fundet tekst på siden. Er den scannet, skal den læses med OCR. Håndskrift kræver en transskription (ALTO, PAGE XML eller hOCR).',
  TEXT_LAYER_SUSPECT: 'Teksten i PDF-filen svarer måske ikke til det, siden viser. Kontrollér navne og tal.',
  OCR_LOW_CONFIDENCE: 'Tekstgenkendelsen er usikker her. Kontrollér navne og tal.',
  NOT_MINUTES: 'Dokumentet ligner ikke et mødereferat.',
  NO_ITEMS: 'Der blev ikke fundet nogen punkter. Markér en overskrift på siden, og tryk H.',
  NO_ATTENDANCE: 'Ingen er nævnt som til stede eller fraværende. Markér navnene på siden, og tryk A.',
  NO_DATE: 'Mødets dato blev ikke fundet. Markér den på siden, og tryk 3.',
  DATE_AMBIGUOUS: 'Datoerne i dokumentet er forskellige eller kan læses på to måder.',
  METADATA_MISMATCH: 'Dokumentet angiver noget andet end de leverede metadata, som er brugt.',
  SEVERAL_MEETINGS: 'Filen rummer flere møder. Dato og deltagere gælder kun det første.',
  LANGUAGE_UNSUPPORTED: 'Tekstens sprog understøttes ikke. Sammenhold oplysningerne med siderne.',
  ITEM_NUMBER_GAP: 'Nummeret følger ikke efter det forrige punkts. Måske er en overskrift overset.',
  ITEM_NUMBER_REPEATED: 'Det forrige punkt har samme nummer.',
  CONTENTS_MISMATCH: 'Indholdsfortegnelsen nævner noget, som ikke er fundet som punkt.',
  DECISION_MISSING: 'De fleste punkter har en beslutning, men her blev der ikke fundet nogen.',
  DECISION_UNEXPLAINED: 'Ordlyden tyder på en beslutning, som ikke er udtrukket.',
  VOTE_UNEXPLAINED: 'Ordlyden tyder på en afstemning, som ikke er udtrukket.',
  OUTCOME_UNKNOWN: 'Beslutningens udfald kunne ikke bestemmes. Læs teksten, og vælg udfaldet.',
  OUTCOME_CONTRADICTS_VOTE: 'Udfaldet passer ikke med afstemningen. Kontrollér begge.',
  VOTE_TALLY_MISMATCH: 'Stemmetallene passer ikke med de navngivne stemmer eller med de fremmødte.',
  VOTER_NOT_PRESENT: 'En person stemmer, men står som fraværende, eller der er flere stemmer end fremmødte.',
  VOTER_TWICE: 'Samme person er nævnt to gange i afstemningen.',
  ATTENDANCE_CONTRADICTION:
    'Deltagerlisten passer ikke med resten af referatet. Et navn står to gange, en sætning melder en deltager fraværende, eller en fraværende leder mødet eller stiller forslag.',
  NAME_UNRESOLVED: 'Navnet er nævnt, men er ikke fundet som deltager.',
  ATTACHMENT_MISSING: 'Bilagenes numre springer et over.',
  ATTACHMENTS_EMBEDDED: 'PDF-filen har indlejrede filer. De er ikke åbnet.',
  ACTIVE_CONTENT: 'PDF-filen har aktivt indhold. Intet af det er kørt.',
  PERSONAL_NUMBER: 'Teksten ser ud til at indeholde et personnummer. Det skjules i den offentlige visning.',
  HIDDEN_TEXT: 'Siden har ord, som en læser ikke kan se. De er udeladt.',
  TEXT_STRUCK: 'Siden har overstregede ord. De er udeladt.',
  TEXT_EXCLUDED:
    'Kommentarer i margenen, en spalte på et andet sprog, en afskrift eller et vedlagt referat har ikke givet oplysninger.',
  TEXT_LOST: 'Nogle af sidens ord er ikke kommet med i teksten.',
  CORRECTION_UNANCHORED:
    'En rettelse passer ikke længere til teksten. Lav den igen, og fortryd den gamle under Historik.',
  REVIEW_OUTDATED: 'Teksten er ændret, siden oplysningerne blev rettet eller gennemgået. Kontrollér dem igen.',
  EVIDENCE_MISMATCH: 'Oplysningen står ikke dér på siden, hvor den skulle stamme fra.',
  TEXT_UNASSIGNED: 'En stor del af teksten hører ikke til nogen oplysning.',
  MODEL_FAILED: 'Sprogmodellen gav ikke et brugbart svar, så oplysningerne er uændrede.',
  MODEL_REJECTED: 'Sprogmodellens svar var dårligere end udtrækket og er ikke brugt.',
  MODEL_STALE: 'Teksten er ændret, siden sprogmodellen svarede. Spørg den igen.',
};
